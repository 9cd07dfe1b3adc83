package dev.synod.service.explanation;

import dev.synod.api.LongestWaits;
import dev.synod.api.LongestWaits.TimedWait;
import dev.synod.api.Subject;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.WaitView;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.coordination.state.CoordinationState;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the replicated state knows of waiting holds. A hold does not store when it began to wait; its event does.
 *
 * @param events the stored events of all locks, oldest first
 */
public record WaitFacts(List<WaitView> waits, List<StampedEvent> events) {

    private static final TopicName LOCKS = new TopicName("synod.locks");

    /** Of waits whose events are deleted, the one behind the oldest holder is likely the longest. */
    private static final Comparator<TimedWait> LONGEST_FIRST = Comparator.comparing(TimedWait::since)
            .thenComparing(TimedWait::exact)
            .thenComparing(wait -> wait.heldSince().orElse(Instant.MAX));

    private record Place(LockName lock, HoldName hold) {

        static Place of(HoldView hold) {
            return new Place(hold.lock(), hold.hold());
        }
    }

    /**
     * Runs on the node's event loop.
     *
     * @param session whose waits are wanted; if empty, the longest wait for each lock
     */
    public static WaitFacts of(CoordinationState state, Optional<SessionId> session) {
        var waits = session.map(id -> state.waitsOf(id, LockFacts.MOST_WAITS))
                .orElseGet(() -> state.firstWaits(LockFacts.MOST_WAITS));
        var kept = state.topics().seen(LOCKS);
        int count = Math.toIntExact(kept.last() - kept.first() + 1);
        return new WaitFacts(
                waits, waits.isEmpty() ? List.of() : state.topics().events(LOCKS, kept.first() - 1, count));
    }

    /** Returns the longest waits for locks that the viewer may read. */
    public LongestWaits longest(int limit, Viewer viewer) {
        Map<Place, Instant> begun = new HashMap<>();
        for (var event : events) {
            if (event.type().equals("lock.awaited")) {
                LockReasons.holdOf(event).ifPresent(hold -> begun.put(Place.of(hold), event.publishedAt()));
            }
        }
        var oldest = events.isEmpty() ? viewer.now() : events.getFirst().publishedAt();
        var readable = waits.stream()
                .filter(wait -> viewer.mayRead(Subject.Kind.lock, wait.hold().lock().text()))
                .map(wait -> timed(wait, Optional.ofNullable(begun.get(Place.of(wait.hold()))), oldest))
                .sorted(LONGEST_FIRST)
                .toList();
        return new LongestWaits(readable.stream().limit(limit).toList(), readable.size());
    }

    private static TimedWait timed(WaitView wait, Optional<Instant> begun, Instant oldest) {
        var hold = wait.hold();
        return new TimedWait(
                hold.lock().text(),
                hold.hold().text(),
                hold.session().toString(),
                ((HoldView.State.Waiting) hold.state()).queuePosition(),
                wait.queueLength(),
                begun.orElse(oldest),
                begun.isPresent(),
                wait.holders(),
                wait.holder().map(holder -> holder.session().toString()),
                wait.holder().map(holder -> ((HoldView.State.Held) holder.state()).at()));
    }
}
