package dev.synod.spring.outbox;

import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.Events.Publication;
import dev.synod.spring.internal.transaction.DeadlockWatch;
import dev.synod.spring.internal.transaction.TransactionEnd;
import dev.synod.spring.json.ApplicationJson;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.PriorityOrdered;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The events of one transaction. It writes them just before the commit, and sends them after it, on the transaction's
 * own connection. It is the first of the transaction's listeners.
 */
final class OutboxTransaction implements TransactionSynchronization, PriorityOrdered {

    private static final Logger LOG = LoggerFactory.getLogger(EventOutbox.class);

    private static final String ABORTED_IN_POSTGRESQL = "25P02";

    private final DataSource database;
    private final Relays relays;
    private final OutboxPorts ports;
    private final Supplier<ApplicationJson> json;
    private final Runnable flush;
    private final DeadlockWatch watch;

    private final List<Added> unwritten = new ArrayList<>();
    private final List<Written> unsent = new ArrayList<>();
    private Phase phase = Phase.WORKING;

    /** @param flush lets JPA write its entities */
    OutboxTransaction(
            DataSource database,
            Relays relays,
            OutboxPorts ports,
            Supplier<ApplicationJson> json,
            Runnable flush,
            DeadlockWatch watch) {
        this.database = database;
        this.relays = relays;
        this.watch = watch;
        this.ports = ports;
        this.json = json;
        this.flush = flush;
    }

    private enum Phase {
        WORKING,
        COLLECTING,
        COMMITTING,
        COMMITTED
    }

    private record Added(String topic, Publication publication, CausalContext known) {

        @Override
        public String toString() {
            return publication.type() + " in " + topic;
        }
    }

    /** A row, and the relay that looks where it is. */
    private record Written(OutboxRow row, OutboxRelay relay) {

        TopicSender sender() {
            return relay.sender(row.topic());
        }
    }

    /**
     * Commits an event by itself, and sends it. Returns false, and has written nothing, if the database gives the
     * thread no connection, as without a tenant, or has no outbox.
     */
    boolean publishAlone(String topic, Publication publication) {
        unwritten.add(new Added(topic, publication, CausalContextHolder.current()));
        boolean isWriting = false;
        try (var free = FreeConnection.outsideTransaction(database)) {
            isWriting = relays.of(database, free.connection()).isPresent();
            if (isWriting) {
                write(free.connection(), true);
                send(free.connection(), deadline());
            }
        } catch (SQLException | RuntimeException failed) {
            if (isWriting) {
                throw failed instanceof RuntimeException unchecked ? unchecked : translated((SQLException) failed);
            }
            LOG.debug("an event does without the outbox: {}", failed.getMessage());
        }
        return isWriting;
    }

    /** Until the commit begins, the event is a task of the transaction: a rollback to a savepoint drops it. */
    void add(String topic, Publication publication) {
        var added = new Added(topic, publication, CausalContextHolder.current());
        if (phase == Phase.WORKING) {
            TransactionEnd.afterCommit(() -> take(added));
        } else {
            take(added);
        }
    }

    private void take(Added added) {
        unwritten.add(added);
        if (phase == Phase.COMMITTING && !TransactionEnd.hasCommitted()) {
            write(connection(), false);
        } else if (phase != Phase.COLLECTING) { // a listener of the commit has added it: it goes behind the others
            try (var free = FreeConnection.afterCommit(database)) {
                write(free.connection(), true);
                send(free.connection(), deadline());
            } catch (SQLException failed) {
                throw translated(failed);
            }
        }
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /**
     * Flushes first. An entity then has its new version. And of two transactions that change one entity, the second
     * gets its row's id only when the first has committed.
     */
    @Override
    public void beforeCommit(boolean readOnly) {
        phase = Phase.COLLECTING;
        TransactionEnd.runTasksEarly();
        if (!unwritten.isEmpty()) {
            flush.run();
        }
        phase = Phase.COMMITTING;
        if (!unwritten.isEmpty()) {
            write(connection(), false);
        }
    }

    private void write(Connection connection, boolean isAfterCommit) {
        var events = List.copyOf(unwritten);
        unwritten.clear();
        var rows = rows(events);
        try {
            var relay = relays.of(database, connection).orElseThrow(() -> new IllegalStateException(
                    "no relay has found " + OutboxTable.TABLE + " in the database of this transaction, so its events"
                            + " would not be sent. " + Outboxes.DEFINE + Outboxes.OR_DISABLE));
            OutboxTable.Work<List<OutboxRow>> insert = () -> {
                relay.table().insert(connection, rows);
                return rows;
            };
            if (!isAfterCommit && unsent.isEmpty()) {
                watch.end();
            }
            for (var row : isAfterCommit ? OutboxTable.autoCommitting(connection, insert) : insert.run()) {
                relay.own().put(row.tag(), row);
                unsent.add(new Written(row, relay));
            }
        } catch (SQLException failed) {
            if (!ABORTED_IN_POSTGRESQL.equals(failed.getSQLState())) {
                throw translated(failed);
            }
            TransactionEnd.warnOfSilentRollback(events);
        }
    }

    private List<OutboxRow> rows(List<Added> events) {
        var known = CausalContextHolder.current();
        var byTopic = new LinkedHashMap<String, List<OutboxEvent>>();
        for (var event : events) {
            known = known.equals(event.known()) ? known : known.merge(event.known());
            byTopic.computeIfAbsent(event.topic(), any -> new ArrayList<>())
                    .add(OutboxEvent.of(event.topic(), event.publication(), json.get()));
        }
        var rows = new ArrayList<OutboxRow>();
        for (var topic : byTopic.entrySet()) {
            rows.addAll(OutboxRow.of(topic.getKey(), topic.getValue(), known));
        }
        return rows;
    }

    private Connection connection() {
        if (TransactionSynchronizationManager.getResource(database) instanceof ConnectionHolder it) {
            return it.getConnection();
        }
        throw new IllegalStateException("the transaction manager does not share its JDBC connection, so no event can"
                + " be written to " + OutboxTable.TABLE + ". Give it the JpaDialect of its provider");
    }

    private static DataAccessException translated(SQLException failed) {
        var task = "writing to " + OutboxTable.TABLE;
        return Objects.requireNonNullElseGet(
                new SQLExceptionSubclassTranslator().translate(task, null, failed),
                () -> new UncategorizedSQLException(task, null, failed));
    }

    /** Throws nothing: the work is committed. */
    @Override
    public void afterCommit() {
        phase = Phase.COMMITTED;
        if (unsent.isEmpty()) {
            return;
        }
        long deadline = deadline();
        try (var free = FreeConnection.afterCommit(database)) {
            send(free.connection(), deadline);
        } catch (SQLException | RuntimeException failed) {
            LOG.debug("events are left to the relay: {}", failed.getMessage());
            unsent.forEach(written -> written.sender().wake());
            forgetUnsent();
        }
    }

    private long deadline() {
        return ports.timers().nanos() + ports.settings().waitAtMost().toNanos();
    }

    /** An interrupt from before does not count, and could close H2's file. */
    private void send(Connection connection, long deadline) {
        boolean wasInterrupted = Thread.interrupted();
        try {
            unsent.forEach(written -> written.sender().deliver(written.row().tag(), connection, deadline));
        } finally {
            forgetUnsent();
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** If nobody knows how the transaction ended, the relay finds its rows or does not. */
    @Override
    public void afterCompletion(int status) {
        forgetUnsent();
    }

    private void forgetUnsent() {
        unsent.forEach(written -> written.relay().own().remove(written.row().tag()));
        unsent.clear();
    }
}
