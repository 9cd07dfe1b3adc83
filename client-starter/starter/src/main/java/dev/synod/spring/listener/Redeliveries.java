package dev.synod.spring.listener;

import dev.synod.api.ProblemType;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.event.DeadLetterNames;
import dev.synod.api.event.DeliveryRequest;
import dev.synod.api.event.Event;
import dev.synod.api.operator.OperatorRequest;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.SynodException;
import dev.synod.client.internal.json.ApiRecords;
import dev.synod.spring.CausalListener.From;
import dev.synod.spring.CausalListener.WhenTrimmed;
import dev.synod.spring.DeadLetter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a listener the dead letters that operators have had delivered again. Their requests are marks in a topic of
 * their own, in which the listener has a second cursor. So each is processed as any event is: once, if that cursor is
 * in the method's transaction. The listener's reader takes turns between the two topics, so no two calls overlap.
 */
final class Redeliveries {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerLoop.class);

    /** How long one turn begins calls. A reader of a busy topic asks no more often for marks. */
    private static final Duration TURN = Duration.ofSeconds(1);

    private static final Duration AFTER_REFUSAL = Duration.ofMinutes(5);

    private final String letters;
    private final Listener marks;
    private final ListenerDependencies dependencies;
    private final ListenerLoop loop;
    private long dueAt;
    private boolean hasMore;

    /** @param loops makes the loop that reads for a listener, and calls the method for what a function selects */
    Redeliveries(
            Listener listener,
            ListenerDependencies dependencies,
            BiFunction<Listener, Function<Event, Optional<Event>>, ListenerLoop> loops) {
        letters = listener.poison().orElseThrow().topic();
        marks = new Listener(
                DeadLetterNames.topicOfMarks(letters),
                listener.name(),
                listener.origin(),
                listener.types(),
                From.EARLIEST,
                WhenTrimmed.STOP,
                listener.poison(),
                listener.method());
        this.dependencies = dependencies;
        loop = loops.apply(marks, this::eventOf);
        dueAt = dependencies.timers().nanos();
    }

    /** Whether the next turn is due at once. The reader then does not wait for events of its own topic. */
    boolean hasMore() {
        return hasMore;
    }

    /**
     * Takes a turn. Nothing that goes wrong here stops the listener's own topic.
     *
     * @param first runs before the first call
     */
    void deliverIfDue(Runnable first) {
        if (hasMore || dependencies.timers().nanos() - dueAt >= 0) {
            hasMore = false;
            var delay = CausalContextHolder.with(CausalContext.EMPTY, () -> deliver(first));
            dueAt = dependencies.timers().nanos() + Math.max(delay.toNanos(), TURN.toNanos());
        }
    }

    private Duration deliver(Runnable first) {
        try {
            var cursor = dependencies.client().cursor(marks.topic(), marks.name());
            if (cursor.filter(known -> known.lag() > 0 || known.pending().isPresent()).isEmpty()) {
                return Duration.ZERO;
            }
            first.run();
            var delay = loop.takeTurn(TURN);
            hasMore = delay.isEmpty() && loop.progress().lag().orElse(0L) > 0;
            // No letter has this sequence, so the request only lets go of those that are delivered.
            var none = new DeliveryRequest(Optional.of(0L), Optional.empty(), Optional.empty());
            dependencies.client().operate(OperatorRequest.of(OperatorRoute.DELIVER_LETTERS, letters).withBody(none));
            return delay.orElse(Duration.ZERO);
        } catch (SynodException.Refused refused) {
            LOG.warn("listener {} cannot get dead letters again, for which it must read and consume {}: {}",
                    marks.name(), marks.topic(), refused.getMessage());
            return AFTER_REFUSAL;
        } catch (RuntimeException | Error failed) {
            LOG.debug("listener {} cannot look for dead letters to deliver again", marks.name(), failed);
            return Duration.ZERO;
        }
    }

    void release() {
        loop.release();
    }

    /**
     * Empty for a letter that was dropped, or is another listener's.
     *
     * @throws SynodException.Refused if the letter has been deleted. An operator then skips its mark
     */
    private Optional<Event> eventOf(Event mark) {
        var key = mark.key().orElse("");
        if (!mark.type().equals(DeadLetterNames.DELIVERED) || !DeadLetterNames.listenerOf(key).equals(marks.name())) {
            return Optional.empty();
        }
        var stored = dependencies.events().firstAfter(letters, DeadLetterNames.sequenceOf(key) - 1).orElseThrow();
        var letter = ApiRecords.read(stored.data(), DeadLetter.class);
        return original(letter).or(() -> Optional.of(rebuilt(letter, stored)));
    }

    /** Empty if its topic no longer has it. */
    private Optional<Event> original(DeadLetter letter) {
        try {
            return dependencies.events().firstAfter(letter.topic(), letter.sequence() - 1)
                    .filter(event -> event.id().equals(letter.id()));
        } catch (SynodException.Refused refused) {
            if (refused.type() != ProblemType.TRIMMED) {
                throw refused;
            }
            return Optional.empty();
        }
    }

    /** A letter has no stamp, position or time of its event. */
    private Event rebuilt(DeadLetter letter, Event stored) {
        var data = letter.dataFollows()
                ? dependencies.events().firstAfter(stored.topic(), stored.sequence()).orElseThrow().data()
                : letter.data();
        return new Event(
                letter.id(), letter.topic(), letter.sequence(), letter.type(), Optional.ofNullable(letter.key()), data,
                stored.position(), List.of(), stored.stamp(), stored.publishedAt());
    }
}
