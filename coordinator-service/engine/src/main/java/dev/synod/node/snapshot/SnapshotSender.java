package dev.synod.node.snapshot;

import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.node.port.PeerMessage.AskPart;
import dev.synod.node.port.PeerMessage.Part;
import dev.synod.node.port.Snapshot;
import dev.synod.node.port.Transport;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Sends a snapshot to peers, part by part as they ask, and knows which decrees they will need after it. */
public final class SnapshotSender {

    /** Bytes in one part of a snapshot. The limit keeps loops responsive. */
    public static final int PART_BYTES = 128 * 1024;

    /** For one peer, which asks for at most so many at a time. Each part is a copy. */
    static final int PARTS_IN_A_TURN = 4;

    /** Heartbeat intervals until a node that asks for truncated decrees again gets the offer again. */
    private static final int HEARTBEATS_FOR_FIRST_PART = 40;

    /** Heartbeat intervals for which a snapshot stays in memory after the last request for a part. */
    private static final int HEARTBEATS_TO_KEEP = 200;

    /**
     * The snapshot in memory, and what peers have of it.
     *
     * @param to when peers were last sent a part
     * @param fetching when peers last asked for a part. They get no first part meanwhile: copies of it would fill a
     *     slow link
     * @param offered peers that were sent the first part. A repeated offer has no bytes: a peer that lacks them asks
     *     for them
     */
    private record Shipping(
            Snapshot snapshot, long askedAt, Map<NodeId, Long> to, Map<NodeId, Long> fetching, Set<NodeId> offered) {}

    private final Transport transport;
    private final ConsensusDriver consensus;
    private final LedgerRoom room;
    private final long heartbeat;
    private final Map<NodeId, Integer> partsInTurn = new HashMap<>();
    private Optional<Shipping> shipping = Optional.empty();
    private Optional<LearningMember> learner = Optional.empty();

    /**
     * Members that stopped while they learned, for example with a full disk. They may go on asking for decrees. But
     * clients wait for them again only when they ask for a part.
     */
    private final Set<NodeId> stalled = new HashSet<>();

    /** @param heartbeat the interval, in nanoseconds */
    SnapshotSender(Transport transport, ConsensusDriver consensus, LedgerRoom room, long heartbeat) {
        this.transport = transport;
        this.consensus = consensus;
        this.room = room;
        this.heartbeat = heartbeat;
    }

    /** @param known the last slot that a peer says it knows */
    void heartbeatDue(long now, Function<NodeId, Slot> known) {
        shipping = shipping.filter(sent -> now - sent.askedAt() <= HEARTBEATS_TO_KEEP * heartbeat);
        shipping.ifPresent(sent -> {
            sent.to().values().removeIf(at -> now - at > HEARTBEATS_FOR_FIRST_PART * heartbeat);
            sent.fetching().values().removeIf(at -> now - at > SnapshotService.HEARTBEATS_TO_GIVE_UP * heartbeat);
        });
        learner.ifPresent(member -> member.knows(known.apply(member.node()), now));
        learner.filter(member -> member.silentFor(now) > HEARTBEATS_TO_KEEP * heartbeat)
                .ifPresent(member -> stalled.add(member.node()));
        learner = learner.filter(member -> !member.last().isBelow(consensus.truncated())
                && !room.isTight()
                && !stalled.contains(member.node())
                && !(member.isInstalled() && room.isNear(member.last())));
        room.heartbeatDue(learner, heartbeat, now);
    }

    void endTurn() {
        partsInTurn.clear();
    }

    void onConnectionLost(NodeId peer) {
        shipping.ifPresent(sent -> {
            sent.fetching().remove(peer);
            sent.offered().remove(peer);
        });
    }

    /** Whether a peer may be fetching the snapshot in memory. */
    boolean isSending() {
        return wanted().isPresent();
    }

    /** The snapshot in memory, unless it was lately offered only to stalled members. */
    private Optional<Snapshot> wanted() {
        return shipping.filter(sent -> sent.to().isEmpty() || !stalled.containsAll(sent.to().keySet()))
                .map(Shipping::snapshot);
    }

    /** Whether the peer was sent the first part of the snapshot in memory. */
    boolean wasOffered(NodeId peer) {
        return shipping.filter(sent -> sent.offered().contains(peer)).isPresent();
    }

    void forget() {
        shipping = Optional.empty();
    }

    /** Forgets the snapshot if it has at least so many bytes. */
    void forgetIfAtLeast(long bytes) {
        shipping = shipping.filter(sent -> sent.snapshot().bytes().length < bytes);
    }

    /** Returns the slot after which a peer that learns still needs the decrees; empty if none does. */
    Optional<Slot> neededAfter() {
        return Stream.of(wanted().map(Snapshot::through), learner.map(LearningMember::last))
                .flatMap(Optional::stream)
                .min(Comparator.comparingLong(Slot::number));
    }

    /** Sends the first part of the snapshot in memory. Returns false if there is none that is new enough. */
    boolean offer(NodeId peer, long now) {
        var usable = shipping.filter(sent -> !sent.snapshot().through().isBelow(consensus.truncated()));
        usable.filter(sent -> !sent.fetching().containsKey(peer)).ifPresent(sent -> {
            long before = sent.to().getOrDefault(peer, now - HEARTBEATS_FOR_FIRST_PART * heartbeat);
            if (now - before >= HEARTBEATS_FOR_FIRST_PART * heartbeat) { // else it is on its way, perhaps slowly
                send(peer, 0, sent.offered().add(peer) ? PART_BYTES : 0, now);
            }
        });
        return usable.isPresent();
    }

    /** Sends the first part of this snapshot, which replaces the one in memory. */
    void offer(NodeId peer, Snapshot snapshot, long now) {
        var offered = new HashSet<>(Set.of(peer));
        shipping = Optional.of(new Shipping(snapshot, now, new HashMap<>(), new HashMap<>(), offered));
        send(peer, 0, PART_BYTES, now);
    }

    void onAskPart(NodeId from, AskPart ask, long now) {
        var asked = shipping.map(Shipping::snapshot).filter(snapshot -> snapshot.through().equals(ask.through()));
        if (asked.isPresent() && partsInTurn.merge(from, 1, Integer::sum) <= PARTS_IN_A_TURN) {
            if (stalled.remove(from)) {
                teach(from, asked.get(), 0, now);
            }
            var fetching = shipping.orElseThrow().fetching();
            if (ask.offset() + PART_BYTES >= asked.get().bytes().length) {
                fetching.remove(from); // the last part. If the whole turns out damaged, the peer must begin again
            } else if (ask.offset() > 0) {
                fetching.put(from, now);
            }
            send(from, ask.offset(), PART_BYTES, now);
        }
    }

    private void send(NodeId peer, long offset, int most, long now) {
        shipping.ifPresent(sent -> {
            var snapshot = sent.snapshot();
            byte[] bytes = snapshot.bytes();
            if (offset < bytes.length) {
                sent.to().put(peer, now);
                shipping = Optional.of(new Shipping(snapshot, now, sent.to(), sent.fetching(), sent.offered()));
                teach(peer, snapshot, offset, now);
                int end = (int) Math.min(bytes.length, offset + most);
                byte[] part = Arrays.copyOfRange(bytes, (int) offset, end);
                transport.send(peer, new Part(snapshot.through(), offset, bytes.length, part));
            }
        });
    }

    private void teach(NodeId peer, Snapshot snapshot, long offset, long now) {
        if (learner.filter(member -> member.is(peer, snapshot.through())).isPresent()) {
            learner.get().asked(offset, now);
            return;
        }
        boolean isFree = learner.filter(member -> !member.node().equals(peer)).isEmpty();
        boolean isAwaited = consensus.configuration().isMember(peer) && !stalled.contains(peer);
        if (offset == 0 && isFree && isAwaited) {
            learner = Optional.of(new LearningMember(peer, snapshot.through(), snapshot.bytes().length, now));
        }
    }
}
