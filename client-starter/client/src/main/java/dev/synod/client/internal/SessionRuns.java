package dev.synod.client.internal;

import dev.synod.api.ClaimRequest;
import dev.synod.api.JobNews;
import dev.synod.api.OutcomeRequest;
import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.api.Run;
import dev.synod.api.WatchJobsRequest;
import dev.synod.client.LeaseLostException;
import dev.synod.client.Runs;
import dev.synod.client.Runs.Basis;
import dev.synod.client.Runs.Claim;
import dev.synod.client.Runs.ClaimOptions;
import dev.synod.client.Runs.ClaimTerms;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.client.Runs.HungCall;
import dev.synod.client.Runs.News;
import dev.synod.client.Runs.Retries;
import dev.synod.client.Runs.Watch;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Claims runs for this process's session. */
public final class SessionRuns implements Runs {

    private static final Logger LOG = LoggerFactory.getLogger(SessionRuns.class);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration WATCH_EVERY = Duration.ofSeconds(30);
    private static final int MOST_WATCHES = 20;
    private static final int LONGEST_DETAIL = 1_024;
    private static final int MOST_MISSED = 1_000;
    private static final String SUCCEEDED = "succeeded";
    private static final String FAILED = "failed";
    private static final String ABANDONED = "abandoned";
    private static final String SESSION_LOST = "this process lost its session while it claimed a run of ";

    private final SynodClient client;
    private final SessionKeeper keeper;
    private final Timers timers;
    private final Executor executor;
    private final SessionNames names;
    private final HungReports hung;

    /** For each job, the first firing that has found no session since the last one was opened. */
    private final Map<String, Instant> firstMissed = new ConcurrentHashMap<>();

    /** Creates runs whose jobs' names are as written, and are not compared with those of other applications. */
    public SessionRuns(SynodClient client, SessionKeeper keeper, Timers timers, Executor executor) {
        this(client, keeper, timers, executor, new SessionNames(client, keeper, Naming.NONE));
    }

    public SessionRuns(SynodClient client, SessionKeeper keeper, Timers timers, Executor executor, SessionNames names) {
        this.names = names;
        this.client = client;
        this.keeper = keeper;
        this.timers = timers;
        this.executor = executor;
        hung = new HungReports(client, keeper, timers, executor, names.naming());
        keeper.onOpened(firstMissed::clear);
    }

    @Override
    public List<News> due(List<Watch> jobs, Duration wait) {
        var active = keeper.require();
        var limit = names.declare(active, jobs) ? wait : Collections.min(List.of(wait, SessionNames.ASKS_AGAIN));
        var watches = new ArrayList<WatchJobsRequest.@Nullable Watch>();
        jobs.forEach(job -> watches.add(inRequest(job)));
        try {
            return client.jobNews(active.session(), new WatchJobsRequest(Optional.of(watches)), limit).jobs().stream()
                    .map(this::news)
                    .toList();
        } catch (SynodException.Refused refused) {
            if (SessionKeeper.hasEnded(refused)) {
                keeper.ended(active);
                throw new SynodException.Unavailable("this process has lost its session", refused);
            }
            throw refused.type() == ProblemType.NOT_FOUND ? SessionNames.notUpgraded() : refused;
        }
    }

    private WatchJobsRequest.Watch inRequest(Watch watch) {
        return new WatchJobsRequest.Watch(
                Optional.of(names.naming().job(watch.job().job())),
                Optional.of(switch (watch.role()) {
                    case SCHEDULED -> "all";
                    case TURNED_OFF, ON_REQUEST -> "requests";
                    case CALLS_ONLY -> "aborts";
                }),
                watch.job().catchUp(),
                Optional.of(watch.position()));
    }

    private News news(JobNews.OfJob news) {
        return new News(
                news.job().substring(names.naming().prefix().length()),
                news.runs(),
                news.aborts().stream().map(abort -> new Abort(abort.call(), abort.force(), abort.by())).toList(),
                news.position());
    }

    @Override
    public Runnable reportHung(HungCall call) {
        return hung.report(call);
    }

    @Override
    public Optional<Run> find(String job, Instant firing) {
        return client.run(names.naming().job(job), firing);
    }

    @Override
    public Claim tryClaim(ClaimOptions claim, ClaimTerms terms) {
        var active = session(claim);
        active.requireOpen();
        names.useJob(active, claim.job(), terms.schedule());
        var named = new Named(active.session(), names.naming().job(claim.job()), claim.firing());
        if (!active.claimed().add(named)) {
            if (active.outcomes().keySet().stream().anyMatch(run -> run instanceof Mine mine && mine.leaves(named))) {
                throw new SynodException.Unavailable("Synod has not yet taken back the run of " + claim.job());
            }
            return Claim.Denied.AT_WORK;
        }
        boolean isGranted = false;
        try {
            var answer = ask(active, named, claim, terms);
            isGranted = answer instanceof Claim.Granted;
            return answer;
        } finally {
            if (!isGranted) {
                active.claimed().remove(named);
            }
        }
    }

    /** In an outage, only one firing of each job waits. A frequent job would keep its scheduler from other tasks. */
    private ActiveSession session(ClaimOptions claim) {
        boolean mayWait = firstMissed.getOrDefault(claim.job(), claim.firing()).equals(claim.firing());
        try {
            return mayWait ? keeper.require() : keeper.require(Duration.ZERO);
        } catch (SynodException.Unavailable none) {
            if (mayWait && firstMissed.size() < MOST_MISSED) {
                firstMissed.put(claim.job(), claim.firing());
            }
            throw none;
        }
    }

    private Claim ask(ActiveSession active, Named named, ClaimOptions claim, ClaimTerms terms) {
        try {
            var run = settled(active, named, request(active, claim, terms.basis()));
            active.unanswered().remove(named);
            var mine = new Mine(active, named, run, terms.retries());
            // Synod also answers with a run that this session has already finished.
            if (run.state() != Run.State.claimed) {
                return denied(run.state().name());
            }
            if (!active.admit(mine)) {
                noteUnanswered(active, named); // the session may be kept for other work
                throw new SynodException.Unavailable(SESSION_LOST + claim.job());
            }
            return new Claim.Granted(mine);
        } catch (SynodException.Refused refused) {
            if (refused.followsUnknownOutcome()) {
                noteUnanswered(active, named);
            }
            if (refused.type() == ProblemType.ALREADY_CLAIMED) {
                return endLateRun(active, named, refused)
                        ? ask(active, named, claim, terms)
                        : denied(named, refused.problem());
            }
            if (SessionKeeper.hasEnded(refused)) {
                keeper.ended(active);
                // No claim in the next session: the caller's lead or lock has ended with this one.
                throw new SynodException.Unavailable(SESSION_LOST + claim.job(), refused);
            }
            throw refused;
        }
    }

    private static Claim denied(Named wanted, Problem problem) {
        boolean hasSucceeded = Boolean.TRUE.equals(problem.fields().get("succeeded"));
        return Obstacle.of(problem)
                .map(run -> run.firing.equals(wanted.firing) ? denied(run.state) : Claim.Denied.BLOCKED)
                .orElse(hasSucceeded ? Claim.Denied.SUCCEEDED : Claim.Denied.FORGOTTEN);
    }

    private static Claim.Denied denied(String state) {
        return switch (state) {
            case "claimed" -> Claim.Denied.AT_WORK;
            case "succeeded" -> Claim.Denied.SUCCEEDED;
            default -> Claim.Denied.UNSUCCESSFUL;
        };
    }

    /** The run because of which Synod has refused a claim. */
    private record Obstacle(String session, Instant firing, String state, long token) {

        /** The problem has a {@link Run} from an embedded cluster, and a map of JSON from a remote one. */
        static Optional<Obstacle> of(Problem problem) {
            var field = problem.fields().get("run");
            if (field instanceof Optional<?> embedded && embedded.orElse(null) instanceof Run run) {
                return Optional.of(new Obstacle(run.session(), run.firing(), run.state().name(), run.fencingToken()));
            }
            return field instanceof Map<?, ?> run
                            && run.get("session") instanceof String session
                            && run.get("firing") instanceof String firing
                            && run.get("state") instanceof String state
                            && run.get("fencingToken") instanceof Number token
                    ? Optional.of(new Obstacle(session, Instant.parse(firing), state, token.longValue()))
                    : Optional.empty();
        }
    }

    private void noteUnanswered(ActiveSession active, Named named) {
        if (active.unanswered().putIfAbsent(named, () -> lookFor(active, named)) == null) {
            watchLater(active, named, MOST_WATCHES);
        }
    }

    private void watchLater(ActiveSession active, Named late, int times) {
        if (times > 0) {
            timers.after(WATCH_EVERY, () -> executor.execute(() -> watch(active, late, times)));
        }
    }

    /** This process may never claim the job again, for example because it no longer leads. */
    private void watch(ActiveSession active, Named late, int times) {
        if (!active.isAlive() || !active.unanswered().containsKey(late)) {
            return;
        }
        watchLater(active, late, times - 1);
        SessionKeeper.removeQuietly(() -> lookFor(active, late));
    }

    /** Gives the run back if the session has got it. */
    private void lookFor(ActiveSession active, Named late) {
        client.run(late.job, late.firing).ifPresent(run -> {
            if (run.state() == Run.State.claimed) {
                endLateRun(active, new Named(run.session(), late.job, late.firing), run.fencingToken());
            } else if (run.state() != Run.State.abandoned) {
                active.unanswered().remove(late);
            }
        });
    }

    /** Ends the run that is in the way of a claim, if this session got it without knowing. Returns whether it did. */
    private boolean endLateRun(ActiveSession active, Named wanted, SynodException.Refused refused) {
        return Obstacle.of(refused.problem())
                .filter(run -> endLateRun(active, new Named(run.session, wanted.job, run.firing), run.token))
                .isPresent();
    }

    /** Nobody works on such a run, and nobody could repeat it or begin the next until the session ends. */
    private boolean endLateRun(ActiveSession active, Named late, long token) {
        if (!active.unanswered().containsKey(late) || !active.claimed().add(late)) {
            return false;
        }
        try {
            var outcome = new OutcomeRequest(Optional.of(token), Optional.of(ABANDONED), Optional.empty());
            client.finish(late.job, late.firing, outcome);
            active.unanswered().remove(late);
            LOG.warn("the run {} of {} is given back, since its claim got no answer", late.firing, late.job);
            return true;
        } finally {
            active.claimed().remove(late);
        }
    }

    /** Repeats the request until it is known who has the run: this session must not keep a run unknowingly. */
    private Run settled(ActiveSession active, Named named, ClaimRequest request) {
        boolean mayBeMine = false;
        while (true) {
            try {
                return client.claim(named.job, named.firing, request);
            } catch (SynodException.Unavailable | SynodException.UnknownOutcome open) {
                if (!mayBeMine && open instanceof SynodException.UnknownOutcome) {
                    mayBeMine = true;
                    noteUnanswered(active, named);
                    LOG.warn(
                            "nobody knows yet who has the run {} of {}; asking again: {}",
                            named.firing.toString(),
                            named.job,
                            open.getMessage());
                }
                // When the session ends, another process takes the run over.
                if (!mayBeMine || !active.isAlive() || Thread.currentThread().isInterrupted()) {
                    throw open;
                }
                pause();
            }
        }
    }

    private static ClaimRequest request(ActiveSession active, ClaimOptions claim, Basis basis) {
        var request = new ClaimRequest(
                Optional.of(active.session()),
                Optional.empty(),
                Optional.of(claim.maxAttempts()),
                Optional.of(claim.overlap()));
        if (basis instanceof Basis.Requested requested) {
            return request.forRequest(requested.request());
        }
        if (basis instanceof Basis.Repeated repeated) {
            return request.repeating(repeated.fencingToken());
        }
        return basis instanceof Basis.Forced forced
                ? request.repeating(forced.fencingToken()).forced()
                : request;
    }

    private void pause() {
        var over = new CompletableFuture<Boolean>();
        timers.after(PAUSE, () -> over.complete(true));
        timers.await(over);
    }

    /** Replaces half a surrogate pair by a question mark. Synod would refuse it, and the run would never end. */
    static String cut(String text, int most) {
        var cut = text.substring(0, Math.min(most, text.length()));
        return new String(cut.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    record Named(String session, String job, Instant firing) {}

    private final class Mine extends SessionLease implements ClaimedRun {

        private final Named named;
        private final int attempt;
        private final int round;
        private final Optional<Retries> retries;
        private final AtomicBoolean isFinished = new AtomicBoolean();
        private final Queue<Runnable> confirmations = new ConcurrentLinkedQueue<>();
        private volatile boolean isAbandoned;

        Mine(ActiveSession active, Named named, Run run, Optional<Retries> retries) {
            super(active, named.job, run.fencingToken(), executor);
            this.named = named;
            this.retries = retries;
            attempt = run.attempt();
            round = run.round();
        }

        @Override
        String loss() {
            return "lost the run " + named.firing + " of " + named.job;
        }

        @Override
        public Instant firing() {
            return named.firing;
        }

        @Override
        public int attempt() {
            return attempt;
        }

        @Override
        public int round() {
            return round;
        }

        @Override
        public void succeeded() {
            finish(SUCCEEDED, Optional.empty());
        }

        @Override
        public void failed(String detail) {
            finish(FAILED, Optional.of(cut(detail, LONGEST_DETAIL)));
        }

        @Override
        public void skipped(String detail) {
            finish("skipped", Optional.of(cut(detail, LONGEST_DETAIL)));
        }

        @Override
        public void onConfirmed(Runnable action) {
            confirmations.add(action);
        }

        @Override
        public void abandon() {
            if (!isFinished.getAndSet(true)) {
                leave();
            }
        }

        /** A refusal means that the cluster has taken the run away already. */
        private void leave() {
            isAbandoned = true;
            if (endWork()) {
                var unused = report(ABANDONED, Optional.empty());
            }
        }

        boolean leaves(Named run) {
            return isAbandoned && named.equals(run);
        }

        private void finish(String outcome, Optional<String> detail) {
            if (isFinished.getAndSet(true)) {
                throw new LeaseLostException(named.job, fencingToken());
            }
            if (session().isClosing() && (outcome.equals(FAILED) || Thread.currentThread().isInterrupted())) {
                LOG.warn("the shutdown may have broken off the run {} of {}, so it is left to another process",
                        named.firing, named.job);
                leave();
                return;
            }
            if (!endWork()) {
                throw new LeaseLostException(named.job, fencingToken());
            }
            report(outcome, detail).ifPresent(this::refuse);
        }

        /** Returns whether the cluster may still have the run. */
        private boolean endWork() {
            session().keepFor(this); // or the session could be closed before the outcome is noted
            return giveBack() || session().isKeptFor(this);
        }

        /** Returns Synod's answer if the run was over before. */
        private Optional<SynodException.Refused> report(String outcome, Optional<String> detail) {
            var plain = new OutcomeRequest(Optional.of(fencingToken()), Optional.of(outcome), detail);
            var request = retries.filter(any -> outcome.equals(FAILED))
                    .map(wanted -> plain.withRetries(wanted.times(), wanted.pause()))
                    .orElse(plain);
            var what = "the run " + named.firing + " of " + named.job;
            Runnable report = () -> tell(request);
            session().outcomes().put(this, report);
            session().finished(this);
            return new PersistentRelease(what, session(), executor, report).now();
        }

        private void refuse(SynodException.Refused over) {
            throw switch (over.type()) {
                case STALE_FENCING_TOKEN, ALREADY_CLAIMED, NO_SUCH_RUN ->
                        new LeaseLostException(named.job, fencingToken());
                default -> over;
            };
        }

        /** Until Synod has answered, it would grant the run to this session again. */
        private void tell(OutcomeRequest request) {
            try {
                client.finish(named.job, named.firing, request);
                boolean isDone = request.outcome().equals(Optional.of(SUCCEEDED));
                for (var action = confirmations.poll(); action != null && isDone; action = confirmations.poll()) {
                    SerialExecutor.guarded(action).run();
                }
                confirmed();
            } catch (SynodException.Refused refused) {
                if (Refusals.isOver(refused)) {
                    confirmed();
                }
                throw refused;
            }
        }

        /** A second report of an abandoned run must not free the name, which the next attempt may have. */
        private void confirmed() {
            if (session().outcomes().remove(this) != null) {
                session().claimed().remove(named);
            }
        }
    }
}
