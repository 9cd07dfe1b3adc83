package dev.synod.spring.outbox;

import dev.synod.api.clock.CausalContext;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * A row of {@code synod_outbox}: events of one transaction for one topic. They share a row, since PostgreSQL steps over
 * each deleted row until its next vacuum.
 *
 * @param tag random. A database that was restored gives the row's id to another row
 * @param context what the transaction knew
 */
record OutboxRow(String topic, long tag, List<OutboxEvent> events, CausalContext context) {

    /** The most events of a row, and of a batch: those of one request. */
    static final int MOST_EVENTS = 500;

    /** The most bytes of a row, and of a batch. The largest event fits. */
    static final int MOST_BYTES = 300 * 1024;

    /** As few rows as these events need. */
    static List<OutboxRow> of(String topic, List<OutboxEvent> events, CausalContext context) {
        var rows = new ArrayList<OutboxRow>();
        for (int first = 0, end = 0; first < events.size(); first = end) {
            for (int bytes = 0; end < events.size() && end - first < MOST_EVENTS; end++) {
                bytes += events.get(end).size();
                if (bytes > MOST_BYTES) {
                    break;
                }
            }
            rows.add(new OutboxRow(topic, random(), List.copyOf(events.subList(first, end)), context));
        }
        return rows;
    }

    /** Not from a generator that the clock seeds: processes that start together must not draw the same. */
    static long random() {
        var random = UUID.randomUUID();
        return (random.getMostSignificantBits() ^ random.getLeastSignificantBits()) >>> 1;
    }

    int size() {
        return events.stream().mapToInt(OutboxEvent::size).sum();
    }

    /** Names a row. */
    record Id(long id, long tag) {}

    /** A row without its events. */
    record Entry(Id id, int events, int size) {}
}
