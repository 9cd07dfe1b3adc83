package dev.synod.node;

import dev.synod.node.PeerMessage.AskPart;
import dev.synod.node.PeerMessage.Part;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Takes snapshots, sends them to peers that are too far behind, and fetches one if this node is too far behind.
 *
 * <p>A background thread writes out the state. At the end of a turn the journal is then compacted to the snapshot.
 * Spec: {@code MultiPaxos.tla}, actions Truncate and Install.
 */
final class SnapshotService {

    /** Bytes in one part of a snapshot. The limit keeps loops responsive. */
    static final int PART_BYTES = 128 * 1024;

    /** For one peer, which usually asks for one at a time. Each part is a copy. */
    private static final int PARTS_IN_A_TURN = 4;

    /** Heartbeat intervals without a part, after which the node asks for it again. */
    private static final int HEARTBEATS_TO_REPEAT = 10;

    /** Heartbeat intervals without a part, after which the node cancels the download. A slow link needs seconds. */
    private static final int HEARTBEATS_TO_GIVE_UP = 100;

    /** Heartbeat intervals until a node that asks for truncated decrees again gets the first part again. */
    private static final int HEARTBEATS_FOR_FIRST_PART = 40;

    /** Heartbeat intervals for which a snapshot stays in memory after the last request for a part. */
    private static final int HEARTBEATS_TO_KEEP = 200;

    /** Heartbeat intervals until a voter with a wrong state is sent the right one again. */
    private static final int HEARTBEATS_TO_REPAIR = 100;

    /** Heartbeat intervals until the next attempt, if the disk was full. */
    private static final int HEARTBEATS_WITHOUT_ROOM = 100;

    /** The same if the ledger is so large that clients soon have to wait. */
    private static final int HEARTBEATS_IN_NEED = 5;

    /** A stored snapshot that waits for the end of the turn. */
    private record Kept(Slot through, Optional<SnapshotContents> toInstall, boolean isMarked) {}

    /** A snapshot that a peer has begun to send while this node could not take it. */
    private record Offer(NodeId from, Slot through) {}

    private record Shipping(Snapshot snapshot, long askedAt, Map<NodeId, Long> to) {}

    /** While a learner receives a snapshot, the next one waits until there are so many times the usual slots. */
    private static final int SLOTS_FOR_A_LEARNER = 8;

    private final NodeSettings settings;
    private final NodePorts ports;
    private final ConsensusDriver consensus;
    private final Consumer<Runnable> loop;
    private final Consumer<StateDigest> digested;
    private final BackgroundWork background;
    private final StateEncoder encoder;
    private final LedgerRoom room;
    private final long heartbeat;
    private final Map<NodeId, Integer> partsInTurn = new HashMap<>();
    private Slot last = Slot.ZERO;
    private boolean busy;
    private Optional<Long> failedAt = Optional.empty();
    private Optional<Kept> kept = Optional.empty();
    private Optional<SnapshotDownload> arrival = Optional.empty();
    private Optional<Shipping> shipping = Optional.empty();
    private Optional<LearningMember> learner = Optional.empty();
    private boolean loading;
    private Optional<StateDigest> difference = Optional.empty();
    private boolean isMarked;
    private Optional<Offer> offer = Optional.empty();
    private Optional<Long> repairedAt = Optional.empty();

    /** @param digested gets the digests of this node's state, on the loop */
    SnapshotService(
            NodeSettings settings,
            NodePorts ports,
            ConsensusDriver consensus,
            AppliedState state,
            Consumer<Runnable> loop,
            Consumer<StateDigest> digested) {
        this.settings = settings;
        this.ports = ports;
        this.consensus = consensus;
        this.loop = loop;
        this.digested = digested;
        var delivery = consensus.delivery();
        background = new BackgroundWork(ports.background(), loop);
        encoder = new StateEncoder(background, state, delivery::pause, delivery::resume);
        room = new LedgerRoom(consensus, settings.limits().ledger().bytes());
        heartbeat = settings.heartbeat().toNanos();
    }

    /** Returns the snapshot with which the journal begins; empty if there is none. */
    Optional<SnapshotContents> restore() {
        var contents = ports.journal().snapshot().map(this::read);
        contents.ifPresent(remembered -> {
            last = remembered.through();
            isMarked = remembered.difference().isPresent();
        });
        return contents;
    }

    /** The room for decrees that no snapshot has replaced yet. */
    LedgerRoom room() {
        return room;
    }

    private SnapshotContents read(Snapshot snapshot) {
        return SnapshotCodec.decode(snapshot.bytes(), settings.level());
    }

    /** The last slot of the newest snapshot. */
    Slot last() {
        return last;
    }

    // ---- taking

    /** @param known the last slot that a peer says it knows */
    void heartbeatDue(long now, Function<NodeId, Slot> known) {
        // Only where the last chance was missed: see delivered.
        if ((needsMark() || isDue(3 * settings.limits().ledger().slots() / 2)) && mayTake(now)) {
            take(now);
        }
        if (!busy && !needsMark()) {
            offer.filter(made -> isNeeded(made.through()))
                    .ifPresent(made -> ports.transport().send(made.from(), new AskPart(made.through(), 0)));
            offer = Optional.empty();
        }
        arrival.ifPresent(coming -> pursue(coming, now));
        if (shipping.filter(sent -> now - sent.askedAt() > HEARTBEATS_TO_KEEP * heartbeat).isPresent()) {
            shipping = Optional.empty();
        }
        shipping.ifPresent(sent -> sent.to().values().removeIf(at -> now - at > HEARTBEATS_FOR_FIRST_PART * heartbeat));
        learner.ifPresent(member -> member.knows(known.apply(member.node()), now));
        learner = learner.filter(member -> !member.last().isBelow(consensus.truncated())
                && !room.isTight()
                && member.silentFor(now) <= HEARTBEATS_TO_KEEP * heartbeat
                && !(member.isInstalled() && room.isNear(member.last())));
        room.heartbeatDue(learner, heartbeat, now);
    }

    private boolean mayTake(long now) {
        long pause = (room.isLarge() ? HEARTBEATS_IN_NEED : HEARTBEATS_WITHOUT_ROOM) * heartbeat;
        boolean hasFailed = failedAt.filter(at -> now - at < pause).isPresent();
        return consensus.votingRight().hasLevel() && !busy && !loading && arrival.isEmpty() && !hasFailed;
    }

    /** Whether the last snapshot is so many slots old, or room is needed. */
    private boolean isDue(long slots) {
        long since = consensus.delivery().last().number() - last.number();
        // A learner would have to begin again with the next snapshot.
        boolean isTeaching = shipping.isPresent() || learner.isPresent();
        return (since >= slots || room.needsSnapshot(last))
                && (!isTeaching || room.isTight() || since >= SLOTS_FOR_A_LEARNER * slots);
    }

    /**
     * Call this after each delivered decree. At some slots, all nodes take a digest of their state, so that they can
     * compare them. Then is also the best time for a snapshot: another thread reads the state anyway.
     */
    void delivered(Slot slot) {
        if (!isCompared(slot)) {
            return;
        }
        long now = ports.clock().nanos();
        if (isDue(settings.limits().ledger().slots() / 2) && mayTake(now)) {
            take(now);
        } else {
            encoder.digest(checksum -> digested.accept(new StateDigest(slot, checksum)));
        }
    }

    private boolean isCompared(Slot slot) {
        return slot.number() % settings.limits().ledger().slots() == 0;
    }

    private void take(long now) {
        busy = true;
        // Two large snapshots in memory could be too many. The learner asks for the new one.
        shipping = shipping.filter(sent -> sent.snapshot().bytes().length < settings.limits().ledger().bytes() / 2);
        failedAt = Optional.of(now); // cleared after success
        var mark = difference;
        Consumer<Optional<Slot>> stored = through -> {
            kept = through.map(slot -> new Kept(slot, Optional.empty(), mark.isPresent()));
            busy = kept.isPresent();
        };
        if (needsMark()) { // a mark must not wait for other decrees. The right state replaces this snapshot soon
            background.run(() -> ports.journal().snapshot().flatMap(old -> keep(marked(old, mark))), stored);
        } else {
            encoder.snapshot(consensus.metadata(), mark, made -> background.run(() -> keep(made), stored));
        }
    }

    /** Stores a snapshot and returns its last slot; empty if the disk has no room. */
    private Optional<Slot> keep(Snapshot snapshot) {
        if (isCompared(snapshot.through())) {
            var digest = new StateDigest(snapshot.through(), SnapshotCodec.digest(snapshot.bytes()));
            loop.accept(() -> digested.accept(digest));
        }
        return ports.journal().storeSnapshot(snapshot) ? Optional.of(snapshot.through()) : Optional.empty();
    }

    private static Snapshot marked(Snapshot stored, Optional<StateDigest> mark) {
        var contents = SnapshotCodec.decode(stored.bytes());
        var marked = new SnapshotContents(contents.foundation(), contents.state(), mark);
        return new Snapshot(contents.through(), SnapshotCodec.encode(marked));
    }

    /** Makes a snapshot of the decrees delivered so far and passes it to {@code wanted}. Does not store it. */
    void make(Consumer<Snapshot> wanted) {
        encoder.snapshot(consensus.metadata(), difference, wanted);
    }

    boolean willCompact() {
        return kept.isPresent();
    }

    /**
     * Compacts the journal to a stored snapshot. Call this at the end of a turn, when no sync is running.
     *
     * @return the snapshot of a peer that replaces this node's state; empty if there is none
     */
    Optional<SnapshotContents> endTurn() {
        partsInTurn.clear();
        if (kept.isEmpty() || consensus.isDiskFull() || consensus.delivery().isPaused()) {
            return Optional.empty();
        }
        var stored = kept.get();
        kept = Optional.empty();
        busy = false;
        if (stored.toInstall().isEmpty()) {
            if (consensus.compactTo(stored.through(), truncatable(stored.through()))) {
                last = stored.through();
                isMarked = stored.isMarked();
                failedAt = Optional.empty();
            }
            return Optional.empty();
        }
        if (!consensus.install(stored.toInstall().get().foundation())) {
            return difference.isPresent() ? repaired(stored.toInstall().get()) : Optional.empty();
        }
        last = stored.through();
        isMarked = false;
        return stored.toInstall();
    }

    // ---- replacing a wrong state

    /**
     * Sets the digest that showed that this node's state is not that of the majority. It then needs another state, but
     * no other ledger.
     */
    void setDifference(Optional<StateDigest> shown) {
        difference = shown;
        shipping = shipping.filter(sent -> shown.isEmpty());
    }

    /** Whether the snapshot in use must be stored again with a mark, so that the node knows it after a restart. */
    private boolean needsMark() {
        return difference.isPresent() && !isMarked && last.isAbove(Slot.ZERO);
    }

    /** Sends the right state to a voter whose state is wrong, from time to time until it has one. */
    void repair(NodeId voter, long now) {
        boolean isDue = repairedAt.filter(at -> now - at < HEARTBEATS_TO_REPAIR * heartbeat).isEmpty();
        if (isDue && shipping.isEmpty() && !busy && !loading) {
            repairedAt = Optional.of(now);
            shipNew(voter); // so that the voter still has all decrees after it
        }
    }

    /**
     * Replaces only the applied state: with that of the majority, and this node's own ledger behind it. Promises, votes
     * and ledger stay. A node that installed the snapshot as one who is behind would forget decrees that it knows.
     */
    private Optional<SnapshotContents> repaired(SnapshotContents right) {
        var through = right.through();
        if (!isNeeded(through) || through.isAbove(consensus.delivery().last())) {
            return Optional.empty();
        }
        if (!consensus.compactTo(through, truncatable(through))) {
            return Optional.empty();
        }
        last = through;
        isMarked = false;
        var metadata = right.foundation();
        for (var decree : consensus.ledger(through.next())) {
            AppliedState.apply(right.state(), metadata, decree);
            metadata = metadata.with(decree, settings.limits().inFlight());
        }
        return Optional.of(new SnapshotContents(metadata, right.state()));
    }

    /** Whether a snapshot through this slot brings this node something. */
    private boolean isNeeded(Slot through) {
        return difference.isPresent() ? !through.isBelow(last) : through.isAbove(consensus.delivery().last());
    }

    /**
     * Returns the last slot to truncate. Unless the ledger is too large, keeps decrees for nodes that are a little
     * behind or are receiving an earlier snapshot.
     */
    private Slot truncatable(Slot through) {
        long kept = through.number() - settings.limits().ledger().kept();
        long firstNeeded = shipping.map(sent -> sent.snapshot().through().number()).orElse(Long.MAX_VALUE);
        long learned = learner.map(member -> member.last().number()).orElse(Long.MAX_VALUE);
        long wanted = room.isLarge() ? through.number() : kept;
        long most = Math.min(firstNeeded, learned);
        return new Slot(Math.max(0, room.isTight() ? through.number() : Math.min(wanted, most)));
    }

    // ---- sending

    /** Sends the first part of a snapshot to a peer that asked for truncated decrees. */
    void outOfReach(NodeId peer, long now) {
        if (difference.isPresent()) {
            return; // this node gets another state itself, and the peer asks again
        }
        if (shipping.filter(sent -> !sent.snapshot().through().isBelow(consensus.truncated())).isPresent()) {
            long before = shipping.get().to().getOrDefault(peer, now - HEARTBEATS_FOR_FIRST_PART * heartbeat);
            if (now - before >= HEARTBEATS_FOR_FIRST_PART * heartbeat) { // else it is on its way, perhaps slowly
                ship(peer, 0, now);
            }
        } else if (!loading && !busy) { // two snapshots in memory would be too many; the peer asks again
            loading = true;
            background.run(() -> ports.journal().snapshot(), loaded -> {
                loading = false;
                loaded.ifPresentOrElse(snapshot -> ship(peer, snapshot, now), () -> shipNew(peer));
            });
        }
    }

    /** Makes a snapshot only for this peer. Delivers nothing meanwhile, or a voter could be past it when it arrives. */
    private void shipNew(NodeId peer) {
        if (consensus.delivery().last().isAbove(Slot.ZERO)) {
            loading = true;
            encoder.snapshotInOnePause(consensus.metadata(), difference, snapshot -> {
                loading = false;
                ship(peer, snapshot, ports.clock().nanos());
            });
        }
    }

    private void ship(NodeId peer, Snapshot snapshot, long now) {
        shipping = Optional.of(new Shipping(snapshot, now, new HashMap<>()));
        ship(peer, 0, now);
    }

    void onAskPart(NodeId from, AskPart ask, long now) {
        if (shipping.filter(sent -> sent.snapshot().through().equals(ask.through())).isPresent()
                && partsInTurn.merge(from, 1, Integer::sum) <= PARTS_IN_A_TURN) {
            ship(from, ask.offset(), now);
        }
    }

    private void ship(NodeId peer, long offset, long now) {
        shipping.ifPresent(sent -> {
            var snapshot = sent.snapshot();
            byte[] bytes = snapshot.bytes();
            if (offset < bytes.length) {
                sent.to().put(peer, now);
                shipping = Optional.of(new Shipping(snapshot, now, sent.to()));
                teach(peer, snapshot, offset, now);
                int end = (int) Math.min(bytes.length, offset + PART_BYTES);
                byte[] part = Arrays.copyOfRange(bytes, (int) offset, end);
                ports.transport().send(peer, new Part(snapshot.through(), offset, bytes.length, part));
            }
        });
    }

    private void teach(NodeId peer, Snapshot snapshot, long offset, long now) {
        if (learner.filter(member -> member.is(peer, snapshot.through())).isPresent()) {
            learner.get().asked(offset, now);
            return;
        }
        boolean isFree = learner.filter(member -> !member.node().equals(peer)).isEmpty();
        if (offset == 0 && isFree && consensus.configuration().members().containsKey(peer)) {
            learner = Optional.of(new LearningMember(peer, snapshot.through(), snapshot.bytes().length, now));
        }
    }

    // ---- fetching

    void onPart(NodeId from, Part part, long now) {
        if (consensus.isPresiding() || !isNeeded(part.through())) {
            return;
        }
        if (busy || needsMark()) {
            offer = Optional.of(new Offer(from, part.through()));
            return;
        }
        if (arrival.isEmpty()) {
            arrival = SnapshotDownload.begin(from, part, HEARTBEATS_TO_REPEAT * heartbeat, now);
        }
        arrival.filter(coming -> coming.from().equals(from) && coming.take(part, now)).ifPresent(coming -> {
            if (coming.isWhole()) {
                arrival = Optional.empty();
                store(coming.snapshot());
            } else {
                ports.transport().send(from, coming.ask());
            }
        });
    }

    void onConnectionLost(NodeId peer) {
        arrival = arrival.filter(coming -> !coming.from().equals(peer));
    }

    private void pursue(SnapshotDownload coming, long now) {
        long silent = coming.silentFor(now);
        if (silent > HEARTBEATS_TO_GIVE_UP * heartbeat || !isNeeded(coming.through())) {
            arrival = Optional.empty();
        } else if (coming.mustRepeat(now)) {
            ports.transport().send(coming.from(), coming.ask());
        }
    }

    private void store(Snapshot snapshot) {
        busy = true;
        background.run(() -> {
            try {
                var contents = read(snapshot);
                int needed = contents.foundation().latest().level();
                if (needed > settings.level()) {
                    loop.accept(() -> consensus.levelNeeded(needed));
                    return Optional.<SnapshotContents>empty();
                }
                return ports.journal()
                        .storeSnapshot(snapshot) ? Optional.of(contents) : Optional.<SnapshotContents>empty();
            } catch (IllegalArgumentException notWhole) {
                return Optional.<SnapshotContents>empty(); // ignore it: the node will ask for another
            }
        }, contents -> {
            kept = contents.map(whole -> new Kept(whole.through(), Optional.of(whole), false));
            busy = kept.isPresent();
        });
    }
}
