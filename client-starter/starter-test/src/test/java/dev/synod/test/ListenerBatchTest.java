package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Does a listener that is behind move its cursor seldom enough to catch up, and often enough to repeat little? */
@Timeout(120)
class ListenerBatchTest {

    private final CopyOnWriteArrayList<Long> cursors = new CopyOnWriteArrayList<>();

    /** With one write for each event, a listener is only as fast as one of its topic's publishers. */
    @Test
    void fastCallsShareOneMoveForEachPage() {
        try (var town = new Town()) {
            var session = town.session("a");
            for (int batch = 0; batch < 3; batch++) {
                town.publish(session, 400);
            }

            town.starts("one", event -> cursors.addIfAbsent(town.cursor("ledger")));

            assertThat(cursors).containsExactly(0L, 1_000L);
            assertThat(town.cursor("ledger")).isEqualTo(1_200);
        }
    }

    /** A topic keeps fewer large events than small ones. */
    @ParameterizedTest
    @CsvSource({"5, 5000", "27900, 300", "207000, 40"})
    @ExtendWith(OutputCaptureExtension.class)
    void onlyAListenerThatIsFarBehindWarnsAndOnlyOnce(int bytes, int far, CapturedOutput output) {
        try (var town = new Town()) {
            var session = town.session("a");
            town.starts("one", event -> {
                throw new IllegalStateException("not yet");
            });
            for (int batch = 0; batch < 10; batch++) {
                town.publish(session, far / 10, "x".repeat(bytes));
                town.advance(Duration.ofMillis(100)); // the other listener moves its cursor
            }
            town.advance(Duration.ofMinutes(1));
            assertThat(output).doesNotContain("events behind");

            town.publish(session, 1, "x".repeat(bytes));
            town.advance(Duration.ofMinutes(3));

            assertThat(output).containsOnlyOnce("listener ledger is more than " + far + " events behind");
        }
    }

    @Test
    void slowCallsMoveTheCursorWhenTheIntervalIsOver() {
        try (var town = new Town()) {
            town.starts("one", event -> {
                cursors.add(town.cursor("ledger"));
                var over = new CompletableFuture<String>();
                town.timers().after(Duration.ofMillis(60), () -> over.complete("now"));
                town.timers().await(over);
            });

            town.publish(town.session("a"), 5);
            town.advance(Duration.ofSeconds(1));

            assertThat(cursors).containsExactly(0L, 0L, 2L, 2L, 4L);
            assertThat(town.cursor("ledger")).isEqualTo(5);
        }
    }

    @Test
    void withoutAnIntervalEachEventMovesTheCursor() {
        try (var town = new Town("synod.client.listener.commit-interval=0s")) {
            town.starts("one", event -> cursors.add(town.cursor("ledger")));

            town.publish(town.session("a"), 3);

            assertThat(cursors).containsExactly(0L, 1L, 2L);
        }
    }

    @Test
    void aSuccessorDoesNotRepeatTheEventsBeforeAFailedOne() {
        try (var town = new Town()) {
            var one = town.starts("one", event -> {
                if (event.sequence() == 3) {
                    throw new IllegalStateException("not here");
                }
            });
            town.starts("two");
            town.publish(town.session("a"), 4);

            one.close();

            assertThat(town.booked()).containsExactly(1L, 2L, 3L, 4L);
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aFailedMoveDoesNotHideAFailedCall(CapturedOutput output) {
        try (var town = new Town()) {
            var one = town.starts("one");
            one.meanwhile(event -> {
                if (event.sequence() == 2) {
                    one.cutOff();
                    throw new IllegalStateException("the till is empty");
                }
            });

            town.publish(town.session("a"), 2);

            assertThat(output).contains("the till is empty");
        }
    }

    @Test
    void aSuccessorRepeatsOnlyTheEventsWhoseMoveHasFailed() {
        try (var town = new Town()) {
            var session = town.session("a");
            var one = town.starts("one");
            town.starts("two");
            town.publish(session, 2);
            one.meanwhile(event -> one.cutOff());

            town.publish(session, 2);
            town.advance(Duration.ofMinutes(1));

            assertThat(town.bookedBy("two")).containsExactly(3L, 4L);
        }
    }
}
