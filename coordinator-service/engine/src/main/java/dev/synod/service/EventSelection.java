package dev.synod.service;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.CausalStamp;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.TopicView;
import dev.synod.coordination.name.TopicName;
import dev.synod.coordination.state.CoordinationState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The events of a topic that a reader asks for.
 *
 * @param after the sequence after which to start; empty to start with the oldest stored event
 * @param known the causal context that the reader sent
 */
record EventSelection(
        TopicName topic, Optional<Long> after, int limit, EventFilter filter, CausalContext known) {

    /** How many events one step reads from the topic and filters. */
    private static final int AT_ONCE = 500;

    /** What the state or the archive has of them. */
    sealed interface Found {

        /**
         * The matching events, possibly none.
         *
         * @param after where this read started
         * @param looked every match up to this sequence is included
         * @param known the reader's causal context after it has read the events
         */
        record Some(List<StampedEvent> events, long after, long looked, CausalContext known) implements Found {

            /** Returns the sequence after which the next read continues. */
            long next() {
                return events.isEmpty() ? after : events.get(events.size() - 1).sequence();
            }
        }

        /** The next event is no longer stored. {@code first} is the oldest that is. */
        record Trimmed(long first) implements Found {}

        /** The next event is in the archive, which does not answer now. */
        record ArchiveUnavailable() implements Found {}

        /** The reader sent a causal context that cannot exist. */
        record ImpossibleContext(String why) implements Found {}
    }

    /** As {@link #in}, but also checks the reader's context. The state must be at least as new as the reader. */
    Found inNewest(CoordinationState state) {
        return state.objection(known)
                .<Found>map(Found.ImpossibleContext::new)
                .orElseGet(() -> in(state));
    }

    Found in(CoordinationState state) {
        return withContext(scan(state), state);
    }

    /** Completes what {@link #scan} has found. */
    Found withContext(Found found, CoordinationState state) {
        return found instanceof Found.Some some
                ? new Found.Some(some.events(), some.after(), some.looked(), state.known(known, some.events()))
                : found;
    }

    /** As {@link #in}, but leaves the reader's context as it is, since that may take longer than the scan. */
    Found scan(CoordinationState state) {
        TopicView kept = state.topics().seen(topic);
        long start = after.orElse(kept.first() - 1);
        if (start < kept.first() - 1) {
            return new Found.Trimmed(kept.first());
        }
        List<StampedEvent> events = events(state, start);
        long looked = events.isEmpty() ? Math.max(start, kept.last()) : events.get(events.size() - 1).sequence();
        return new Found.Some(events, start, looked, known);
    }

    /** Appends the events that the state stores to a page from the archive. */
    Found behind(EventArchive.Page old, CoordinationState state) {
        List<StampedEvent> events = new ArrayList<>(old.events());
        long looked = old.through();
        if (events.size() < limit) {
            Found newer = new EventSelection(topic, Optional.of(looked), limit - events.size(), filter, known)
                    .scan(state);
            if (newer instanceof Found.Some some) {
                events.addAll(some.events());
                looked = some.looked();
            } else if (newer instanceof Found.Trimmed(long first) && events.isEmpty()) {
                return new Found.Trimmed(Math.min(first, old.next().orElse(first)));
            }
        }
        return new Found.Some(events, after.orElse(looked), looked, state.known(known, events));
    }

    private List<StampedEvent> events(CoordinationState state, long start) {
        if (filter.wantsAll()) {
            return state.topics().events(topic, start, limit);
        }
        List<StampedEvent> found = new ArrayList<>();
        long at = start;
        while (true) {
            List<StampedEvent> some = state.topics().events(topic, at, AT_ONCE);
            for (StampedEvent event : some) {
                if (filter.wants(event)) {
                    found.add(event);
                    if (found.size() == limit) {
                        return found;
                    }
                }
            }
            if (some.size() < AT_ONCE) {
                return found;
            }
            at = some.get(some.size() - 1).sequence();
        }
    }

    /** Returns a copy that starts after another sequence. */
    EventSelection from(long sequence) {
        return new EventSelection(topic, Optional.of(sequence), limit, filter, known);
    }

    /** Returns a copy that selects only events that happened before the event with this stamp. */
    EventSelection before(CausalStamp stamp) {
        return new EventSelection(topic, after, limit, filter.before(stamp), known);
    }
}
