package dev.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.HeldLock;
import dev.synod.client.LockOptions;
import dev.synod.client.SessionSettings;
import dev.synod.client.internal.SessionKeeper;
import dev.synod.client.internal.SessionLocks;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Does the cluster grant a lock as the options say? */
@Timeout(60)
class LockOptionsTest {

    private final VirtualTimers timers = new VirtualTimers();
    private final EmbeddedCluster cluster = EmbeddedCluster.on(timers);
    private final EmbeddedSynodClient client = cluster.connect();
    private final SessionLocks mine = locks(client, "mine");
    private final SessionLocks others = locks(cluster.connect(), "others");

    private SessionLocks locks(EmbeddedSynodClient client, String process) {
        var settings = SessionSettings.of(process, Duration.ofSeconds(10));
        var keeper = new SessionKeeper(client, timers, timers.executor(), settings);
        keeper.start();
        timers.advance(Duration.ofMillis(50));
        return new SessionLocks(client, keeper, timers, timers.executor());
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private static Optional<HeldLock> take(SessionLocks locks, LockOptions options) {
        return locks.tryAcquire("ledger", options, Duration.ZERO);
    }

    @Test
    void sharedHoldsExcludeOnlyExclusiveOnes() {
        var first = take(mine, LockOptions.shared()).orElseThrow();
        var second = take(others, LockOptions.shared()).orElseThrow();
        assertThat(take(others, LockOptions.EXCLUSIVE)).isEmpty();

        first.close();
        second.close();

        assertThat(take(others, LockOptions.EXCLUSIVE)).isPresent();
        assertThat(take(mine, LockOptions.shared())).isEmpty();
    }

    @Test
    void thereAreAsManyHoldsAsPermits() {
        var first = take(mine, LockOptions.permits(2)).orElseThrow();
        assertThat(take(others, LockOptions.permits(2))).isPresent();
        assertThat(take(others, LockOptions.permits(2))).isEmpty();

        first.close();

        assertThat(take(others, LockOptions.permits(2))).isPresent();
    }

    /** As while a deployment changes the number: old and new processes work at the same time. */
    @Test
    void whoAsksForAnotherNumberOfPermitsGoesOnWithTheOneInUse() {
        var old = take(others, LockOptions.permits(2)).orElseThrow();
        var first = take(mine, LockOptions.permits(3)).orElseThrow();
        assertThat(take(mine, LockOptions.permits(3))).as("both permits are in use").isEmpty();

        old.close();
        var second = take(mine, LockOptions.permits(1)).orElseThrow();
        first.close();
        second.close();

        for (int i = 0; i < 3; i++) {
            assertThat(take(mine, LockOptions.permits(3))).as("the lock was free").isPresent();
        }
        assertThat(take(others, LockOptions.permits(2))).as("three are in use").isEmpty();
    }

    @Test
    void aLockOfALostSessionStaysTakenForItsDelay() {
        assertThat(take(mine, LockOptions.EXCLUSIVE.withLockDelay(Duration.ofSeconds(30)))).isPresent();
        client.cutOff();

        timers.advance(Duration.ofSeconds(20));
        assertThat(take(others, LockOptions.EXCLUSIVE)).isEmpty();

        timers.advance(Duration.ofSeconds(30));
        assertThat(take(others, LockOptions.EXCLUSIVE)).isPresent();
    }
}
