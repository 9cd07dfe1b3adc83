package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.ProblemType;
import dev.synod.client.HeldLock;
import dev.synod.client.SessionSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Can callers that have a lock get another one, however many others want their first? */
class HoldQuotaTest {

    private final HandTimers timers = new HandTimers();
    private final ScriptedClient client = new ScriptedClient();
    private final SessionKeeper keeper =
            new SessionKeeper(client, timers, timers, SessionSettings.of("p", Duration.ofSeconds(10)));
    private int depth;
    private final SessionLocks locks = new SessionLocks(client, keeper, timers, timers, () -> depth);

    @BeforeEach
    void start() {
        keeper.start();
        timers.run();
    }

    private HeldLock acquire() {
        client.holds.add(() -> ScriptedClient.held("s1", 42));
        return locks.acquire("ledger", Duration.ZERO);
    }

    private List<HeldLock> acquireExactly(int free) {
        var held = Stream.generate(this::acquire).limit(free).toList();
        assertThatThrownBy(this::acquire).hasMessageContaining("locks already; use fewer at once");
        return held;
    }

    @Test
    void eachDepthLeavesHoldsForTheNext() {
        for (int free : List.of(900, 40, 20, 1, 1)) {
            acquireExactly(free);
            depth++;
        }
    }

    @Test
    void aCallerGoesOnAsSoonAsAHoldEnds() {
        timers.after(Duration.ofMillis(30), acquireExactly(900).get(0)::close);
        long begin = timers.nanos();

        acquire();

        assertThat(Duration.ofNanos(timers.nanos() - begin)).hasMillis(30);
        acquireExactly(0);
    }

    @Test
    void holdsThatAreRefusedOrReleasedOrLostAreFreeAgainOnce() {
        client.holds.add(() -> {
            throw ScriptedClient.refused(ProblemType.LOCK_UNAVAILABLE);
        });
        assertThat(locks.tryAcquire("ledger", Duration.ZERO)).isEmpty();
        assertThatThrownBy(() -> locks.acquire("ledger", Duration.ZERO)).hasMessageContaining("no answer");
        var held = acquireExactly(900);
        held.get(0).close();
        timers.jump(Duration.ofSeconds(11));
        timers.advance(Duration.ofSeconds(1));
        held.forEach(HeldLock::close);

        acquireExactly(900);
    }
}
