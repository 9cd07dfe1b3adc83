package dev.synod.server.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.synod.server.cli.http.HttpReply;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Does a measurement show what users of a cluster would notice? One client, on a time that passes at once. */
class LoadTest {

    private static final long MILLISECOND = 1_000_000;
    private static final Duration LASTS = Duration.ofSeconds(10);

    private final PassingTime time = new PassingTime();
    private int requests;

    private static final class PassingTime implements Load.Time {

        private long nanos = Long.MAX_VALUE - 5_000 * MILLISECOND; // it overflows, as System.nanoTime may

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void waitUntil(long until) {
            nanos += Math.max(0, until - nanos);
        }
    }

    /** Each request takes 1 ms, but while the 500th is under way, the cluster pauses for 300 ms. */
    private HttpReply pauseOnce() {
        requests++;
        time.nanos += (requests == 500 ? 300 : 1) * MILLISECOND;
        return new HttpReply(204, "");
    }

    @Test
    void aPauseCountsForAllRequestsThatItDelays() {
        var steady = new Load(LASTS, time).openLoop(500, this::pauseOnce);

        assertThat(steady.succeeded()).isEqualTo(5_000);
        assertThat(steady.millis(50)).isBetween(1.0, 2.0);
        // 150 requests are due during the pause, and more while the client catches up.
        assertThat(steady.millis(99)).isGreaterThan(200);
        assertThat(steady.millis(100)).isCloseTo(300, withinPercentage(1));
    }

    /** The reason for the steady load: here the client waits with the cluster. */
    @Test
    void aClosedLoopHardlyNoticesThePause() {
        var most = new Load(LASTS, time).closedLoop(this::pauseOnce);

        assertThat(most.perSecond()).isBetween(960.0, 980.0);
        assertThat(most.millis(99.9)).isLessThan(2);
    }

    @Test
    void requestsThatCannotBeSentInTimeCountAsSlow() {
        var steady = new Load(LASTS, time).openLoop(2_000, () -> {
            time.nanos += MILLISECOND;
            return new HttpReply(204, "");
        });

        assertThat(steady.succeeded()).isBetween(11_000L, 11_002L);
        assertThat(steady.unsent()).isEqualTo(20_000 - steady.succeeded());
        assertThat(steady.millis(99)).isGreaterThan(5_000);
    }

    /** Others could send them. */
    @Test
    void aClientWhoseInstanceIsDownTakesFewRequests() {
        var steady = new Load(LASTS, time).openLoop(2_000, () -> {
            throw new IOException("nothing listens there");
        });

        assertThat(steady.failed()).isBetween(1_000L, 1_101L);
        assertThat(steady.failed() + steady.unsent()).isEqualTo(20_000);
    }

    /** Otherwise the times would hide a pause that is longer than the requests' time limit. */
    @Test
    void aRequestThatFailsLateCountsAsSlow() {
        var steady = new Load(LASTS, time).openLoop(0.1, () -> {
            time.nanos += 5_000 * MILLISECOND;
            return new HttpReply(504, "");
        });

        assertThat(steady.millis(100)).isGreaterThan(4_900);
        assertThat(steady.succeeded()).isZero();
    }

    @Test
    void refusedAndFailedRequestsAreCountedApart() {
        var most = new Load(LASTS, time).closedLoop(() -> {
            time.nanos += MILLISECOND;
            return switch (requests++ % 4) {
                case 0 -> new HttpReply(200, "");
                case 1 -> new HttpReply(503, "");
                case 2 -> new HttpReply(504, "");
                default -> throw new IOException("lost");
            };
        });

        assertThat(most.succeeded()).isEqualTo(most.refused()).isBetween(290L, 310L);
        assertThat(most.failed()).isBetween(2 * most.refused() - 2, 2 * most.refused());
        assertThat(most.firstProblem()).contains("503");
    }

    @Test
    void aClientThatBeginsLateStillSendsOneRequest() {
        var load = new Load(LASTS, time);
        time.nanos += 2 * LASTS.toNanos();

        var late = load.closedLoop(this::pauseOnce);

        assertThat(late.succeeded()).isOne();
        assertThat(late.perSecond()).as("added to that of the others").isCloseTo(0.05, withinPercentage(1));
    }
}
