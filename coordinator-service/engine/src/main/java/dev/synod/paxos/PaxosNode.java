package dev.synod.paxos;

import dev.synod.paxos.Effect.AnsweredFounding;
import dev.synod.paxos.Effect.Founded;
import dev.synod.paxos.Effect.KnownChosen;
import dev.synod.paxos.Effect.Learned;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Effect.PresidentHeard;
import dev.synod.paxos.Effect.Promised;
import dev.synod.paxos.Effect.Voted;
import dev.synod.paxos.Message.Accept;
import dev.synod.paxos.Message.Accepted;
import dev.synod.paxos.Message.CatchUp;
import dev.synod.paxos.Message.Chosen;
import dev.synod.paxos.Message.ChosenThrough;
import dev.synod.paxos.Message.Confirmed;
import dev.synod.paxos.Message.Heartbeat;
import dev.synod.paxos.Message.Prepare;
import dev.synod.paxos.Message.Probe;
import dev.synod.paxos.Message.Promise;
import dev.synod.paxos.Message.Refused;
import dev.synod.paxos.Message.TakeOver;
import dev.synod.paxos.Message.Unwilling;
import dev.synod.paxos.Message.Willing;
import dev.synod.paxos.TraceListener.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The Paxos algorithm of one node: acceptor, learner and proposer together. Each method is one step. It takes an input
 * and returns the effects that the caller must carry out, in order. Time is an input too ({@link #onPatienceOver},
 * {@link #onHeartbeatDue}), so the same inputs always give the same effects.
 *
 * <p>Source: Lamport, Paxos Made Simple (2001), section 3. Spec: {@code MultiPaxos.tla}; each action there names the
 * method that does it here.
 */
public final class PaxosNode {

    private final Effects effects = new Effects();
    private final DiskId disk;
    private final TraceListener trace;
    private final Acceptor acceptor;
    private final Configurations configurations;
    private final Learner learner;
    private final Proposer proposer;
    private final ReplayedVotes replayed = new ReplayedVotes();
    private Slot nextToSend = Slot.ZERO;
    private Optional<Founded> founded = Optional.empty();
    private boolean votingDisabled;

    /**
     * Creates a node with an empty ledger that reports each step to {@code trace}.
     *
     * @param alpha how many slots beyond the known ledger a president may propose in. Must be the same on all nodes and
     *     never change
     */
    public PaxosNode(NodeId self, DiskId disk, int alpha, MessageLimits limits, TraceListener trace) {
        this.disk = disk;
        var voter = new Voter(self, disk);
        this.trace = trace;
        configurations = new Configurations(alpha);
        acceptor = new Acceptor(voter, limits, effects, trace);
        learner = new Learner(limits, effects, acceptor, configurations, trace);
        var environment = new Proposer.Environment(voter, limits, effects, trace);
        proposer = new Proposer(environment, acceptor, learner, configurations);
    }

    /**
     * Makes this node a learner only, whatever the configuration says. For a node whose journal does not survive a
     * restart, or whose disk is not the one that the cluster knows: it has forgotten promises, which breaks invariant
     * P1A. To the other nodes it looks like a voter that is down.
     */
    public void disableVoting() {
        votingDisabled = true;
        proposer.disableVoting();
    }

    /** Ends what {@link #disableVoting} has begun. */
    public void enableVoting() {
        votingDisabled = false;
        proposer.enableVoting();
    }

    // ---- restore and snapshots

    /** Restores the metadata of the journal's snapshot. Call this before any record is restored. */
    public void restore(SnapshotMetadata metadata) {
        learner.install(metadata);
    }

    /** Restores one record of the journal. Call this for all records, in the order in which they were written. */
    public void restore(Persist written) {
        switch (written) {
            case Founded record -> beginLedger(record);
            case AnsweredFounding answered -> {} // Founding restores it
            case Promised promised -> acceptor.restore(promised);
            case Voted voted -> {
                acceptor.restore(voted);
                replayed.note(voted.first(), voted.decrees());
            }
            case Learned learned -> replayed.note(learned.first(), learned.decrees());
            case KnownChosen known -> learner.restore(known, replayed.through(known.through()));
        }
        proposer.observeBallot(acceptor.promised());
    }

    /** Begins the ledger with the founding record, and stores it. */
    public List<Effect> found(Founded record) {
        beginLedger(record);
        effects.persist(record);
        return effects.taken();
    }

    private void beginLedger(Founded record) {
        founded = Optional.of(record);
        configurations.found(record);
        learner.skipTo(record.first().before());
    }

    /**
     * Ends the restore on a node that has not adopted the founding record. If the journal was empty, the node contacts
     * these nodes first, and learns the real configuration from a snapshot or from that record.
     */
    public void assumeContacts(Configuration contacts) {
        if (!configurations.isFounded()) {
            configurations.suppose(contacts);
        }
    }

    /** Ends the restore: delivers the restored chosen decrees to the state machine. Call this last. */
    public List<Effect> finishRestore() {
        replayed.clear();
        trace.onEvent(new TraceEvent.Restart(
                acceptor.promised(), chosenThrough(), truncated(), acceptor.votes(chosenThrough())));
        learner.deliverFrom(learner.truncated().next());
        return effects.taken();
    }

    /** Installs a snapshot in place of the ledger that it covers, unless this node knows as much, or presides. */
    public List<Effect> install(SnapshotMetadata metadata) {
        if (metadata.through().isAbove(chosenThrough()) && !isPresiding()) {
            learner.install(metadata);
            trace.onEvent(new TraceEvent.Install(metadata.through()));
            proposer.presideIfReady();
        }
        return effects.taken();
    }

    /**
     * Forgets the decrees up to {@code through}, after the journal was compacted to a snapshot. {@code through} may be
     * below {@code snapshot}, so that peers can still ask for the latest decrees.
     */
    public void truncate(Slot snapshot, Slot through) {
        trace.onEvent(new TraceEvent.Truncate(snapshot));
        learner.truncate(through);
    }

    /** Returns the records that the journal must keep in addition to a snapshot up to {@code through}. */
    public List<Persist> recordsAbove(Slot through) {
        var records = new ArrayList<Persist>(founded.stream().toList());
        records.addAll(acceptor.recordsAbove(through));
        records.addAll(learner.recordsAbove(through));
        return records;
    }

    /** Returns the last configuration chosen up to {@code through}, which must not be below {@link #truncated}. */
    public Configuration configuration(Slot through) {
        return configurations.at(through.plus(configurations.alpha()));
    }

    /** Returns the metadata of a snapshot through this slot. {@code opened} is the last ballot that opened by then. */
    public SnapshotMetadata metadata(Slot through, Ballot opened) {
        return new SnapshotMetadata(through, opened, configurations.toldThrough(through));
    }

    /** Returns the chosen decrees from {@code first} on, which must not be truncated. Any thread may read the list. */
    public List<Decree> ledger(Slot first) {
        return learner.decreesFrom(first);
    }

    // ---- status

    public Slot chosenThrough() {
        return learner.chosenThrough();
    }

    /** The last truncated slot; {@link Slot#ZERO} if none is. */
    public Slot truncated() {
        return learner.truncated();
    }

    /** Returns about how many bytes the known decrees after {@code through} take, which must not be truncated. */
    public long ledgerBytes(Slot through) {
        return learner.bytesAfter(through);
    }

    /** The latest configuration that this node knows. It must know one. */
    public Configuration configuration() {
        return configurations.latest();
    }

    public KnownDisks knownDisks() {
        return configurations.disks();
    }

    /** The configuration whose voters decide the next slot. */
    public Configuration governing() {
        return configurations.at(chosenThrough().next());
    }

    /** The feature level in force at {@code slot}, which must not be truncated. */
    public int level(Slot slot) {
        return configurations.at(slot).level();
    }

    /** Whether this node knows a real configuration, and not only whom to contact. */
    public boolean isFounded() {
        return configurations.isFounded();
    }

    /** Whether the latest configuration already governs the next slot, so that no change is in progress. */
    public boolean isSettled() {
        return !configurations.latestFrom().isAbove(chosenThrough().next());
    }

    /**
     * As {@link #isSettled}. If this node presides, a quorum of the new voters must also know the ledger up to that
     * change. Only then may a removed node be stopped: before, its vote may be needed to find out which decrees are
     * chosen.
     */
    public boolean isSettledAmongVoters() {
        return isSettled()
                && (!(proposer.role() instanceof Presiding presiding)
                        || presiding.isKnown(configurations.latestFrom().before()));
    }

    /** Whether this node votes in a slot that is not chosen yet, as far as its ledger says. */
    public boolean isVoter() {
        return proposer.isVoter();
    }

    /** The ballot of the president that this node hears; empty if it hears none. */
    public Optional<Ballot> presidency() {
        return proposer.role().presidency();
    }

    public boolean isPresiding() {
        return proposer.role() instanceof Presiding;
    }

    public boolean isPreparing() {
        return proposer.role() instanceof Preparing;
    }

    public boolean isProbing() {
        return proposer.role() instanceof Probing;
    }

    /** The highest ballot that this node has promised or heard of. */
    public Ballot highestBallot() {
        return proposer.highestBallot();
    }

    /** What this node would answer to a heartbeat of the president that it hears; empty if it would not confirm it. */
    public Optional<Confirmed> confirmation() {
        return presidency()
                .filter(ballot -> !votingDisabled && !isPresiding() && !ballot.isBelow(acceptor.promised()))
                .map(ballot -> new Confirmed(disk, ballot, 0, chosenThrough()));
    }

    /** Whether this node presides, and the confirmation of this one peer completes a quorum. */
    public boolean isConfirmedBy(NodeId peer, Confirmed confirmed) {
        return proposer.isConfirmedBy(peer, confirmed);
    }

    /** In how many slots this node may propose clients' decrees now; 0 if it does not preside. */
    public int freeSlots() {
        return proposer.freeSlots();
    }

    /** Whether this node, if it presides, may propose decrees of more than {@link MessageLimits#SMALL} bytes. */
    public boolean hasRoom() {
        return !(proposer.role() instanceof Presiding presiding) || presiding.hasRoom();
    }

    /** The last slot up to which a peer said it knows the ledger; {@link Slot#ZERO} if this node does not preside. */
    public Slot chosenThrough(NodeId peer) {
        return proposer.role() instanceof Presiding presiding ? presiding.chosenThrough(peer) : Slot.ZERO;
    }

    /** How much this node's disk remembers once the records of this step are durable. */
    Message.Remembered remembered() {
        return new Message.Remembered(disk, acceptor.promised(), acceptor.voted());
    }

    /** As {@link #remembered}, but votes in slots that are known to be chosen need not be found again. */
    Message.Remembered found() {
        var through = acceptor.voted().isAbove(chosenThrough()) ? acceptor.voted() : chosenThrough();
        return new Message.Remembered(disk, acceptor.promised(), through);
    }

    /** The ballot in the last chosen {@link Decree.Opened}. */
    Ballot opened() {
        return learner.opened();
    }

    /** Makes a promise durable again that this node's disk has forgotten, and all that was learned before. */
    List<Effect> promiseAgain(Ballot ballot) {
        acceptor.promiseAgain(ballot);
        proposer.observeBallot(ballot);
        return effects.taken();
    }

    // ---- time

    /** Call this if no president was heard for the patience time. The node asks its peers if they hear none either. */
    public List<Effect> onPatienceOver() {
        learner.missing().forget();
        proposer.onPatienceOver();
        return effects.taken();
    }

    /**
     * Call this once per heartbeat interval. Repeats unanswered requests; a president sends its heartbeat. If the
     * president does not hear this node, {@code relay} is a voter that does: it is asked for missed decrees instead.
     */
    public List<Effect> onHeartbeatDue(Optional<NodeId> relay) {
        learner.missing().heartbeatDue(relay);
        proposer.onHeartbeatDue();
        return effects.taken();
    }

    /** Call this if no quorum confirmed this president's ballot for the patience time. The node stops presiding. */
    public List<Effect> onQuorumSilent() {
        proposer.onQuorumSilent();
        return effects.taken();
    }

    /** Call this if a peer is silent, or its connection is lost. If it presided, this node no longer follows it. */
    public List<Effect> onPeerLost(NodeId peer) {
        proposer.onPeerLost(peer);
        return effects.taken();
    }

    // ---- the president's work

    /** Proposes decrees in the next slots. Call this only on a president, with at most {@link #freeSlots} decrees. */
    public List<Effect> propose(List<Decree> decrees) {
        proposer.propose(decrees);
        return effects.taken();
    }

    /**
     * Asks the voters whether this node still presides. If a quorum says yes, {@link Effect.BallotConfirmed} follows
     * with this {@link #beat} or a later one.
     */
    public List<Effect> confirmBallot() {
        proposer.confirmBallot();
        return effects.taken();
    }

    /** The number of the last heartbeat that {@link #confirmBallot} sent; 0 if this node does not preside. */
    public long beat() {
        return proposer.role() instanceof Presiding presiding ? presiding.lastBeat() : 0;
    }

    /**
     * Records in the journal which decrees are chosen. A president also tells its peers, if no other message has told
     * them.
     */
    public List<Effect> endTurn() {
        learner.recordProgress();
        proposer.endTurn();
        return effects.taken();
    }

    /**
     * Asks {@code to}, or else the most advanced voter, to preside. This node presides until that node opens a ballot.
     */
    public List<Effect> handOver(Optional<NodeId> to) {
        proposer.handOver(to);
        return effects.taken();
    }

    /** A president opens a higher ballot, and presides again once a quorum has promised. A removed one steps down. */
    public List<Effect> openAgain() {
        proposer.openAgain();
        return effects.taken();
    }

    // ---- observers

    /** Sends chosen decrees from {@code first} on to a node. {@link #nextToSend} returns the slot to continue with. */
    public List<Effect> sendChosen(NodeId peer, Slot first) {
        nextToSend = learner.sendChosen(peer, first, Slot.ZERO);
        return effects.taken();
    }

    /** The slot after the last one that {@link #sendChosen} sent. */
    public Slot nextToSend() {
        return nextToSend;
    }

    /** Tells a node without a vote who presides. Presidents send heartbeats only to voters. */
    public List<Effect> observePresidency(Optional<Ballot> presidency) {
        if (!isVoter() && presidency.isPresent()) {
            proposer.observeBallot(presidency.get());
            proposer.follow(presidency);
            effects.add(new PresidentHeard(presidency.get()));
        }
        return effects.taken();
    }

    // ---- messages

    public List<Effect> received(NodeId from, Message message) {
        if (votingDisabled && !(message instanceof Chosen) && !(message instanceof CatchUp)) {
            return List.of();
        }
        switch (message) {
            case Probe probe -> onProbe(from, probe);
            case Willing willing -> proposer.onWilling(from, willing);
            case Unwilling unwilling -> proposer.onUnwilling(unwilling);
            case Prepare prepare -> onPrepare(from, prepare);
            case Promise promise -> proposer.onPromise(from, promise);
            case Refused refused -> proposer.onRefused(refused);
            case Accept accept -> onAccept(from, accept);
            case Accepted accepted -> proposer.onAccepted(from, accepted);
            case ChosenThrough news -> learn(from, news.ballot(), news.chosenThrough());
            case Heartbeat heartbeat -> onHeartbeat(from, heartbeat);
            case Confirmed confirmed -> proposer.onConfirmed(from, confirmed);
            case CatchUp request -> learner.onCatchUp(from, request);
            case Chosen chosen -> onChosen(from, chosen);
            case TakeOver request -> proposer.onTakeOver(request);
            case Message.OfDisks other -> {} // Founding and DiskHistory handle these
        }
        return effects.taken();
    }

    private void onProbe(NodeId from, Probe probe) {
        var heard = presidency();
        if (heard.isPresent()) {
            effects.send(from, new Unwilling(probe.ballot(), heard.get()));
        } else {
            effects.send(from, new Willing(probe.ballot(), highestBallot(), chosenThrough()));
        }
    }

    private void onPrepare(NodeId from, Prepare prepare) {
        PaxosInvariant.B1.check(prepare.ballot().node().equals(from), () -> from + " opened " + prepare.ballot());
        if (!prepare.ballot().isBelow(acceptor.promised())) {
            hear(prepare.ballot(), from); // it may preside soon: be unwilling when others probe
        }
        acceptor.onPrepare(from, prepare, chosenThrough());
    }

    private void onAccept(NodeId from, Accept accept) {
        hear(accept.ballot(), from);
        acceptor.onAccept(from, accept, learner);
        learn(from, accept.ballot(), accept.chosenThrough());
    }

    private void onHeartbeat(NodeId from, Heartbeat heartbeat) {
        if (heartbeat.ballot().isBelow(acceptor.promised())) {
            effects.send(from, new Refused(heartbeat.ballot(), acceptor.promised()));
            return;
        }
        hear(heartbeat.ballot(), from);
        learn(from, heartbeat.ballot(), heartbeat.chosenThrough());
        effects.send(from, new Confirmed(disk, heartbeat.ballot(), heartbeat.beat(), chosenThrough()));
    }

    private void learn(NodeId from, Ballot ballot, Slot through) {
        if (!isPresiding()) { // a president counts the votes itself
            learner.chosen(from, ballot, through);
        }
    }

    private void onChosen(NodeId from, Chosen chosen) {
        boolean late = isPresiding(); // answers a request from before this node presided
        if (!late && configurations.isFounded()) { // else the node first needs a snapshot, which has the configuration
            learner.onChosen(from, chosen);
            proposer.presideIfReady();
        }
    }

    /** Handles a message from the president of {@code ballot}, unless this node promised or heard a higher one. */
    private void hear(Ballot ballot, NodeId from) {
        boolean outdated = presidency().filter(ballot::isBelow).isPresent();
        if (outdated || ballot.isBelow(acceptor.promised()) || !ballot.node().equals(from)) {
            return;
        }
        proposer.observeBallot(ballot);
        if (!presidency().equals(Optional.of(ballot))) {
            proposer.follow(Optional.of(ballot));
        }
        effects.add(new PresidentHeard(ballot));
    }
}
