package dev.synod.paxos;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The voters of a configuration. A quorum is any majority of them, so two quorums always share a node (invariant B2).
 */
public final class VoterSet {

    /** The most nodes that can vote. Sets of voters are bit masks with one bit per voter, in the order of their ids. */
    public static final int MOST = Long.SIZE - 1;

    private final List<NodeId> nodes;
    private final Map<NodeId, DiskId> disks;
    private final int quorum;

    public VoterSet(SortedSet<NodeId> nodes) {
        this(nodes, Map.of());
    }

    /** @param disks the disks with which the nodes vote. One that is not named here has not started yet */
    VoterSet(SortedSet<NodeId> nodes, Map<NodeId, DiskId> disks) {
        if (nodes.isEmpty() || nodes.size() > MOST) {
            throw new IllegalArgumentException("a cluster must have 1 to " + MOST + " voters, not " + nodes.size());
        }
        this.nodes = List.copyOf(nodes);
        this.disks = Collections.unmodifiableMap(new TreeMap<>(disks));
        quorum = nodes.size() / 2 + 1;
        PaxosInvariant.B2.check(2 * quorum > nodes.size(), () -> quorum + " of " + nodes.size());
    }

    /** Returns the voters except {@code node}. */
    Set<NodeId> without(NodeId node) {
        var others = new TreeSet<>(nodes);
        others.remove(node);
        return others;
    }

    public List<NodeId> nodes() {
        return nodes;
    }

    /** The disks of the voters that have started. */
    public Map<NodeId, DiskId> disks() {
        return disks;
    }

    /** The number of voters in a quorum. */
    int quorum() {
        return quorum;
    }

    public boolean contains(NodeId node) {
        return nodes.contains(node);
    }

    /** Whether this is one of the voters, and not a new disk in the place of one. */
    boolean contains(Voter voter) {
        var disk = disks.get(voter.node());
        return contains(voter.node()) && (disk == null || disk.equals(voter.disk()));
    }

    /** Returns {@code set} with {@code voter} added; unchanged if it does not vote here. */
    long with(long set, Voter voter) {
        return contains(voter) ? set | 1L << nodes.indexOf(voter.node()) : set;
    }

    boolean has(long set, NodeId node) {
        int place = nodes.indexOf(node);
        return place >= 0 && (set & 1L << place) != 0;
    }

    boolean isQuorum(Collection<NodeId> set) {
        return nodes.stream().filter(set::contains).count() >= quorum;
    }

    boolean isQuorumOf(Collection<Voter> set) {
        return isQuorum(set.stream().filter(this::contains).map(Voter::node).toList());
    }

    boolean isQuorum(long set) {
        return Long.bitCount(set) >= quorum;
    }
}
