package dev.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.internal.MachineTimers;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Does a reader go on if the application interrupts its thread late? It would keep its lead and read nothing. */
class ReaderPausesTest {

    @Test
    void anInterruptOnlyEndsThePause() {
        try (var timers = new MachineTimers()) {
            Thread.currentThread().interrupt();

            new ReaderPauses(timers).pause(Duration.ofSeconds(30));

            assertThat(Thread.currentThread().isInterrupted()).isFalse();
        } finally {
            Thread.interrupted();
        }
    }
}
