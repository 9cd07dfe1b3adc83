package dev.synod.service;

import dev.synod.api.DueRun;
import dev.synod.coordination.JobHistory;
import dev.synod.coordination.RequestView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.state.CoordinationState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the replicated state knows of the firings that the instances of a job should claim.
 *
 * @param requested the stored runs of the firings for which requests wait
 */
record DueFacts(JobHistory history, List<RunView> abandoned, List<RunView> requested) {

    private static final int MOST_ABANDONED = 100;

    /** Runs on the node's event loop. */
    static DueFacts of(CoordinationState state, JobName job, Optional<CatchUpRule> catchUp) {
        var history = state.history(job, Optional.empty(), catchUp.map(CatchUpRule::runs).orElse(0));
        return new DueFacts(
                history,
                state.repeatableRuns(job, MOST_ABANDONED),
                history.waiting().stream().flatMap(request -> state.run(job, request.firing()).stream()).toList());
    }

    /**
     * Returns the requests, the retries, the abandoned runs and a firing to make up, the oldest first; none while the
     * job is paused.
     */
    List<DueRun> due(Optional<Instant> missed, Instant now) {
        var due = new TreeMap<Instant, DueRun>();
        if (history.job().pause().isEmpty()) {
            missed.ifPresent(firing ->
                    due.put(firing, new DueRun(firing, DueRun.Kind.missed, Optional.empty(), 0, Optional.empty())));
            abandoned.forEach(run -> due.put(run.firing(), new DueRun(
                    run.firing(), DueRun.Kind.abandoned, Optional.empty(), 0, Optional.of(ApiMapper.run(run)))));
            history.waiting().forEach(request -> due.put(request.firing(), due(request, now)));
        }
        return List.copyOf(due.values());
    }

    private DueRun due(RequestView request, Instant now) {
        // Rounded up, and never more than the pause: the decree's time is that of another clock.
        long left = Duration.between(now, request.notBefore()).plusNanos(999_999).toMillis();
        return new DueRun(
                request.firing(),
                request.retries() > 0 ? DueRun.Kind.retry : DueRun.Kind.requested,
                Optional.of(request.position().number()),
                Math.clamp(left, 0, Duration.between(request.at(), request.notBefore()).toMillis()),
                requested.stream()
                        .filter(run -> run.firing().equals(request.firing()))
                        .findFirst()
                        .map(ApiMapper::run));
    }
}
