package dev.synod.spring.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Does a shutdown wait for the work under locks, and not for ever? */
@Timeout(60)
@ExtendWith(OutputCaptureExtension.class)
class AdapterWorkTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Test
    void itStopsWhenAllLocksAreGivenBack(CapturedOutput output) {
        var left = new AtomicInteger(4);
        OwnedLock one = () -> left.getAndUpdate(now -> Math.max(0, now - 1));
        var work = new AdapterWork(() -> List.of(() -> 0, one));

        assertThat(work.awaitEnd(MINUTE)).isTrue();

        assertThat(left).hasValue(0);
        assertThat(output).doesNotContain("still held");
    }

    @Test
    void itWaitsNoLongerThanIsSaidAndThenSaysSo(CapturedOutput output) {
        var work = new AdapterWork(() -> List.of(() -> 2));

        assertThat(work.awaitEnd(Duration.ofMillis(20))).isFalse();

        assertThat(output).contains("2 locks are still held after 20ms");
    }
}
