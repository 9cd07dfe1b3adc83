package dev.synod.simulation.verdict;

import dev.synod.coordination.HoldView;
import dev.synod.coordination.LockView;
import dev.synod.coordination.MultiHoldView;
import dev.synod.coordination.name.HoldName;
import dev.synod.simulation.history.Operation;
import dev.synod.simulation.history.Operation.Result.SawTogether;
import dev.synod.simulation.law.Law;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Looks at locks that a client was shown at one moment: a hold of several has all of its own or waits for all of them,
 * and holds do not wait for each other in a circle. Spec: {@code ManyLocks.tla}. Laws: ALL_OR_NONE, NO_DEADLOCK.
 */
final class TogetherChecker {

    private TogetherChecker() {}

    static void check(List<Operation> operations) {
        for (Operation operation : operations) {
            if (operation.result().orElse(null) instanceof SawTogether seen) {
                check(seen, operation);
            }
        }
    }

    /** @param operation says where it was seen, in the message of a broken law */
    static void check(SawTogether seen, Object operation) {
        for (MultiHoldView hold : seen.holds()) {
            for (MultiHoldView.Share part : hold.locks()) {
                seen.locks().stream()
                        .filter(lock -> lock.name().equals(part.lock()))
                        .forEach(lock -> Law.ALL_OR_NONE.check(
                                isAsWhole(hold, lock), () -> hold + " at " + lock + " in " + operation));
            }
        }
        new Circles(seen).check(operation);
    }

    private static boolean isAsWhole(MultiHoldView hold, LockView lock) {
        Optional<HoldView> holder = find(lock.holders(), hold.hold());
        Optional<HoldView> waiter = find(lock.waiting(), hold.hold());
        return switch (hold.state()) {
            case HoldView.State.Held held -> waiter.isEmpty() && holder.filter(one -> one.state().equals(held))
                    .isPresent();
            case HoldView.State.Waiting waiting -> holder.isEmpty() && waiter.isPresent();
        };
    }

    private static Optional<HoldView> find(List<HoldView> holds, HoldName name) {
        return holds.stream().filter(hold -> hold.hold().equals(name)).findFirst();
    }

    /** Which hold waits for which: for those that have the lock, and for those before it in the queue. */
    private static final class Circles {

        private final Map<Object, Set<Object>> waitsFor = new HashMap<>();
        private final Set<Object> clear = new HashSet<>();
        private final Set<HoldName> ofSeveral = new HashSet<>();

        Circles(SawTogether seen) {
            seen.holds().forEach(hold -> ofSeveral.add(hold.hold()));
            for (LockView lock : seen.locks()) {
                Set<Object> before = new LinkedHashSet<>();
                lock.holders().forEach(holder -> before.add(key(holder)));
                for (HoldView waiter : lock.waiting()) {
                    waitsFor.computeIfAbsent(key(waiter), unknown -> new LinkedHashSet<>()).addAll(before);
                    before.add(key(waiter));
                }
            }
        }

        /** Holds of one lock each are different holds, even if they have the same name. */
        private Object key(HoldView hold) {
            return ofSeveral.contains(hold.hold())
                    ? List.of(hold.hold(), hold.session())
                    : List.of(hold.hold(), hold.session(), hold.lock());
        }

        void check(Object operation) {
            waitsFor.keySet().forEach(hold -> walk(hold, new LinkedHashSet<>(), operation));
        }

        private void walk(Object hold, Set<Object> way, Object operation) {
            Law.NO_DEADLOCK.check(
                    way.add(hold), () -> hold + " waits for itself by way of " + way + " in " + operation);
            if (!clear.contains(hold)) {
                waitsFor.getOrDefault(hold, Set.of()).forEach(next -> walk(next, way, operation));
                clear.add(hold);
            }
            way.remove(hold);
        }
    }
}
