package dev.synod.spring.outbox;

import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.Events.Publication;
import dev.synod.spring.json.ApplicationJson;
import dev.synod.spring.transaction.TransactionEnd;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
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

    private final OutboxRelay relay;
    private final OutboxPorts ports;
    private final Supplier<ApplicationJson> json;
    private final Runnable flush;

    private final List<Added> unwritten = new ArrayList<>();
    private final List<OutboxRow> unsent = new ArrayList<>();
    private Phase phase = Phase.WORKING;

    /** @param flush lets JPA write its entities */
    OutboxTransaction(OutboxRelay relay, OutboxPorts ports, Supplier<ApplicationJson> json, Runnable flush) {
        this.relay = relay;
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
            write(false);
        } else if (phase != Phase.COLLECTING) { // a listener of the commit has added it: it goes behind the others
            write(true);
            send();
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
            write(false);
        }
    }

    private void write(boolean isAfterCommit) {
        var events = List.copyOf(unwritten);
        unwritten.clear();
        var rows = rows(events);
        var connection = connection();
        OutboxTable.Work<Boolean> insert = () -> {
            relay.table().insert(connection, rows);
            return true;
        };
        try {
            if (isAfterCommit ? OutboxTable.autoCommitting(connection, insert) : insert.run()) {
                rows.forEach(row -> relay.own().put(row.tag(), row));
                unsent.addAll(rows);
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
        if (TransactionSynchronizationManager.getResource(relay.table().dataSource()) instanceof ConnectionHolder it) {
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

    @Override
    public void afterCommit() {
        phase = Phase.COMMITTED;
        send();
    }

    /** Throws nothing: the work is committed. An interrupt from before does not count, and could close H2's file. */
    private void send() {
        if (unsent.isEmpty()) {
            return;
        }
        boolean wasInterrupted = Thread.interrupted();
        try {
            var connection = connection();
            long deadline = ports.timers().nanos() + ports.settings().waitAtMost().toNanos();
            for (var row : unsent) {
                relay.sender(row.topic()).deliver(row.tag(), connection, deadline);
            }
        } catch (RuntimeException failed) {
            LOG.debug("events are left to the relay: {}", failed.getMessage());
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
        unsent.forEach(row -> relay.own().remove(row.tag()));
        unsent.clear();
    }
}
