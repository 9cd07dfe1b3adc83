package dev.synod.coordination.state;

import dev.synod.coordination.Command;
import dev.synod.coordination.Command.CancelRequest;
import dev.synod.coordination.Command.ClaimAgain;
import dev.synod.coordination.Command.ClaimRun;
import dev.synod.coordination.Command.FailRun;
import dev.synod.coordination.Command.RequestRun;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.JobHistory.Attempts;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.RequestView;
import dev.synod.coordination.RequestView.Asked;
import dev.synod.coordination.RequestView.Force;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.JobName;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Decides when a firing runs again, or out of its turn. A person's wish and a retry both become a request, which one
 * claim uses up. A claim that names no request never repeats a finished run, however late it comes.
 *
 * <p>Spec: {@code RepeatedRuns.tla}.
 *
 * @param mostWaiting how many requests of one job may wait. Their runs are not forgotten
 */
record RepeatedRuns(RunTable runs, RunRequests requests, SessionTable sessions, int mostWaiting) {

    /** The pauses before retries double up to this. */
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    Outcome apply(Command.OfRequest command, Transition transition) {
        return switch (command) {
            case RequestRun request -> request(request, transition);
            case CancelRequest cancel -> cancel(cancel, transition);
            case ClaimAgain claim -> claim(claim, transition);
            case FailRun fail -> fail(fail, transition);
        };
    }

    private Outcome request(RequestRun command, Transition transition) {
        JobName job = command.job();
        Optional<RunView> run = runs.find(job, command.firing());
        Optional<RequestView> waiting = requests.waiting(job, command.firing());
        Optional<RequestView> same = command.asked().key().flatMap(key -> requests.withKey(job, key));
        if (same.isPresent()) {
            return new Outcome.RunRequested(same.get());
        }
        if (runs.find(job).isEmpty() && !runs.schedules().has(job)) {
            return new Outcome.NoSuchRun();
        }
        var request = request(job, command.firing(), command.asked(), transition);
        Optional<Outcome> refusal = runs.pauses().find(job).<Outcome>map(Outcome.JobPaused::new)
                .or(() -> run.flatMap(known -> refusal(known, command.asked().force())))
                .or(() -> waiting.isPresent() ? Optional.empty() : refusalOfNew(request, run))
                .or(() -> sessions.meter().refusal(EntrySizes.request(request)));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        requests.put(request);
        ClusterEvents.request("run.requested", new EventContent.OfRequest(request), job, transition);
        return new Outcome.RunRequested(request);
    }

    /** The request is forced only if that was needed. */
    private RequestView request(JobName job, Instant firing, Asked asked, Transition transition) {
        Force force = runs.find(job, firing).filter(RunView::hasSucceeded).isPresent() ? Force.YES : Force.NO;
        var origin = new Asked(asked.by(), asked.reason(), asked.key(), force);
        return new RequestView(job, firing, transition.position(), transition.at(), origin);
    }

    /** Returns why a stored run cannot be repeated. */
    private static Optional<Outcome> refusal(RunView run, Force force) {
        boolean isRefused = JobEntry.isClaimed(run)
                || (run.hasSucceeded() && force == Force.NO)
                || run.attempt() >= RunView.MOST_ATTEMPTS;
        return isRefused ? Optional.of(new Outcome.AlreadyClaimed(Optional.of(run))) : Optional.empty();
    }

    private Optional<Outcome> refusalOfNew(RequestView request, Optional<RunView> run) {
        if (run.isEmpty() && runs.mayHaveForgotten(request.job(), request.firing())) {
            return Optional.of(new Outcome.AlreadyClaimed(Optional.empty()));
        }
        return hasRoom(request.job())
                ? Optional.empty()
                : Optional.of(new Outcome.QuotaReached("limit reached: " + mostWaiting + " requests and retries of job "
                        + request.job() + " that wait. Start an instance of its application, or cancel some."));
    }

    private boolean hasRoom(JobName job) {
        return requests.waiting(job).size() < mostWaiting;
    }

    private Outcome cancel(CancelRequest command, Transition transition) {
        requests.take(command.job(), command.firing()).ifPresent(request -> {
            var content = new EventContent.Forced(command.by(), Optional.empty(), new EventContent.OfRequest(request));
            ClusterEvents.request("run.cancelled", content, command.job(), transition);
        });
        return new Outcome.Done();
    }

    private Outcome claim(ClaimAgain command, Transition transition) {
        ClaimRun claim = command.claim();
        Optional<RunView> run = runs.find(claim.job(), claim.firing());
        Optional<RequestView> request = requests.waiting(claim.job(), claim.firing())
                .filter(waiting -> waiting.position().equals(command.of()))
                .or(() -> run.filter(ended -> ended.claimed().equals(command.of()))
                        .filter(ended -> refusal(ended, command.force()).isEmpty())
                        .map(ended -> new Asked(claim.runner(), Optional.empty(), Optional.empty(), command.force()))
                        .map(asked -> request(claim.job(), claim.firing(), asked, transition)));
        Optional<SessionEntry> session = sessions.find(claim.session());
        if (session.isEmpty()) {
            return sessions.notOpen(claim.session());
        }
        transition.concern(session.get());
        if (request.isEmpty()) {
            return run.filter(known -> JobEntry.isClaimed(known) && known.session().equals(claim.session()))
                    .<Outcome>map(Outcome.RunFound::new)
                    .orElseGet(() -> new Outcome.AlreadyClaimed(run));
        }
        return runs.claimFor(request.get(), claim, transition);
    }

    private Outcome fail(FailRun command, Transition transition) {
        var finish = command.finish();
        boolean endsNow = runs.sessionOf(finish.job(), finish.firing(), finish.token()).isPresent();
        Outcome outcome = runs.finish(finish, transition).get();
        int retries = requests.attempts(finish.job(), finish.firing())
                .flatMap(Attempts::begunFor)
                .map(RequestView::retries)
                .orElse(0);
        if (endsNow
                && retries < command.retries()
                && hasRoom(finish.job())
                && outcome instanceof Outcome.RunFound(var run)
                && run.attempt() < RunView.MOST_ATTEMPTS) {
            var retry = new RequestView.Retry(retries + 1, pause(command.pause(), retries));
            requests.put(new RequestView(run.job(), run.firing(), transition.position(), transition.at(), retry));
        }
        return outcome;
    }

    private static Duration pause(Duration first, int retries) {
        var doubled = first.multipliedBy(1L << Math.min(retries, 30));
        return Collections.min(List.of(doubled, Collections.max(List.of(first, LONGEST_PAUSE))));
    }
}
