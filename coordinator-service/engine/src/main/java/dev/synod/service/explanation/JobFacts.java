package dev.synod.service.explanation;

import dev.synod.coordination.JobHistory;
import dev.synod.coordination.ScheduleView;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.NodeStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the replicated state knows of a job and one of its firings.
 *
 * @param history with all stored runs
 * @param firing the firing that the question is about; empty for the job as it is now
 * @param lastDecree the wall-clock time of the newest decree
 */
public record JobFacts(
        JobHistory history,
        List<SessionNotes.Hung> reported,
        Optional<Instant> firing,
        Instant lastDecree,
        ClusterNews news) {

    /** Runs on the node's event loop. */
    public static JobFacts of(CoordinationState state, JobName name, Optional<Instant> firing) {
        return new JobFacts(
                state.history(name, Optional.empty(), Integer.MAX_VALUE),
                SessionNotes.of(state).hung(name),
                firing,
                state.wallTime(),
                ClusterNews.of(state, "synod.runs", name.text()));
    }

    /** Returns the history with the outage that lasts now, which the state can note only when it is over. */
    public JobHistory seenFrom(Optional<NodeStatus> node) {
        return node.filter(status -> !status.ready() && !InstanceReasons.hasPresident(status)).isPresent()
                ? history.with(new ScheduleView.Gap(ScheduleView.Cause.NO_MAJORITY, lastDecree, Instant.MAX))
                : history;
    }
}
