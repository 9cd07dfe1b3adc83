package dev.synod.spring.listener;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.event.Event;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.Leadership;
import dev.synod.client.SynodException;
import dev.synod.client.TopicBounds;
import dev.synod.spring.CausalListener.From;
import dev.synod.spring.CausalListener.WhenTrimmed;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a topic for a listener while this process leads. It delivers the events one by one, in the order of the topic,
 * in which no event comes before its causes.
 *
 * <p>After a failure, the loop reads the cursor again: it may have moved although the answer was lost.
 */
final class ListenerLoop {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerLoop.class);
    private static final Duration POLL = Duration.ofSeconds(30);

    private final Listener listener;
    private final ListenerDependencies dependencies;
    private final Leadership lead;
    private final CausalCursor.Reader reader;
    private final TopicBounds bounds;
    private final ReaderPauses pauses;
    private final DeliveryRetries failures;
    private final LagWarning lag;

    /** Written only by the reading thread. */
    private volatile OptionalLong position = OptionalLong.empty();

    /** Stays until the cursor is changed: it is still wrong when the topic has grown past it. */
    private @Nullable CursorBeyondTopicException beyondTopic;

    ListenerLoop(Listener listener, Leadership lead, ListenerDependencies dependencies) {
        this.listener = listener;
        this.dependencies = dependencies;
        this.lead = lead;
        reader = new CausalCursor.Reader(listener.topic(), listener.name(), lead.fencingToken());
        bounds = new TopicBounds(dependencies.events(), listener.topic());
        pauses = new ReaderPauses(dependencies.timers());
        failures = new DeliveryRetries(listener, dependencies.retries());
        lag = new LagWarning(listener, dependencies);
    }

    /** Reads in this thread until {@link #end}, or until the lead is lost. */
    void run() {
        try {
            while (goesOn()) {
                attempt();
            }
        } finally {
            pauses.done();
            dependencies.cursor().release(reader);
        }
    }

    /** Stops the loop after the running call. Returns at once. */
    void end() {
        pauses.end();
    }

    /** Waits for the running call. Returns whether it ended in time. */
    boolean awaitDone(Duration patience) {
        return pauses.awaitDone(patience);
    }

    /** The last processed sequence; empty if it has to be read again. */
    Optional<Long> passed() {
        return position.stream().boxed().findFirst();
    }

    boolean goesOn() {
        return !pauses.isEnded() && lead.isValid();
    }

    private void attempt() {
        try {
            // The thread belongs to a pool: start with an empty causal context, and leave none behind.
            CausalContextHolder.runWith(CausalContext.EMPTY, () -> {
                read();
                flush();
            });
        } catch (RuntimeException | Error failed) { // if this loop ended, its lead would keep all others from reading
            position = OptionalLong.empty();
            flushAfterFailure();
            if (goesOn()) {
                pauses.pause(failures.next(failed));
            } else if (failed instanceof StaleReaderException) {
                LOG.info("listener {} was taken over; its last transaction was rolled back", listener.name());
            } else {
                LOG.debug("listener {} has stopped reading", listener.name(), failed);
            }
        }
    }

    /** Without the lead, the cluster may be another one by now. A move would then skip its events. */
    private void flush() {
        if (lead.isValid()) {
            dependencies.cursor().flush(reader);
        }
    }

    /** So that a successor does not repeat the events before the failed one. */
    private void flushAfterFailure() {
        try {
            CausalContextHolder.runWith(CausalContext.EMPTY, this::flush);
        } catch (RuntimeException | Error failedToo) {
            LOG.debug("listener {} cannot move its cursor", listener.name(), failedToo);
        }
    }

    private void read() {
        long passed = position.isPresent() ? position.getAsLong() : take();
        position = OptionalLong.of(passed);
        try {
            var page = poll(passed);
            if (page.isEmpty() && goesOn() && !dependencies.cursor().isTransactional()) {
                dependencies.cursor().take(reader); // creates it again if it was deleted with its topic
            }
            for (var event : page) {
                if (!goesOn()) {
                    return;
                }
                deliver(event);
            }
            failures.none();
        } catch (SynodException.Refused refused) {
            if (listener.whenTrimmed() == WhenTrimmed.STOP) {
                throw refused;
            }
            long first = TopicBounds.firstKept(refused);
            if (goesOn()) {
                goOnAt(first, passed);
            }
        }
    }

    private List<Event> poll(long passed) {
        if (!pauses.enter()) {
            return List.of();
        }
        try {
            var page = dependencies.events().after(listener.topic(), passed, POLL);
            lag.check(passed, page);
            return page;
        } finally {
            pauses.leave();
        }
    }

    private void deliver(Event event) {
        if (dependencies.cursor().isTransactional()) {
            raiseFence(event);
        }
        try {
            dependencies.cursor().move(reader, event.sequence(), listener.method().declared(), () -> call(event));
        } catch (DeliveryException failed) {
            if (!lead.isValid() || !failures.isEnough(event)) {
                throw failed;
            }
            // If this fails too, the event is delivered again: the cause may not be the event.
            dependencies.cursor().move(reader, event.sequence(), () -> {});
            failures.skipped(event, failed);
        }
        position = OptionalLong.of(event.sequence());
        failures.passed(event);
    }

    /** In the cursor's transaction, a new token would lock its guard row, and a pause would block the next reader. */
    private void raiseFence(Event event) {
        try {
            listener.method().raiseFence(event, lead);
        } catch (RuntimeException failed) {
            // The call tries it again. A failure there counts as an attempt, so a bad event can still be skipped.
            LOG.debug("listener {} cannot store its token before its transaction", listener.name(), failed);
        }
    }

    /** Calls the method with the event's causal context, so that its own events and requests come after the event. */
    private void call(Event event) {
        if (!goesOn()) { // the cursor may have waited since the last check
            throw new CancellationException("the reader has stopped");
        }
        try {
            CausalContextHolder.runWith(
                    event.stamp().context(),
                    () -> dependencies.deliveries().deliver(reader, event, () -> listener.method().call(event, lead)));
        } finally {
            Thread.interrupted(); // if the method left the flag set, the next wait would end this loop
        }
    }

    private long take() {
        var kept = dependencies.cursor().take(reader);
        if (kept.isPresent()) {
            requireInTopic(kept.getAsLong());
            return kept.getAsLong();
        }
        long first = listener.from() == From.EARLIEST ? bounds.earliest() : bounds.latest(this::goesOn);
        if (goesOn()) { // else the search for the last event may have ended early
            dependencies.cursor().begin(reader, first);
            LOG.info("listener {} had no cursor, and begins at event {} of {}",
                    reader.name(), first + 1, reader.topic());
        }
        return first;
    }

    /** A row that was written by hand, or in another cluster with the same positions, may be beyond the topic. */
    private void requireInTopic(long passed) {
        if (beyondTopic == null || beyondTopic.passed() != passed) {
            beyondTopic = bounds.hasReached(passed)
                    ? null
                    : new CursorBeyondTopicException(listener.topic(), passed, bounds.latest(this::goesOn));
        }
        if (beyondTopic != null) {
            throw beyondTopic;
        }
    }

    private void goOnAt(long first, long passed) {
        dependencies.cursor().skip(reader, first - 1);
        position = OptionalLong.of(first - 1);
        LOG.warn(
                "listener {} has missed the events {} to {} of {}: they have been deleted",
                listener.name(), passed + 1, first - 1, listener.topic());
    }
}
