package dev.synod.spring.listener;

import dev.synod.api.ProblemType;
import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Finds out where a topic begins and ends, by reading it without waiting. */
record TopicBounds(Events events, String topic) {

    /** The sequence before the first event that is kept. */
    long earliest() {
        try {
            after(0);
            return 0;
        } catch (SynodException.Refused refused) {
            return firstKept(refused) - 1;
        }
    }

    /** The sequence of the last event; an earlier one if {@code goesOn} turns false meanwhile. */
    long latest(BooleanSupplier goesOn) {
        long last = earliest();
        var some = after(last);
        while (!some.isEmpty() && goesOn.getAsBoolean()) {
            last = some.get(some.size() - 1).sequence();
            some = after(last);
        }
        return last;
    }

    /** Whether the topic has reached this sequence, also if the event has been deleted since. */
    boolean hasReached(long sequence) {
        try {
            // In this order, because only the archive may have the event itself, and it may be down.
            return sequence == 0 || !after(sequence).isEmpty() || !after(sequence - 1).isEmpty();
        } catch (SynodException.Refused refused) {
            if (refused.type() != ProblemType.TRIMMED) {
                throw refused;
            }
            return true;
        }
    }

    /** The first event that is kept, if the refusal says that earlier ones are deleted. Throws any other refusal. */
    static long firstKept(SynodException.Refused refused) {
        if (refused.type() == ProblemType.TRIMMED
                && refused.problem().fields().get("firstSequence") instanceof Number first) {
            return first.longValue();
        }
        throw refused;
    }

    private List<Event> after(long sequence) {
        return events.after(topic, sequence, Duration.ZERO);
    }
}
