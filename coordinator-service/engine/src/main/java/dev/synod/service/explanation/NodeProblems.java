package dev.synod.service.explanation;

import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.api.Subject;
import dev.synod.coordination.StateMeter;
import dev.synod.node.port.NodeRelease;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.NodeStatus;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds problems of a node and of the members that it hears from. The alerts for Prometheus have the same bounds.
 *
 * <p>Only the president hears from every member. Other voters hear the president, and know who has a connection
 * to them.
 */
public final class NodeProblems {

    /** The replicated state is nearly full if it takes so many percent of its limit. */
    public static final int NEARLY_FULL = 70;

    /** The same for what cannot make room for events, in percent of their limit. */
    public static final int NEARLY_FULL_FOR_EVENTS = 90;

    /** What to do if the journal has no room, in files or in a database. */
    public static final String FREE_SPACE = "Free space on the journal's volume, or enlarge it: that of the database if"
            + " synod.journal.url is set, otherwise that of synod.node.data-dir. The node then goes on by itself. Do"
            + " not delete the journal's files or rows.";

    /** A node takes a snapshot about every 50,000 slots. */
    private static final long OLD_SNAPSHOT = 250_000;

    private static final Duration SILENCE = Duration.ofSeconds(10);

    /** More slots than can be on their way. */
    private static final long FAR_BEHIND = 2_048;

    private static final String START = "If it is down, read why in the last lines of its log, and start it with the"
            + " same data. If it runs, read its log too, and check the network between the nodes.";

    private static final String UNCONNECTED = ": it is down, cut off, or does not vote.";

    /** A voter with a new disk connects only to the node that it learns from. To the others, it seems to be down. */
    private static final String START_OR_ASK_IT = "If it is down, read why in the last lines of its log, and start it"
            + " with the same data. If it runs, its disk may be new or full: run synod doctor --url with that node's"
            + " address, and check the network between the nodes.";

    private static final String IF_DISKS_ARE_LOST = " Do not remove members to get a majority. If half of the voters or"
            + " more have lost their data for good, run synod snapshot at the remaining voter with the highest slot."
            + " Then stop the nodes and the applications, and run synod restore for a new cluster.";

    private static final String CHECK_LINK = "Check the network between these two nodes, in both directions.";

    private static final String CATCH_UP =
            "Wait until it has caught up. If it does not, read its log, and check its network and its disk.";

    private static final String ASK_IT =
            "Its disk may be new or full. Read its log, or run synod doctor --url with that node's address.";

    private final NodeStatus node;
    private final List<Item> found = new ArrayList<>();

    private NodeProblems(NodeStatus node) {
        this.node = node;
    }

    /**
     * Finds the problems of a node.
     *
     * @param releases of this node and of those that it is connected to
     */
    public static List<Item> of(NodeStatus node, SortedMap<NodeId, NodeRelease> releases) {
        if (node.storage().stalled()) {
            return List.of(stalled(node.self())); // the rest of its status is old
        }
        var problems = new NodeProblems(node);
        problems.lookAtPresidency(releases.keySet());
        problems.lookAtStorage();
        problems.lookAtMemory();
        problems.lookAtPeers(releases.keySet());
        problems.lookAtReleases(releases);
        return problems.found;
    }

    /** Describes a node whose loop is stalled. */
    public static Item stalled(NodeId node) {
        return new Item(
                "node-stalled",
                Severity.error,
                "The loop of node " + node + " has been blocked for seconds, probably by a disk that hangs. The node"
                        + " does not vote, and refuses requests.",
                Optional.of("Check the volume or the database of its journal. When that answers again, the node goes"
                        + " on by itself. If it does not, take a thread dump and restart the node."),
                about(node));
    }

    private void lookAtPresidency(Set<NodeId> connected) {
        if (!node.ready() && !InstanceReasons.hasPresident(node)) {
            found.add(new Item(
                    "no-president",
                    Severity.error,
                    "Node " + node.self() + " hears no president. If no node does, locks, elections and publishing do"
                            + " not work.",
                    Optional.of(remedyForNoPresident(connected) + IF_DISKS_ARE_LOST),
                    Optional.empty()));
        } else if (!node.ready()) {
            boolean needsHelp = node.storage().diskFull() || node.storage().stateDiffers();
            add(
                    "node-not-ready",
                    Severity.warning,
                    "is not ready: it has applied slot " + node.appliedThrough() + " of " + node.announced() + ".",
                    needsHelp ? "Solve its other problems first." : CATCH_UP);
        }
        whyNotVoting().ifPresent(why -> found.add(new Item(
                "node-does-not-vote",
                Severity.warning,
                "Node " + node.self() + " does not vote: " + why + ".",
                Optional.empty(),
                about(node.self()))));
    }

    /** A voter whose state differs has an obstacle too, but it votes. */
    private Optional<String> whyNotVoting() {
        return node.storage().stateDiffers() && node.membership().voting()
                ? Optional.empty()
                : node.membership().obstacle();
    }

    private String remedyForNoPresident(Set<NodeId> connected) {
        if (whyNotVoting().isPresent()) {
            return "This node does not vote: see its other problems. Other voters may not vote either, or be down.";
        }
        var voters = node.membership().configuration().voters().nodes();
        return connected.containsAll(voters)
                ? "All voters run, but their disks may be new or full. Read their logs, or run synod doctor --url with"
                        + " each one's address."
                : "Start the voters that are down. Check whether a network policy or a certificate blocks the peer"
                        + " port (usually 7172), and whether a disk is full.";
    }

    private void lookAtStorage() {
        var storage = node.storage();
        if (storage.diskFull()) {
            add(
                    "disk-full",
                    Severity.error,
                    "has no room on its disk, so it cannot vote or cannot catch up.",
                    FREE_SPACE);
        }
        if (storage.slow()) {
            add(
                    "disk-slow",
                    Severity.warning,
                    "has a disk that is too slow for a president.",
                    "Check what else writes to the volume. Give the node a volume of its own, on an SSD.");
        }
        if (storage.stateDiffers() && node.membership().obstacle().isPresent()) {
            add(
                    "state-differs",
                    Severity.error,
                    "has another state than most voters, so it neither presides nor answers. A voter still votes.",
                    "Wait until the president has sent it the right state. If this happens again, replace a voter,"
                            + " but only while all other voters vote. An observer needs only a restart.");
        } else if (storage.stateDiffers()) {
            add(
                    "state-differs",
                    Severity.error,
                    "has found that the voters have different states, and that no majority agrees.",
                    "Keep a snapshot of each voter before you start one that is down. Delete no data, and report it.");
        }
        long age = node.appliedThrough().number() - storage.lastSnapshot().number();
        if (age > OLD_SNAPSHOT) {
            add(
                    "snapshot-old",
                    Severity.warning,
                    "has taken no snapshot for " + age + " slots, so its journal grows and a restart takes longer.",
                    "Check the free space on the volume, and look for errors in the node's log.");
        }
    }

    private void lookAtMemory() {
        ofMemory(node.storage().memory(), remedy(node.storage().memory())).ifPresent(found::add);
    }

    /** Describes a state that is nearly full; empty if it has room. */
    public static Optional<Item> ofMemory(StateMeter.Memory memory, String remedy) {
        long percent = 100 * memory.used() / memory.limit();
        if (percent >= NEARLY_FULL) {
            return Optional.of(new Item(
                    "state-nearly-full",
                    Severity.warning,
                    "The replicated state takes " + percent + " % of its limit of " + (memory.limit() >> 20)
                            + " MB. At the limit, requests that add something get 429.",
                    Optional.of(remedy),
                    Optional.empty()));
        }
        return memory.percentDeniedToEvents() >= NEARLY_FULL_FOR_EVENTS
                ? Optional.of(littleRoomForEvents(memory, remedy))
                : Optional.empty();
    }

    /** Describes a state that leaves little room for events. */
    public static Item littleRoomForEvents(StateMeter.Memory memory) {
        return littleRoomForEvents(memory, remedy(memory));
    }

    private static Item littleRoomForEvents(StateMeter.Memory memory, String remedy) {
        return new Item(
                "little-room-for-events",
                Severity.warning,
                "Without old events, the replicated state takes " + ((memory.used() - memory.spare()) >> 20)
                        + " MB. At " + (memory.limitOfEvents() >> 20) + " MB, half of its limit, new events get 429.",
                Optional.of("Each topic keeps its newest event, so delete topics that nobody needs with DELETE"
                        + " /v1/topics/{topic}. " + remedy),
                Optional.empty());
    }

    /** Says what to do if the replicated state is nearly full. */
    public static String remedy(StateMeter.Memory memory) {
        long most = StateMeter.STANDARD >> 20;
        return "Check which applications keep so many sessions, locks, events, cursors, runs or pauses. "
                + (memory.limit() < StateMeter.STANDARD
                        ? "To raise the limit to " + most + " MB, give every voter at least "
                                + NodeSettings.Limits.HEAP_FOR_STATE * most + " MB of heap."
                        : "More heap does not raise the limit. If they need more, divide them among clusters.");
    }

    /** @param connected this node, and those that have a connection to it */
    private void lookAtPeers(Set<NodeId> connected) {
        boolean presides = node.role() == NodeStatus.Role.PRESIDING;
        for (var peer : node.peers()) {
            boolean isUnconnected = node.lacksConnection(peer.id(), connected);
            boolean isMyPresident = node.membership().voting() && node.president().equals(Optional.of(peer.id()));
            boolean isUnheard = peer.lastHeard().filter(ago -> ago.compareTo(SILENCE) <= 0).isEmpty();
            if (isUnconnected && !presides) {
                add(peer, "node-silent", " has no connection to node " + node.self() + UNCONNECTED, START_OR_ASK_IT);
            } else if (isUnconnected || (presides && isUnheard)) {
                add(peer, "node-silent", " does not answer node " + node.self() + ".", START);
            } else if (isMyPresident && isUnheard) {
                add(peer, "node-silent", " reaches node " + node.self() + " only through another voter.", CHECK_LINK);
            } else if (peer.failsToVote()) {
                add(peer, "node-does-not-vote", " runs, but does not vote.", ASK_IT);
            } else if (presides && peer.chosenThrough().plus(FAR_BEHIND).isBelow(node.chosenThrough())) {
                add(
                        peer,
                        "node-behind",
                        " is behind: it has slot " + peer.chosenThrough() + " of " + node.chosenThrough() + ".",
                        CATCH_UP);
            }
        }
    }

    private void add(NodeStatus.Peer peer, String code, String text, String remedy) {
        found.add(new Item(
                code, Severity.warning, "Node " + peer.id() + text, Optional.of(remedy), about(peer.id())));
    }

    private void lookAtReleases(SortedMap<NodeId, NodeRelease> releases) {
        var byName = new TreeMap<String, TreeSet<NodeId>>();
        releases.forEach((id, release) ->
                byName.computeIfAbsent(release.name(), name -> new TreeSet<>()).add(id));
        byName.remove(""); // unknown
        if (byName.size() > 1) {
            var list = byName.entrySet().stream()
                    .map(release -> release.getKey() + " (node "
                            + release.getValue().stream().map(NodeId::toString).collect(Collectors.joining(", "))
                            + ")")
                    .collect(Collectors.joining(", "));
            found.add(new Item(
                    "releases-differ",
                    Severity.warning,
                    "Nodes run different releases: " + list + ".",
                    Optional.of("Restart the others with the newest of these releases."),
                    Optional.empty()));
        } else if (isUpgradeUnfinished(releases)) {
            found.add(new Item(
                    "upgrade-unfinished",
                    Severity.warning,
                    "All nodes run the new release, but the cluster still has feature level "
                            + node.membership().governing().level() + ".",
                    Optional.of("synod upgrade --finish"),
                    Optional.empty()));
        }
    }

    private boolean isUpgradeUnfinished(SortedMap<NodeId, NodeRelease> releases) {
        return releases.keySet().containsAll(node.membership().configuration().members().keySet())
                && releases.values().stream()
                        .allMatch(release -> release.level() > node.membership().governing().level());
    }

    private void add(String code, Severity severity, String text, String remedy) {
        found.add(new Item(
                code, severity, "Node " + node.self() + " " + text, Optional.of(remedy), about(node.self())));
    }

    private static Optional<Subject> about(NodeId node) {
        return Optional.of(new Subject(Subject.Kind.node, node.toString()));
    }
}
