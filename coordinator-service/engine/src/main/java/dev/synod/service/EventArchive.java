package dev.synod.service;

import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Reads events that the replicated state no longer stores. Any thread may call it.
 *
 * <p>Every method throws {@link ArchiveUnavailableException} if the archive does not answer now.
 */
public interface EventArchive {

    /**
     * A part of a topic.
     *
     * @param events the events that match the filter, oldest first
     * @param through up to this sequence, {@code events} has every match; equal to the start if the next event is not
     *     archived
     * @param next the first archived event after a gap
     */
    record Page(List<StampedEvent> events, long through, Optional<Long> next) {}

    /** Returns the matching events after a sequence, up to the first gap and at most {@code limit}. */
    Page page(TopicName topic, long after, EventFilter filter, int limit);

    /**
     * Returns where the session of this process ended; empty if that is not archived. The archive knows it as long as
     * it has an event of the process.
     */
    Optional<Position> end(String process);

    /** Returns those of the events that are archived; only the newest if they are very large together. */
    List<StampedEvent> find(Collection<EventId> ids);

    /**
     * Returns events that happened after this one and after none of the others, oldest first. It looks at the next
     * {@code limit} events whose vector clock contains this event's process.
     */
    List<StampedEvent> knowing(StampedEvent event, int limit);
}
