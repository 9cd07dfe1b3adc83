package dev.synod.spring.outbox;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds or numbers the next batch of a topic. One thread at a time uses it, with a connection that auto-commits. */
final class BatchReader {

    private static final Logger LOG = LoggerFactory.getLogger(EventOutbox.class);

    private static final int MOST_ROWS = 100;

    /** So many sent rows share one delete, and its commit. */
    private static final int DELETED_AT_ONCE = 32;

    private final OutboxTable table;
    private final String topic;
    private final Map<Long, OutboxRow> own;

    /** The last head whose batch is known to be stored. Another instance may have replaced it. */
    private Optional<TopicHead> stored = Optional.empty();

    /** The mark of the last head whose number the cluster has rejected. */
    private OptionalLong rejected = OptionalLong.empty();

    /** @param own the rows that this process has in memory, by their tags */
    BatchReader(OutboxTable table, String topic, Map<Long, OutboxRow> own) {
        this.table = table;
        this.topic = topic;
        this.own = own;
    }

    /**
     * The rows of a head's batch.
     *
     * @param rows none if the batch is stored, and no row waits
     * @param isLast whether no row that had committed before the search is left for a later batch
     */
    record Batch(TopicHead head, List<OutboxRow> rows, boolean isLast) {}

    void stored(TopicHead head) {
        stored = Optional.of(head);
    }

    void rejected(TopicHead head) {
        rejected = OptionalLong.of(head.mark());
    }

    /** Returns empty if another sender was first. */
    Optional<Batch> next(Connection connection) throws SQLException {
        var known = stored;
        stored = Optional.empty();
        try {
            var batch = known.isPresent() ? after(known.get(), connection) : Optional.<Batch>empty();
            return batch.isPresent() ? batch : from(table.head(connection, topic), connection);
        } catch (SQLException failed) {
            if (isConflict(failed)) {
                return Optional.empty();
            }
            throw failed;
        }
    }

    /** Two senders have created the head, or have written it with an isolation above READ COMMITTED. */
    private static boolean isConflict(SQLException failed) {
        var state = String.valueOf(failed.getSQLState());
        return state.equals("23000") || state.equals("23505") || state.equals("40001");
    }

    /** The sender that numbered the head's batch may have halted before it was stored. */
    private Optional<Batch> from(TopicHead head, Connection connection) throws SQLException {
        var rows = load(head.batch(), connection);
        if (rows.isEmpty()) {
            return after(head, connection);
        }
        if (!rejected.equals(OptionalLong.of(head.mark()))) {
            return Optional.of(new Batch(head, rows, false));
        }
        var renamed = head.renamed();
        if (!table.replace(connection, topic, head, renamed)) {
            return Optional.empty();
        }
        LOG.warn("Synod has events of {} that this outbox has not sent: its database was restored or copied. Events"
                + " that waited in the backup or the copy are published again", topic);
        return Optional.of(new Batch(renamed, rows, false));
    }

    /** Numbers the rows that wait. The batch of {@code done} is stored. */
    private Optional<Batch> after(TopicHead done, Connection connection) throws SQLException {
        var head = done.sent().size() < DELETED_AT_ONCE ? done : deleteSent(done, connection);
        var numbered = new HashSet<>(head.numbered());
        var waiting = table.list(connection, topic, numbered.size() + MOST_ROWS + 1).stream()
                .filter(row -> !numbered.contains(row.id()))
                .toList();
        if (waiting.isEmpty()) { // if the head has moved on, only the new one knows what was sent meanwhile
            return table.head(connection, topic).mark() == head.mark()
                    ? Optional.of(new Batch(head, List.of(), true))
                    : Optional.empty();
        }
        var next = head.next(fitting(waiting));
        if (!table.replace(connection, topic, head, next)) {
            return Optional.empty();
        }
        return Optional.of(new Batch(next, load(next.batch(), connection), next.batch().size() == waiting.size()))
                .filter(batch -> !batch.rows().isEmpty());
    }

    private static List<OutboxRow.Id> fitting(List<OutboxRow.Entry> waiting) {
        var ids = new ArrayList<OutboxRow.Id>();
        int events = 0;
        int bytes = 0;
        for (var row : waiting) {
            events += row.events();
            bytes += row.size();
            if (ids.size() == MOST_ROWS || events > OutboxRow.MOST_EVENTS || bytes > OutboxRow.MOST_BYTES) {
                break;
            }
            ids.add(row.id());
        }
        return ids;
    }

    /** Rows are missing if the head has moved on, or if an operator has deleted them. */
    private List<OutboxRow> load(List<OutboxRow.Id> ids, Connection connection) throws SQLException {
        var found = new HashMap<Long, OutboxRow>();
        ids.forEach(id -> found.computeIfAbsent(id.tag(), own::get));
        var others = ids.stream().filter(id -> !found.containsKey(id.tag())).toList();
        if (!others.isEmpty()) {
            table.load(connection, topic, others).forEach(row -> found.put(row.tag(), row));
        }
        return ids.stream().map(id -> found.get(id.tag())).filter(Objects::nonNull).toList();
    }

    /** Deletes all rows that are known to be stored. Returns the batch with the head that is valid then. */
    Batch clean(Batch batch, Connection connection) throws SQLException {
        var head = batch.head();
        if (batch.rows().isEmpty() && !head.batch().isEmpty()) {
            var next = head.next(List.of());
            head = table.replace(connection, topic, head, next) ? next : head;
        }
        return new Batch(deleteSent(head, connection), batch.rows(), batch.isLast());
    }

    private TopicHead deleteSent(TopicHead head, Connection connection) throws SQLException {
        table.delete(connection, topic, head.sent());
        return head.withoutSent();
    }
}
