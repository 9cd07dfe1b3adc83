package dev.synod.coordination;

import dev.synod.api.clock.CausalStamp;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A published event. It never changes.
 *
 * @param sequence its number in its topic, from 1 without a gap
 * @param key what it is about; for changes of the cluster the name of the session, lock, election or node
 * @param position the position of its decree; the events of one decree share it, and are in the given order
 * @param causes the causes that its publisher named
 * @param stamp its causal clock; the process and that process's count in the vector form the event's id
 * @param publishedAt wall-clock time of the decree; for people to read
 */
public record StampedEvent(
        EventId id,
        TopicName topic,
        long sequence,
        String type,
        Optional<String> key,
        EventContent content,
        Position position,
        List<EventId> causes,
        CausalStamp stamp,
        Instant publishedAt) {

    /** The size of a client's data in bytes; 0 for a change of the cluster itself. */
    public int dataBytes() {
        return content instanceof EventContent.Json own ? own.bytes().length : 0;
    }
}
