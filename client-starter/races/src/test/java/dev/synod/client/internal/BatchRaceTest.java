package dev.synod.client.internal;

import static dev.synod.client.internal.Race.rest;
import static dev.synod.client.internal.Race.together;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.Locks;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Threads give commands while batches leave and answers arrive. */
class BatchRaceTest {

    private static final int LARGEST = 3;

    @Test
    void eachCommandLeavesOnceOrIsWithdrawnAndGetsItsOwnAnswer() {
        Schedules.explore(500, BatchRaceTest::commandsMeet);
    }

    @Test
    void theNextCallFindsALockFreeWhoseReleaseIsUnderWay() {
        Schedules.explore(60, BatchRaceTest::releasesMeetCalls);
    }

    /** No time passes, so a command that needs a timeout to leave is found without an answer. */
    private static void commandsMeet() {
        var sent = new CopyOnWriteArrayList<String>();
        var failed = new CopyOnWriteArrayList<String>();
        var batcher = new Batcher<String, String>(
                commands -> {
                    assertThat(commands).hasSizeBetween(1, LARGEST);
                    sent.addAll(commands);
                    if (commands.contains("broken")) {
                        failed.addAll(commands);
                        throw new SynodException.Unavailable("no node answers");
                    }
                    return commands.stream().map(command -> "answer to " + command).toList();
                },
                new Batcher.Limits<>(command -> 1, LARGEST, Duration.ofHours(1), Duration.ZERO),
                Race.THREADS);
        Map<String, CompletableFuture<String>> answers = new ConcurrentHashMap<>();

        together(
                () -> List.of("a", "b").forEach(command -> answers.put(command, batcher.ask(command))),
                () -> List.of("c", "d").forEach(command -> answers.put(command, batcher.tell(command))),
                () -> answers.put("broken", batcher.ask("broken")),
                batcher::flush,
                () -> {
                    var answer = batcher.ask("e");
                    if (!batcher.withdraw(answer)) {
                        answers.put("e", answer);
                    }
                });
        rest();

        assertThat(sent).containsExactlyInAnyOrderElementsOf(answers.keySet());
        answers.forEach((command, answer) -> {
            if (failed.contains(command)) {
                assertThat(answer).isCompletedExceptionally();
            } else {
                assertThat(answer).isCompletedWithValue("answer to " + command);
            }
        });
    }

    private static void releasesMeetCalls() {
        try (var race = new Race()) {
            var process = race.start("a");
            var own = process.locks();
            var other = race.start("b").locks();

            together(() -> callTwice(own, "ledger"), () -> callTwice(own, "till"));
            process.keeper().close();

            race.eventually("the locks are free", () -> Race.isFree(other, "ledger") && Race.isFree(other, "till"));
        }
    }

    private static void callTwice(Locks locks, String lock) {
        var first = locks.tryAcquire(lock, Duration.ofSeconds(10)).orElseThrow();
        first.closeInBackground();
        var second = locks.tryAcquire(lock, Duration.ZERO);
        assertThat(second).as("the lock, for the next call").isPresent();
        assertThat(second.get().fencingToken()).isGreaterThan(first.fencingToken());
        second.get().closeInBackground();
    }
}
