package dev.synod.client.internal;

import dev.synod.api.ProblemType;
import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.client.SynodException;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Finds out where a topic begins and ends, by reading single events. A listing would need more rights. */
public record TopicBounds(Events events, String topic) {

    /** The sequence before the first event that is kept. */
    public long earliest() {
        try {
            after(0);
            return 0;
        } catch (SynodException.Refused refused) {
            return firstKept(refused) - 1;
        }
    }

    /**
     * The sequence that the last event had at some time during this call; an earlier one if {@code goesOn} turns false
     * meanwhile. It is an exponential search, so a topic of millions of events takes some 40 requests.
     */
    public long latest(BooleanSupplier goesOn) {
        long atLeast = 0;
        long atMost = Long.MAX_VALUE;
        while (atLeast < atMost && goesOn.getAsBoolean()) {
            long guess = atLeast + Math.min(atLeast, (atMost - atLeast) / 2);
            long reached = reachedAfter(guess);
            if (reached > guess) {
                atLeast = reached;
            } else {
                atMost = guess;
            }
        }
        return Math.min(atLeast, atMost);
    }

    /** A later sequence that the topic has reached; the same one if there is none. */
    private long reachedAfter(long sequence) {
        try {
            return after(sequence).map(Event::sequence).orElse(sequence);
        } catch (SynodException.Refused refused) {
            return Math.max(sequence + 1, firstKept(refused) - 1);
        }
    }

    /** Whether the topic has reached this sequence, also if the event has been deleted since. */
    public boolean hasReached(long sequence) {
        try {
            // In this order, because only the archive may have the event itself, and it may be down.
            return sequence == 0 || after(sequence).isPresent() || after(sequence - 1).isPresent();
        } catch (SynodException.Refused refused) {
            if (refused.type() != ProblemType.TRIMMED) {
                throw refused;
            }
            return true;
        }
    }

    /**
     * The last sequence up to {@code passed} whose event is older than the restore at the position {@code restored}.
     * If deleted events hide it, the result is before a deleted event, so that a reader learns of the gap. But it is
     * {@code passed} if that event itself is deleted: else each reader at the end of an emptied topic would stop.
     */
    public long lastBeforeRestore(long restored, long passed) {
        long atLeast = 0;
        long atMost = passed;
        boolean isDeleted = false;
        long guess = passed;
        while (atLeast < atMost) {
            try {
                if (after(guess - 1).filter(event -> event.position() < restored).isPresent()) {
                    atLeast = guess;
                    isDeleted = false;
                } else {
                    atMost = guess - 1;
                }
            } catch (SynodException.Refused refused) {
                atLeast = Math.min(atMost, Math.max(guess, firstKept(refused) - 1));
                isDeleted = true;
            }
            guess = atMost - (atMost - atLeast) / 2;
        }
        return isDeleted && atLeast < passed ? atLeast - 1 : atLeast;
    }

    /** The first event that is kept, if the refusal says that earlier ones are deleted. Throws any other refusal. */
    public static long firstKept(SynodException.Refused refused) {
        if (refused.type() == ProblemType.TRIMMED
                && refused.problem().fields().get("firstSequence") instanceof Number first) {
            return first.longValue();
        }
        throw refused;
    }

    private Optional<Event> after(long sequence) {
        return events.firstAfter(topic, sequence);
    }
}
