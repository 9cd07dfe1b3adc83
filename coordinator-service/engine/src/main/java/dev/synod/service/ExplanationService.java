package dev.synod.service;

import dev.synod.api.Explanation;
import dev.synod.api.LongestWaits;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.service.RequestContext.Consistency;
import dev.synod.service.explanation.ElectionFacts;
import dev.synod.service.explanation.ElectionReasons;
import dev.synod.service.explanation.InstanceReasons;
import dev.synod.service.explanation.JobClock;
import dev.synod.service.explanation.JobFacts;
import dev.synod.service.explanation.JobReasons;
import dev.synod.service.explanation.LockFacts;
import dev.synod.service.explanation.LockReasons;
import dev.synod.service.explanation.PartitionFacts;
import dev.synod.service.explanation.PartitionReasons;
import dev.synod.service.explanation.Viewer;
import dev.synod.service.explanation.WaitFacts;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Explains locks, elections and jobs to people. Reads this node's own state, unless the request says otherwise, so it
 * also answers without a quorum.
 */
public final class ExplanationService {

    private final NodeClient node;
    private final JobClock clock;

    /** @param clock for how long something has lasted */
    public ExplanationService(NodeClient node, JobClock clock) {
        this.node = node;
        this.clock = clock;
    }

    /** Explains why a lock is not free. */
    public Result<Explanation> lock(String lock, Viewer.ReadAccess access, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("lock", lock, LockName::new);
        return explain(fields, request, state -> LockFacts.of(state, name.orElseThrow()), facts -> {
            var left = facts.lock().withheld().map(delay -> node.remainingDelay(facts.lock().name(), delay, request));
            return LockReasons.explain(
                    facts, left.orElse(Duration.ZERO), node.silentSessions(request), viewer(access));
        });
    }

    /** Explains who owns the keys of a group of partitions. */
    public Result<Explanation> partitions(String group, Viewer.ReadAccess access, RequestContext request) {
        var fields = new RequestValidation();
        fields.read("group", group, PartitionFacts::checked);
        return explain(fields, request, state -> PartitionFacts.health(state, group), facts ->
                PartitionReasons.explain(facts, clock, viewer(access)));
    }

    /** Explains who leads an election, and why no other candidate does. */
    public Result<Explanation> election(String election, Viewer.ReadAccess access, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("election", election, ElectionName::new);
        return explain(fields, request, state -> ElectionFacts.of(state, name.orElseThrow()), facts ->
                ElectionReasons.explain(facts, viewer(access)));
    }

    /**
     * Explains why a job did not run, or how its run ended.
     *
     * @param firing if empty, the firing since which the job is overdue, or else the newest run
     */
    public Result<Explanation> job(
            String job, Optional<String> firing, Viewer.ReadAccess access, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("job", job, JobName::new);
        var due = firing.flatMap(text -> fields.read("firing", text, RequestValidation::instant));
        return explain(fields, request, state -> JobFacts.of(state, name.orElseThrow(), due), facts ->
                JobReasons.explain(facts, clock.calendar(facts.seenFrom(node.status())), viewer(access)));
    }

    /**
     * Lists waiting holds, the longest wait first.
     *
     * @param session all waits of this session; if empty, the longest wait for each lock
     */
    public Result<LongestWaits> waits(
            Optional<String> session, Optional<String> limit, Viewer.ReadAccess access, RequestContext request) {
        var fields = new RequestValidation();
        var id = session.flatMap(text -> fields.read("session", text, SessionId::parse));
        int most = PageRequest.limit(fields, limit);
        var consistency = request.consistency(fields, Consistency.LOCAL);
        fields.check();
        return node.show(
                consistency,
                state -> WaitFacts.of(state, id),
                (facts, position) -> new Result.Ok<>(facts.longest(most, viewer(access)), position),
                request);
    }

    private <T> Result<Explanation> explain(
            RequestValidation fields,
            RequestContext request,
            Function<CoordinationState, T> query,
            Function<T, Explanation> explain) {
        var consistency = request.consistency(fields, Consistency.LOCAL);
        fields.check();
        return node.show(
                consistency,
                query,
                (facts, position) ->
                        new Result.Ok<>(withOwnReason(explain.apply(facts)), position),
                request);
    }

    private Viewer viewer(Viewer.ReadAccess access) {
        return new Viewer(clock.instant(), access);
    }

    private Explanation withOwnReason(Explanation explained) {
        return node.status().map(status -> InstanceReasons.add(status, explained)).orElse(explained);
    }
}
