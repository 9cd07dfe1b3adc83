package dev.synod.spring.listener;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.event.Event;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.Leadership;
import dev.synod.client.SynodException;
import dev.synod.client.internal.TopicBounds;
import dev.synod.spring.CausalListener.WhenTrimmed;
import dev.synod.spring.listener.ClusterCursor.CursorMovedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a topic for a listener while this process leads. It delivers the events one by one, in the order of the topic,
 * in which no event comes before its causes.
 *
 * <p>After a failure, the loop takes the cursor again: it may have moved although the answer was lost.
 */
final class ListenerLoop {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerLoop.class);

    /** After so long without an event, the reader looks whether an operator has changed its cursor. */
    private static final Duration POLL = Duration.ofSeconds(5);

    /** The same between two attempts, when somebody is likely to do that. */
    private static final Duration WHILE_FAILING = Duration.ofSeconds(1);

    private final Listener listener;
    private final ListenerDependencies dependencies;
    private final Leadership lead;
    private final CausalCursor.Reader reader;
    private final ReaderCursor cursor;
    private final ReaderPauses pauses;
    private final DeliveryRetries failures;
    private final LagWarning lag;
    private final TypeCheck types;
    private final Optional<DeadLetterWriter> deadLetters;
    private final Function<Event, Optional<Event>> forMethod;
    private final AtomicLong givenUp;

    /** The last processed sequence; empty until the cursor has been taken. Written only by the reading thread. */
    private volatile Optional<Long> position = Optional.empty();

    private volatile long lastRead;
    private boolean isTaken;
    private Optional<Redeliveries> again = Optional.empty();

    /** Whether the next event may have a dead letter from an attempt that did not move the cursor. */
    private boolean mayBeDead;

    /** @param givenUp counts the events that it passes without processing them */
    ListenerLoop(
            Listener listener,
            Leadership lead,
            FirstCursor first,
            AtomicLong givenUp,
            ListenerDependencies dependencies) {
        this(
                listener,
                first,
                new Lead(
                        lead,
                        new ReaderPauses(dependencies.timers()),
                        new TypeCheck(listener, dependencies.events()),
                        givenUp,
                        dependencies),
                event -> Optional.of(event).filter(any -> listener.wants(event.type())));
    }

    /** What the loop of a listener's topic shares with that of its dead letters. */
    private record Lead(
            Leadership lead,
            ReaderPauses pauses,
            TypeCheck types,
            AtomicLong givenUp,
            ListenerDependencies dependencies) {}

    /** @param forMethod returns what the method gets for an event of the topic; empty if the event is passed */
    private ListenerLoop(
            Listener listener, FirstCursor first, Lead shared, Function<Event, Optional<Event>> forMethod) {
        this.listener = listener;
        this.forMethod = forMethod;
        dependencies = shared.dependencies();
        lead = shared.lead();
        givenUp = shared.givenUp();
        reader = new CausalCursor.Reader(listener.topic(), listener.name(), lead.fencingToken());
        cursor = new ReaderCursor(listener, reader, first, dependencies, this::goesOn);
        pauses = shared.pauses();
        failures = new DeliveryRetries(listener, dependencies.settings().retries());
        lag = new LagWarning(listener, dependencies);
        types = shared.types();
        deadLetters = listener.poison().map(poison -> new DeadLetterWriter(listener, poison.topic(), dependencies));
    }

    /** Reads in this thread until {@link #end}, or until the lead is lost. */
    void run() {
        var shared = new Lead(lead, pauses, types, givenUp, dependencies);
        again = listener.poison().map(any -> new Redeliveries(listener, dependencies, (marks, eventOf) ->
                new ListenerLoop(marks, new FirstCursor(marks, List.of(marks), dependencies), shared, eventOf)));
        try {
            while (goesOn()) {
                attempt(again.filter(Redeliveries::hasMore).isPresent() ? Duration.ZERO : POLL, () -> true)
                        .ifPresent(this::pause);
                redeliver();
            }
            tell(cursor::flush);
        } finally {
            pauses.done();
            release();
            again.ifPresent(Redeliveries::release);
        }
    }

    private void redeliver() {
        again.filter(any -> goesOn()).ifPresent(letters -> letters.deliverIfDue(() -> tell(cursor::flush)));
    }

    /** Reads one page without waiting, or as much of it as begins in this time. Returns the delay after a failure. */
    Optional<Duration> takeTurn(Duration turn) {
        isTaken = false; // an operator may have moved the cursor since
        long end = dependencies.timers().nanos() + turn.toNanos();
        var delay = attempt(Duration.ZERO, () -> dependencies.timers().nanos() - end < 0);
        if (delay.isEmpty()) {
            tell(cursor::flush);
        }
        return delay;
    }

    void release() {
        cursor.release();
    }

    /** Stops the loop after the running call. Returns at once. */
    void end() {
        pauses.end();
    }

    /** Waits for the running call. Returns whether it ended in time. */
    boolean awaitDone(Duration patience) {
        return pauses.awaitDone(patience);
    }

    /** Any thread may call this. */
    Listeners.Progress progress() {
        var passed = position;
        var behind = passed.map(sequence -> Math.max(0, Math.max(lastRead, cursor.lastOfTopic()) - sequence));
        return new Listeners.Progress(
                listener.name(), listener.topic(), true, passed, behind, failures.last(), givenUp.get());
    }

    boolean goesOn() {
        return !pauses.isEnded() && lead.isValid();
    }

    /** Returns the delay before the next attempt if this one fails. */
    private Optional<Duration> attempt(Duration wait, BooleanSupplier hasTime) {
        try {
            // The thread belongs to a pool: start with an empty causal context, and leave none behind.
            CausalContextHolder.runWith(CausalContext.EMPTY, () -> read(wait, hasTime));
        } catch (CursorMovedException moved) {
            isTaken = false;
            failures.none();
        } catch (RuntimeException | Error failed) { // if this loop ended, its lead would keep all others from reading
            isTaken = false;
            if (goesOn()) {
                var delay = failures.next(failed);
                // Also so that a successor does not repeat the events before the failed one.
                tell(() -> failures.report(failed, position.orElse(0L)).ifPresentOrElse(cursor::report, cursor::flush));
                return Optional.of(delay);
            } else if (failed instanceof StaleReaderException) {
                LOG.info("listener {} was taken over; its last transaction was rolled back", listener.name());
            } else {
                LOG.debug("listener {} has stopped reading", listener.name(), failed);
            }
        }
        return Optional.empty();
    }

    /** Without the lead, the cluster may be another one by now. A move would then skip its events. */
    private void tell(Runnable request) {
        try {
            if (lead.isValid()) {
                CausalContextHolder.runWith(CausalContext.EMPTY, request);
            }
        } catch (RuntimeException | Error failed) {
            LOG.debug("listener {} cannot reach its cursor in the cluster", listener.name(), failed);
        }
    }

    /** Ends early if an operator changes the cursor. */
    private void pause(Duration delay) {
        var left = delay;
        while (left.compareTo(WHILE_FAILING) > 0 && goesOn()) {
            pauses.pause(WHILE_FAILING);
            left = left.minus(WHILE_FAILING);
            redeliver();
            if (isChangedMeanwhile()) {
                failures.none();
                return;
            }
        }
        pauses.pause(left);
    }

    private boolean isChangedMeanwhile() {
        try {
            return pauses.enter() && CausalContextHolder.with(CausalContext.EMPTY, cursor::hasChanged);
        } catch (RuntimeException | Error failed) {
            return false; // the next attempt takes the cursor anyway
        } finally {
            pauses.leave();
        }
    }

    private void read(Duration wait, BooleanSupplier hasTime) {
        // A move that is put off ends the poll when it is due. An error stays until the next attempt has succeeded.
        var untilMove = isTaken ? cursor.flushIfDue() : Optional.<Duration>empty();
        if (!isTaken) {
            take();
        }
        var page = poll(position.orElseThrow(), untilMove.orElse(wait));
        for (var event : page) {
            if (!goesOn()) {
                return;
            }
            var given = forMethod.apply(event);
            given.ifPresent(its -> deliver(new Delivery(event, its)));
            if (given.isPresent() && !hasTime.getAsBoolean()) {
                return;
            }
        }
        if (!goesOn()) {
            return;
        }
        if (!page.isEmpty() && position.orElseThrow() < lastRead) { // the last ones were of other types
            pass(lastRead);
        }
        failures.none();
        if (page.isEmpty() && untilMove.isEmpty() && cursor.hasChanged()) {
            throw new CursorMovedException();
        }
    }

    private void take() {
        var before = position;
        position = Optional.of(cursor.take());
        isTaken = true;
        mayBeDead = true;
        if (!before.equals(position)) {
            failures.none();
        }
    }

    private List<Event> poll(long passed, Duration wait) {
        List<Event> page;
        try {
            page = pauses.enter() ? dependencies.events().after(listener.topic(), passed, wait) : List.of();
            lag.check(passed, page);
        } catch (SynodException.Refused refused) {
            if (listener.whenTrimmed() == WhenTrimmed.STOP) {
                throw refused;
            }
            pauses.leave();
            goOnAt(TopicBounds.firstKept(refused), passed);
            return List.of();
        } finally {
            pauses.leave();
        }
        if (!page.isEmpty()) {
            lastRead = page.get(page.size() - 1).sequence();
        }
        return page;
    }

    private void deliver(Delivery delivery) {
        var event = delivery.read();
        if (mayBeDead && deadLetters.filter(letters -> letters.has(event, cursor.revision())).isPresent()) {
            pass(event.sequence());
            failures.none();
            return;
        }
        mayBeDead = false;
        try {
            types.require(delivery.event());
            if (cursor.isTransactional()) {
                raiseFence(delivery.event());
            }
            cursor.move(position.orElseThrow(), event.sequence(), () -> call(delivery.event()));
            position = Optional.of(event.sequence());
            failures.passed(event);
        } catch (DeliveryException failed) {
            if (!failures.isEnough(event) || !goesOn()) {
                throw failed;
            }
            giveUp(delivery, failed);
        }
    }

    /** If a step fails, the event is delivered again: the cause of the failures may not be the event. */
    private void giveUp(Delivery delivery, DeliveryException failed) {
        var event = delivery.read();
        deadLetters.ifPresent(letters -> {
            cursor.requireStore();
            cursor.flush(); // a successor looks for the dead letter of its first event only
            letters.store(delivery, cursor.revision(), failures.ofEvent(), ErrorText.of(failed));
        });
        pass(event.sequence());
        cursor.flush();
        givenUp.incrementAndGet();
        failures.gaveUp(event, failed);
    }

    private void pass(long sequence) {
        cursor.move(position.orElseThrow(), sequence, () -> {});
        position = Optional.of(sequence);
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

    private void goOnAt(long first, long passed) {
        if (goesOn()) {
            cursor.skip(first - 1);
            position = Optional.of(first - 1);
            LOG.warn(
                    "listener {} has missed the events {} to {} of {}: they have been deleted",
                    listener.name(), passed + 1, first - 1, listener.topic());
        }
    }
}
