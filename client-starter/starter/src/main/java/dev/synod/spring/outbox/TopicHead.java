package dev.synod.spring.outbox;

import dev.synod.api.clock.CausalContext;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A row of {@code synod_outbox_topic}: the batch of a topic that was numbered last.
 *
 * @param source the name under which the cluster remembers this database's last batch
 * @param mark random, and new with each write
 * @param batch the rows with this number, in their order. They may be stored or not
 * @param sent rows of earlier batches. They are stored, and perhaps not yet deleted
 * @param context knows the events of all earlier batches
 */
record TopicHead(
        String source, long number, long mark, List<OutboxRow.Id> batch, List<OutboxRow.Id> sent,
        CausalContext context) {

    static TopicHead first() {
        return new TopicHead(newSource(), 0, OutboxRow.random(), List.of(), List.of(), CausalContext.EMPTY);
    }

    private static String newSource() {
        return "outbox-" + UUID.randomUUID();
    }

    /** All rows that have a number. */
    List<OutboxRow.Id> numbered() {
        return Stream.concat(sent.stream(), batch.stream()).toList();
    }

    /** The head that follows when this batch is stored. */
    TopicHead next(List<OutboxRow.Id> rows) {
        return new TopicHead(source, number + 1, OutboxRow.random(), rows, numbered(), context);
    }

    /** The same batch as the first of a new source. */
    TopicHead renamed() {
        return new TopicHead(newSource(), 1, OutboxRow.random(), batch, sent, context);
    }

    TopicHead withoutSent() {
        return new TopicHead(source, number, mark, batch, List.of(), context);
    }

    TopicHead knowing(CausalContext known) {
        return new TopicHead(source, number, mark, batch, sent, known);
    }

    boolean names(long tag) {
        return numbered().stream().anyMatch(row -> row.tag() == tag);
    }
}
