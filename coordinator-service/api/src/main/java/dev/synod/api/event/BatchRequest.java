package dev.synod.api.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The request to publish the next batch of a source, such as an outbox. Any session may repeat it.
 *
 * @param session the open session that publishes the events
 * @param source the name under which the topic remembers the last batch
 * @param number from 1; above that of the source's last batch, or equal to it for a repetition
 * @param mark 1 to 200 characters, chosen at random with the number. It tells two batches apart that got the same
 *     number, because the source's database was restored or copied
 * @param events 1 to 500; all are stored, or none
 */
public record BatchRequest(
        Optional<String> session,
        Optional<String> source,
        Optional<Long> number,
        Optional<String> mark,
        Optional<List<@Nullable Item>> events) {

    /** Creates a request with all of its fields. */
    public static BatchRequest of(String session, Id id, List<Item> events) {
        return new BatchRequest(
                Optional.of(session),
                Optional.of(id.source()),
                Optional.of(id.number()),
                Optional.of(id.mark()),
                Optional.of(new ArrayList<@Nullable Item>(events)));
    }

    /** The fields that identify a batch in its topic. */
    public record Id(String source, long number, String mark) {}

    /** An event of a batch. The fields are those of {@link PublishRequest}. */
    public record Item(Optional<String> type, Optional<String> key, @Nullable Object data) {

        public static Item of(String type, Optional<String> key, @Nullable Object data) {
            return new Item(Optional.of(type), key, data);
        }
    }
}
