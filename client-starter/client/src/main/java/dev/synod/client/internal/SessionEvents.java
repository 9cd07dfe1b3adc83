package dev.synod.client.internal;

import static dev.synod.client.internal.LongWait.ONE_WAIT;

import dev.synod.api.ProblemType;
import dev.synod.api.event.Event;
import dev.synod.api.event.PublishRequest;
import dev.synod.client.Events;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Publishes events in this process's session, and reads events. */
public final class SessionEvents implements Events {

    private final SynodClient client;
    private final SessionKeeper keeper;
    private final Timers timers;
    private final UnaryOperator<Object> json;

    /** @param json converts an event's data to what the client writes as JSON */
    public SessionEvents(SynodClient client, SessionKeeper keeper, Timers timers, UnaryOperator<Object> json) {
        this.client = client;
        this.keeper = keeper;
        this.timers = timers;
        this.json = json;
    }

    @Override
    public Event publish(String topic, Publication publication) {
        return publish(publication, (active, events) -> {
            var ticket = despiteInterrupt(active.lanes()::take);
            try {
                return send(active, topic, () -> client.publishInLane(topic, events, ticket.lane(), ticket.number()));
            } finally {
                active.lanes().giveBack(ticket);
            }
        });
    }

    @Override
    public Event publish(String topic, Publication publication, String idempotencyKey) {
        return publish(publication, (active, events) ->
                send(active, topic, () -> client.publishWithTopicKey(topic, events, idempotencyKey)));
    }

    private Event publish(Publication publication, BiFunction<ActiveSession, List<PublishRequest>, Event> sending) {
        var data = publication.data();
        var written = data == null ? null : json.apply(data);
        Supplier<Event> inSession = () -> {
            var active = despiteInterrupt(keeper::require);
            return sending.apply(active, List.of(new PublishRequest(
                    Optional.of(active.session()),
                    Optional.of(publication.type()),
                    publication.key(),
                    written,
                    Optional.empty())));
        };
        try {
            return inSession.get();
        } catch (SynodException.Refused refused) {
            if (!SessionKeeper.hasEnded(refused)) {
                throw refused;
            }
            // Nothing was published. The event belongs to this process, not to one session: publish it in the next one.
            return inSession.get();
        }
    }

    private Event send(ActiveSession active, String topic, Supplier<List<Event>> request) {
        try {
            return despiteInterrupt(() -> active.clock().command(request)).get(0);
        } catch (SynodException.Refused refused) {
            if (SessionKeeper.hasEnded(refused)) {
                keeper.ended(active);
            }
            if (refused.followsUnknownOutcome()) {
                throw new SynodException.UnknownOutcome(
                        "the event may be in " + topic + ": no answer came, and Synod refused the retry. "
                                + refused.getMessage(),
                        refused);
            }
            throw refused;
        }
    }

    /**
     * Tries once more if an interrupt has ended a wait, and keeps the flag. The caller could not repeat a request: it
     * does not know its number.
     */
    private static <T> T despiteInterrupt(Supplier<T> request) {
        try {
            return request.get();
        } catch (SynodException first) {
            boolean isFinal = first instanceof SynodException.Refused no && no.type() != ProblemType.TOO_MANY_REQUESTS;
            if (isFinal || !Thread.interrupted()) {
                throw first;
            }
            try {
                return request.get();
            } catch (SynodException second) {
                first.addSuppressed(second);
                throw first instanceof SynodException.UnknownOutcome ? first : second;
            } finally {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public Optional<Event> firstAfter(String topic, long sequence) {
        return client.events(topic, sequence, 1, Duration.ZERO).stream().findFirst();
    }

    @Override
    public List<Event> after(String topic, long sequence, Duration wait) {
        long end = timers.nanos() + Timers.finite(wait).toNanos();
        while (true) {
            var left = Duration.ofMillis(Math.max(0, Duration.ofNanos(end - timers.nanos()).toMillis()));
            if (left.compareTo(ONE_WAIT) <= 0) {
                return client.events(topic, sequence, left);
            }
            var events = LongWait.part("events of " + topic, timers, end,
                    () -> Optional.of(client.events(topic, sequence, ONE_WAIT))).orElse(List.of());
            if (!events.isEmpty()) {
                return events;
            }
        }
    }
}
