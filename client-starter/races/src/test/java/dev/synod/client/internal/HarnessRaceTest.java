package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What the other tests rely on: {@link Schedules} notices what goes wrong outside the scenario's own thread. */
class HarnessRaceTest {

    @Test
    void aFailureInAnotherThreadFailsTheTest() {
        assertThatThrownBy(() -> Schedules.explore(1, () -> Race.together(() -> fail("in another thread"))))
                .hasMessageContaining("in another thread");
    }

    @Test
    void aThreadThatNeverEndsFailsTheTest() {
        assertThatThrownBy(() -> Schedules.explore(1, () -> Race.THREADS.execute(new CompletableFuture<>()::join)))
                .hasMessageContaining("Deadlock");
    }
}
