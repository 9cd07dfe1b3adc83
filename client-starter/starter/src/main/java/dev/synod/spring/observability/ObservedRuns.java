package dev.synod.spring.observability;

import dev.synod.api.ProblemType;
import dev.synod.api.Run;
import dev.synod.client.LeaseLostException;
import dev.synod.client.Runs;
import dev.synod.client.Runs.Claim;
import dev.synod.client.Runs.ClaimOptions;
import dev.synod.client.Runs.ClaimTerms;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.client.Runs.HungCall;
import dev.synod.client.Runs.News;
import dev.synod.client.Runs.Watch;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Observes runs from their claim to their end. */
record ObservedRuns(Runs runs, Observations observations) implements Runs {

    @Override
    public Optional<Run> find(String job, Instant firing) {
        return runs.find(job, firing);
    }

    @Override
    public List<News> due(List<Watch> jobs, Duration wait) {
        return runs.due(jobs, wait);
    }

    @Override
    public Runnable reportHung(HungCall call) {
        return runs.reportHung(call);
    }

    @Override
    public Claim tryClaim(ClaimOptions claim, ClaimTerms terms) {
        var run = observations.begin(observations.of(SynodObservation.RUN).with(SynodKey.JOB, claim.job()));
        var granted = new AtomicReference<Optional<ClaimedRun>>(Optional.empty());
        Claim claimed;
        try {
            claimed = run.within(() -> {
                var answer = runs.tryClaim(claim, terms);
                granted.set(answer.granted());
                return answer;
            });
        } catch (RuntimeException | Error failed) {
            // If a handler has thrown, the caller never gets the run.
            granted.get().ifPresent(mine -> mine.failed("its observation threw " + failed.getClass().getName()));
            run.end(isSkipped(failed) ? SynodOutcome.SKIPPED : SynodOutcome.FAILED);
            throw failed;
        }
        if (claimed.granted().isEmpty()) {
            run.end(SynodOutcome.ELSEWHERE);
            return claimed;
        }
        var mine = claimed.granted().orElseThrow();
        run.context().with(SynodKey.FENCING_TOKEN, mine.fencingToken());
        mine.onLost(() -> run.end(SynodOutcome.LOST));
        return new Claim.Granted(new Observed(mine, run));
    }

    private static boolean isSkipped(Throwable unanswered) {
        return unanswered instanceof SynodException.Refused refused
                && (refused.type() == ProblemType.JOB_PAUSED || refused.type() == ProblemType.NAME_IN_USE);
    }

    private record Observed(ClaimedRun claimed, Observations.Begun run) implements ClaimedRun {

        @Override
        public void succeeded() {
            finish(claimed::succeeded, SynodOutcome.SUCCEEDED);
        }

        @Override
        public void failed(String detail) {
            finish(() -> claimed.failed(detail), SynodOutcome.FAILED);
        }

        @Override
        public void skipped(String detail) {
            finish(() -> claimed.skipped(detail), SynodOutcome.SKIPPED);
        }

        @Override
        public void abandon() {
            claimed.abandon();
            run.end(SynodOutcome.FAILED);
        }

        @Override
        public void onConfirmed(Runnable action) {
            claimed.onConfirmed(action);
        }

        private void finish(Runnable finish, SynodOutcome outcome) {
            try {
                finish.run();
                run.end(outcome);
            } catch (LeaseLostException lost) {
                run.end(SynodOutcome.LOST);
                throw lost;
            } finally {
                run.end(SynodOutcome.FAILED);
            }
        }

        @Override
        public Instant firing() {
            return claimed.firing();
        }

        @Override
        public int attempt() {
            return claimed.attempt();
        }

        @Override
        public int round() {
            return claimed.round();
        }

        @Override
        public String name() {
            return claimed.name();
        }

        @Override
        public long fencingToken() {
            return claimed.fencingToken();
        }

        @Override
        public boolean isValid() {
            return claimed.isValid();
        }

        @Override
        public Duration remaining() {
            return claimed.remaining();
        }

        @Override
        public void onLost(Runnable action) {
            claimed.onLost(action);
        }
    }
}
