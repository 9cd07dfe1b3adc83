package dev.synod.server.cli.bench;

import dev.synod.server.cli.http.HttpReply;
import java.io.IOException;
import java.util.Optional;
import org.HdrHistogram.Histogram;

/** The results of some requests. Each client has a measurement of its own; at the end they are added up. */
final class Measurement {

    /** The outcome is unknown, so this is a failure and no refusal. */
    private static final int UNKNOWN = 504;

    /** A request without success counts in the times if it took so long. A quick refusal would improve them. */
    private static final long SLOW_NANOS = 1_000_000_000;

    private final Histogram latencies = new Histogram(2);
    private double perSecond;
    private long succeeded;
    private long refused;
    private long failed;
    private long unsent;
    private Optional<String> firstProblem = Optional.empty();

    /** Counts an answer, and returns whether it was a success. */
    boolean answered(HttpReply reply, long nanos) {
        if (reply.ok()) {
            succeeded++;
            latencies.recordValue(Math.max(0, nanos));
        } else {
            recordIfSlow(nanos);
            refused += reply.status() == UNKNOWN ? 0 : 1;
            failed += reply.status() == UNKNOWN ? 1 : 0;
            firstProblem = firstProblem.or(() -> Optional.of(reply.summary()));
        }
        return reply.ok();
    }

    /** Counts a request that got no answer. */
    void failed(IOException unanswered, long nanos) {
        recordIfSlow(nanos);
        failed++;
        firstProblem = firstProblem.or(() -> Optional.of("no answer: " + unanswered.getMessage()));
    }

    private void recordIfSlow(long nanos) {
        if (nanos >= SLOW_NANOS) {
            latencies.recordValue(nanos);
        }
    }

    /** Counts a request that was due so long ago and will not be sent. It would have taken even longer. */
    void unsent(long nanos) {
        unsent++;
        latencies.recordValue(Math.max(0, nanos));
    }

    /** Ends the measurement of one client, which lasted so long. */
    Measurement during(long nanos) {
        perSecond = succeeded() * 1e9 / Math.max(1, nanos);
        return this;
    }

    void add(Measurement other) {
        latencies.add(other.latencies);
        perSecond += other.perSecond;
        succeeded += other.succeeded;
        refused += other.refused;
        failed += other.failed;
        unsent += other.unsent;
        firstProblem = firstProblem.or(() -> other.firstProblem);
    }

    long succeeded() {
        return succeeded;
    }

    double perSecond() {
        return perSecond;
    }

    /** Returns the milliseconds that so many percent of the requests took at most; 0 if there were none. */
    double millis(double percent) {
        return latencies.getValueAtPercentile(percent) / 1e6;
    }

    long refused() {
        return refused;
    }

    /** Requests without an answer, or of unknown outcome. */
    long failed() {
        return failed;
    }

    /** Requests that were not sent, because the clients still waited for answers when the measurement was over. */
    long unsent() {
        return unsent;
    }

    /** Why a request was refused or failed. */
    Optional<String> firstProblem() {
        return firstProblem;
    }
}
