package dev.synod.spring.internal.job;

import dev.synod.client.Runs.Basis;
import dev.synod.spring.internal.job.FiringClaims.Answer;
import dev.synod.spring.internal.schedule.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Records as skipped the times of a job that the clocks repeat. They are no firings, but an instance of release 0.2.0
 * beside this one would run them. So each is claimed shortly before that instance could.
 */
final class RepeatedTimes {

    private static final Duration AHEAD = Duration.ofSeconds(30);

    /** No clocks are set back further. */
    private static final Duration LONGEST_CHANGE = Duration.ofHours(2);

    private final FiringClaims claims;
    private final JobContext context;
    private final AtomicBoolean hasLookedBack = new AtomicBoolean();

    RepeatedTimes(FiringClaims claims, JobContext context) {
        this.claims = claims;
        this.context = context;
    }

    /** For an instance that starts between a time and its repetition. */
    void skipThoseOfEarlierFirings(Schedule schedule) {
        if (!hasLookedBack.getAndSet(true)) {
            var now = context.now();
            schedule.times().repeated(now.minus(LONGEST_CHANGE), now).forEach(this::skipAt);
        }
    }

    void skip(Schedule schedule, Instant firing) {
        schedule.times().repeated(firing.minusNanos(1), firing).forEach(this::skipAt);
    }

    private void skipAt(Instant again) {
        var left = Duration.between(context.now(), again);
        if (!left.isNegative()) {
            context.timers().after(left.minus(AHEAD), () -> context.threads().execute(() -> record(again)));
        }
    }

    private void record(Instant again) {
        if (context.runner().isRunning()
                && claims.ifPossible(() -> claims.claim(again, new Basis.Due(), Optional.empty(), true))
                        instanceof Answer.Decided decided) {
            decided.claim().granted().ifPresent(run -> run.skipped("the clocks were set back, and repeat this time"));
        }
    }
}
