package dev.synod.paxos;

import static java.util.stream.Collectors.toCollection;

import dev.synod.paxos.Message.Promise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The role of a node that has opened a ballot and collects promises (phase 1). Source: Paxos Made Simple, sections 2.2
 * and 3; Paxos Made Moderately Complex, section 2.3 (scout). Spec: {@code MultiPaxos.tla}, actions Prepare and Preside.
 *
 * @param promises the latest promise of each acceptor
 * @param parts the promises of which a part is missing, as far as they have come. They do not count yet
 */
record Preparing(Ballot ballot, Map<Voter, Promise> promises, Map<Voter, Promise> parts) implements Role {

    Preparing(Ballot ballot) {
        this(ballot, Map.of(), Map.of());
    }

    /**
     * Returns this role with a promise or a part of one. A part that comes again after the last one adds nothing, and
     * must not take the place of the whole promise.
     */
    Preparing with(NodeId from, Promise promise) {
        var voter = new Voter(from, promise.disk());
        var whole = new TreeMap<>(promises);
        var partial = new TreeMap<>(parts);
        var before = whole.getOrDefault(voter, partial.remove(voter));
        var joined = before == null ? promise : before.with(promise);
        if (joined.rest().isEmpty()) {
            whole.put(voter, joined);
        } else if (!whole.containsKey(voter)) {
            partial.put(voter, joined);
        }
        return new Preparing(ballot, whole, partial);
    }

    /** The slot from which on an acceptor has not told its votes; empty if its promise is whole, or none came. */
    Optional<Slot> rest(NodeId node) {
        return parts.entrySet().stream()
                .filter(entry -> entry.getKey().node().equals(node))
                .findFirst()
                .flatMap(entry -> entry.getValue().rest());
    }

    /**
     * Returns the voter sets of which this ballot needs a quorum each. These are the voters of all slots above the
     * known ledger. If a promise reports a vote for a new configuration, its voters are included: a lower ballot may
     * have chosen that configuration, and then more decrees with its voters.
     */
    List<VoterSet> electorates(Configurations known, Slot chosenThrough, Ballot opened) {
        var electorates = new ArrayList<>(known.electorates(chosenThrough));
        for (var decree : recovery(chosenThrough.next(), opened)) {
            if (decree instanceof Decree.Reconfigured change) {
                electorates.add(change.configuration().voters());
            }
        }
        return electorates;
    }

    /** The nodes whose promise is whole. */
    Set<NodeId> promisedBy() {
        return promises.keySet().stream().map(Voter::node).collect(toCollection(TreeSet::new));
    }

    boolean hasQuorum(List<VoterSet> electorates) {
        return electorates.stream().allMatch(voters -> voters.isQuorumOf(promises.keySet()));
    }

    /** Whether a ledger up to {@code chosenThrough} has all decrees that the acceptors know to be chosen. */
    boolean isCaughtUp(Slot chosenThrough) {
        return promises.values().stream().noneMatch(promise -> promise.chosenThrough().isAbove(chosenThrough));
    }

    /** The last slot that an acceptor says is chosen. There must be a promise. */
    Slot chosenThrough() {
        return promises.values().stream().map(Promise::chosenThrough).max(Comparator.naturalOrder()).orElseThrow();
    }

    /** The acceptor that knows most of the ledger. There must be a promise. */
    NodeId mostAdvanced() {
        return promises.entrySet().stream()
                .max(Comparator.comparing(promise -> promise.getValue().chosenThrough()))
                .orElseThrow()
                .getKey()
                .node();
    }

    /**
     * Returns the decrees that this ballot must propose from {@code first} on: one for each slot, up to the last slot
     * in which a promise reports a vote that counts.
     *
     * @param opened the last ballot that opened in a slot below {@code first}. Votes of lower ballots do not count
     */
    List<Decree> recovery(Slot first, Ballot opened) {
        var reported = new TreeMap<Slot, List<Vote>>();
        for (var promise : promises.values()) {
            for (var vote : promise.votes()) {
                reported.computeIfAbsent(vote.slot(), slot -> new ArrayList<>()).add(vote);
            }
        }
        var decrees = new ArrayList<Decree>();
        var gap = new ArrayList<Decree>();
        var floor = opened;
        for (var slot = first; !reported.isEmpty() && !slot.isAbove(reported.lastKey()); slot = slot.next()) {
            var decree = decreeFor(reported.getOrDefault(slot, List.of()), floor);
            if (decree.isEmpty()) {
                gap.add(Decree.NO_OP); // proposed only if a vote that counts follows
            } else {
                decrees.addAll(gap);
                gap.clear();
                decrees.add(decree.get());
            }
            if (decree.isPresent() && decree.get() instanceof Decree.Opened voiding) {
                floor = voiding.ballot();
            }
        }
        return decrees;
    }

    /**
     * Returns the decree that this ballot must propose in a slot (invariant P2C). If an acceptor of the quorum has
     * voted there, a lower ballot may have chosen a decree, and it can only be that of the vote with the highest
     * ballot. If none has voted, no lower ballot has chosen or will choose anything there: the result is empty, and any
     * decree is safe.
     *
     * @param floor votes of ballots below this one do not count, see {@link Decree.Opened}
     */
    static Optional<Decree> decreeFor(Collection<Vote> reported, Ballot floor) {
        return reported.stream()
                .filter(vote -> !vote.ballot().isBelow(floor))
                .max(Comparator.comparing(Vote::ballot))
                .map(Vote::decree);
    }

    @Override
    public Optional<Ballot> presidency() {
        return Optional.empty();
    }
}
