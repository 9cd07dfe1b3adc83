package dev.synod.service.explanation;

import dev.synod.coordination.CursorView;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.MultiHoldView.Share;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.Outcome.LocksUnavailable.Occupied;
import dev.synod.coordination.SessionView;
import dev.synod.coordination.TopicUsage;
import dev.synod.coordination.WaitGraph;
import dev.synod.coordination.event.CursorTable;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.SilentSession;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What the replicated state knows of possible problems of applications.
 *
 * @param awaited the locks that somebody waits for, by name
 * @param silent the sessions that end soon and hold or lead something, if this node knows them
 * @param behind the cursors that have unread events or fail
 * @param letters those of each keeper that holds some
 * @param withoutCursor the listeners that have had a reader for a while, and have no cursor
 */
public record ApplicationFacts(
        WaitGraph waits,
        List<Occupied> awaited,
        JobProblems.Facts jobs,
        List<EndingSession> silent,
        TopicUsage topics,
        List<NameUse.Conflict> names,
        List<CursorView> behind,
        Map<CursorView, DeadLetterFacts> letters,
        List<String> withoutCursor,
        List<PartitionFacts.Health> partitions,
        boolean hasArchive) {

    /** With this begins the election of a listener's reader. */
    static final String LISTENER = "listener:";

    private static final int MOST = 1_000;

    /** A reader creates the first cursor of its listener within this time. */
    private static final Duration STARTING = Duration.ofSeconds(30);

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
        var behind = state.lags(MOST).cursors();
        var letters = new LinkedHashMap<CursorView, DeadLetterFacts>();
        behind.stream()
                .filter(cursor -> cursor.consumer().equals(DeadLetterFacts.KEEPER) && cursor.holds())
                .forEach(keeper -> letters.put(keeper, DeadLetterFacts.of(state, keeper.topic())));
        return new ApplicationFacts(
                waits,
                state.unavailable(awaited).locks(),
                JobProblems.Facts.of(state),
                ending,
                state.topicUsage(),
                state.nameConflicts(MOST),
                behind,
                letters,
                withoutCursor(state),
                PartitionFacts.healthOfAll(state),
                state.topics().archived().isPresent());
    }

    private static List<String> withoutCursor(CoordinationState state) {
        var settled = state.wallTime().minus(STARTING);
        var read = state.elections(LISTENER, "", MOST).stream()
                .filter(election -> election.candidates().stream()
                        .flatMap(candidate -> state.session(candidate.session()).stream())
                        .anyMatch(session -> session.openedAt().isBefore(settled)))
                .map(election -> election.name().text().substring(LISTENER.length()))
                .collect(Collectors.toCollection(TreeSet::new));
        for (var cursor : read.isEmpty() ? List.<CursorTable.Cursor>of() : state.cursors().all()) {
            if (state.cursors().find(cursor.topic(), DeadLetterFacts.KEEPER_OF_MARKS).isEmpty()) {
                read.remove(cursor.consumer().text());
            }
        }
        return List.copyOf(read);
    }
}
