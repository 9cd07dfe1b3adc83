package dev.synod.spring.internal.job;

import dev.synod.api.ProblemType;
import dev.synod.client.LockUnavailableException;
import dev.synod.client.Runs.Basis;
import dev.synod.client.Runs.Claim;
import dev.synod.client.Runs.ClaimOptions;
import dev.synod.client.Runs.ClaimTerms;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.client.SynodException;
import dev.synod.spring.internal.call.WorkResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Claims the firings of one job, for the runner and for callers, and reports how their runs have ended. A scheduled
 * call can do nothing about a paused job or an absent Synod, so that is logged once, and not at each firing.
 */
final class FiringClaims {

    private static final Logger LOG = LoggerFactory.getLogger(FiringClaims.class);

    private final String job;
    private final JobRules rules;
    private final JobContext context;

    /** Why no run can begin at present; empty if nothing is in the way. */
    private final AtomicReference<String> obstacle = new AtomicReference<>("");

    /** The firing of the last run that was asked for at once. */
    private final AtomicReference<Instant> lastNow = new AtomicReference<>(Instant.MIN);

    FiringClaims(String job, JobRules rules, JobContext context) {
        this.job = job;
        this.rules = rules;
        this.context = context;
    }

    /** What has become of a claim for which nobody waits. */
    sealed interface Answer {

        record Decided(Claim claim) implements Answer {}

        record Refused(SynodException.Refused why) implements Answer {}

        record Unanswered() implements Answer {}
    }

    /**
     * Claims a firing for a caller.
     *
     * @throws LockUnavailableException if another run is in the way
     */
    ClaimedRun forCaller(Instant firing, Basis basis) {
        return granted(claim(firing, basis, Optional.empty(), rules.overlap()), firing);
    }

    /** As {@link #forCaller}, for a firing of its own. A clock that stands still, as in a test, gives a later one. */
    ClaimedRun now() {
        while (true) {
            var now = context.now();
            var firing = lastNow.updateAndGet(last -> last.isBefore(now) ? now : last.plusMillis(1));
            var claim = claim(firing, new Basis.Due(), Optional.empty(), rules.overlap());
            if (claim != Claim.Denied.SUCCEEDED && claim != Claim.Denied.UNSUCCESSFUL) {
                return granted(claim, firing);
            }
        }
    }

    private ClaimedRun granted(Claim claim, Instant firing) {
        if (claim == Claim.Denied.FORGOTTEN) {
            throw new IllegalStateException("the cluster no longer knows whether " + job + " has run for " + firing
                    + ", so that firing cannot run");
        }
        return claim.granted().orElseThrow(() -> unavailable("another run of it is at work"));
    }

    LockUnavailableException unavailable(String why) {
        return new LockUnavailableException("of the job " + job, Duration.ZERO, why);
    }

    /** Asks by the supplier, and logs what is in the way of all runs. */
    Answer ifPossible(Supplier<Claim> claim) {
        try {
            var answer = new Answer.Decided(claim.get());
            obstacle.set("");
            return answer;
        } catch (SynodException.Refused refused) {
            // SessionNames has logged a name in use.
            if (isNew(refused.type().name()) && refused.type() != ProblemType.NAME_IN_USE) {
                LOG.atLevel(refused.type() == ProblemType.JOB_PAUSED ? Level.INFO : Level.WARN)
                        .log("Synod refuses the runs of {}. {}", job, refused.getMessage());
            }
            return new Answer.Refused(refused);
        } catch (SynodException.Unavailable | SynodException.UnknownOutcome away) {
            if (isNew("unavailable")) {
                LOG.warn("{} runs its newest firing when Synod answers: {}", job, away.getMessage());
            }
            return new Answer.Unanswered();
        }
    }

    private boolean isNew(String reason) {
        return !reason.equals(obstacle.getAndSet(reason));
    }

    /** @param schedule the claim is refused while a live instance has another */
    Claim claim(Instant firing, Basis basis, Optional<String> schedule, boolean overlap) {
        var options = new ClaimOptions(job, firing, rules.maxAttempts(), overlap);
        return context.runs().tryClaim(options, new ClaimTerms(schedule, basis, rules.retries()));
    }

    /** Ends a run as its work has ended. */
    static void report(ClaimedRun run, WorkResult result) {
        if (result.isBrokenOff() && !run.isValid()) {
            run.abandon(); // a failure would not be repeated
            result.skipped().ifPresent(why -> run.requireValid());
        } else if (result.failure().isPresent()) {
            failed(run, result.failure().get());
        } else {
            result.skipped().ifPresentOrElse(run::skipped, run::succeeded);
        }
    }

    /** Reports the failure to Synod. If that fails too, the caller still gets the method's exception. */
    private static void failed(ClaimedRun run, Throwable failure) {
        try {
            run.failed(FailureDetail.of(failure));
        } catch (RuntimeException untold) {
            failure.addSuppressed(untold);
        }
    }
}
