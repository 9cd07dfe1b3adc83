package dev.synod.node.consensus;

import dev.synod.node.metrics.NodeCounters;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.PeerMessage.Consensus;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Decree;
import dev.synod.paxos.Effect;
import dev.synod.paxos.Effect.BallotConfirmed;
import dev.synod.paxos.Effect.Deliver;
import dev.synod.paxos.Effect.Founded;
import dev.synod.paxos.Effect.OutOfReach;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Effect.PresidentHeard;
import dev.synod.paxos.Effect.Send;
import dev.synod.paxos.Effect.SendEarly;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.Message;
import dev.synod.paxos.Message.OfDisks;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.PaxosNode;
import dev.synod.paxos.Slot;
import dev.synod.paxos.SnapshotMetadata;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Connects {@link PaxosNode} with the journal, the transport and the clock. Passes inputs and time to it, and carries
 * out its effects in the safe order. {@link JournalWriter} ensures invariant PERSIST_FIRST.
 */
public final class ConsensusDriver {

    /** Receives the results of Paxos. */
    public interface Listener {

        /** The ledger has skipped to its first slot. Called before any decree, unless a snapshot covers that. */
        void began(Slot first);

        /** A decree was chosen. Called in slot order, without gaps, once for each slot. */
        void chosen(Slot slot, Decree decree);

        /** A quorum has confirmed this president's ballot after heartbeat {@code beat} was sent. */
        void confirmed(long beat);

        /** This node no longer presides. */
        void steppedDown();

        /** A peer asked for decrees that are truncated here, so it needs a snapshot. */
        void outOfReach(NodeId peer);
    }

    /** How many patience times old an observer's news of the president may be. Others do not pass it on at once. */
    private static final long OBSERVERS_PATIENCES = 4;

    /** The silence that is reported before any president was heard, in patience times. */
    private static final long LONG_AGO = 100;

    /** If the connection to the president is lost, the node probes within a heartbeat interval divided by this. */
    private static final int SUSPICION_DIVISOR = 4;

    private final NodePorts ports;
    private final NodeId self;
    private final long heartbeat;
    private final Patience patience;
    private final PaxosNode paxos;
    private final Listener listener;
    private final NodeCounters counters;
    private final DiskSpeed speed;
    private final VotingRight right;
    private final JournalWriter writer;
    private final DecreeDelivery delivery;
    private final PromiseCopies copies;
    private boolean settled;
    private Configuration governing;
    private boolean presiding;
    private long now;
    private long confirmedAt;
    private Optional<Long> heardAt = Optional.empty();
    private long patienceEnds;
    private Ballot started = Ballot.ZERO;
    private Optional<Ballot> presided = Optional.empty();

    /** @param wake causes another turn; any thread may call it */
    public ConsensusDriver(
            NodeSettings settings, NodePorts ports, Listener listener, NodeCounters counters, Runnable wake) {
        this.ports = ports;
        this.listener = listener;
        this.counters = counters;
        self = settings.self();
        heartbeat = settings.heartbeat().toNanos();
        var limits = settings.limits();
        paxos = new PaxosNode(self, ports.journal().disk(), limits.inFlight(), limits.messages(), ports.trace());
        right = new VotingRight(self, ports, paxos, settings.level());
        delivery = new DecreeDelivery(listener, right, ports.clock(), counters.commands());
        now = ports.clock().nanos();
        patience = new Patience(settings, ports.random(), now);
        copies = new PromiseCopies(patience);
        speed = new DiskSpeed(patience.usual(), counters, now);
        writer = new JournalWriter(ports, speed, heartbeat, this::synced, wake);
        governing = Configuration.founding(settings.members());
        // A single node need not wait. With peers, there may already be a president.
        patienceEnds = settings.members().size() == 1 ? now : patience.after(now + heartbeat);
    }

    /** Restores the node from its snapshot and journal, and delivers the decrees that are known to be chosen. */
    public void restore(Optional<SnapshotMetadata> snapshot, Configuration initial) {
        snapshot.ifPresent(metadata -> {
            paxos.restore(metadata);
            delivery.skipTo(metadata);
        });
        ports.journal().replay(right::restore);
        right.record().ifPresent(delivery::begin);
        if (paxos.isFounded()) {
            FeatureLevel.refuseTooOld("the journal of node " + self, paxos.configuration());
        }
        perform(right.begin(initial));
        perform(paxos.finishRestore());
        persistAllThenSpeak();
        counters.ballots().set(0); // restored ballots were opened before this start
    }

    // ---- inputs

    public void received(NodeId from, Message message) {
        boolean mayFollow = !(message instanceof Message.TakeOver) || right.mayPreside();
        if (!mayFollow || (isDiskFull() && message instanceof OfDisks)) {
            return; // the node could not keep what it answers
        }
        perform(message instanceof OfDisks about ? right.received(from, about) : paxos.received(from, message));
    }

    public void onConnectionLost(NodeId peer) {
        boolean presided = paxos.presidency().map(Ballot::node).equals(Optional.of(peer));
        perform(paxos.onPeerLost(peer));
        if (presided && !presiding) {
            patienceEnds = now + ports.random().below(Math.max(1, heartbeat / SUSPICION_DIVISOR));
        }
    }

    public void propose(List<Decree> decrees) {
        perform(paxos.propose(decrees));
    }

    /** Sends a heartbeat to have the ballot confirmed. {@code sent} gets its number before any answer can arrive. */
    public void confirmBallot(LongConsumer sent) {
        var effects = paxos.confirmBallot();
        sent.accept(paxos.beat());
        perform(effects);
    }

    /** Call this once per heartbeat interval. If a heartbeat is sent, {@code sent} gets its number. */
    public void heartbeatDue(Optional<NodeId> relay, LongConsumer sent) {
        perform(right.heartbeatDue());
        var effects = paxos.onHeartbeatDue(relay);
        if (presiding) {
            sent.accept(paxos.beat());
        }
        perform(effects);
        if (presiding && now - confirmedAt > patience.forQuorum(now)) {
            perform(paxos.onQuorumSilent());
        }
    }

    public void levelNeeded(int level) {
        right.levelNeeded(level);
        noticeRole();
    }

    public AdminDecision found(Set<NodeId> without) {
        return right.found(without, this::perform);
    }

    public void handOver(Optional<NodeId> to) {
        perform(paxos.handOver(to));
    }

    /** Opens a higher ballot than that in which this node presides. */
    public void openAgain() {
        perform(paxos.openAgain());
    }

    /** Handles news about the president from a source. A voter heard the president {@code age} nanoseconds ago. */
    public void observePresidency(Optional<Ballot> presidency, long age) {
        if (presidency.map(Ballot::node).equals(Optional.of(self))) {
            return; // the source does not know yet that this node no longer presides
        }
        perform(paxos.observePresidency(presidency));
        if (presidency.isPresent() && !paxos.isVoter()) {
            heardAt = Optional.of(now - age);
        }
    }

    /** Nanoseconds since this node heard of the president; on the president, since a quorum confirmed it. */
    public long silence() {
        return Math.max(0, now - (presiding ? confirmedAt : heardAt.orElse(now - LONG_AGO * patience.usual())));
    }

    /** Sends chosen decrees from {@code first} on to a reader. Returns the slot to continue with. */
    public Slot sendChosen(NodeId reader, Slot first) {
        perform(paxos.sendChosen(reader, first));
        return paxos.nextToSend();
    }

    // ---- snapshots

    /**
     * Compacts a persistent journal to a stored snapshot, and forgets the decrees up to {@code truncated}. Call this
     * only at the end of a turn. Returns false if the disk is full.
     */
    public boolean compactTo(Slot through, Slot truncated) {
        boolean isCompacted = !ports.journal().isPersistent() || compactTo(through);
        if (isCompacted) {
            paxos.truncate(through, truncated);
        }
        return isCompacted;
    }

    private boolean compactTo(Slot through) {
        return writer.compactTo(through, paxos.recordsAbove(through));
    }

    /**
     * Installs a stored snapshot in place of the ledger. Call this only at the end of a turn. Returns false if this
     * node already knows the ledger that far, or presides, or the disk is full.
     */
    public boolean install(SnapshotMetadata metadata) {
        if (!metadata.through().isAbove(paxos.chosenThrough()) || presiding || !compactTo(metadata.through())) {
            return false;
        }
        delivery.skipTo(metadata);
        perform(paxos.install(metadata));
        right.check();
        return true;
    }

    // ---- time

    public void beginTurn(long now) {
        this.now = now;
    }

    public void checkPatience() {
        if (presiding || patienceEnds - now > 0) {
            return;
        }
        patienceEnds = patience.after(now + patience.forDisk(now) - patience.usual() / 2);
        if (!isDiskFull() && right.mayPreside()) {
            perform(paxos.onPatienceOver());
        } else if (paxos.isVoter()) {
            // While it follows this president, it keeps the other voters from electing a new one.
            paxos.presidency().ifPresent(silent -> perform(paxos.onPeerLost(silent.node())));
        }
    }

    public long dueNanos(long atLatest) {
        return !presiding && patienceEnds - atLatest < 0 ? patienceEnds : atLatest;
    }

    // ---- effects

    /** Sends early messages at once and appends records. All other effects wait until the records are durable. */
    private void perform(List<Effect> effects) {
        for (var effect : effects) {
            switch (effect) {
                case SendEarly early -> ports.transport().send(early.to(), new Consensus(early.message()));
                case Persist written -> {
                    writer.append(written);
                    patience.appended(written, now);
                    if (written instanceof Founded founded) {
                        delivery.begin(founded);
                    }
                }
                case Send send -> writer.hold(send);
                case Deliver deliver -> delivery.add(deliver);
                case OutOfReach reader -> listener.outOfReach(reader.peer());
                case BallotConfirmed confirmed -> {
                    ports.journal().checkOwnership(); // the quorum includes this node
                    confirmedAt = now;
                    listener.confirmed(confirmed.beat());
                }
                case PresidentHeard heard -> {
                    heardAt = heard.ballot().node().equals(self) ? heardAt : Optional.of(now);
                    patienceEnds = patience.after(now + patience.current(now));
                }
            }
        }
        noticeRole();
    }

    private void noticeRole() {
        var highest = paxos.highestBallot();
        patience.noteBallots(highest, delivery.opened());
        if (highest.node().equals(self) && !highest.equals(started)) {
            started = highest;
            counters.ballots().add(1);
        }
        if (paxos.isPresiding() != presiding) {
            presiding = !presiding;
            confirmedAt = now;
            if (!presiding) {
                patienceEnds = patience.after(now + patience.usual());
                right.check();
                listener.steppedDown();
            }
        }
    }

    /** The voters but this node. */
    public Stream<NodeId> otherVoters() {
        return configuration().voters().nodes().stream().filter(voter -> !voter.equals(self));
    }

    /**
     * Makes all new records durable with one sync, and only then sends the messages (invariant PERSIST_FIRST). Handles
     * messages to itself at once, and repeats all this until nothing is left but a sync in the journal's thread.
     */
    public void persistThenSpeak() {
        persistThenSpeak(noticeConfiguration());
    }

    /** As {@link #persistThenSpeak()}, but also waits for a sync in the journal's thread. */
    public void persistAllThenSpeak() {
        noticeConfiguration();
        persistThenSpeak(true);
    }

    private void persistThenSpeak(boolean waits) {
        while (writer.isDue(waits) || delivery.isDue()) {
            boolean hadRoom = !writer.isDiskFull();
            boolean hasRoom = writer.persist(waits);
            if (hasRoom != hadRoom) {
                perform(paxos.onQuorumSilent()); // a president that cannot vote must step down
                right.setRoom(hasRoom);
            }
            if (!hasRoom) {
                writer.dropMessages(); // as if they were lost: a disk can stay full for days
                delivery.deliver(); // what is chosen is so whether this node stores it or not
                return; // the next turn tries again
            }
            send(writer.takeSendable());
            delivery.deliver();
            noticeRole();
        }
    }

    /** Delivers chosen decrees instead of {@link #persistThenSpeak()}, if its sync can wait a turn. See decision 16. */
    public boolean deliverBeforeSync() {
        boolean isEarly = delivery.isDue() && !hasConfigurationChanged() && writer.postponeSync();
        if (isEarly) {
            delivery.deliver();
        }
        return isEarly;
    }

    private void synced(long nanos) {
        speed.synced(now, nanos);
        patience.ownSyncsTake(speed.sustainedSync(), now);
    }

    private void send(List<Send> messages) {
        for (var send : messages) {
            if (!send.to().equals(self) && copies.admits(send.message(), now)) {
                ports.transport().send(send.to(), new Consensus(send.message()));
            }
        }
        for (var send : messages) {
            if (send.to().equals(self)) {
                perform(paxos.received(self, send.message()));
            }
        }
    }

    /** Tells peers which decrees this turn has chosen. */
    public void endTurn() {
        perform(paxos.endTurn());
        count();
        if (noticeConfiguration()) {
            persistAllThenSpeak();
        }
    }

    /** Whether a change has begun or ended. The journal must know it before any peer: removed members may stop soon. */
    private boolean noticeConfiguration() {
        if (!hasConfigurationChanged()) {
            return false;
        }
        settled = paxos.isSettled();
        governing = paxos.governing();
        perform(paxos.endTurn());
        right.check();
        writer.bindAll();
        return true;
    }

    private boolean hasConfigurationChanged() {
        return settled != paxos.isSettled() || !governing.equals(paxos.governing());
    }

    private void count() {
        speed.endTurn(now);
        var presidency = paxos.presidency();
        if (presidency.isPresent() && !presidency.equals(presided)) {
            counters.presidencies().add(presided.isPresent() ? 1 : 0); // the first one is no change
            presided = presidency;
        }
    }

    // ---- status

    public boolean isPresiding() {
        return presiding;
    }

    public Optional<Ballot> presidency() {
        return paxos.presidency();
    }

    /** In how many slots this node may propose clients' decrees now; 0 if it does not preside. */
    public int freeSlots() {
        return isDiskFull() ? 0 : paxos.freeSlots();
    }

    public boolean hasRoom() {
        return paxos.hasRoom();
    }

    public Patience patience() {
        return patience;
    }

    public boolean isDiskFull() {
        return writer.isDiskFull();
    }

    public DiskSpeed speed() {
        return speed;
    }

    public VotingRight votingRight() {
        return right;
    }

    /** Whether this node votes in a slot that is not chosen yet, as far as its ledger says. */
    public boolean isVoter() {
        return paxos.isVoter();
    }

    /** Whether this node is the only voter. */
    public boolean isAlone() {
        return configuration().voters().nodes().equals(List.of(self));
    }

    public Configuration configuration() {
        return paxos.configuration();
    }

    /** Returns the last configuration chosen up to {@code through}, which must not be below {@link #truncated}. */
    public Configuration configuration(Slot through) {
        return paxos.configuration(through);
    }

    /** The feature level in force at {@code slot}. */
    public int level(Slot slot) {
        return paxos.level(slot);
    }

    /** The configuration that governs the next slot. It is not the latest one while a change is in progress. */
    public Configuration governing() {
        return paxos.governing();
    }

    public boolean isSettled() {
        return paxos.isSettledAmongVoters();
    }

    /** Returns the metadata of a snapshot of all that is delivered. */
    public SnapshotMetadata metadata() {
        return paxos.metadata(delivery.last(), delivery.opened());
    }

    public DecreeDelivery delivery() {
        return delivery;
    }

    /** The last truncated slot; {@link Slot#ZERO} if none is. */
    public Slot truncated() {
        return paxos.truncated();
    }

    public long ledgerBytes(Slot through) {
        return paxos.ledgerBytes(through);
    }

    /** Returns the decrees from {@code first} to the last delivered one. Any thread may read the list. */
    public List<Decree> ledger(Slot first) {
        return paxos.ledger(first).subList(0, (int) (delivery.last().number() - first.before().number()));
    }

    public Slot chosenThrough() {
        return paxos.chosenThrough();
    }

    public Slot chosenThrough(NodeId peer) {
        return paxos.chosenThrough(peer);
    }

    public Ballot highestBallot() {
        return paxos.highestBallot();
    }

    public NodeStatus.Role role() {
        return NodeStatus.Role.of(paxos);
    }

    /** Whether this node recently heard a president, or a quorum confirmed this node as president. */
    public boolean isConnected() {
        return isConnected(paxos.isVoter() ? patience.usual() : OBSERVERS_PATIENCES * patience.usual());
    }

    public boolean isConnected(long nanos) {
        return (presiding ? Optional.of(confirmedAt) : heardAt).filter(at -> now - at <= nanos).isPresent();
    }
}
