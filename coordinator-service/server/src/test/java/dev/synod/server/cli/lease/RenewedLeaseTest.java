package dev.synod.server.cli.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RenewedLeaseTest {

    @ParameterizedTest
    @CsvSource({"1000, 950", "4000, 2800", "10000, 8500", "60000, 56000"})
    void aHolderGivesUpInTimeToStopItsProgram(long ttl, long lasting) {
        assertThat(RenewedLease.lasting(Duration.ofMillis(ttl))).hasMillis(lasting);
    }
}
