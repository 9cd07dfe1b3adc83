package dev.synod.client.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Which request may be sent, and when? */
@Timeout(30)
class RequestWindowTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final RequestWindow window = new RequestWindow(1, HOUR);

    /** Begins the work in a new thread, and returns when that waits. */
    static <T> FutureTask<T> waiting(Callable<T> work) {
        var task = new FutureTask<>(work);
        var thread = new Thread(task);
        thread.start();
        while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        return task;
    }

    @Test
    void eachAnswerLetsTheOldestRequestGo() throws Exception {
        var first = window.enter(0).orElseThrow();
        var sent = new CopyOnWriteArrayList<Integer>();
        var others = IntStream.range(0, 5)
                .mapToObj(number -> waiting(() -> {
                    try (var place = window.enter(HOUR.toNanos()).orElseThrow()) {
                        return sent.add(number) && place.hasWaited();
                    }
                }))
                .toList();
        assertThat(first.hasWaited()).isFalse();
        assertThat(sent).isEmpty();

        first.close();

        for (var other : others) {
            assertThat(other.get()).isTrue();
        }
        assertThat(sent).containsExactly(0, 1, 2, 3, 4);
    }

    @Test
    void aRequestWithoutAnAnswerDelaysOthersOnlyWhileItIsNew() {
        var newFor = Duration.ofMillis(5);
        var brief = new RequestWindow(1, newFor);
        long begin = System.nanoTime();

        for (int i = 0; i < 3; i++) {
            assertThat(brief.enter(HOUR.toNanos())).isPresent();
        }

        assertThat(System.nanoTime() - begin).isGreaterThanOrEqualTo(2 * newFor.toNanos());
    }

    @Test
    void threadsThatGiveUpTakeNoPlace() throws Exception {
        var first = window.enter(0).orElseThrow();
        assertThat(window.enter(1_000)).as("the oldest").isEmpty();
        var patient = waiting(() -> window.enter(HOUR.toNanos()));
        assertThat(window.enter(1_000)).as("one behind it").isEmpty();
        Thread.currentThread().interrupt();
        assertThat(window.enter(HOUR.toNanos())).isEmpty();
        assertThat(Thread.interrupted()).isTrue();

        first.close();

        patient.get().orElseThrow().close();
        assertThat(window.enter(0)).isPresent();
    }
}
