package dev.synod.node.snapshot;

import dev.synod.node.port.StateDigest;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.VoterSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Compares the states of the nodes at equal slots. Two releases that apply one decree differently would otherwise give
 * different answers for ever, and nobody would notice.
 *
 * <p>Voters report their digests to the president. A node that differs from the majority hears of it. It goes on
 * voting, because votes do not depend on the state, but it neither presides nor answers. Its snapshot says so too, or
 * it would answer again after a restart. Without a majority nobody knows who is right, so all go on, and the president
 * says that they differ. Observers report too, but do not count for a majority.
 */
public final class StateDigests {

    /** Digests are kept for so many slots. Nodes take them at about the same time. */
    private static final int KEPT = 4;

    private final NodeId self;
    private final TreeMap<Slot, Map<NodeId, Long>> known = new TreeMap<>();
    private Optional<StateDigest> last = Optional.empty();
    private Optional<StateDigest> different = Optional.empty();

    /** The newest slot at which a majority was seen to agree. It settles all earlier differences. */
    private Slot settled = Slot.ZERO;

    public StateDigests(NodeId self) {
        this.self = self;
    }

    /** Notes the digest of this node's own state. That of an earlier slot may take longer, and come later. */
    public void computed(StateDigest digest) {
        last = last.filter(newest -> newest.slot().isAbove(digest.slot())).or(() -> Optional.of(digest));
        note(self, digest);
    }

    /** Notes what this node knew before its start: its state is wrong, and this is the digest that showed it. */
    public void restore(StateDigest wrong) {
        computed(wrong);
        different = Optional.of(wrong);
    }

    /** The digest that showed that this node's state is not that of the majority; empty if none did. */
    public Optional<StateDigest> difference() {
        return different;
    }

    /** The newest digest of this node's state. */
    public Optional<StateDigest> last() {
        return last;
    }

    private void note(NodeId node, StateDigest digest) {
        known.computeIfAbsent(digest.slot(), slot -> new HashMap<>()).put(node, digest.value());
        while (known.size() > KEPT) {
            known.pollFirstEntry();
        }
    }

    /**
     * On the president: notes what a voter reports. Returns the digest of the majority if the sender has another one.
     */
    public Optional<StateDigest> onReport(NodeId from, StateDigest reported, VoterSet voters) {
        if (voters.nodes().contains(from)) {
            note(from, reported);
        }
        var majority = majority(reported.slot(), voters);
        majority.ifPresent(this::compare);
        majority.ifPresent(this::settle);
        return majority.filter(agreed -> agreed.value() != reported.value());
    }

    /** Notes that a majority has agreed at the slot of this digest, perhaps under an earlier president. */
    public void settle(StateDigest compared) {
        settled = compared.slot().isAbove(settled) ? compared.slot() : settled;
    }

    private Optional<StateDigest> majority(Slot slot, VoterSet voters) {
        var values = known.getOrDefault(slot, Map.of());
        return values.values().stream()
                .filter(value -> 2 * count(values, value, voters) > voters.nodes().size())
                .findFirst()
                .map(value -> new StateDigest(slot, value));
    }

    private static long count(Map<NodeId, Long> values, long value, VoterSet voters) {
        return voters.nodes().stream()
                .filter(node -> Optional.of(value).equals(Optional.ofNullable(values.get(node))))
                .count();
    }

    /** Compares this node's state with that of the majority. */
    public void compare(StateDigest majority) {
        Optional.ofNullable(known.getOrDefault(majority.slot(), Map.of()).get(self))
                .filter(own -> own != majority.value())
                .ifPresent(own -> different = Optional.of(new StateDigest(majority.slot(), own)));
    }

    /** Whether this node's own state has this digest, so that others can have it. */
    public boolean isOwn(StateDigest digest) {
        return Optional.of(digest.value()).equals(
                Optional.ofNullable(known.getOrDefault(digest.slot(), Map.of()).get(self)));
    }

    /** This node has got another state, so the digests of the one before do not count any more. */
    public void replaced() {
        different = Optional.empty();
        last = Optional.empty();
        known.values().forEach(values -> values.remove(self));
    }

    /** Why this node neither presides nor answers, and the remedy; empty if its state is that of the majority. */
    public Optional<String> obstacle() {
        return different.map(digest -> "at slot " + digest.slot() + ", its state is not that of the majority. The"
                + " president sends it the right one. If this happens again, start node " + self + " with an empty"
                + " synod.node.data-dir and synod.node.on-damage=replace, on another machine if possible."
                + " An observer needs only a restart, with the release of the voters");
    }

    /**
     * Whether this node's state is not that of the majority. On the president also whether the voters have different
     * states at some slot, and no majority agrees. It does not wait for all voters: one may be down.
     */
    public boolean differ(VoterSet voters) {
        return different.isPresent()
                || known.tailMap(settled, false).entrySet().stream()
                        .anyMatch(entry -> states(entry.getValue(), voters) > 1
                                && majority(entry.getKey(), voters).isEmpty());
    }

    private static long states(Map<NodeId, Long> values, VoterSet voters) {
        return voters.nodes().stream().filter(values::containsKey).map(values::get).distinct().count();
    }
}
