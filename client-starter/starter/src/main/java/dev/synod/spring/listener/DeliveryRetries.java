package dev.synod.spring.listener;

import dev.synod.api.DurationText;
import dev.synod.api.ProblemType;
import dev.synod.api.event.CursorRequest;
import dev.synod.api.event.Event;
import dev.synod.client.SynodException;
import dev.synod.spring.aop.MisusedAnnotationException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts a listener's failures in a row, and logs each cause once until the listener succeeds again. */
final class DeliveryRetries {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerLoop.class);

    private final Listener listener;
    private final RetryPolicy retries;
    private int inRow;
    private long sequence;
    private int ofEvent;
    private String told = "";
    private volatile Optional<Listeners.Failure> last = Optional.empty();

    DeliveryRetries(Listener listener, RetryPolicy retries) {
        this.listener = listener;
        this.retries = retries;
    }

    /** Counts a failed delivery. Returns whether the event is to be given up. */
    boolean isEnough(Event event) {
        ofEvent = sequence == event.sequence() ? ofEvent + 1 : 1;
        sequence = event.sequence();
        return listener.poison().map(poison -> ofEvent >= poison.attempts()).orElse(retries.isEnough(ofEvent));
    }

    /** How often the last event that failed has done so. */
    int ofEvent() {
        return ofEvent;
    }

    /** Empty if the listener has got on since its last failure. Any thread may call this. */
    Optional<Listeners.Failure> last() {
        return last;
    }

    /** The last failure, for the cluster; empty if that cannot be reached anyway. */
    Optional<CursorRequest.Failure> report(Throwable failed, long passed) {
        if (failed instanceof SynodException.Unavailable || failed instanceof SynodException.UnknownOutcome) {
            return Optional.empty();
        }
        long event = ofEvent > 0 ? sequence : passed + 1;
        return last.map(failure -> CursorRequest.Failure.of(event, failure.attempts(), failure.error()));
    }

    /** Counts and logs a failure. Returns the delay before the next attempt. */
    Duration next(Throwable failed) {
        inRow++;
        var delay = retries.delay(inRow);
        try {
            last = Optional.of(new Listeners.Failure(inRow, ErrorText.of(failed)));
            log(failed, delay);
        } catch (RuntimeException | Error notLogged) { // as with a full heap. The loop must go on
            told = "";
        }
        return delay;
    }

    private void log(Throwable failed, Duration delay) {
        var cause = failed instanceof DeliveryException ? "event " + sequence : failed.getClass().getName();
        if (cause.equals(told)) {
            LOG.debug("listener {} failed again, trying again in {}", listener.name(), delay, failed);
        } else {
            told = cause;
            tell(failed, DurationText.format(delay));
        }
    }

    private void tell(Throwable failed, String delay) {
        if (failed instanceof DeliveryException) {
            withTrace(failed, trace -> LOG.warn(
                    "listener {} failed with event {} of {}, which is delivered again in {}; later events wait."
                            + " Correct {}, give it attempts and a deadLetter, or run: synod listeners skip {} {}",
                    listener.name(), sequence, listener.topic(), delay, listener.method(), listener.topic(),
                    listener.name(), trace));
        } else if (failed instanceof FirstCursor.CursorDeletedException) {
            LOG.warn(
                    "listener {} has stopped: its cursor was deleted. It goes on when an instance starts, or after:"
                            + " synod listeners move {} {} SEQUENCE --create",
                    listener.name(), listener.topic(), listener.name());
        } else if (failed instanceof MisusedAnnotationException) {
            LOG.error("listener {} does not begin: {}", listener.name(), failed.getMessage());
        } else if (failed instanceof StaleReaderException) {
            LOG.warn(
                    "listener {} cannot move its cursor, which has a larger fencing token; trying again in {}. If the"
                            + " row is from embedded mode or another cluster that began later than this one, or whose"
                            + " clock was ahead: set token and passed of its row in synod_cursor to 0 now. Once the"
                            + " cluster's tokens are larger, a reader would skip events",
                    listener.name(), delay, failed);
        } else if (failed instanceof CursorChangedException) {
            LOG.warn(
                    "listener {} reads its row in synod_cursor again in {}: {}. The row was changed, or the database"
                            + " was set back. A call that ran meanwhile was rolled back",
                    listener.name(), delay, failed.getMessage());
        } else if (failed instanceof CursorBeyondTopicException) {
            LOG.error(
                    "listener {} has stopped: {}. It goes on once you correct passed of its row in synod_cursor. Do"
                            + " that now: once the topic is longer, the next reader goes on there and skips the"
                            + " events before",
                    listener.name(), failed.getMessage());
        } else if (failed instanceof SynodException.Refused refused && refused.type() == ProblemType.TRIMMED) {
            LOG.error(
                    "listener {} has stopped: the events after its cursor in {} have been deleted. Move its cursor to"
                            + " the last event that it can do without, or set whenTrimmed = SKIP",
                    listener.name(), listener.topic(), failed);
        } else if (failed instanceof SynodException.Unavailable || failed instanceof SynodException.UnknownOutcome) {
            LOG.debug("listener {} reaches no coordinator, trying again in {}", listener.name(), delay, failed);
        } else {
            LOG.warn(
                    "listener {} cannot read {} or move its cursor, trying again in {}",
                    listener.name(), listener.topic(), delay, failed);
        }
    }

    void gaveUp(Event event, DeliveryException failed) {
        var outcome = listener.poison().map(poison -> "it is in " + poison.topic()).orElse("it has not been processed");
        withTrace(failed, trace -> LOG.error(
                "listener {} skipped event {} of {}, {}, after {} failures: {}",
                listener.name(), event.sequence(), event.topic(), event.id(), ofEvent, outcome, trace));
        none();
    }

    /** If the message of an application's exception throws, the logger does too. Then that failure is the trace. */
    private static void withTrace(Throwable failed, Consumer<Throwable> line) {
        try {
            line.accept(failed);
        } catch (RuntimeException | StackOverflowError unprintable) {
            line.accept(unprintable);
        }
    }

    void passed(Event event) {
        if (inRow > 0) {
            LOG.info("listener {} has processed event {} of {}", listener.name(), event.sequence(), event.topic());
        }
        none();
    }

    void none() {
        inRow = 0;
        ofEvent = 0;
        told = "";
        last = Optional.empty();
    }
}
