package dev.synod.spring.outbox;

import dev.synod.client.internal.SerialExecutor;
import dev.synod.client.internal.Timers;
import dev.synod.spring.internal.jdbc.Product;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends what the committing threads have left in one outbox, and deletes the sent rows. Each instance has one: senders
 * need no leader. It takes one connection at a time, and never while it waits for Synod. If no event is published, it
 * makes one query in each interval.
 */
final class OutboxRelay {

    private static final Logger LOG = LoggerFactory.getLogger(EventOutbox.class);

    private final DataSource database;
    private final OutboxPorts ports;
    private final Executor inTurn;
    private final Map<String, TopicSender> senders = new ConcurrentHashMap<>();

    /** The rows of the transactions that are committing, by their tags. Senders need not read them again. */
    private final Map<Long, OutboxRow> own = new ConcurrentHashMap<>();

    /** The addresses that its connections have had. It has one as soon as it has found its tables. */
    private final Set<String> urls = ConcurrentHashMap.newKeySet();

    /** From then on, it names the schema. */
    private volatile OutboxTable table;

    private volatile boolean isLikeMySql;
    private volatile List<OutboxBacklog> backlog = List.of();
    private volatile boolean isRunning;

    // Only the tasks of inTurn use these two.
    private Optional<Timers.Timer> nextSweep = Optional.empty();
    private boolean isFailing;

    OutboxRelay(OutboxTable table, OutboxPorts ports) {
        this.table = table;
        database = table.dataSource();
        this.ports = ports;
        inTurn = new SerialExecutor(ports.threads());
    }

    OutboxTable table() {
        return table;
    }

    boolean isOf(DataSource source) {
        return database.equals(source);
    }

    boolean isLocated() {
        return !urls.isEmpty();
    }

    boolean looksInto(String url) {
        return urls.contains(url);
    }

    /** False until it has found its tables. */
    boolean isLikeMySql() {
        return isLikeMySql;
    }

    /** Finds out where its connections lead. It takes a thread of its own, since the caller's may have a tenant. */
    CompletableFuture<Void> locateSoon() {
        return CompletableFuture.runAsync(
                () -> {
                    try (var connection = database.getConnection()) {
                        locate(connection);
                    } catch (SQLException | RuntimeException failed) {
                        failed(failed);
                    }
                },
                inTurn);
    }

    private void locate(Connection connection) throws SQLException {
        if (!isLocated()) {
            if (OutboxTable.autoCommitting(connection, () -> OutboxTable.isOfStandby(connection))) {
                return;
            }
            table = OutboxTable.autoCommitting(connection, () -> table.asFoundBy(connection));
            isLikeMySql = Product.of(connection).isLikeMySql();
        }
        urls.add(OutboxTable.urlOf(connection));
    }

    Map<Long, OutboxRow> own() {
        return own;
    }

    TopicSender sender(String topic) {
        return senders.computeIfAbsent(
                topic, any -> new TopicSender(topic, new BatchReader(table, topic, own), ports, this::visitSoon));
    }

    /** As of the last sweep. */
    List<OutboxBacklog> backlog() {
        return backlog.stream()
                .map(one -> one.because(Optional.ofNullable(senders.get(one.topic())).flatMap(TopicSender::failure)))
                .toList();
    }

    void start() {
        isRunning = true;
        inTurn.execute(this::sweep);
    }

    /** Stops without a last visit: the application does not use its database any more. */
    void abandon() {
        isRunning = false;
    }

    /** Deletes the sent rows once more: the next start might find another cluster, and send them there. */
    CompletableFuture<Void> stop() {
        isRunning = false;
        return CompletableFuture.runAsync(
                () -> {
                    nextSweep.ifPresent(Timers.Timer::cancel);
                    senders.values().stream().filter(sender -> !sender.isIdle()).forEach(this::visit);
                },
                inTurn);
    }

    /** Finds the rows of processes that have halted, and of commits whose answer was lost. */
    private void sweep() {
        nextSweep.ifPresent(Timers.Timer::cancel);
        if (!isRunning) {
            return;
        }
        nextSweep = Optional.of(
                ports.timers().after(ports.settings().relayInterval(), () -> inTurn.execute(this::sweep)));
        senders.values().removeIf(TopicSender::isIdle);
        try (var connection = database.getConnection()) {
            locate(connection);
            if (!isLocated()) {
                return;
            }
            backlog = OutboxTable.autoCommitting(connection, () -> table.backlog(connection));
            isFailing &= !backlog.isEmpty(); // with rows, only a visit shows that they can be sent
        } catch (SQLException | RuntimeException failed) {
            failed(failed);
            return;
        }
        backlog.forEach(found -> sender(found.topic()).wake());
    }

    private void visitSoon(TopicSender sender) {
        if (isRunning) {
            inTurn.execute(() -> visit(sender));
        } else {
            sender.missed();
        }
    }

    private void visit(TopicSender sender) {
        try (var connection = database.getConnection()) {
            sender.relay(connection);
            isFailing = false;
        } catch (SQLException | RuntimeException failed) {
            sender.missed();
            failed(failed);
        }
    }

    private void failed(Exception failed) {
        if (!isFailing) {
            LOG.warn("the relay cannot use {}, and will try again: {}", OutboxTable.TABLE, failed.getMessage());
        }
        isFailing = true;
    }
}
