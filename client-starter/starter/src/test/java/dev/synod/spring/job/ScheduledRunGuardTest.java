package dev.synod.spring.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.Runs;
import dev.synod.client.SynodSession;
import dev.synod.client.Timers;
import dev.synod.spring.aop.RunningCalls;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.annotation.Async;

class ScheduledRunGuardTest {

    /** Each would later take the place of a scheduled firing. */
    @Test
    void aTakeOverIsNotQueuedAgainWhileNoCallHasClaimedIt() throws Exception {
        var job = new Skipped();
        var guard = new ScheduledRunGuard(
                new ScheduledRunGuard.Job(
                        "nightly", new Schedule.ByHand(), new JobRules(3, false, new CatchUp.None(), Optional.empty())),
                Skipped.class.getMethod("nightly"),
                new ScheduledRunGuard.Context(
                        Optional.<Runs>empty()::orElseThrow, // nothing is claimed
                        Optional.<SynodSession>empty()::orElseThrow,
                        Optional.<Timers>empty()::orElseThrow,
                        Clock.systemUTC(),
                        new RunningCalls(),
                        Runnable::run));
        guard.calledOn(job);

        guard.takeOver(Instant.EPOCH, new Runs.Basis.Due());
        guard.takeOver(Instant.EPOCH, new Runs.Basis.Due());
        assertThat(job.calls).isEqualTo(1);

        guard.takeOver(Instant.EPOCH.plusSeconds(60), new Runs.Basis.Due());
        assertThat(job.calls).isEqualTo(2);
    }

    /** Its calls never reach the guard, as if another annotation had skipped them. */
    static final class Skipped {

        private int calls;

        @Async
        public void nightly() {
            calls++;
        }
    }
}
