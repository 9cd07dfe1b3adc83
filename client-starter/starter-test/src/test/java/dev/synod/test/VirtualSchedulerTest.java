package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Does the test's scheduler treat a task as Spring's schedulers do? */
@SynodTest
@ExtendWith(OutputCaptureExtension.class)
@Timeout(60)
class VirtualSchedulerTest {

    /** An uncaught exception would fail a test that waits with Awaitility, and would be missing in the log. */
    @Test
    void aTaskThatThrowsIsLoggedAndRunsAgain(SynodControl synod, CapturedOutput output) {
        var runs = new AtomicInteger();
        Runnable failing = () -> {
            throw new IllegalStateException("run " + runs.incrementAndGet());
        };
        var scheduler = new VirtualScheduler(synod.timers(), synod.clock());
        var scheduled = scheduler.scheduleAtFixedRate(failing, Duration.ofSeconds(1));

        synod.advance(Duration.ofSeconds(1));

        assertThat(output).contains("Unexpected error occurred in scheduled task", "run 1", "run 2");
        assertThat(scheduled.isDone()).isFalse();
    }
}
