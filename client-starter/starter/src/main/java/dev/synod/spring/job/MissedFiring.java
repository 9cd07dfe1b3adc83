package dev.synod.spring.job;

import dev.synod.client.Backoff;
import dev.synod.client.Runs.Basis;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest firing of one job that nobody could claim when it was due. It is tried as soon as this process has a
 * session and may run the job, and then less and less often, until it is settled or no longer recent.
 */
final class MissedFiring {

    private static final Logger LOG = LoggerFactory.getLogger(MissedFiring.class);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Backoff PAUSES = new Backoff(PAUSE, Duration.ofSeconds(8));

    private final RunnableJob job;
    private final ScheduledRunGuard.Context context;
    private final AtomicReference<@Nullable Instant> missed = new AtomicReference<>();

    /** @param job calls {@link #settle} after each claim, unless a later one could succeed */
    MissedFiring(RunnableJob job, ScheduledRunGuard.Context context) {
        this.job = job;
        this.context = context;
    }

    /** Replaces the missed firing, unless that is as new. */
    void note(Instant firing) {
        var before = missed.getAndUpdate(known -> known == null || known.isBefore(firing) ? firing : known);
        if (before == null || before.isBefore(firing)) {
            attemptAfter(Duration.ZERO, firing, 0);
        }
    }

    /** Stops trying, if this is the missed firing. */
    void settle(Instant firing) {
        missed.updateAndGet(known -> firing.equals(known) ? null : known);
    }

    /** Stops trying, if the missed firing is older than this one. */
    void settleBefore(Instant firing) {
        missed.updateAndGet(known -> known != null && known.isBefore(firing) ? null : known);
    }

    private void attemptAfter(Duration delay, Instant firing, int failures) {
        context.timers().get().after(delay, () -> {
            if (firing.equals(missed.get())) {
                context.threads().execute(() -> attempt(firing, failures));
            }
        });
    }

    private void attempt(Instant firing, int failures) {
        if (!job.firings().isRecent(firing, context.clock().instant())) {
            settle(firing);
        } else if (context.session().get().session().isEmpty() || !job.mayRun()) {
            // A claim would wait for the session, and a newer firing may be missed in that time.
            attemptAfter(PAUSE, firing, 0);
        } else {
            try {
                job.takeOver(firing, new Basis.Due());
            } catch (RuntimeException e) {
                LOG.warn("the missed firing {} could not be made up", firing, e);
            }
            attemptAfter(PAUSES.after(failures + 1), firing, failures + 1);
        }
    }
}
