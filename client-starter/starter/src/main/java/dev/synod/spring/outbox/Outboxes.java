package dev.synod.spring.outbox;

import dev.synod.client.Events.Publication;
import dev.synod.client.SynodException;
import dev.synod.spring.boot.InvalidSettingException;
import dev.synod.spring.internal.call.PhasedLifecycle;
import dev.synod.spring.internal.event.OutboxPort;
import dev.synod.spring.internal.jdbc.Product;
import dev.synod.spring.internal.jdbc.Schemas;
import dev.synod.spring.internal.transaction.DeadlockWatch;
import dev.synod.spring.internal.transaction.JdbcTransactions;
import dev.synod.spring.internal.transaction.TransactionEnd;
import dev.synod.spring.json.ApplicationJson;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The outboxes of an application, one for each of its databases. They do nothing until something uses events.
 *
 * @hidden
 */
public final class Outboxes extends PhasedLifecycle implements OutboxPort {

    private static final Logger LOG = LoggerFactory.getLogger(EventOutbox.class);

    /** The relays begin after the session, and end before it. */
    private static final int PHASE = DEFAULT_PHASE - 1535;

    private static final Duration UNTIL_STOPPED = Duration.ofSeconds(1);

    static final String DEFINE = "Define a bean 'new OutboxTable(dataSource)' for each database whose"
            + " transactions have events, and create its tables there.";
    static final String OR_DISABLE = " With synod.client.outbox.enabled=false, events are published from memory"
            + " after the commit, and can be lost.";

    private final List<OutboxTable> tables;
    private final Relays relays;
    private final OutboxPorts ports;
    private final Supplier<ApplicationJson> json;
    private volatile boolean isUsed;

    /** @param tables the first takes the events that have no transaction */
    Outboxes(List<OutboxTable> tables, OutboxPorts ports, Supplier<ApplicationJson> json) {
        super(PHASE);
        this.tables = tables;
        relays = new Relays(tables, ports);
        this.ports = ports;
        this.json = json;
    }

    /** What waits in all of them, as each relay last saw it. */
    public List<OutboxBacklog> backlog() {
        return relays.all().flatMap(relay -> relay.backlog().stream()).toList();
    }

    @Override
    public synchronized void use() {
        if (!isUsed && isRunning()) {
            relays.start();
        }
        isUsed = true;
    }

    @Override
    public boolean add(String topic, Publication publication) {
        var transaction = current();
        transaction.ifPresent(it -> it.add(topic, publication));
        return transaction.isPresent();
    }

    @Override
    public boolean isInTransaction() {
        return current().isPresent();
    }

    @Override
    public boolean publish(String topic, Publication publication) {
        return !tables.isEmpty()
                && !TransactionEnd.isPending()
                && !TransactionSynchronizationManager.isCurrentTransactionReadOnly() // its connection outlasts it
                && unwatched(tables.get(0).dataSource()).publishAlone(topic, publication);
    }

    private OutboxTransaction unwatched(DataSource database) {
        return new OutboxTransaction(database, relays, ports, json, () -> {}, DeadlockWatch.NONE);
    }

    private Optional<OutboxTransaction> current() {
        if (!TransactionEnd.isWriting()) {
            return Optional.empty();
        }
        for (var listener : TransactionSynchronizationManager.getSynchronizations()) {
            if (listener instanceof OutboxTransaction transaction) {
                return Optional.of(transaction);
            }
        }
        // The transaction's manager is no bean, or has no DataSource.
        var found = tables.stream()
                .map(OutboxTable::dataSource)
                .filter(database -> JdbcTransactions.isActiveIn(database) && !JdbcTransactions.isBesideAnother())
                .findFirst()
                .map(this::unwatched);
        found.ifPresent(TransactionSynchronizationManager::registerSynchronization);
        return found;
    }

    /**
     * A listener for the transaction manager of this database. If a thread has transactions in several, its events
     * belong to the one that began last, and Spring tells only a manager's listeners which that is.
     */
    TransactionExecutionListener listenerFor(DataSource database) {
        return new TransactionExecutionListener() {
            @Override
            public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
                if (isUsed && failure == null && transaction.isNewTransaction() && !transaction.isReadOnly()
                        && TransactionEnd.isPending() && transaction instanceof TransactionStatus status) {
                    var watch = relays.all().anyMatch(OutboxRelay::isLikeMySql)
                            ? DeadlockWatch.begin(database, OutboxTable.TABLE)
                            : DeadlockWatch.NONE;
                    TransactionSynchronizationManager.registerSynchronization(
                            new OutboxTransaction(database, relays, ports, json, status::flush, watch));
                }
            }
        };
    }

    @Override
    protected synchronized void begin() {
        if (!isUsed) {
            return;
        }
        if (tables.isEmpty()) {
            throw new InvalidSettingException(
                    "the application publishes events, and none of its DataSources is the primary one",
                    DEFINE + OR_DISABLE);
        }
        tables.forEach(Outboxes::check);
        relays.start();
    }

    private static void check(OutboxTable table) {
        try (var connection = table.dataSource().getConnection()) {
            if (Product.of(connection) == Product.OTHER) {
                throw new InvalidSettingException(
                        "the outbox for events does not support " + connection.getMetaData().getDatabaseProductName(),
                        "Use PostgreSQL, H2, MySQL or MariaDB." + OR_DISABLE);
            }
        } catch (InvalidSettingException unsupported) {
            throw unsupported;
        } catch (SQLException | RuntimeException unreachable) { // a routing DataSource may need a tenant
            LOG.warn("the table {} could not be checked: {}", OutboxTable.TABLE, unreachable.getMessage());
            return;
        }
        if (table.isMissing()) {
            throw new InvalidSettingException(
                    "the application publishes events, but its database has no usable tables synod_outbox and"
                            + " synod_outbox_topic in the schema " + table.schemaName(),
                    "Create them with your migrations from dev/synod/spring/outbox/schema-*.sql in the starter, or set"
                            + " synod.client.outbox.initialize=always. If they are in another schema, set "
                            + Schemas.SETTING + "." + OR_DISABLE);
        }
    }

    @Override
    protected void end() {
        if (isUsed) {
            var all = relays.stop();
            try {
                ports.timers().await(all, UNTIL_STOPPED, () -> all.complete(null));
            } catch (SynodException interrupted) {
                LOG.debug("the relay's last visit is not awaited: {}", interrupted.getMessage());
            }
        }
    }
}
