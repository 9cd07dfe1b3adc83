package dev.synod.service;

import dev.synod.api.JobNews;
import dev.synod.api.Problem;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.node.port.WatchKey;
import dev.synod.service.RequestContext.Consistency;
import dev.synod.service.explanation.JobClock;
import dev.synod.service.explanation.SessionNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * One request that waits for the news of all jobs of a session.
 *
 * <p>It looks at each job once, and then only at those that may have news. On the node's event loop, a change costs
 * nothing for a job that has nothing due. The request's thread and that loop use this object by turns.
 */
final class JobWatch {

    private final NodeClient node;
    private final JobClock clock;
    private final SessionId session;
    private final Map<JobName, WatchedJob> jobs = new TreeMap<>();
    private final Map<JobName, WatchedJob.Seen> seen = new TreeMap<>();
    private List<NameUse.By> notes = List.of();

    JobWatch(NodeClient node, JobClock clock, SessionId session, List<WatchedJob> watched) {
        this.node = node;
        this.clock = clock;
        this.session = session;
        watched.forEach(job -> jobs.put(job.name(), job));
    }

    /** @param ended empty while the session is open */
    private record Facts(Optional<Problem> ended, List<NameUse.By> notes, List<WatchedJob.Facts> jobs) {}

    /** Only its first read asks other nodes. If this one is cut off later, the next request fails. */
    Result<JobNews> news(Duration wait, RequestContext request) {
        long end = request.waiter().nanos() + request.waiter().limit(wait).toNanos();
        var result = look(Consistency.LINEARIZABLE, request);
        if (!isWithoutNews(result) || wait.isZero()) {
            return result;
        }
        if (!request.waiter().enter()) {
            return node.overloaded();
        }
        try {
            while (isWithoutNews(result) && end - request.waiter().nanos() > 0) {
                var waited = request.waiter().await(awaitChange(Duration.ofNanos(end - request.waiter().nanos())));
                if (!(waited instanceof RequestWaiter.Waited.Answered<Answer<Optional<Boolean>>>(var answer))) {
                    break;
                }
                result = node.result(answer, request, (changed, position) -> look(Consistency.LOCAL, request));
            }
            return result;
        } finally {
            request.waiter().leave();
        }
    }

    private static boolean isWithoutNews(Result<JobNews> result) {
        return result instanceof Result.Ok<JobNews> ok && ok.body().jobs().isEmpty();
    }

    private CompletableFuture<Answer<Optional<Boolean>>> awaitChange(Duration left) {
        Instant now = clock.instant();
        Instant until = seen.values().stream()
                .map(WatchedJob.Seen::until)
                .reduce(now.plus(left), BinaryOperator.minBy(Comparator.naturalOrder()));
        var lively = lively();
        return node.await(
                WatchKey.ofJobs(),
                state -> Optional.of(true).filter(any -> !state.isOpen(session)
                        || !SessionNotes.stored(state, session).equals(notes)
                        || changed(state, lively).findAny().isPresent()),
                Collections.max(List.of(Duration.ofMillis(1), Duration.between(now, until))));
    }

    private List<JobName> lively() {
        return seen.entrySet().stream().filter(job -> !job.getValue().isQuiet()).map(Map.Entry::getKey).toList();
    }

    /** Runs on the node's event loop. */
    private Stream<JobName> changed(CoordinationState state, List<JobName> lively) {
        return Stream.concat(lively.stream(), state.jobsWithWaitingRuns().stream())
                .filter(job -> last(job).filter(was -> !was.changed().equals(state.historyChanged(job))).isPresent());
    }

    private Optional<WatchedJob.Seen> last(JobName job) {
        return Optional.ofNullable(seen.get(job));
    }

    private Result<JobNews> look(Consistency consistency, RequestContext request) {
        Instant now = clock.instant();
        var timed = jobs.keySet().stream()
                .filter(job -> last(job).filter(was -> was.until().isAfter(now)).isEmpty())
                .toList();
        var lively = lively();
        return node.show(consistency, state -> facts(state, timed, lively), this::evaluate, request);
    }

    /** Runs on the node's event loop. */
    private Facts facts(CoordinationState state, List<JobName> timed, List<JobName> lively) {
        if (!state.isOpen(session)) {
            var ended = state.ended(session);
            var problem = ended.isPresent() || state.isForgotten(session)
                    ? Problems.sessionEnded(session, ended)
                    : Problems.noSuchSession(session.toString());
            return new Facts(Optional.of(problem), List.of(), List.of());
        }
        var stored = SessionNotes.stored(state, session);
        var read = SessionNotes.read(stored);
        var which = stored.equals(notes)
                ? Stream.concat(timed.stream(), changed(state, lively)).distinct().map(jobs::get)
                : jobs.values().stream();
        return new Facts(Optional.empty(), stored, which.map(job -> job.facts(state, session, read)).toList());
    }

    private Result<JobNews> evaluate(Facts facts, Position position) {
        if (facts.ended().isPresent()) {
            return new Result.Failed<>(facts.ended().get(), position);
        }
        notes = facts.notes();
        var read = SessionNotes.read(notes);
        var news = new ArrayList<JobNews.OfJob>();
        for (var one : facts.jobs()) {
            var now = one.job().look(one, read, clock);
            seen.put(one.job().name(), now);
            if (now.news().position() != one.job().position()) {
                news.add(now.news());
            }
        }
        return new Result.Ok<>(new JobNews(news), position);
    }
}
