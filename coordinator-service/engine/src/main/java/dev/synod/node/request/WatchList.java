package dev.synod.node.request;

import dev.synod.coordination.Command;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.name.Position;
import dev.synod.node.port.Answer;
import dev.synod.node.port.WatchKey;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Requests that wait for a change of the state, or until this node has applied a position. */
final class WatchList {

    /**
     * A waiting request. {@code settled} checks the state; if the request can be answered, it answers it and returns
     * true.
     */
    record Watch(WatchKey key, BooleanSupplier settled) {}

    /** A request for a position, with a number that tells it from others for the same one. */
    private record Arrival(Position position, long number) implements Comparable<Arrival> {

        @Override
        public int compareTo(Arrival other) {
            int byPosition = position.compareTo(other.position);
            return byPosition != 0 ? byPosition : Long.compare(number, other.number);
        }
    }

    private static final WatchKey JOBS = WatchKey.ofJobs();

    /** No hash table: clients can give all their names one hash code. */
    private final SortedMap<WatchKey, Set<Watch>> watches = new TreeMap<>();

    private final SortedSet<WatchKey> changed = new TreeSet<>();
    private final TreeMap<Arrival, CompletableFuture<Answer<Position>>> arrivals = new TreeMap<>();
    private long lastNumber;
    private int count;

    int size() {
        return count + arrivals.size();
    }

    void add(Watch watch) {
        watches.computeIfAbsent(watch.key(), key -> new LinkedHashSet<>()).add(watch);
        count++;
    }

    void remove(Watch watch) {
        var all = watches.get(watch.key());
        if (all != null && all.remove(watch)) {
            count--;
            if (all.isEmpty()) {
                watches.remove(watch.key());
            }
        }
    }

    /** Notes a change of the state. */
    void onChange(StateChange change) {
        switch (change) {
            case StateChange.HoldSettled settled -> changed.add(new WatchKey.OfHold(settled.lock(), settled.hold()));
            case StateChange.LeadershipChanged leadership ->
                    changed.add(new WatchKey.OfElection(leadership.election()));
            case StateChange.PartitionsChanged(var group) -> changed.add(new WatchKey.OfPartitions(group));
            case StateChange.TopicGrew grown -> changed.add(new WatchKey.OfTopic(grown.topic()));
            case StateChange.SessionBegan began -> {} // no request watches these
            case StateChange.SessionOver over -> changed.add(JOBS); // its holds and candidacies have their own changes
            case StateChange.HoldWaits waits -> {}
            case StateChange.DelayBegan delay -> {}
            case StateChange.ManySettled settled -> changed.add(new WatchKey.OfMultiHold(settled.hold()));
            case StateChange.ManyWaits waits -> {}
        }
    }

    /** Notes a command that is applied. A use of names tells no change: a shared log's digest counts those. */
    void onCommand(Command command) {
        switch (command) {
            case Command.UseNames use -> changed.add(JOBS);
            case Command.WithContext known -> onCommand(known.command());
            case Command.ByCaller asked -> onCommand(asked.command());
            default -> {} // its changes tell all
        }
    }

    /** Notes that anything may have changed, because the state was replaced. */
    void allChanged() {
        changed.addAll(watches.keySet());
    }

    /** Checks all requests that watch something that has changed. */
    void checkChanged() {
        for (var key : changed) {
            for (var watch : List.copyOf(watches.getOrDefault(key, Set.of()))) {
                if (watch.settled().getAsBoolean()) {
                    remove(watch);
                }
            }
        }
        changed.clear();
    }

    /** Waits until {@code position} is applied. Returns the action that ends the wait if the answer has not come. */
    Runnable awaitPosition(Position position, CompletableFuture<Answer<Position>> answer) {
        var arrival = new Arrival(position, ++lastNumber);
        arrivals.put(arrival, answer);
        return () -> {
            if (arrivals.remove(arrival) != null) {
                answer.complete(new Answer.NotCaughtUp<>());
            }
        };
    }

    void positionReached(Position applied) {
        while (!arrivals.isEmpty() && !arrivals.firstKey().position().isAfter(applied)) {
            arrivals.pollFirstEntry().getValue().complete(new Answer.Done<>(applied, applied));
        }
    }
}
