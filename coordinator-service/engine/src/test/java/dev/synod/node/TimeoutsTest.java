package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The time limit of an answered request costs neither memory nor a turn. */
class TimeoutsTest {

    private final Timeouts timeouts = new Timeouts();
    private final List<Integer> ended = new ArrayList<>();

    @Test
    void anAnsweredRequestDoesNotWakeTheLoop() {
        var answer = new CompletableFuture<String>();
        timeouts.limit(answer, 10, () -> ended.add(1));
        timeouts.runDue(0);
        assertThat(timeouts.next(50)).isEqualTo(10);

        answer.complete("done");
        timeouts.runDue(1);

        assertThat(timeouts.next(50)).isEqualTo(50);
        assertThat(ended).containsExactly(1);
    }

    @Test
    void answeredRequestsDoNotPileUpBehindOneThatWaits() {
        timeouts.limit(new CompletableFuture<>(), 10, () -> ended.add(0));

        for (int request = 0; request < 10_000; request++) {
            timeouts.limit(CompletableFuture.completedFuture("done"), 60, () -> ended.add(1));
            timeouts.runDue(1);
        }

        assertThat(ended).hasSizeGreaterThan(9_500).doesNotContain(0);
        timeouts.runDue(10);
        assertThat(ended).hasSize(10_001).containsOnlyOnce(0);
    }
}
