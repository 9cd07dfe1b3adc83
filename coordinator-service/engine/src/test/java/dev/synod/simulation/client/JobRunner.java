package dev.synod.simulation.client;

import dev.synod.api.ClaimRequest;
import dev.synod.api.DueRun;
import dev.synod.api.JobNews;
import dev.synod.api.OutcomeRequest;
import dev.synod.api.Run;
import dev.synod.api.RunPage;
import dev.synod.api.WatchJobsRequest;
import dev.synod.service.Result;
import dev.synod.simulation.history.JobRecord.Ending;
import dev.synod.simulation.history.ScheduledJob;
import dev.synod.simulation.world.Chance;
import dev.synod.simulation.world.Mark;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/**
 * Runs one job in one session, as the starter does: it claims the firings of its timer and those of its news, calls,
 * and reports. It tries what is due once, and relies on the next news for all else. Spec: {@code DueWork.tla}.
 */
final class JobRunner {

    private static final int MOST_ATTEMPTS = 3;
    private static final Duration RETRY_PAUSE = Duration.ofMillis(200);
    private static final long TIMEOUT = 4_500_000_000L;

    private final JobInstance instance;
    private final Client client;
    private final ScheduledJob job;
    private final String name;
    private final JobCrowd crowd;
    private final Queue<DueRun> due = new ArrayDeque<>();

    /** The newest firing of its timer that it has yet to claim. */
    private Optional<Instant> kept = Optional.empty();

    private Optional<Run> hung = Optional.empty();
    private State state = State.IDLE;
    private long position;
    private int claims;

    /** Whether a claim that had no answer may still be applied, because its repetition was refused. */
    private boolean mayClaimLate;

    private enum State {
        IDLE,
        CLAIMING,
        CALLING
    }

    JobRunner(JobInstance instance, ScheduledJob job, JobCrowd crowd) {
        this.instance = instance;
        this.client = instance.client();
        this.job = job;
        this.name = job.job().text();
        this.crowd = crowd;
    }

    void begin() {
        job.schedule(instance.release()).ifPresent(schedule -> schedule.firings()
                .forEach(firing -> crowd.at(firing, () -> fire(firing))));
    }

    WatchJobsRequest.Watch watch() {
        var hears = Optional.of(job.schedule(instance.release()).isPresent() ? "all" : "requests");
        return new WatchJobsRequest.Watch(Optional.of(name), hears, job.catchUp(), Optional.of(position));
    }

    void hear(JobNews.OfJob news) {
        position = news.position();
        due.clear();
        news.runs().stream().filter(run -> run.delay().isZero()).forEach(due::add);
        hung.filter(run -> news.aborts().stream().anyMatch(abort -> abort.call() == run.fencingToken()))
                .ifPresent(run -> {
                    client.world().marks().reached(Mark.RUN_ABORTED);
                    interrupt(run, "aborted");
                });
        goOn();
    }

    private void fire(Instant firing) {
        if (state != State.CALLING && (job != ScheduledJob.MOVED || instance.isDeclared())) {
            kept = Optional.of(firing);
            goOn();
        }
    }

    private void goOn() {
        if (state != State.IDLE) {
            return;
        }
        var firing = kept;
        kept = Optional.empty();
        firing.ifPresentOrElse(
                own -> claim(own, Optional.empty()), () -> Optional.ofNullable(due.poll()).ifPresent(this::take));
    }

    private void idle() {
        state = State.IDLE;
        goOn();
    }

    private void take(DueRun run) {
        client.world().marks().reached(switch (run.kind()) {
            case missed -> Mark.FIRING_MADE_UP;
            case retry -> Mark.RUN_RETRIED;
            case requested -> Mark.RUN_REQUESTED;
            case abandoned -> Mark.RUN_TAKEN_OVER;
        });
        claim(run.firing(), run.request());
    }

    private void claim(Instant firing, Optional<Long> request) {
        state = State.CLAIMING;
        claims++;
        var plain = new ClaimRequest(
                Optional.of(instance.session()), Optional.empty(), Optional.of(MOST_ATTEMPTS), Optional.of(false));
        var body = request.map(plain::forRequest).orElse(plain);
        instance.insist(
                services -> services.runs().claim(name, firing.toString(), body, services.context()), result -> {
                    mayClaimLate = instance.hadNoAnswer();
                    if (result instanceof Result.Ok<Run> granted && granted.body().state() == Run.State.claimed) {
                        call(granted.body());
                    } else {
                        idle();
                    }
                });
    }

    /** Gives back a run that the session has got without knowing. */
    void lookForLateClaim() {
        int before = claims;
        if (!mayClaimLate || state != State.IDLE) {
            return;
        }
        instance.insist(
                services -> services.runs().runs(name, Optional.empty(), Optional.empty(), services.context()),
                page -> ((Result.Ok<RunPage>) page).body().runs().stream()
                        .filter(run -> run.state() == Run.State.claimed && run.session().equals(instance.session()))
                        .findFirst()
                        .filter(run -> claims == before && state == State.IDLE)
                        .ifPresent(run -> report(run, outcome(run, "abandoned", Optional.empty()))));
    }

    /** While there are faults, a call may throw, give its run back, or hang until it is aborted or timed out. */
    private void call(Run run) {
        state = State.CALLING;
        crowd.worked();
        Chance chance = client.chance();
        int drawn = crowd.isStormy() ? chance.below(100) : 100;
        if (drawn < 10) {
            hung = Optional.of(run);
            crowd.hangs(job);
            client.sleep(TIMEOUT, () -> interrupt(run, "timed out"));
            return;
        }
        client.sleep(chance.around(60_000_000), () -> {
            if (drawn < 16) {
                report(run, outcome(run, "abandoned", Optional.empty()));
            } else if (drawn < 45) {
                fail(run, "thrown by " + client.newName());
            } else {
                crowd.record().ended(run.fencingToken(), new Ending.Committed());
                report(run, outcome(run, "succeeded", Optional.empty()));
            }
        });
    }

    private void interrupt(Run run, String why) {
        if (hung.equals(Optional.of(run))) {
            hung = Optional.empty();
            fail(run, why);
        }
    }

    private void fail(Run run, String what) {
        crowd.record().ended(run.fencingToken(), new Ending.Threw(what));
        var failed = outcome(run, "failed", Optional.of(what));
        report(run, job.retries() == 0 ? failed : failed.withRetries(job.retries(), RETRY_PAUSE));
    }

    private static OutcomeRequest outcome(Run run, String outcome, Optional<String> detail) {
        return new OutcomeRequest(Optional.of(run.fencingToken()), Optional.of(outcome), detail);
    }

    private void report(Run run, OutcomeRequest body) {
        state = State.CALLING;
        instance.insist(
                services -> services.runs().finish(name, run.firing().toString(), body, services.context()), any -> {
                    crowd.worked();
                    idle();
                });
    }
}
