package dev.synod.server.rest.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Which clients are disconnected if their answers keep too much memory. */
class UnreadAnswersTest {

    private long now;
    private final UnreadAnswers unread = new UnreadAnswers(100, () -> now);
    private final List<Long> disconnected = new ArrayList<>();

    @Test
    void theFirstSlowClientsGoUntilThereIsRoom() throws IOException {
        writeAtOnce(Duration.ofSeconds(2), 41, 42, 43, 44, 45);

        assertThat(disconnected).containsExactly(41L, 42L);
    }

    @Test
    void aClientHasASecondToRead() throws IOException {
        writeAtOnce(Duration.ofMillis(200), 41, 42, 43, 44, 45);

        assertThat(disconnected).isEmpty();
    }

    @Test
    void oneHugeAnswerMayTakeItsTime() throws IOException {
        writeAtOnce(Duration.ofSeconds(2), 1_000, 41, 42, 43);

        assertThat(disconnected).containsExactly(41L);
    }

    @Test
    void answersThatAreWrittenTakeNoRoom() throws IOException {
        for (int round = 0; round < 3; round++) {
            writeAtOnce(Duration.ofSeconds(2), 41, 42, 43);
        }

        assertThat(disconnected).isEmpty();
    }

    /** Begins answers of these sizes one after the other. None ends before the last. */
    private void writeAtOnce(Duration between, long... sizes) throws IOException {
        UnreadAnswers.Writing later = () -> {};
        for (int at = sizes.length - 1; at >= 0; at--) {
            long size = sizes[at];
            var rest = later;
            later = () -> {
                now += between.toNanos();
                unread.write(new SlowClient(size, disconnected), size, rest);
            };
        }
        later.run();
    }

    private record SlowClient(long name, List<Long> disconnected) implements ClientConnection {

        @Override
        public CompletableFuture<?> gone() {
            return new CompletableFuture<>();
        }

        @Override
        public boolean isAwaited() {
            return true;
        }

        @Override
        public void disconnect() {
            disconnected.add(name);
        }
    }
}
