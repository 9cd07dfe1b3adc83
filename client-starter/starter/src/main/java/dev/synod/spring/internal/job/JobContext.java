package dev.synod.spring.internal.job;

import dev.synod.client.Runs;
import dev.synod.client.SynodSession;
import dev.synod.client.internal.Timers;
import dev.synod.spring.internal.call.RunningCalls;
import dev.synod.spring.internal.schedule.Runner;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * What all jobs of a process share.
 *
 * @param running counts the runs, for which a shutdown waits
 * @param threads where the end of a stage is reported
 */
public record JobContext(Runner runner, Supplier<SynodSession> session, RunningCalls running, Executor threads) {

    Runs runs() {
        return runner.ports().runs().get();
    }

    Timers timers() {
        return runner.ports().timers().get();
    }

    Instant now() {
        return runner.ports().clock().instant();
    }
}
