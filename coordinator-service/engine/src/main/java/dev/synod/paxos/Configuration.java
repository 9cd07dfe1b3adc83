package dev.synod.paxos;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The members of the cluster and its feature level. A configuration is itself a decree: chosen in slot <i>i</i>, it
 * governs the slots from <i>i</i> + alpha on. Source: Paxos Made Simple, section 3; The Part-Time Parliament, section
 * 3.3.7.
 *
 * @param level the feature level that is in force in these slots, see {@link FeatureLevel}
 * @param removed former members. Their ids are never used again, because a new node would not know the old node's votes
 */
public record Configuration(int level, SortedMap<NodeId, Member> members, SortedSet<NodeId> removed) {

    public Configuration {
        if (level < FeatureLevel.FIRST) {
            throw new IllegalArgumentException("there is no feature level " + level);
        }
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
        removed = Collections.unmodifiableSortedSet(new TreeSet<>(removed));
        if (members.values().stream().noneMatch(Member::votes)) {
            throw new IllegalArgumentException("a configuration needs a voter, but has " + members);
        }
    }

    /** Returns the first configuration of a cluster, in which all these nodes vote. */
    public static Configuration founding(SortedMap<NodeId, String> addresses) {
        var members = new TreeMap<NodeId, Member>();
        addresses.forEach((node, address) -> members.put(node, Member.voter(address)));
        return new Configuration(FeatureLevel.OLDEST, members, new TreeSet<>());
    }

    public VoterSet voters() {
        var voting = new TreeSet<NodeId>();
        var disks = new TreeMap<NodeId, DiskId>();
        members.forEach((node, member) -> {
            if (member.votes()) {
                voting.add(node);
                member.disk().ifPresent(disk -> disks.put(node, disk));
            }
        });
        return new VoterSet(voting, disks);
    }

    /** Whether {@code node} votes, or was added to vote later. An observer is no member. */
    public boolean isMember(NodeId node) {
        return members.containsKey(node);
    }

    public boolean isVoter(NodeId node) {
        var member = members.get(node);
        return member != null && member.votes();
    }

    /** Whether {@code node} votes with this disk. */
    public boolean isVoter(NodeId node, DiskId disk) {
        var member = members.get(node);
        return member != null && member.votes() && member.disk().equals(Optional.of(disk));
    }

    /** The members with this address: usually one, and two while one replaces the other. */
    public Stream<NodeId> membersAt(String address) {
        return members.entrySet().stream()
                .filter(entry -> entry.getValue().address().equals(address))
                .map(Map.Entry::getKey);
    }

    /** Returns a copy in which the voter {@code node} votes with this disk. */
    public Configuration withDisk(NodeId node, DiskId disk) {
        var member = members.get(node);
        return member == null ? this : with(node, Member.voter(member.address(), disk));
    }

    /** Whether any disk is known. If not, the cluster is not founded yet. */
    public boolean hasDisks() {
        return members.values().stream().anyMatch(member -> member.disk().isPresent());
    }

    /** The first voter that has never started, so that its disk is not known. */
    public Optional<NodeId> withoutDisk() {
        return members.entrySet().stream()
                .filter(entry -> entry.getValue().votes() && entry.getValue().disk().isEmpty())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns a copy in which {@code node} is a member. */
    public Configuration with(NodeId node, Member member) {
        var more = new TreeMap<>(members);
        more.put(node, member);
        return new Configuration(level, more, removed);
    }

    /** Returns a copy without {@code node}, whose id can never be used again. */
    public Configuration without(NodeId node) {
        var fewer = new TreeMap<>(members);
        fewer.remove(node);
        var gone = new TreeSet<>(removed);
        gone.add(node);
        return new Configuration(level, fewer, gone);
    }

    /** Returns a copy with this feature level, if it is higher. A level is never lowered. */
    public Configuration raisedTo(int higher) {
        return higher <= level ? this : new Configuration(higher, members, removed);
    }

    /** The member that catches up before it votes. There is at most one. */
    public Optional<NodeId> joining() {
        return members.entrySet().stream()
                .filter(entry -> !entry.getValue().votes())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    @Override
    public String toString() {
        return "configuration " + members.keySet() + " at level " + level;
    }
}
