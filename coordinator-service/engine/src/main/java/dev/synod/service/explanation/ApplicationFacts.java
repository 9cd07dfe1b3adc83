package dev.synod.service.explanation;

import dev.synod.coordination.CursorView;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.MultiHoldView.Share;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.Outcome.LocksUnavailable.Occupied;
import dev.synod.coordination.SessionView;
import dev.synod.coordination.TopicUsage;
import dev.synod.coordination.WaitGraph;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.SilentSession;
import java.util.List;

/**
 * What the replicated state knows of possible problems of applications.
 *
 * @param awaited the locks that somebody waits for, by name
 * @param silent the sessions that end soon and hold or lead something, if this node knows them
 * @param behind the cursors that have unread events or fail
 */
public record ApplicationFacts(
        WaitGraph waits,
        List<Occupied> awaited,
        JobProblems.Facts jobs,
        List<EndingSession> silent,
        TopicUsage topics,
        List<NameUse.Conflict> names,
        List<CursorView> behind,
        List<PartitionFacts.Health> partitions,
        boolean hasArchive) {

    private static final int MOST = 1_000;

    /** A session, and when it ends. */
    record EndingSession(SessionView session, SilentSession times) {}

    /** Runs on the node's event loop. Does not look at locks that nobody waits for, because there can be many. */
    public static ApplicationFacts of(CoordinationState state, List<SilentSession> silent) {
        var waits = state.waits(LockFacts.MOST_WAITS);
        var awaited = waits.waits().stream()
                .map(wait -> new Share(wait.lock(), LockMode.EXCLUSIVE))
                .distinct()
                .limit(MOST)
                .toList();
        var ending = silent.stream()
                .limit(MOST)
                .flatMap(times -> state.session(times.session()).map(view -> new EndingSession(view, times)).stream())
                .filter(ends -> !ends.session().holds().isEmpty() || !ends.session().candidacies().isEmpty())
                .toList();
        return new ApplicationFacts(
                waits,
                state.unavailable(awaited).locks(),
                JobProblems.Facts.of(state),
                ending,
                state.topicUsage(),
                state.nameConflicts(MOST),
                state.lags(MOST).cursors(),
                PartitionFacts.healthOfAll(state),
                state.topics().archived().isPresent());
    }
}
