package dev.synod.service.explanation;

import dev.synod.coordination.LockView;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.WaitGraph;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.state.CoordinationState;
import java.util.List;
import java.util.Optional;

/**
 * What the replicated state knows of a lock.
 *
 * @param waits of all locks, because those who hold this one or are next can wait for another
 * @param isHolderOpen whether the session of its first holder is open. One with an end time may have ended
 * @param hasTimeRunOut whether the last hold that expired did so by its end time, and not with its session
 */
public record LockFacts(LockView lock, WaitGraph waits, ClusterNews news, boolean isHolderOpen, boolean hasTimeRunOut) {

    static final int MOST_WAITS = 10_000;

    /** Runs on the node's event loop. */
    public static LockFacts of(CoordinationState state, LockName name) {
        var lock = state.lock(name);
        boolean isFree = lock.holders().isEmpty() && lock.waiting().isEmpty();
        var waits = isFree ? new WaitGraph(List.of()) : state.waits(MOST_WAITS);
        var news = ClusterNews.of(state, "synod.locks", name.text());
        boolean isHolderOpen =
                !lock.holders().isEmpty() && state.clock(lock.holders().getFirst().session()).isPresent();
        boolean hasTimeRunOut =
                news.newest(List.of("lock.expired")).filter(end -> !isEndOfSession(end, state)).isPresent();
        return new LockFacts(lock, waits, news, isHolderOpen, hasTimeRunOut);
    }

    private static boolean isEndOfSession(StampedEvent expired, CoordinationState state) {
        var session = LockReasons.holdOf(expired).orElseThrow().session();
        return state.isForgotten(session) || state.ended(session).equals(Optional.of(expired.position()));
    }
}
