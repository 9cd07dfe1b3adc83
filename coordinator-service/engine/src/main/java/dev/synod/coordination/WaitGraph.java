package dev.synod.coordination;

import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Shows which sessions wait for which, and finds deadlocks.
 *
 * @param waits sorted by lock, then by place in its queue
 */
public record WaitGraph(List<Wait> waits) {

    /** The largest number of cycles in a result. After some are resolved, a new call finds the others. */
    private static final int MOST_CYCLES = 100;

    /**
     * A hold in a queue.
     *
     * @param waitsFor the sessions that this hold waits for: holders that exclude it, and holds before it in the queue.
     *     If there are many, it lists only some; the others follow from the other waits
     */
    public record Wait(SessionId session, LockName lock, HoldName hold, List<SessionId> waitsFor) {}

    /**
     * Leaves out each wait of a session that holds the same lock, or waits for it already. That is usually another
     * thread, and the first one goes on without it. But it would close a cycle with everyone before it in the queue.
     */
    public WaitGraph withoutRepeats() {
        var present = new TreeMap<String, Set<SessionId>>();
        var first = new ArrayList<Wait>();
        for (Wait wait : waits) {
            // The first wait of a lock names all holders that exclude it.
            var ofLock = present.computeIfAbsent(wait.lock().text(), lock -> new TreeSet<>(wait.waitsFor()));
            if (ofLock.add(wait.session())) {
                first.add(wait);
            }
        }
        return new WaitGraph(List.copyOf(first));
    }

    /**
     * Returns the deadlocks. In each, every session waits for the next, and the last for the first, which has the
     * smallest id. The result has at most a hundred cycles, but if it has fewer, each deadlocked session is in one of
     * them.
     *
     * <p>A session that waits only for itself is not a deadlock: several of its threads may share it.
     */
    public List<List<SessionId>> cycles() {
        NavigableMap<SessionId, SortedSet<SessionId>> graph = graph();
        var cycles = new ArrayList<List<SessionId>>();
        Set<SessionId> covered = new LinkedHashSet<>();
        for (Set<SessionId> component : components(graph)) {
            for (SessionId session : component) {
                if (cycles.size() < MOST_CYCLES && !covered.contains(session)) {
                    List<SessionId> cycle = shortest(session, component, graph);
                    covered.addAll(cycle);
                    cycles.add(fromSmallest(cycle));
                }
            }
        }
        return List.copyOf(cycles);
    }

    private NavigableMap<SessionId, SortedSet<SessionId>> graph() {
        var graph = new TreeMap<SessionId, SortedSet<SessionId>>();
        for (Wait wait : waits) {
            for (SessionId other : wait.waitsFor()) {
                if (!other.equals(wait.session())) {
                    graph.computeIfAbsent(wait.session(), session -> new TreeSet<>()).add(other);
                    graph.computeIfAbsent(other, session -> new TreeSet<>());
                }
            }
        }
        return graph;
    }

    /** Finds the strongly connected components with more than one session, by Kosaraju's algorithm. */
    private static List<Set<SessionId>> components(NavigableMap<SessionId, SortedSet<SessionId>> graph) {
        var reversed = new TreeMap<SessionId, SortedSet<SessionId>>();
        graph.forEach((from, all) ->
                all.forEach(to -> reversed.computeIfAbsent(to, session -> new TreeSet<>()).add(from)));
        var seen = new LinkedHashSet<SessionId>();
        var finished = new ArrayList<SessionId>();
        graph.keySet().forEach(start -> walk(start, graph, seen, finished));
        seen.clear();
        var components = new ArrayList<Set<SessionId>>();
        for (SessionId start : finished.reversed()) {
            var component = new ArrayList<SessionId>();
            walk(start, reversed, seen, component);
            if (component.size() > 1) {
                components.add(new TreeSet<>(component));
            }
        }
        return components;
    }

    /** Walks depth first to all unseen sessions. Adds each to {@code finished} after all that it can reach. */
    private static void walk(
            SessionId start,
            Map<SessionId, SortedSet<SessionId>> graph,
            Set<SessionId> seen,
            List<SessionId> finished) {
        Deque<SessionId> path = new ArrayDeque<>();
        Deque<Iterator<SessionId>> left = new ArrayDeque<>();
        if (seen.add(start)) {
            path.push(start);
            left.push(graph.getOrDefault(start, Collections.emptySortedSet()).iterator());
        }
        while (!path.isEmpty()) {
            if (!left.element().hasNext()) {
                left.pop();
                finished.add(path.pop());
                continue;
            }
            SessionId next = left.element().next();
            if (seen.add(next)) {
                path.push(next);
                left.push(graph.getOrDefault(next, Collections.emptySortedSet()).iterator());
            }
        }
    }

    /** Returns a shortest cycle through a session of a component. There always is one. */
    private static List<SessionId> shortest(
            SessionId start, Set<SessionId> component, Map<SessionId, SortedSet<SessionId>> graph) {
        Map<SessionId, SessionId> cameFrom = new LinkedHashMap<>();
        Deque<SessionId> open = new ArrayDeque<>(List.of(start));
        while (!cameFrom.containsKey(start)) {
            SessionId from = open.remove();
            for (SessionId to : graph.getOrDefault(from, Collections.emptySortedSet())) {
                if (component.contains(to) && cameFrom.putIfAbsent(to, from) == null) {
                    open.add(to);
                }
            }
        }
        var way = new ArrayList<SessionId>();
        SessionId at = start;
        do {
            way.add(at);
            at = cameFrom.getOrDefault(at, start);
        } while (!at.equals(start));
        Collections.reverse(way);
        return way;
    }

    private static List<SessionId> fromSmallest(List<SessionId> cycle) {
        Collections.rotate(cycle, -cycle.indexOf(Collections.min(cycle)));
        return List.copyOf(cycle);
    }
}
