package dev.synod.node.snapshot;

import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.PeerMessage.AskPart;
import dev.synod.node.port.PeerMessage.Part;
import dev.synod.node.port.Snapshot;
import dev.synod.node.port.StateDigest;
import dev.synod.node.request.AppliedState;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Takes snapshots, offers them to peers that are too far behind, and fetches one if this node is too far behind.
 *
 * <p>A background thread writes out the state. At the end of a turn the journal is then compacted to the snapshot.
 * Spec: {@code MultiPaxos.tla}, actions Truncate and Install.
 *
 * <p>An observer never starts from a snapshot. So it only truncates its ledger, and encodes its state if a peer asks.
 */
public final class SnapshotService {

    /** Heartbeat intervals without a part, after which the node asks for it again. */
    private static final int HEARTBEATS_TO_REPEAT = 10;

    /** Heartbeat intervals without a part, after which the node cancels the download. A slow link needs seconds. */
    static final int HEARTBEATS_TO_GIVE_UP = 100;

    /** Heartbeat intervals until a node with a wrong state is sent the right one again. */
    private static final int HEARTBEATS_TO_REPAIR = 100;

    /** Heartbeat intervals until the next attempt, if the disk was full. */
    private static final int HEARTBEATS_WITHOUT_ROOM = 100;

    /** The same if the ledger is so large that clients soon have to wait. */
    private static final int HEARTBEATS_IN_NEED = 5;

    /** A stored snapshot that waits for the end of the turn. */
    private record Kept(Slot through, Optional<SnapshotContents> toInstall, boolean isMarked) {}

    /** A peer's whole snapshot, and whether the disk had room for it. */
    private record Received(SnapshotContents contents, boolean isStored) {}

    /** A snapshot that a peer has begun to send while this node could not take it. */
    private record Offer(NodeId from, Slot through) {}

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
    private final SnapshotSender sender;
    private final long heartbeat;
    private Slot last = Slot.ZERO;
    /** The last slot of a snapshot that an operator has restored. It lacks what the founding record says. */
    private Optional<Slot> restored = Optional.empty();

    private boolean busy;
    private Optional<Long> failedAt = Optional.empty();
    private Optional<Kept> kept = Optional.empty();
    private Optional<SnapshotDownload> arrival = Optional.empty();
    private boolean isOwnUnstored;
    private boolean loading;
    private Optional<StateDigest> difference = Optional.empty();
    private boolean isMarked;
    private Optional<Offer> offer = Optional.empty();
    private Optional<Long> repairedAt = Optional.empty();

    /** When the disk last had no room for a peer's snapshot; empty if this node does not wait for room. */
    private Optional<Long> noRoomAt = Optional.empty();

    /** A peer's snapshot that waits for room. */
    private Optional<Snapshot> unstored = Optional.empty();

    /** @param digested gets the digests of this node's state, on the loop */
    public SnapshotService(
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
        room = new LedgerRoom(consensus, settings.limits().ledger());
        heartbeat = settings.heartbeat().toNanos();
        sender = new SnapshotSender(ports.transport(), consensus, room, heartbeat);
    }

    /** Returns the snapshot with which the journal begins; empty if there is none. */
    public Optional<SnapshotContents> restore() {
        var contents = ports.journal().snapshot().map(this::read);
        contents.ifPresent(remembered -> {
            last = remembered.through();
            isMarked = remembered.difference().isPresent();
            restored = Optional.of(last).filter(slot -> !remembered.foundation().latest().hasDisks());
        });
        return contents;
    }

    /** The room for decrees that no snapshot has replaced yet. */
    public LedgerRoom room() {
        return room;
    }

    private SnapshotContents read(Snapshot snapshot) {
        return SnapshotCodec.decode(snapshot.bytes(), settings.level());
    }

    /** The last slot of the newest snapshot, or the last one that the founding has skipped since. */
    public Slot last() {
        return last.isBelow(consensus.truncated()) ? consensus.truncated() : last;
    }

    // ---- taking

    /** Takes a snapshot if one is overdue. {@code known} is the last slot that a peer says it knows. */
    public void heartbeatDue(long now, Function<NodeId, Slot> known) {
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
        endNeedlessWaitForRoom();
        unstored.filter(snapshot -> !waitsForRoom(now)).ifPresent(this::store);
        sender.heartbeatDue(now, known);
    }

    private boolean mayTake(long now) {
        long pause = (room.isLarge() ? HEARTBEATS_IN_NEED : HEARTBEATS_WITHOUT_ROOM) * heartbeat;
        boolean hasFailed = failedAt.filter(at -> now - at < pause).isPresent();
        return consensus.votingRight().hasLevel() && !busy && !loading && arrival.isEmpty() && !hasFailed;
    }

    /** Whether the last snapshot is so many slots old, or room is needed. */
    private boolean isDue(long slots) {
        long since = consensus.delivery().last().number() - last().number();
        // A learner would have to begin again with the next snapshot.
        boolean isTeaching = sender.neededAfter().isPresent();
        return (since >= slots || room.needsSnapshot(last()))
                && (!isTeaching || room.isTight() || since >= SLOTS_FOR_A_LEARNER * slots);
    }

    /**
     * Call this after each delivered decree. At some slots, all nodes take a digest of their state, so that they can
     * compare them. Then is also the best time for a snapshot: another thread reads the state anyway.
     */
    public void delivered(Slot slot) {
        if (!isCompared(slot)) {
            return;
        }
        long now = ports.clock().nanos();
        boolean takes = isDue(settings.limits().ledger().slots() / 2) && mayTake(now);
        if (takes) {
            take(now);
        }
        if (!takes || !isPersistent()) {
            encoder.digest(checksum -> digested.accept(new StateDigest(slot, checksum)));
        }
    }

    private boolean isPersistent() {
        return ports.journal().isPersistent();
    }

    private boolean isCompared(Slot slot) {
        return slot.number() % settings.limits().ledger().slots() == 0;
    }

    private void take(long now) {
        busy = true;
        // Two large snapshots in memory could be too many. The learner asks for the new one.
        sender.forgetIfAtLeast(settings.limits().ledger().bytes() / 2);
        failedAt = Optional.of(now); // cleared after success
        var mark = difference;
        Consumer<Optional<Slot>> stored = through -> {
            kept = through.map(slot -> new Kept(slot, Optional.empty(), mark.isPresent()));
            busy = kept.isPresent();
            isOwnUnstored = kept.isEmpty();
        };
        if (!isPersistent()) {
            stored.accept(Optional.of(consensus.delivery().last()));
        } else if (needsMark()) { // a mark must not wait for other decrees. The right state replaces this snapshot soon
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

    public boolean willCompact() {
        return kept.isPresent();
    }

    /**
     * Compacts the journal to a stored snapshot. Call this at the end of a turn, when no sync is running.
     *
     * @param learned the last slots that the readers of this node have learned
     * @return the snapshot of a peer that replaces this node's state; empty if there is none
     */
    public Optional<SnapshotContents> endTurn(Supplier<Stream<Slot>> learned) {
        sender.endTurn();
        if (kept.isEmpty() || consensus.isDiskFull() || consensus.delivery().isHeldUp()
                || waitsForRoom(ports.clock().nanos())) {
            return Optional.empty();
        }
        var stored = kept.get();
        kept = Optional.empty();
        noRoomAt = Optional.empty();
        busy = false;
        if (stored.toInstall().isEmpty()) {
            var truncated = room.truncatable(stored.through(), sender.neededAfter(), learned.get());
            if (consensus.compactTo(stored.through(), truncated)) {
                last = stored.through();
                isMarked = stored.isMarked();
                failedAt = Optional.empty();
            }
            return Optional.empty();
        }
        if (!consensus.install(stored.toInstall().get().foundation())) {
            if (stored.through().isAbove(consensus.chosenThrough()) && !consensus.isPresiding()) {
                waitForRoom(); // for the journal's next segment
                kept = Optional.of(stored);
                return Optional.empty();
            }
            return difference.isPresent() ? repaired(stored.toInstall().get()) : Optional.empty();
        }
        last = stored.through();
        isMarked = false;
        return stored.toInstall();
    }

    /** Whether this node needs a snapshot to go on, a peer's or its own, and its disk has no room for that. */
    public boolean lacksRoom() {
        boolean waits = consensus.isDiskFull()
                && kept.filter(stored -> stored.toInstall().isPresent() && isNeeded(stored.through())).isPresent();
        return waits || noRoomAt.isPresent() || ((consensus.isDiskFull() || isOwnUnstored) && room.isFull());
    }

    /** Whether clients must wait, because the disk has no room for the snapshot that would shorten the ledger. */
    public boolean isLedgerStuck() {
        return isOwnUnstored && room.isStuck();
    }

    private void waitForRoom() {
        noRoomAt = Optional.of(ports.clock().nanos());
        busy = true;
    }

    /** Another node may have sent the decrees meanwhile. Then this node needs no room for a snapshot. */
    private void endNeedlessWaitForRoom() {
        if (unstored.filter(snapshot -> !isNeeded(snapshot.through())).isPresent()) {
            dropUnstored();
        } else if (kept.filter(stored -> !isNeeded(stored.through())).isPresent()) {
            noRoomAt = Optional.empty();
        }
    }

    private void dropUnstored() {
        unstored = Optional.empty();
        noRoomAt = Optional.empty();
        busy = false;
    }

    private boolean waitsForRoom(long now) {
        return noRoomAt.filter(at -> now - at < HEARTBEATS_WITHOUT_ROOM * heartbeat).isPresent();
    }

    // ---- replacing a wrong state

    /**
     * Sets the digest that showed that this node's state is not that of the majority. It then needs another state, but
     * no other ledger.
     */
    public void setDifference(Optional<StateDigest> shown) {
        difference = shown;
        shown.ifPresent(wrong -> sender.forget());
    }

    /** Whether the snapshot in use must be stored again with a mark, so that the node knows it after a restart. */
    private boolean needsMark() {
        boolean isFollowed = last.isAbove(Slot.ZERO) && last.equals(last()); // by the ledger, without skipped slots
        return difference.isPresent() && !isMarked && isFollowed && isPersistent();
    }

    /** Sends the right state to a node whose state is wrong, from time to time until it has one. */
    public void repair(NodeId peer, long now) {
        boolean isDue = repairedAt.filter(at -> now - at < HEARTBEATS_TO_REPAIR * heartbeat).isEmpty();
        if (isDue && !sender.isSending() && !busy && !loading) {
            repairedAt = Optional.of(now);
            sender.forget();
            shipNew(peer); // so that the peer still has all decrees after it
        } else if (!isDue && !loading && !sender.wasOffered(peer)) {
            sender.offer(peer, now); // many observers may need it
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
        if (!consensus.compactTo(through, room.truncatable(through, sender.neededAfter(), Stream.empty()))) {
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

    // ---- sending

    /** Sends the first part of a snapshot to a peer that asked for truncated decrees. */
    public void outOfReach(NodeId peer, long now) {
        // Until a presidency has opened, the founding that this node knows may be one that no majority adopts.
        if (difference.isPresent() || consensus.delivery().opened().equals(Ballot.ZERO)) {
            return; // this node waits for another state or for the founding, and the peer asks again
        }
        // While it is busy, two snapshots in memory would be too many; the peer asks again.
        if (!sender.offer(peer, now) && !loading && !busy) {
            loading = true;
            background.run(() -> ports.journal().snapshot(), loaded -> {
                loading = false;
                loaded.filter(snapshot -> isPersistent() && !restored.equals(Optional.of(snapshot.through())))
                        .ifPresentOrElse(snapshot -> sender.offer(peer, snapshot, now), () -> shipNew(peer));
            });
        }
    }

    /** Makes a snapshot only for this peer. Delivers nothing meanwhile, or a voter could be past it when it arrives. */
    private void shipNew(NodeId peer) {
        if (consensus.delivery().last().isAbove(Slot.ZERO)) {
            loading = true;
            encoder.snapshotInOnePause(consensus.metadata(), difference, snapshot -> {
                loading = false;
                sender.offer(peer, snapshot, ports.clock().nanos());
            });
        }
    }

    public void onAskPart(NodeId from, AskPart ask, long now) {
        sender.onAskPart(from, ask, now);
    }

    // ---- fetching

    public void onPart(NodeId from, Part part, long now) {
        if (consensus.isPresiding() || !isNeeded(part.through())) {
            return;
        }
        if (unstored.filter(waiting -> part.size() < waiting.bytes().length * 3L / 4).isPresent()) {
            dropUnstored(); // the state has shrunk, so the disk may have room for this one
        }
        if (busy || needsMark()) {
            offer = Optional.of(new Offer(from, part.through()));
            return;
        }
        // The president keeps decrees for a member, and slows down clients, by the progress that it sees.
        boolean isPreferred = consensus.configuration().isMember(settings.self())
                && consensus.presidency().filter(ballot -> ballot.node().equals(from)).isPresent();
        arrival = arrival.filter(coming -> !coming.isReplacedBy(from, part, isPreferred));
        if (arrival.isEmpty()) {
            arrival = SnapshotDownload.begin(from, part, HEARTBEATS_TO_REPEAT * heartbeat, now);
        }
        arrival.filter(coming -> coming.from().equals(from) && coming.take(part, now)).ifPresent(coming -> {
            if (coming.isWhole()) {
                arrival = Optional.empty();
                store(coming.snapshot());
            } else {
                ask(coming, now);
            }
        });
    }

    private void ask(SnapshotDownload coming, long now) {
        coming.ask(now).forEach(request -> ports.transport().send(coming.from(), request));
    }

    /** The peer whose snapshot this node is fetching; empty if it fetches none. */
    public Optional<NodeId> downloadsFrom() {
        return arrival.map(SnapshotDownload::from);
    }

    public void onConnectionLost(NodeId peer) {
        sender.onConnectionLost(peer);
        arrival = arrival.filter(coming -> !coming.from().equals(peer));
    }

    private void pursue(SnapshotDownload coming, long now) {
        long silent = coming.silentFor(now);
        if (silent > HEARTBEATS_TO_GIVE_UP * heartbeat || !isNeeded(coming.through())) {
            arrival = Optional.empty();
        } else if (coming.mustRepeat(now)) {
            ask(coming, now);
        }
    }

    /** Keeps the snapshot in memory while the disk has no room: another download would not help. */
    private void store(Snapshot snapshot) {
        unstored = Optional.empty();
        busy = true;
        background.run(
                () -> usable(snapshot).map(read -> new Received(read, ports.journal().storeSnapshot(snapshot))),
                received -> afterStoring(snapshot, received));
    }

    private void afterStoring(Snapshot snapshot, Optional<Received> received) {
        if (received.isPresent() && !received.get().isStored() && isNeeded(snapshot.through())) {
            unstored = Optional.of(snapshot);
            waitForRoom();
        } else {
            noRoomAt = Optional.empty();
            kept = received.filter(Received::isStored)
                    .map(whole -> new Kept(snapshot.through(), Optional.of(whole.contents()), false));
            busy = kept.isPresent();
        }
    }

    /** Empty if the snapshot is damaged, or needs a newer release. The node will then ask for another. */
    private Optional<SnapshotContents> usable(Snapshot snapshot) {
        try {
            var contents = read(snapshot);
            int needed = contents.foundation().latest().level();
            if (needed > settings.level()) {
                loop.accept(() -> consensus.levelNeeded(needed));
                return Optional.empty();
            }
            return Optional.of(contents);
        } catch (IllegalArgumentException notWhole) {
            return Optional.empty();
        }
    }
}
