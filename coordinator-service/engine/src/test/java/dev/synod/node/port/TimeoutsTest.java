package dev.synod.node.port;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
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

        assertThat(ended).hasSize(10_000).doesNotContain(0);
        timeouts.runDue(10);
        assertThat(ended).hasSize(10_001).containsOnlyOnce(0);
    }

    /** An answer can contain megabytes of events that their topic no longer keeps. */
    @Test
    void anAnswerIsNotKeptBeyondTheNextTurn() {
        timeouts.limit(new CompletableFuture<>(), 10, () -> {});
        var events = answerALongPoll();

        timeouts.runDue(1);
        System.gc();

        assertThat(events.refersTo(null)).isTrue();
        assertThat(timeouts.next(50)).isEqualTo(10);
    }

    private WeakReference<Object> answerALongPoll() {
        var answer = new CompletableFuture<Object>();
        timeouts.limit(answer, 60, () -> answer.complete("no events"));
        answer.complete(new Object());
        return new WeakReference<>(answer.join());
    }

    @Test
    void aRequestThatTimesOutOrIsCancelledEndsOnce() {
        var late = new CompletableFuture<String>();
        var cancelled = new CompletableFuture<String>();
        timeouts.limit(late, 10, () -> ended.add(late.complete("too late") ? 1 : 0));
        timeouts.limit(cancelled, 60, () -> ended.add(2));
        cancelled.cancel(false);

        timeouts.runDue(10);
        timeouts.runDue(60);

        assertThat(ended).containsExactlyInAnyOrder(1, 2);
    }
}
