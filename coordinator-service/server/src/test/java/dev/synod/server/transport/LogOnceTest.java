package dev.synod.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.transport.TransportContext.LogOnce;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Callers can neither fill the log nor silence it for good. */
final class LogOnceTest {

    private final AtomicLong nanos = new AtomicLong();
    private final LogOnce once = new LogOnce(nanos::get);

    @Test
    void aNewProblemIsLoggedAnHourAfterManyOthers() {
        assertThat(linesFor("scanner")).isEqualTo(1_000);
        nanos.addAndGet(Duration.ofMinutes(59).toNanos());
        assertThat(once.first("an expired certificate")).isFalse();

        nanos.addAndGet(Duration.ofMinutes(1).toNanos());

        assertThat(once.first("an expired certificate")).isTrue();
        assertThat(linesFor("another scanner")).as("the next hour has the same limit").isEqualTo(999);
    }

    @Test
    void aProblemThatLastsIsNotLoggedAgain() {
        assertThat(once.first("another cluster")).isTrue();

        nanos.addAndGet(Duration.ofDays(1).toNanos());

        assertThat(once.first("another cluster")).isFalse();
    }

    private long linesFor(String problem) {
        return IntStream.range(0, 5_000).filter(address -> once.first(address, problem)).count();
    }
}
