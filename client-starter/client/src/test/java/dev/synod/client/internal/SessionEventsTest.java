package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.ProblemType;
import dev.synod.api.event.Event;
import dev.synod.api.event.PublishRequest;
import dev.synod.client.Events;
import dev.synod.client.SessionSettings;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Does one call publish at most one event, also if the session ends meanwhile? Does a long read last? */
class SessionEventsTest {

    private final ArrayDeque<SynodException> answers = new ArrayDeque<>();
    private final List<String> sessions = new ArrayList<>();
    private final List<String> keys = new ArrayList<>();
    private final List<Long> waits = new ArrayList<>();
    private Runnable whileSending = () -> {};
    private final HandTimers timers = new HandTimers();
    private final ScriptedClient client = new ScriptedClient() {
        @Override
        public List<Event> publishInLane(String topic, List<PublishRequest> events, int lane, long number) {
            sessions.add(events.get(0).session().orElseThrow());
            keys.add(lane + ":" + number);
            whileSending.run();
            throw answers.remove();
        }

        @Override
        public List<Event> events(String topic, long after, int limit, Duration wait) {
            waits.add(wait.toSeconds());
            whileSending.run();
            if (answers.isEmpty()) {
                return List.of();
            }
            throw answers.remove();
        }
    };
    private final SessionKeeper keeper = new SessionKeeper(
            client, timers, timers, SessionSettings.of("p", Duration.ofSeconds(10)));
    private final SessionEvents events = new SessionEvents(client, keeper, timers, data -> data);

    private void publish() {
        events.publish("orders", new Events.Publication("order.placed", Optional.empty(), null));
    }

    @Test
    void whatAnEndedSessionCannotHavePublishedGoesToTheNextSession() {
        var second = ScriptedClient.refused(ProblemType.INVALID_REQUEST);
        answers.addAll(List.of(ScriptedClient.refused(ProblemType.SESSION_EXPIRED), second));

        assertThatThrownBy(this::publish).isSameAs(second);

        assertThat(sessions).containsExactly("s1", "s2");
    }

    @Test
    void eachCallTakesTheLowestFreeLaneAndAHigherNumber() {
        IntStream.range(0, 3).forEach(n -> answers.add(new SynodException.UnknownOutcome("no answer")));
        whileSending = () -> {
            whileSending = () -> {};
            assertThatThrownBy(this::publish).isInstanceOf(SynodException.UnknownOutcome.class);
        };

        assertThatThrownBy(this::publish).isInstanceOf(SynodException.UnknownOutcome.class);
        assertThatThrownBy(this::publish).isInstanceOf(SynodException.UnknownOutcome.class);

        assertThat(keys).containsExactly("0:1", "1:2", "0:3");
    }

    /** The key of the first attempt has ended with its session, so Synod would not recognize the event. */
    @Test
    void whatAnEndedSessionMayHavePublishedIsNotPublishedAgain() {
        answers.add(ScriptedClient.refusedRetry(ProblemType.SESSION_EXPIRED));

        assertThatThrownBy(this::publish).isInstanceOf(SynodException.UnknownOutcome.class);

        assertThat(sessions).containsExactly("s1");
        assertThat(keeper.session()).isNotEqualTo(Optional.of("s1"));
    }

    @Test
    void aRequestThatAnInterruptEndsIsSentOnceMoreWithItsKey() {
        var flags = new ArrayList<Boolean>();
        whileSending = () -> {
            flags.add(Thread.currentThread().isInterrupted());
            if (flags.size() == 1) {
                Thread.currentThread().interrupt();
            }
        };
        answers.add(new SynodException.UnknownOutcome("interrupted"));
        answers.add(ScriptedClient.refused(ProblemType.SESSION_EXPIRED));

        assertThatThrownBy(this::publish).isInstanceOf(SynodException.UnknownOutcome.class);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(flags).containsExactly(false, false);
        assertThat(keys).containsOnly(keys.get(0));
    }

    @Test
    void aLongWaitGoesOnAfterARequestWithoutAnAnswer() {
        whileSending = () -> timers.advance(Duration.ofSeconds(40));
        answers.add(new SynodException.Unavailable("no answer"));

        assertThat(events.after("orders", 0, Duration.ofSeconds(60))).isEmpty();

        assertThat(waits).containsExactly(30L, 20L);
    }

    /** After an early failure, more requests would be a busy loop. */
    @ParameterizedTest
    @ValueSource(ints = {1, 60})
    void aWaitEndsWithAFailureThatComesEarlyOrWhenItsTimeIsOver(int seconds) {
        whileSending = () -> timers.advance(Duration.ofSeconds(seconds));
        answers.add(new SynodException.Unavailable("no answer"));

        assertThatThrownBy(() -> events.after("orders", 0, Duration.ofSeconds(60))).hasMessage("no answer");
    }
}
