package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.HeldLock;
import dev.synod.client.SessionSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A request has the thread's causal context unless its session is sure to know all of it. */
class SessionClockTest {

    private static final CausalContext KNOWN = CausalContext.parse("lamport=9;a@1=4,b@2=5");
    private static final CausalContext NEWER = CausalContext.parse("lamport=10;a@1=5,b@2=5");
    private static final CausalContext NONE = CausalContext.EMPTY;

    private final HandTimers timers = new HandTimers();
    private final ScriptedClient client = new ScriptedClient();
    private final SessionKeeper keeper =
            new SessionKeeper(client, timers, timers, SessionSettings.of("p", Duration.ofSeconds(10)));
    private final SessionLocks locks = new SessionLocks(client, keeper, timers, timers);
    private final List<CausalContext> sent = new ArrayList<>();

    @BeforeEach
    void start() {
        clear();
        keeper.start();
        timers.run();
    }

    @AfterEach
    void clear() {
        CausalContextHolder.replace(NONE);
    }

    private void answer(CausalContext context) {
        sent.add(CausalContextHolder.current());
        CausalContextHolder.answered(context);
    }

    private HeldLock acquire(CausalContext answered) {
        client.holds.add(() -> {
            answer(answered);
            return ScriptedClient.held("s1", 42);
        });
        return locks.acquire("ledger", Duration.ZERO);
    }

    private void release(HeldLock held, CausalContext answered) {
        client.releases.add(() -> answer(answered));
        held.close();
    }

    @Test
    void whatTheSessionKnowsIsNotSent() {
        acquire(KNOWN);
        release(acquire(NEWER), NONE);

        assertThat(sent).containsExactly(NONE, NONE, NONE);
        assertThat(CausalContextHolder.current()).isEqualTo(NEWER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lamport=10", "lamport=9;a@1=5", "lamport=1;c@3=1", "lamport=9;synod.floor=3"})
    void anyNewsIsSentWithAllTheRest(String news) {
        var held = acquire(KNOWN);
        CausalContextHolder.learn(CausalContext.parse(news));
        release(held, NONE);

        assertThat(sent).containsExactly(NONE, KNOWN.merge(CausalContext.parse(news)));
    }

    @Test
    void theSessionMayHaveLearnedNothingFromAReleaseOrAFailure() {
        var held = acquire(KNOWN);
        CausalContextHolder.learn(NEWER);
        release(held, NEWER);
        failToAcquire();
        acquire(NEWER);

        assertThat(sent).containsExactly(NONE, NEWER, NEWER);
    }

    @Test
    void theThreadKeepsItsContextAfterAFailureAndTellsTheNextSession() {
        acquire(KNOWN);
        failToAcquire();
        timers.jump(Duration.ofSeconds(11));
        timers.advance(Duration.ofSeconds(1));
        acquire(KNOWN);

        assertThat(sent).containsExactly(NONE, KNOWN);
    }

    private void failToAcquire() {
        assertThatThrownBy(() -> locks.acquire("ledger", Duration.ZERO)).hasMessageContaining("no answer");
    }
}
