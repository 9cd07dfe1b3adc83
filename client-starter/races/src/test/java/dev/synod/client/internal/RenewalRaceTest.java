package dev.synod.client.internal;

import static dev.synod.client.internal.Race.rest;
import static dev.synod.client.internal.Race.together;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.Session;
import dev.synod.client.SessionSettings;
import dev.synod.client.SynodClient;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The answer to a keep-alive arrives at the moment at which the session is over by the process's clock. */
class RenewalRaceTest {

    private static final String STAYS_LOST = "a lock that was seen as lost stays lost";

    @Test
    void aSessionIsRenewedOrLostButNeverBoth() {
        Schedules.explore(150, () -> renewalMeetsDeadline(SessionKeeper::new));
    }

    @Test
    void aPlantedRaceIsFound() {
        assertThatThrownBy(() -> Schedules.explore(2_000, () -> renewalMeetsDeadline(ChecksThenExtends::new)))
                .hasMessageContaining(STAYS_LOST);
    }

    private static void renewalMeetsDeadline(Race.Keepers keepers) {
        try (var race = new Race()) {
            var process = race.start("a", keepers);
            var lock = process.locks().tryAcquire("ledger", Duration.ZERO).orElseThrow();
            var losses = new AtomicInteger();
            var wasSeenLost = new AtomicBoolean();

            process.clock().advance(Race.TTL.dividedBy(3)); // the keep-alive leaves
            together(
                    () -> lock.onLost(losses::incrementAndGet),
                    () -> {
                        process.clock().jump(Race.TTL.multipliedBy(2).dividedBy(3));
                        wasSeenLost.set(!lock.isValid());
                    });
            rest();
            assertThat(wasSeenLost.get() && lock.isValid()).as(STAYS_LOST).isFalse();

            race.eventually("the process has a session", () -> process.keeper().session().isPresent());
            assertThat(losses).as("reports of the loss").hasValue(lock.isValid() ? 0 : 1);
            lock.close();
            var other = race.start("b").locks();
            race.eventually("the lock is free", () -> Race.isFree(other, "ledger"));
        }
    }

    /** Looks whether the session lives, and then moves its deadline. It is right as long as one thread runs. */
    private static final class ChecksThenExtends extends SessionKeeper {

        private final Timers timers;

        ChecksThenExtends(SynodClient client, Timers timers, Executor executor, SessionSettings settings) {
            super(client, timers, executor, settings);
            this.timers = timers;
        }

        @Override
        ActiveSession live(Session session, long first) {
            return new ActiveSession(session, timers, first + Race.TTL.toNanos()) {
                private volatile long deadline = first;

                @Override
                long remaining() {
                    return Math.min(super.remaining(), Math.max(0, deadline - timers.nanos()));
                }

                @Override
                synchronized boolean extend(long until) {
                    boolean isInTime = super.extend(until);
                    deadline = isInTime ? until : deadline;
                    return isInTime;
                }
            };
        }
    }
}
