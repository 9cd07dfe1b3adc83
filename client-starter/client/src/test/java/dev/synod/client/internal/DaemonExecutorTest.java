package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Does what keeps the session outlast a machine that has no thread to give? */
class DaemonExecutorTest {

    /** A renewal that fails once must not be the last. */
    @Test
    @Timeout(20)
    void whatFindsNoThreadIsBegunLater() throws InterruptedException {
        var asked = new AtomicInteger();
        var begun = new CountDownLatch(1);
        Executor full = task -> {
            if (asked.incrementAndGet() < 3) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            task.run();
        };

        try (var timers = new MachineTimers()) {
            DaemonExecutor.patient(full, timers).execute(begun::countDown);
            begun.await();
        }

        assertThat(asked).hasValue(3);
    }
}
