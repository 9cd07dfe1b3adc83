package dev.synod.coordination.event;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Orders the topics of clients by their last event, to find those that can be deleted for a new one. */
final class SilentTopics {

    /** How many silent topics are looked at for one that can be deleted. */
    private static final int LOOKED_AT = 100;

    /** First the topic whose last event is the oldest. */
    private final SequencedMap<String, TopicEntry> topics = new LinkedHashMap<>();

    /** Notes that this topic has the newest event of all. */
    void published(TopicEntry entry) {
        if (!entry.name().isReserved()) {
            topics.putLast(entry.name().text(), entry);
        }
    }

    void removed(String name) {
        topics.remove(name);
    }

    /** Adds the topics of a snapshot. */
    void restore(Collection<TopicEntry> entries) {
        entries.stream()
                .sorted(Comparator.comparing(entry -> entry.events().getLast().position()))
                .forEach(this::published);
    }

    /** Returns the first topics that have had no event for {@link Creators#UNUSED}, the longest silent one first. */
    Stream<TopicEntry> at(Instant now) {
        return topics.values().stream()
                .limit(LOOKED_AT)
                .takeWhile(entry -> !entry.events().getLast().publishedAt().plus(Creators.UNUSED).isAfter(now));
    }
}
