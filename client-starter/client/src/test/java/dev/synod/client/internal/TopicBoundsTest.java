package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.VectorClock;
import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Is the end of a topic found with few requests, however long and busy the topic is? */
class TopicBoundsTest {

    @Test
    void findsTheEndOfEachShortTopic() {
        for (int last = 0; last < 40; last++) {
            for (int kept = 0; kept <= last; kept++) {
                assertThat(new Topic(last, kept, 0).latest()).as("%d kept", kept).isEqualTo(last);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"10000000, 10000000, 0", "10000000, 10000, 0", "20, 1000, 1", "50000, 10000, 300"})
    void findsASequenceThatWasTheLastDuringTheSearch(long last, long kept, long growth) {
        var topic = new Topic(last, kept, growth);

        assertThat(topic.latest()).isBetween(last, topic.last);
    }

    @Test
    void findsTheLastEventThatABackupHad() {
        for (int inBackup = 0; inBackup <= 12; inBackup++) {
            for (int passed = 0; passed < 20; passed++) {
                assertThat(new Topic(12, 12, 0).lastBeforeRestore(inBackup, passed))
                        .as("%d in the backup, %d passed", inBackup, passed)
                        .isEqualTo(Math.min(inBackup, passed));
            }
        }
    }

    /** The events 1 to 90 are deleted, so a reader that goes on after 89 or earlier learns of a gap. */
    @ParameterizedTest
    @CsvSource({"95, 98, 95", "91, 5000000, 91", "50, 98, 89", "90, 98, 89", "50, 70, 70", "90, 90, 90"})
    void deletedEventsThatMayBeNewAreNotPassedSilently(long inBackup, long passed, long expected) {
        assertThat(new Topic(100, 10, 0).lastBeforeRestore(inBackup, passed)).isEqualTo(expected);
    }

    /** Has three events on each page, and gets {@code growth} new ones before each request. */
    private static final class Topic implements Events {

        private static final long RESTORED = 100_000_000;

        private final long kept;
        private final long growth;
        private long last;
        private long inBackup;
        private int requests;

        Topic(long last, long kept, long growth) {
            this.last = last;
            this.kept = kept;
            this.growth = growth;
        }

        long lastBeforeRestore(long inBackup, long passed) {
            this.inBackup = inBackup;
            return new TopicBounds(this, "orders").lastBeforeRestore(RESTORED, passed);
        }

        private long position(long sequence) {
            return sequence > inBackup ? RESTORED + sequence : sequence;
        }

        long latest() {
            return new TopicBounds(this, "orders").latest(() -> true);
        }

        @Override
        public Event publish(String topic, Publication publication) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Event publish(String topic, Publication publication, String idempotencyKey) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Event> after(String topic, long sequence, Duration wait) {
            assertThat(++requests).as("requests").isLessThan(50);
            last += growth;
            if (sequence < last - kept) {
                var problem = Problem.of(ProblemType.TRIMMED, "gone", Map.of("firstSequence", last - kept + 1));
                throw new SynodException.Refused(ProblemType.TRIMMED, problem);
            }
            var stamp = new CausalStamp("app", new LamportClock(1), VectorClock.EMPTY.tick("app"));
            return LongStream.rangeClosed(sequence + 1, Math.min(last, sequence + 3))
                    .mapToObj(at -> new Event(
                            "app:1", topic, at, "a", Optional.empty(), 7, position(at), List.of(), stamp, Instant.MIN))
                    .toList();
        }
    }
}
