package dev.synod.spring.internal.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.internal.call.RunningCalls;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A process with several leads stops. Does a slow call under one of them harm the others? */
@Timeout(60)
class DrainedLeadTest {

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Otherwise the second lead would allow new calls meanwhile, and no time would be left to wait for them. */
    @Test
    void aLeadIsDrainedAndHandedOverWhileAnotherWaitsForItsCall() {
        var slow = new RunningCalls();
        slow.begin();
        var leads = List.of(new Lead("bills", slow, () -> {}), new Lead("reports", new RunningCalls(), slow::end));

        assertThat(DrainedLead.handOverAll(leads, PATIENCE)).as("not drained").isEmpty();
    }

    private record Lead(String name, RunningCalls calls, Runnable onHandOver) implements DrainedLead {

        @Override
        public void refuseCalls() {}

        @Override
        public boolean drain(Duration patience) {
            return calls.awaitEnd(patience);
        }

        @Override
        public void handOver() {
            onHandOver.run();
        }
    }
}
