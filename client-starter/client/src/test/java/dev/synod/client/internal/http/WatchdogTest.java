package dev.synod.client.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Actions share their timers. Does each still end by its own deadline, and only by that? */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WatchdogTest {

    private final Semaphore disconnected = new Semaphore(0);
    private final Watchdog watchdog = new Watchdog(disconnected::release);

    @Test
    void aShortDeadlineAfterALongOneCounts() throws IOException {
        watchdog.run(in(3_600_000), () -> "answer");

        assertTimesOut(20);
    }

    /** It is also longer than one timer. */
    @Test
    void aLongDeadlineAfterAShortOneCounts() throws IOException {
        watchdog.run(in(100), () -> "answer");
        disconnected.drainPermits(); // this thread may have paused

        assertTimesOut(1_200);
    }

    @Test
    void anIdleConnectionStaysOpen() throws IOException {
        var idle = new Semaphore(0);
        var other = new Watchdog(idle::release);
        other.run(in(100), () -> "answer");
        idle.drainPermits();

        assertTimesOut(150); // by the same thread, so the other's timer has run

        assertThat(idle.availablePermits()).isZero();
    }

    @Test
    void afterAPauseOfTheProcessThereIsTimeToReadTheAnswer() {
        long woke = System.nanoTime();

        assertTimesOut(-5_000);

        assertThat(Duration.ofNanos(System.nanoTime() - woke)).isGreaterThanOrEqualTo(Duration.ofMillis(100));
    }

    private void assertTimesOut(int millis) {
        assertThatThrownBy(() -> watchdog.run(in(millis), () -> {
                    disconnected.acquireUninterruptibly();
                    throw new IOException("closed before the deadline");
                }))
                .isInstanceOf(SocketTimeoutException.class);
        disconnected.drainPermits();
    }

    private static long in(int millis) {
        return System.nanoTime() + Duration.ofMillis(millis).toNanos();
    }
}
