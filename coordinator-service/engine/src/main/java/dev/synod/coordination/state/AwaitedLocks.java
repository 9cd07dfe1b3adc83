package dev.synod.coordination.state;

import dev.synod.coordination.WaitGraph.Wait;
import dev.synod.coordination.WaitView;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The locks that holds wait for, so that a list of the waits need not look at all other locks. */
final class AwaitedLocks {

    /** How many sessions a list of waits names, about. The node's event loop creates it. */
    private static final int MOST_WAITED_FOR = 50_000;

    private final NavigableMap<String, LockEntry> byName = new TreeMap<>();

    /** Notes whether holds wait for a lock, after its queue has changed. */
    void note(LockEntry lock) {
        if (lock.queue().isEmpty()) {
            byName.remove(lock.name().text());
        } else {
            byName.put(lock.name().text(), lock);
        }
    }

    /** Returns how many holds wait for a lock. This visits every lock that has a queue. */
    int holds() {
        return byName.values().stream().mapToInt(lock -> lock.queue().length()).sum();
    }

    /** Returns the first hold in the queue of each lock, for the first {@code limit} locks by name. */
    List<WaitView> firsts(int limit) {
        return byName.values().stream()
                .limit(limit)
                .flatMap(lock -> lock.queue().first().flatMap(first -> seen(first.entry().key())).stream())
                .toList();
    }

    /** Returns a hold if it waits. */
    Optional<WaitView> seen(HoldKey key) {
        return Optional.ofNullable(byName.get(key.lock().text())).flatMap(lock -> lock.queue()
                .seen(key.hold())
                .map(hold -> new WaitView(
                        hold, lock.queue().length(), lock.seenHolders(1).stream().findFirst(), lock.holders().size())));
    }

    /** Returns the first {@code limit} waits, sorted by lock, or fewer if they are for very many sessions. */
    List<Wait> waits(int limit, MultiHoldTable many) {
        var waits = new ArrayList<Wait>();
        int sessionsWaitedFor = 0;
        for (LockEntry lock : byName.values()) {
            if (waits.size() >= limit || sessionsWaitedFor > MOST_WAITED_FOR) {
                return waits;
            }
            var found = new WaitGraphBuilder(lock, many)
                    .waits(limit - waits.size(), MOST_WAITED_FOR - sessionsWaitedFor);
            waits.addAll(found);
            sessionsWaitedFor += found.stream().mapToInt(wait -> wait.waitsFor().size()).sum();
        }
        return waits;
    }
}
