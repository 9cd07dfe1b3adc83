package dev.synod.service;

import dev.synod.api.Cluster;
import dev.synod.api.Members;
import dev.synod.node.port.NodeRelease;
import dev.synod.node.port.NodeStatus;
import dev.synod.paxos.Member;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Converts a node's status into the API's records. */
public record ClusterMapper(ClusterSettings facts, NodeStatus standing) {

    /** Several times the patience of the consensus: a peer that was silent for longer counts as unreachable. */
    private static final Duration SILENCE = Duration.ofSeconds(2);

    /** A peer that is further behind than pipelining can explain is catching up. */
    private static final long FAR_BEHIND = 2_048;

    private static final String VOTER = "voter";
    private static final String OBSERVER = "observer";
    private static final String PRESIDING = "presiding";
    private static final String FOLLOWING = "following";
    private static final String CATCHING_UP = "catching-up";
    private static final String UNREACHABLE = "unreachable";

    public Cluster cluster() {
        var memory = standing.storage().memory();
        return new Cluster(
                facts.clusterId(),
                standing.self().number(),
                standing.president().map(NodeId::number),
                new Cluster.Ballot(standing.ballot().round(), standing.ballot().node().number()),
                nodes(),
                standing.chosenThrough().number(),
                standing.appliedThrough().number(),
                standing.storage().firstRetained().number(),
                standing.readers(),
                standing.membership().governing().level(),
                new Cluster.Memory(memory.used(), memory.limit()),
                facts.database().map(Supplier::get));
    }

    public Members members() {
        var states = new TreeMap<Integer, String>();
        nodes().forEach(node -> states.put(node.id(), node.state()));
        var members = new ArrayList<Members.Member>();
        configured().forEach((node, member) -> members.add(new Members.Member(
                node.number(), address(node), role(node), states.getOrDefault(node.number(), UNREACHABLE))));
        return new Members(members, facts.database().isPresent() ? List.of() : changes());
    }

    public boolean isMember(NodeId node) {
        return configured().containsKey(node);
    }

    public boolean isMemberAt(NodeId node, String address) {
        var member = configured().get(node);
        return member != null && member.address().equals(address);
    }

    public boolean wasMember(NodeId node) {
        return standing.membership().configuration().removed().contains(node);
    }

    private Map<NodeId, Member> configured() {
        return facts.database().isPresent() ? Map.of() : standing.membership().configuration().members();
    }

    private List<Members.Change> changes() {
        var governing = standing.membership().governing();
        var changes = new ArrayList<Members.Change>();
        configured().forEach((node, member) -> {
            if (!member.votes()) {
                changes.add(new Members.Change(node.number(), "add", CATCHING_UP));
                member.replaces()
                        .ifPresent(lost -> changes.add(new Members.Change(lost.number(), "remove", "waiting")));
            } else if (!governing.isVoter(node)) {
                changes.add(new Members.Change(node.number(), "add", "settling"));
            }
        });
        var leaving = new TreeSet<>(governing.members().keySet());
        leaving.removeAll(configured().keySet());
        leaving.forEach(node -> changes.add(new Members.Change(node.number(), "remove", "settling")));
        return changes;
    }

    private List<Cluster.Member> nodes() {
        if (facts.database().isPresent()) {
            return List.of();
        }
        List<Cluster.Member> nodes = new ArrayList<>();
        nodes.add(self());
        standing.peers().forEach(peer -> nodes.add(peer(peer)));
        nodes.sort(Comparator.comparingInt(Cluster.Member::id));
        return nodes;
    }

    private Cluster.Member self() {
        boolean presides = standing.president().filter(standing.self()::equals).isPresent();
        boolean isFit = standing.membership().obstacle().isEmpty()
                && !standing.storage().diskFull()
                && !standing.storage().stalled();
        boolean follows = isFit && (standing.ready() || standing.president().isEmpty());
        return new Cluster.Member(
                standing.self().number(),
                address(standing.self()),
                role(standing.self()),
                presides ? PRESIDING : follows ? FOLLOWING : CATCHING_UP,
                standing.chosenThrough().number(),
                Optional.of(standing.appliedThrough().number()),
                Optional.of(0L),
                release(standing.self()).map(NodeRelease::name),
                release(standing.self()).map(NodeRelease::level));
    }

    private Cluster.Member peer(NodeStatus.Peer peer) {
        return new Cluster.Member(
                peer.id().number(),
                address(peer.id()),
                role(peer.id()),
                state(peer),
                chosenThrough(peer).number(),
                Optional.empty(),
                peer.lastHeard().map(Duration::toMillis),
                release(peer.id()).map(NodeRelease::name),
                release(peer.id()).map(NodeRelease::level));
    }

    /** Only a president counts the progress of the others; the others know the president's from its heartbeats. */
    private Slot chosenThrough(NodeStatus.Peer peer) {
        boolean presides = standing.president().filter(peer.id()::equals).isPresent();
        return presides && standing.announced().isAbove(peer.chosenThrough())
                ? standing.announced()
                : peer.chosenThrough();
    }

    private Optional<NodeRelease> release(NodeId node) {
        return Optional.ofNullable(facts.releases().get().get(node));
    }

    private String role(NodeId node) {
        return standing.membership().configuration().isVoter(node) ? VOTER : OBSERVER;
    }

    private String state(NodeStatus.Peer peer) {
        boolean isHeard = peer.lastHeard().filter(ago -> ago.compareTo(SILENCE) <= 0).isPresent();
        if (standing.president().filter(peer.id()::equals).isPresent()) {
            // An observer may hear of the president from another node, and not from the president itself.
            return isHeard || !standing.membership().voting() ? PRESIDING : UNREACHABLE;
        }
        if (standing.president().isEmpty()) {
            return isHeard ? FOLLOWING : UNREACHABLE;
        }
        boolean joins = role(peer.id()).equals(OBSERVER);
        if (standing.role() != NodeStatus.Role.PRESIDING) {
            // A follower hears only the president. It assumes that the other members follow, if they are connected.
            boolean isUnconnected = standing.lacksConnection(peer.id(), facts.releases().get().keySet());
            return joins ? CATCHING_UP : isUnconnected ? UNREACHABLE : FOLLOWING;
        }
        boolean isBehind = peer.chosenThrough().plus(FAR_BEHIND).isBelow(standing.chosenThrough());
        return !isHeard ? UNREACHABLE : isBehind || joins || peer.failsToVote() ? CATCHING_UP : FOLLOWING;
    }

    /** The node's address. The settings have precedence over the ledger, as for the node itself. */
    private String address(NodeId node) {
        return Optional.ofNullable(facts.addresses().get(node))
                .or(() -> Optional.ofNullable(configured().get(node)).map(Member::address))
                .orElse("");
    }
}
