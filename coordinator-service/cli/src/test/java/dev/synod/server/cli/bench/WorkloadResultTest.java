package dev.synod.server.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.cli.http.HttpReply;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node dies after the first measurement. Does the result show that the second has no times? */
class WorkloadResultTest {

    private final Measurement most = new Measurement();
    private final Measurement steady = new Measurement();
    private final WorkloadResult result = new WorkloadResult(Workload.LOCKS, most, 7, steady);

    @Test
    void aSteadyLoadWithoutSuccessHasNoTimes() {
        most.answered(new HttpReply(204, ""), 1_000_000);
        steady.failed(new IOException("closed"), 1_000_000);

        assertThat(result.isMeasured()).isFalse();
        assertThat(result.row().split("\\s+")).containsExactly("locks", "0", "7", "-", "-", "-", "-", "-", "0", "1");
        assertThat(String.valueOf(result.json().get("steady"))).contains("millis={}");
        assertThat(Plots.of(List.of(result), 1)).doesNotContain("99 %");
    }

    @Test
    void oneSuccessHasTimes() {
        most.answered(new HttpReply(204, ""), 1_000_000);
        steady.answered(new HttpReply(204, ""), 1_000_000);

        assertThat(result.isMeasured()).isTrue();
        assertThat(result.row()).contains("1.00");
        assertThat(String.valueOf(result.json().get("steady"))).contains("max=1.0");
        assertThat(Plots.of(List.of(result), 1)).contains("99 %");
    }

    @Test
    void aRateThatWasNotReachedIsMarked() {
        most.answered(new HttpReply(204, ""), 1_000_000);
        steady.answered(new HttpReply(204, ""), 1_000_000);
        assertThat(result.row() + Plots.of(List.of(result), 1)).doesNotContain("not reached");

        steady.unsent(2_000_000_000);

        assertThat(result.row()).contains("not reached");
        assertThat(Plots.of(List.of(result), 1)).contains("7 a second (not reached)");
    }
}
