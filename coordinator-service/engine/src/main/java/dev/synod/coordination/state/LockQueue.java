package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.state.LockEntry.LockPlace.Waiter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The holds that wait for a lock, in the order in which they came.
 *
 * <p>Each gets a ticket. A Fenwick tree counts the tickets in use, so a hold's place is found without walking along the
 * queue.
 */
final class LockQueue {

    private static final int[] NO_TICKETS = {};
    private static final int LEAST_TICKETS = 8;

    /** Few locks are waited for, so the map is created for the first hold that waits. */
    private Map<HoldName, Placed> waiters = Map.of();
    /** A Fenwick tree over the tickets: 1 if a ticket is in use, else 0. */
    private int[] counts = NO_TICKETS;

    private int nextTicket;

    private record Placed(Waiter waiter, int ticket) {}

    boolean isEmpty() {
        return waiters.isEmpty();
    }

    int length() {
        return waiters.size();
    }

    Optional<Waiter> first() {
        return waiters.isEmpty()
                ? Optional.empty()
                : Optional.of(waiters.values().iterator().next().waiter());
    }

    Optional<Waiter> find(HoldName hold) {
        return Optional.ofNullable(waiters.get(hold)).map(Placed::waiter);
    }

    /** Adds a hold at the end. */
    void add(Waiter waiter) {
        if (nextTicket == counts.length) {
            renumber();
        }
        waiters.put(waiter.entry().key().hold(), new Placed(waiter, nextTicket));
        count(nextTicket, 1);
        nextTicket++;
    }

    /** Replaces the request of a waiting hold, which keeps its place. */
    void replace(Waiter waiter) {
        HoldName hold = waiter.entry().key().hold();
        Placed placed = waiters.get(hold);
        if (placed != null) {
            waiters.put(hold, new Placed(waiter, placed.ticket()));
        }
    }

    void remove(HoldName hold) {
        if (!waiters.containsKey(hold)) {
            return;
        }
        count(Objects.requireNonNull(waiters.remove(hold)).ticket(), -1);
        if (waiters.isEmpty()) {
            waiters = Map.of();
            counts = NO_TICKETS;
            nextTicket = 0;
        } else if (counts.length > LEAST_TICKETS && waiters.size() < counts.length / 4) {
            renumber(); // the state counts waiting holds, not the places that they once had
        }
    }

    /** Gives the remaining holds new tickets from zero, and makes room for as many again. */
    private void renumber() {
        counts = new int[Math.max(LEAST_TICKETS, 2 * waiters.size())];
        nextTicket = 0;
        var before = waiters;
        waiters = LinkedHashMap.newLinkedHashMap(before.size() + 1);
        before.forEach((hold, placed) -> {
            count(nextTicket, 1);
            waiters.put(hold, new Placed(placed.waiter(), nextTicket++));
        });
    }

    private void count(int ticket, int change) {
        for (int i = ticket; i < counts.length; i |= i + 1) {
            counts[i] += change;
        }
    }

    /** Returns the place in the queue; 1 is next. */
    private int place(int ticket) {
        int place = 0;
        for (int i = ticket; i >= 0; i = (i & (i + 1)) - 1) {
            place += counts[i];
        }
        return place;
    }

    /** Returns a waiting hold with its place. */
    Optional<HoldView> seen(HoldName hold) {
        return Optional.ofNullable(waiters.get(hold)).map(placed -> seen(placed.waiter(), place(placed.ticket())));
    }

    /** Returns all waiting holds, the next one first. */
    List<HoldView> seen() {
        var seen = new ArrayList<HoldView>(waiters.size());
        waiters.values().forEach(placed -> seen.add(seen(placed.waiter(), seen.size() + 1)));
        return List.copyOf(seen);
    }

    private static HoldView seen(Waiter waiter, int place) {
        return waiter.entry().seen(new HoldView.State.Waiting(place), CausalContext.EMPTY);
    }

    List<Waiter> all() {
        return waiters.values().stream().map(Placed::waiter).toList();
    }
}
