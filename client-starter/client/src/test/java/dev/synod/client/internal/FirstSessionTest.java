package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.SessionSettings;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** Does a lock without a wait work before the first session is open, and fail fast if Synod is down? */
class FirstSessionTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final HandTimers timers = new HandTimers();
    private final ScriptedClient client = new ScriptedClient();
    private final SessionSettings settings = SessionSettings.of("p", Duration.ofSeconds(10));

    private SessionLocks answeredAfter(Duration delay) {
        Executor slow = task -> timers.after(delay, task);
        return new SessionLocks(client, new SessionKeeper(client, timers, slow, settings), timers, timers);
    }

    private Duration timeToFail(SessionLocks locks) {
        long begun = timers.nanos();
        assertThatThrownBy(() -> locks.tryAcquire("ledger", Duration.ZERO))
                .isInstanceOf(SynodException.Unavailable.class);
        return Duration.ofNanos(timers.nanos() - begun);
    }

    @Test
    void aLockWithoutAWaitWaitsForTheFirstSession() {
        client.holds.add(() -> ScriptedClient.held("s1", 42));

        assertThat(answeredAfter(SECOND).tryAcquire("ledger", Duration.ZERO)).isPresent();
        assertThat(client.asked).endsWith("acquire in s1 waiting 0s");
    }

    @Test
    void noCallWaitsAfterTheFirstAttemptHasFailed() {
        client.opens.add(() -> {
            throw new SynodException.Unavailable("down");
        });
        var locks = answeredAfter(SECOND);

        assertThat(timeToFail(locks)).isEqualTo(SECOND);
        assertThat(timeToFail(locks)).isZero();
    }

    @Test
    void withoutAnAnswerThePatienceRunsOutOnce() {
        var locks = answeredAfter(Duration.ofHours(1));

        assertThat(timeToFail(locks)).isEqualTo(settings.patience());
        assertThat(timeToFail(locks)).isZero();
    }
}
