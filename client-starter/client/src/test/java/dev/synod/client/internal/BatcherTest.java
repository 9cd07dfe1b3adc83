package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** When does a batch leave, with which commands, and in which thread? */
@Timeout(30)
class BatcherTest {

    private static final Duration NEVER = Duration.ofHours(1);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();

    /** A batch with the command "slow" stays under way until the test completes its end. */
    private record Sent(List<String> commands, Thread thread, CompletableFuture<Void> end) {}

    @AfterEach
    void end() {
        sent.forEach(batch -> batch.end().complete(null));
        threads.shutdownNow();
    }

    private Batcher<String, String> batcher(Duration holdBack, Executor executor) {
        return new Batcher<>(this::send, new Batcher.Limits<>(command -> 1, 3, holdBack, NEVER), executor);
    }

    private List<String> send(List<String> commands) {
        var batch = new Sent(commands, Thread.currentThread(), new CompletableFuture<>());
        sent.add(batch);
        if (commands.contains("slow")) {
            batch.end().join();
        }
        return commands.stream().map(command -> command + "!").toList();
    }

    private Sent underWay(Batcher<String, String> batcher) throws InterruptedException {
        threads.execute(() -> batcher.ask("slow").join());
        return sent.take();
    }

    @Test
    void aLoneCallIsSentAtOnceInItsOwnThread() {
        assertThat(batcher(NEVER, threads).ask("a")).isCompletedWithValue("a!");
        assertThat(sent).extracting(Sent::thread).containsExactly(Thread.currentThread());
    }

    @Test
    void whatComesWhileABatchIsUnderWayLeavesTogether() throws InterruptedException {
        var batcher = batcher(NEVER, threads);
        var first = underWay(batcher);
        var answers = List.of(batcher.tell("a"), batcher.ask("b"));

        first.end().complete(null);

        assertThat(answers).map(CompletableFuture::join).containsExactly("a!", "b!");
        assertThat(sent.take().commands()).containsExactly("a", "b");
    }

    @Test
    void aFullBatchWaitsForNoOther() throws InterruptedException {
        var batcher = batcher(NEVER, threads);
        var first = underWay(batcher);

        var answers = List.of(batcher.ask("a"), batcher.ask("b"), batcher.ask("c"), batcher.ask("d"));

        assertThat(sent.take().commands()).containsExactly("a", "b", "c");
        first.end().complete(null);
        assertThat(answers.get(3).join()).isEqualTo("d!");
    }

    /** Its interrupt would break the request of the others. */
    @Test
    void aCallerDoesNotSendWhatAnotherCallerWaitsFor() throws InterruptedException {
        var watchers = new LinkedBlockingQueue<Runnable>();
        var batcher = batcher(NEVER, watchers::add);
        var first = underWay(batcher);

        var answers = List.of(batcher.ask("a"), batcher.tell("b"), batcher.ask("c"));
        threads.execute(watchers.take());

        assertThat(answers).map(CompletableFuture::join).containsExactly("a!", "b!", "c!");
        assertThat(sent.take().thread()).isNotEqualTo(Thread.currentThread());
        first.end().complete(null);
    }

    @Test
    void aBatchWithoutAnAnswerHoldsOthersBackOnlyBriefly() throws InterruptedException {
        var batcher = batcher(Duration.ofMillis(10), threads);
        var first = underWay(batcher);

        assertThat(batcher.tell("a").join()).isEqualTo("a!");
        first.end().complete(null);
    }

    @Test
    void aCommandWithoutACallerLingersOnlyIfTheLastOneHadCompany() throws InterruptedException {
        var batcher = batcher(NEVER, threads);
        batcher.tell("alone").join();
        batcher.ask("company").join();
        sent.clear();

        var lingering = batcher.tell("a");
        batcher.ask("b").join();

        assertThat(sent.take().commands()).containsExactly("a", "b");
        assertThat(lingering).isCompletedWithValue("a!");
    }

    @Test
    void aCommandThatMayLingerLeavesWithTheNextThatMayNot() throws InterruptedException {
        var batcher = batcher(NEVER, threads);

        var postponed = batcher.tell("a", NEVER);
        var unused = batcher.tell("b", Duration.ZERO);

        assertThat(postponed.join()).isEqualTo("a!");
        assertThat(sent.take().commands()).containsExactly("a", "b");
    }

    @Test
    void aWithdrawnCommandIsNotSent() throws InterruptedException {
        var batcher = batcher(NEVER, threads);
        var first = underWay(batcher);
        var withdrawn = batcher.ask("a");
        var kept = batcher.ask("b");

        assertThat(batcher.withdraw(withdrawn)).isTrue();
        first.end().complete(null);

        assertThat(sent.take().commands()).containsExactly("b");
        assertThat(batcher.withdraw(kept)).isFalse();
    }

    @Test
    void aFailureEndsItsBatchAndNoOther() throws InterruptedException {
        var batcher = batcher(NEVER, threads);
        var failing = batcher.tell("slow");
        var first = sent.take();
        var next = batcher.ask("a");

        first.end().completeExceptionally(new IllegalStateException());

        assertThat(next.join()).isEqualTo("a!");
        assertThat(failing).isCompletedExceptionally();
    }

    @Test
    void withoutAThreadACommandFailsAndDoesNotWaitForEver() {
        var batcher = batcher(NEVER, task -> {
            throw new RejectedExecutionException();
        });

        assertThat(batcher.tell("a")).isCompletedExceptionally();
        assertThat(batcher.ask("b")).isCompletedWithValue("b!");
    }
}
