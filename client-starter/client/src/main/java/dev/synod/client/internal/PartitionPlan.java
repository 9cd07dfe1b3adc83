package dev.synod.client.internal;

import dev.synod.api.PartitionGroup;
import dev.synod.api.PartitionGroup.KeyClaim;
import dev.synod.api.PartitionGroup.Participant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Which keys one member should get and give up, so that the group's keys are spread evenly with the fewest moves. A
 * pure function of the group's state: <em>peers</em>, the members that know the same keys, all come to the same plan.
 *
 * <p>It first decides how many keys each member gets and gives. These numbers stay the same while the moves are made,
 * in whatever order, so members that have read the state at different times do not work against each other. It then
 * chooses the keys, first those that are asked for already.
 *
 * <p>Of other members it does not know the keys. It leaves no free key to them, and gives them only what they ask for.
 * Spec: {@code Wants} and {@code Yields} of {@code Partitions.tla}.
 *
 * @param wanted the keys for which the member should stand, beside those that it owns
 * @param yielded the keys of the member that should go to those who wait for them
 */
record PartitionPlan(Set<String> wanted, List<String> yielded) {

    /**
     * @param session of a member of the group
     * @param keys those that the member has offered, in an order that is the same for all
     */
    static PartitionPlan of(PartitionGroup group, String session, Set<String> keys) {
        var planner = new Planner(group, session, keys);
        planner.count();
        planner.choose();
        planner.yieldToOthers();
        return planner.plan;
    }

    /**
     * The yielded keys that the member has yet to give up. An earlier plan may have chosen others, and these count too.
     *
     * @param stays tells whether the member still has a key, and has not begun to give it up
     */
    List<String> toGiveUp(Participant self, Set<String> keys, Predicate<String> stays) {
        long going = self.owned().stream().map(KeyClaim::key).filter(keys::contains).filter(stays.negate()).count();
        return yielded.stream().filter(stays).limit(Math.max(0, yielded.size() - going)).toList();
    }

    /** A member, or the owner of the free keys. */
    private static final class Holder {

        /** Those of its keys that the planning member knows, and that have no new owner in the plan yet. */
        private final Set<String> keys = new LinkedHashSet<>();

        private boolean isPeer;

        /** How many keys it has at the end. */
        private int load;

        private int gets;
        private int gives;
    }

    private static final class Planner {

        private static final Comparator<Holder> BY_LOAD = Comparator.comparingInt(holder -> holder.load);

        private final PartitionPlan plan = new PartitionPlan(new LinkedHashSet<>(), new ArrayList<>());
        private final Holder self = new Holder();
        private final Holder free = new Holder();

        /** The newest first: among equals, these give first and get last. */
        private final List<Holder> donors = new ArrayList<>();

        private final List<Holder> peers = new ArrayList<>();

        /** The member that is first in the queue of each key. */
        private final Map<String, Holder> next = new HashMap<>();

        Planner(PartitionGroup group, String session, Set<String> keys) {
            var offer = group.instances().stream()
                    .filter(instance -> instance.session().equals(session))
                    .findAny()
                    .flatMap(Participant::offer);
            free.keys.addAll(keys);
            for (var instance : group.instances()) {
                if (instance.offer().isPresent()) { // the keys of the others count as free
                    var member = instance.session().equals(session) ? self : new Holder();
                    member.isPeer = instance.offer().equals(offer);
                    add(member, instance.claims(), keys);
                }
            }
            Collections.reverse(donors);
            next.forEach((key, member) -> {
                if (!member.isPeer && free.keys.remove(key)) {
                    member.load++;
                }
            });
        }

        private void add(Holder member, List<KeyClaim> claims, Set<String> keys) {
            donors.add(member);
            if (member.isPeer) {
                peers.add(member);
            }
            for (var claim : claims) {
                if (claim.queuePosition().equals(Optional.of(1))) {
                    next.put(claim.key(), member);
                } else if (claim.fencingToken().isPresent() && keys.contains(claim.key())) {
                    free.keys.remove(claim.key());
                    member.keys.add(claim.key());
                    member.load++;
                } else if (claim.fencingToken().isPresent() && !member.isPeer) { // a peer is about to give it up
                    member.load++;
                }
            }
        }

        /** The free keys go to the peers with the fewest. Then keys go from those with the most, while that helps. */
        void count() {
            while (free.gives < free.keys.size()) {
                count(free, Collections.min(peers, BY_LOAD));
            }
            while (true) {
                var to = Collections.min(peers, BY_LOAD);
                var from = donors.stream().filter(member -> member.gives < member.keys.size()).max(BY_LOAD);
                if (from.isEmpty() || from.get().load <= to.load + 1) {
                    return;
                }
                count(from.get(), to);
            }
        }

        private static void count(Holder from, Holder to) {
            from.gives++;
            from.load--;
            to.gets++;
            to.load++;
        }

        void choose() {
            var sources = new ArrayList<>(donors);
            sources.add(free);
            for (var from : sources) {
                for (var key : List.copyOf(from.keys)) {
                    var to = next.get(key);
                    if (to != null && to.gets > 0 && from.gives > 0) {
                        move(key, from, to);
                        if (from.equals(self)) {
                            plan.yielded.add(key);
                        }
                    }
                }
            }
            for (var from : sources) {
                var unasked = from.keys.stream().sorted(Comparator.comparing(next::containsKey)).limit(from.gives);
                for (var key : unasked.toList()) {
                    move(key, from, peers.stream().filter(peer -> peer.gets > 0).findFirst().orElseThrow());
                }
            }
        }

        private void move(String key, Holder from, Holder to) {
            from.keys.remove(key);
            from.gives--;
            to.gets--;
            if (to.equals(self)) {
                plan.wanted.add(key);
            }
        }

        void yieldToOthers() {
            for (var key : self.keys) {
                var to = next.get(key);
                if (to != null && !to.isPeer && self.load > to.load + 1) {
                    plan.yielded.add(key);
                    self.load--;
                    to.load++;
                }
            }
        }
    }
}
