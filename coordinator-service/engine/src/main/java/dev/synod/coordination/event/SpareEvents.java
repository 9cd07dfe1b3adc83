package dev.synod.coordination.event;

import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.name.Position;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the events that can make room for new ones: those of clients' topics, except the newest of each topic and those
 * that an archive or a cursor needs. If the memory for events is full, this is done for each new event. So it must not
 * visit all topics.
 */
final class SpareEvents {

    /** The topics that could give up their oldest event, by its position. One decree publishes to one topic only. */
    private final NavigableMap<Position, TopicEntry> byOldest = new TreeMap<>();

    private final StateMeter meter;

    SpareEvents(StateMeter meter) {
        this.meter = meter;
    }

    /** Adds an event to its topic. */
    void add(StampedEvent event, TopicEntry topic, boolean hasArchive) {
        meter.storeNames(event.stamp().vector());
        meter.storeNames(EventSize.context(event.content()).vector());
        if (topic.name().isReserved()) {
            topic.add(event);
            return;
        }
        long before = topic.spareBytes(hasArchive);
        topic.add(event);
        meter.addSpare(topic.spareBytes(hasArchive) - before);
        if (topic.events().size() == 2) {
            index(topic);
        }
    }

    /** Removes the oldest event from its topic. */
    StampedEvent takeFirst(TopicEntry topic, boolean hasArchive) {
        meter.removeNames(topic.events().getFirst().stamp().vector());
        meter.removeNames(EventSize.context(topic.events().getFirst().content()).vector());
        if (topic.name().isReserved()) {
            return topic.takeFirst();
        }
        long before = topic.spareBytes(hasArchive);
        StampedEvent oldest = topic.takeFirst();
        meter.addSpare(topic.spareBytes(hasArchive) - before);
        byOldest.remove(oldest.position(), topic);
        index(topic);
        return oldest;
    }

    /** Sets what the cursors of a client's topic hold. */
    void hold(TopicEntry topic, Optional<UnreadEvents.Hold> hold, boolean hasArchive) {
        long before = topic.spareBytes(hasArchive);
        topic.hold(hold);
        meter.addSpare(topic.spareBytes(hasArchive) - before);
        byOldest.remove(oldestOf(topic), topic);
        index(topic);
    }

    private void index(TopicEntry topic) {
        if (topic.events().size() > 1 && !topic.isOldestHeld()) {
            byOldest.put(oldestOf(topic), topic);
        }
    }

    private static Position oldestOf(TopicEntry topic) {
        return topic.events().getFirst().position();
    }

    /**
     * Counts the bytes again, because the archive has other events than before. Returns about how many bytes of events
     * it does not have; 0 if there is no archive.
     */
    long recount(Iterable<TopicEntry> topics, Optional<Position> archived) {
        long unarchived = 0;
        for (TopicEntry topic : topics) {
            topic.archived(archived.orElse(Position.ZERO));
            unarchived += archived.isPresent() ? topic.unarchivedBytes() : 0;
        }
        meter.addSpare(count(topics, archived.isPresent()) - bytes());
        return unarchived;
    }

    private static long count(Iterable<TopicEntry> topics, boolean hasArchive) {
        long sum = 0;
        for (TopicEntry topic : topics) {
            sum += topic.name().isReserved() ? 0 : topic.spareBytes(hasArchive);
        }
        return sum;
    }

    /** Returns about how many bytes can be freed. */
    long bytes() {
        return meter.spareEvents();
    }

    /** Returns the topic with the oldest event that can be removed; empty if there is none. */
    Optional<TopicEntry> oldest(boolean hasArchive) {
        // An archive has the older events first. If it needs the oldest of all, it needs the others too.
        return Optional.ofNullable(byOldest.firstEntry())
                .map(Map.Entry::getValue)
                .filter(topic -> topic.spareBytes(hasArchive) > 0);
    }

    /** Returns whether a search through all topics finds the same. */
    boolean isRight(Iterable<TopicEntry> topics, boolean hasArchive) {
        Optional<TopicEntry> oldest = Optional.empty();
        for (TopicEntry topic : topics) {
            if (!topic.name().isReserved()
                    && topic.spareBytes(hasArchive) > 0
                    && oldest.map(other -> oldestOf(other).isAfter(oldestOf(topic))).orElse(true)) {
                oldest = Optional.of(topic);
            }
        }
        return bytes() == count(topics, hasArchive) && oldest.equals(oldest(hasArchive));
    }
}
