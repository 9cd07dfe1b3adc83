package dev.synod.server.transport;

import dev.synod.paxos.DiskId;
import dev.synod.paxos.KnownDisks;
import dev.synod.paxos.NodeId;
import dev.synod.server.transport.v1.Wire;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks, before the first message, that two nodes belong to the same cluster and speak the same protocol. */
final class Handshake {

    /** Version of the protocol in {@code peer.proto}. Nodes of different versions refuse each other. */
    static final int VERSION = 1;

    /** Why a greeting is refused. */
    enum Reason {
        NO_GREETING,
        OTHER_VERSION,
        OTHER_CLUSTER,
        OTHER_RECEIVER,
        /** The caller wants a node that this one may have replaced. That is nobody's mistake. */
        REPLACED_RECEIVER,
        MY_OWN_ID,
        ID_OF_A_MEMBER,
        NO_NODE,
        OTHER_FOUNDING,
        OLD_RELEASE,
        OTHER_CERTIFICATE,
        NO_CALLERS,
        CROWDED
    }

    /** A reason, and the sentence that both nodes log. */
    record Refusal(Reason reason, String sentence) {}

    /** {@link KnownDisks}, with numbers as in a greeting. */
    private record Disks(Map<Integer, Long> latest, Map<Integer, Long> all) {}

    private final TransportSettings settings;
    private final long process = new SecureRandom().nextLong() | 1; // never 0
    private volatile boolean hasCallers;
    private volatile long founding;
    private volatile Disks disks = new Disks(Map.of(), Map.of());
    private volatile Set<NodeId> members = Set.of();
    private volatile int level;

    Handshake(TransportSettings settings) {
        this.settings = settings;
        founding = settings.founding();
    }

    /** Sets the fingerprint of this cluster's founding record. */
    void setFounding(long fingerprint) {
        founding = fingerprint;
    }

    /** See {@link TcpTransport#requireCallers}. */
    void requireCallers() {
        hasCallers = true;
    }

    /** Sets the disks of this cluster's voters. */
    void setDisks(KnownDisks known) {
        disks = new Disks(numbers(known.latest()), numbers(known.all()));
    }

    private static Map<Integer, Long> numbers(Map<NodeId, DiskId> disks) {
        var numbers = new TreeMap<Integer, Long>();
        disks.forEach((node, disk) -> numbers.put(node.number(), disk.number()));
        return numbers;
    }

    boolean isMember(NodeId node) {
        return members.contains(node);
    }

    /** Sets the present members. No observer may have one of their ids. */
    void setMembers(Set<NodeId> present) {
        members = Set.copyOf(present);
    }

    /** Sets the feature level in force. Nodes that do not support it are refused. */
    void setLevel(int inForce) {
        level = inForce;
    }

    /** The feature level in force; 0 if this node does not know it yet. */
    int level() {
        return level;
    }

    Wire.Parcel to(NodeId peer) {
        return Wire.Parcel.newBuilder()
                .setGreeting(Wire.Greeting.newBuilder()
                        .setVersion(VERSION)
                        .setCluster(settings.cluster())
                        .setFrom(settings.self().number())
                        .setTo(peer.number())
                        .setRole(role())
                        .setProcess(process)
                        .setHasCallers(hasCallers)
                        .setFounding(founding)
                        .putAllDisks(disks.latest())
                        .setRelease(Wire.Release.newBuilder()
                                .setName(settings.release().name())
                                .setLevel(settings.release().level()))
                        .setLevel(level))
                .build();
    }

    private Wire.Role role() {
        return switch (settings.role()) {
            case MEMBER -> Wire.Role.MEMBER;
            case OBSERVER -> Wire.Role.OBSERVER;
        };
    }

    /**
     * Why the sender of {@code greeting} is refused; empty if it is accepted. Unknown nodes are accepted too: they may
     * have become members without this node's knowledge. The version is checked first.
     */
    Optional<Refusal> refusal(Wire.Greeting greeting) {
        String sender = "node " + Integer.toUnsignedString(greeting.getFrom());
        if (greeting.getVersion() != VERSION) {
            return refused(Reason.OTHER_VERSION, sender + " uses version "
                    + Integer.toUnsignedString(greeting.getVersion()) + " of the peer protocol, but node "
                    + settings.self() + " uses version " + VERSION + ". Run the same release of Synod on both");
        }
        if (!greeting.getCluster().equals(settings.cluster())) {
            return refused(Reason.OTHER_CLUSTER, sender + " belongs to cluster \"" + printable(greeting.getCluster())
                    + "\", but node " + settings.self() + " to \"" + settings.cluster()
                    + "\". Set the same synod.cluster.id, or remove the other cluster's nodes from "
                    + "synod.cluster.members");
        }
        if (greeting.getFrom() == settings.self().number()) {
            return refused(Reason.MY_OWN_ID, sender + " connected to itself or to a node with the same id. Give"
                    + " each node its own synod.node.id and its own address in synod.cluster.members");
        }
        if (isToReplacedNode(greeting)) {
            return refused(Reason.REPLACED_RECEIVER, "node " + settings.self() + " has this address now");
        }
        if (greeting.getTo() != settings.self().number()) {
            return refused(Reason.OTHER_RECEIVER, sender + " wants to reach node "
                    + Integer.toUnsignedString(greeting.getTo()) + ", but found node " + settings.self()
                    + ". Set the same synod.cluster.members on all nodes");
        }
        if (greeting.getFrom() < 1) {
            return refused(Reason.NO_NODE, sender + " has an invalid id. A node id is 1 to " + Integer.MAX_VALUE);
        }
        return otherFounding(greeting).or(() -> oldRelease(greeting, sender));
    }

    /** Refuses the sender if it belongs to another cluster than this node, as far as both know their clusters. */
    Optional<Refusal> otherFounding(Wire.Greeting greeting) {
        boolean hasOtherRecord = greeting.getFounding() != founding && greeting.getFounding() != 0 && founding != 0;
        var known = disks.all();
        boolean knowsOtherDisk = known.entrySet().stream()
                .anyMatch(voter -> greeting.getDisksOrDefault(voter.getKey(), voter.getValue()) != voter.getValue());
        if (!hasOtherRecord && !knowsOtherDisk) {
            return otherVoters(greeting, known.keySet());
        }
        String remedy = greeting.getRole() == Wire.Role.OBSERVER
                ? "If the voters were installed again or restored, restart the observer"
                : "Give each cluster its own synod.cluster.id, or start one of the nodes with an empty data directory";
        return refused(Reason.OTHER_FOUNDING, "node " + greeting.getFrom() + " belongs to another cluster of the same"
                + " name, which was founded apart from that of node " + settings.self() + ". " + remedy);
    }

    /** Refuses an observer with a member's id. It would get no answers, and its stream would end the member's. */
    Optional<Refusal> takenId(Wire.Greeting greeting) {
        return greeting.getRole() == Wire.Role.OBSERVER && isMember(new NodeId(greeting.getFrom()))
                ? refused(Reason.ID_OF_A_MEMBER, "node " + greeting.getFrom() + " is an observer, but has the id of a"
                        + " member. Leave out synod.node.id on the observer")
                : Optional.empty();
    }

    /** Refuses an observer at which everybody could do what this node lets only some callers do. */
    Optional<Refusal> lacksCallers(Wire.Greeting greeting) {
        boolean isOpen = greeting.hasHasCallers() && !greeting.getHasCallers();
        return hasCallers && isOpen && greeting.getRole() == Wire.Role.OBSERVER
                ? refused(Reason.NO_CALLERS, "node " + settings.self() + " checks the rights of callers, but this"
                        + " observer would let everybody do everything. Give it the same synod.security.callers")
                : Optional.empty();
    }

    /** Without a voter in common, nothing shows that an observer's state is of this cluster. */
    private Optional<Refusal> otherVoters(Wire.Greeting greeting, Set<Integer> known) {
        var theirs = new TreeSet<>(greeting.getDisksMap().keySet());
        boolean isUnproven = !theirs.isEmpty() && !known.isEmpty() && Collections.disjoint(theirs, known);
        return isUnproven && greeting.getRole() == Wire.Role.OBSERVER
                ? refused(Reason.OTHER_FOUNDING, "node " + greeting.getFrom() + " knows only voters "
                        + printable(theirs.toString()) + ", which node " + settings.self() + " does not know. If the"
                        + " voters were installed again, restored or all replaced, restart the observer")
                : Optional.empty();
    }

    /** Whether the greeting is to another id of this node's series, which the settings do not place elsewhere. */
    private boolean isToReplacedNode(Wire.Greeting greeting) {
        if (greeting.getTo() < 1 || greeting.getTo() == settings.self().number()) {
            return false;
        }
        var wanted = new NodeId(greeting.getTo());
        return settings.self().isOfSeries(wanted) && !settings.peers().containsKey(wanted);
    }

    /** A node that lacks the feature level would misunderstand the others, whichever of the two connects. */
    private Optional<Refusal> oldRelease(Wire.Greeting greeting, String sender) {
        int supported = greeting.getRelease().getLevel();
        if (supported < level) {
            return refused(Reason.OLD_RELEASE, outdated(sender, greeting.getRelease().getName(), supported, level));
        }
        return greeting.getLevel() > settings.release().level()
                ? refused(Reason.OLD_RELEASE, outdated(
                        "node " + settings.self(), settings.release().name(), settings.release().level(),
                        greeting.getLevel()))
                : Optional.empty();
    }

    private static String outdated(String node, String release, int supported, int needed) {
        return "the cluster was upgraded to feature level " + Integer.toUnsignedString(needed) + ", but the release "
                + (release.isEmpty() ? "" : "\"" + printable(release) + "\" ") + "on " + node + " supports only "
                + Integer.toUnsignedString(supported) + ". Start the newer release on " + node;
    }

    /** Shortens a peer's text and replaces control characters, so that it can be logged. */
    static String printable(String text) {
        return printable(text, 200);
    }

    /** As {@link #printable(String)}, with at most {@code length} characters of the text. */
    static String printable(String text, int length) {
        String shortened = text.length() <= length ? text : text.substring(0, length) + "…";
        return shortened.replaceAll("\\p{Cc}", "?");
    }

    private static Optional<Refusal> refused(Reason reason, String sentence) {
        return Optional.of(new Refusal(reason, sentence));
    }
}
