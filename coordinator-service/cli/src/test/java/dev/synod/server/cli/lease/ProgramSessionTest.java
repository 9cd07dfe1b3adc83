package dev.synod.server.cli.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProgramSessionTest {

    private static Duration lasting(Duration ttl) {
        return Duration.ofNanos(Math.round(ttl.toNanos() * (1 - ProgramSession.margin(ttl))));
    }

    @ParameterizedTest
    @CsvSource({"1000, 950", "4000, 2800", "10000, 7834", "12000, 9400", "60000, 52000"})
    void aHolderGivesUpInTimeToStopItsProgram(long ttl, long lasting) {
        assertThat(lasting(Duration.ofMillis(ttl))).hasMillis(lasting);
    }

    @ParameterizedTest
    @ValueSource(longs = {4_000, 5_000, 6_001, 15_000, 30_000, 86_400_000})
    void sigkillComesWithinTheTtlEvenIfThisClockIsSlow(long millis) {
        var ttl = Duration.ofMillis(millis);

        assertThat(lasting(ttl).plus(GuardedProgram.toStop(ttl)))
                .isLessThanOrEqualTo(ttl.multipliedBy(95).dividedBy(100));
    }
}
