package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.node.metrics.CpuStopwatch;
import org.junit.jupiter.api.Test;

class CpuStopwatchTest {

    private static final long MILLI = 1_000_000;

    private long now;
    private long used = 700 * MILLI;
    private int readings;

    private final CpuStopwatch stopwatch = new CpuStopwatch(() -> now, () -> {
        readings++;
        return used;
    });

    @Test
    void doesNotCountTheTimeForWhichWorkWaits() {
        long measured = stopwatch.measure(() -> {
            compute(20 * MILLI);
            now += 300 * MILLI;
        });

        assertThat(measured).isEqualTo(20 * MILLI);
    }

    @Test
    void countsAtMostFiveMillisecondsOfEarlierWork() {
        for (int millis = 0; millis < 20; millis++) {
            stopwatch.measure(() -> {});
            compute(millis * MILLI);

            long measured = stopwatch.measure(() -> {
                compute(20 * MILLI);
                now += 300 * MILLI;
            });

            assertThat(measured).isBetween(20 * MILLI, 25 * MILLI);
        }
    }

    @Test
    void seldomReadsTheProcessorTimeForShortWork() {
        for (int turn = 0; turn < 1_000; turn++) {
            assertThat(stopwatch.measure(() -> compute(MILLI / 10))).isEqualTo(MILLI / 10);
        }

        assertThat(readings).isEqualTo(20);
    }

    private void compute(long nanos) {
        now += nanos;
        used += nanos;
    }
}
