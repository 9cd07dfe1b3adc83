package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {

    @Test
    void pausesDoubleUpToTheLongest() {
        var pauses = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(1));

        assertThat(Stream.of(1, 2, 3, 4, Integer.MAX_VALUE).map(failures -> pauses.after(failures).toMillis()))
                .containsExactly(200L, 400L, 800L, 1_000L, 1_000L);
    }
}
