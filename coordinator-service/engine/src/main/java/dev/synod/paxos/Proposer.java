package dev.synod.paxos;

import dev.synod.paxos.Effect.BallotConfirmed;
import dev.synod.paxos.Effect.PresidentHeard;
import dev.synod.paxos.Message.Accepted;
import dev.synod.paxos.Message.ChosenThrough;
import dev.synod.paxos.Message.Confirmed;
import dev.synod.paxos.Message.Prepare;
import dev.synod.paxos.Message.Probe;
import dev.synod.paxos.Message.Promise;
import dev.synod.paxos.Message.Refused;
import dev.synod.paxos.Message.TakeOver;
import dev.synod.paxos.Message.Unwilling;
import dev.synod.paxos.Message.Willing;
import dev.synod.paxos.TraceListener.TraceEvent;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The proposer of one node. Changes its {@link Role}, and proposes decrees while it presides. Source: Paxos Made
 * Simple, sections 2.2, 2.4 and 3. Spec: {@code MultiPaxos.tla}, actions Prepare, Preside, Propose and Choose.
 */
final class Proposer {

    /** The most decrees that one message repeats for a peer that did not accept them in time. */
    private static final int RESENT_AT_ONCE = 256;

    private final NodeId self;
    private final DiskId disk;
    private final MessageLimits limits;
    private final Effects effects;
    private final TraceListener trace;
    private final Acceptor acceptor;
    private final Learner learner;
    private final Configurations configurations;
    private Role role = Following.NOBODY;
    private Ballot highest = Ballot.ZERO;
    private boolean votingDisabled;
    private List<VoterSet> electorates = List.of();
    private Set<NodeId> peers = Set.of();

    Proposer(Environment desk, Acceptor acceptor, Learner learner, Configurations configurations) {
        self = desk.self().node();
        disk = desk.self().disk();
        limits = desk.limits();
        effects = desk.effects();
        trace = desk.witness();
        this.acceptor = acceptor;
        this.learner = learner;
        this.configurations = configurations;
    }

    /** This node and its disk, the sizes of its messages, and the receivers of its effects and of its trace. */
    record Environment(Voter self, MessageLimits limits, Effects effects, TraceListener witness) {}

    private void become(Role next) {
        if (isActive(role) && !isActive(next)) {
            trace.onEvent(new TraceEvent.StepDown());
        }
        role = next;
    }

    private static boolean isActive(Role role) {
        return role instanceof Preparing || role instanceof Presiding;
    }

    Role role() {
        return role;
    }

    Ballot highestBallot() {
        return highest;
    }

    void observeBallot(Ballot ballot) {
        if (ballot.isAbove(highest)) {
            highest = ballot;
        }
    }

    void follow(Optional<Ballot> presidency) {
        become(new Following(presidency));
    }

    private Slot known() {
        return learner.chosenThrough();
    }

    /** See {@link PaxosNode#disableVoting}. */
    void disableVoting() {
        votingDisabled = true;
        follow(role.presidency().filter(ballot -> !ballot.node().equals(self)));
    }

    /** See {@link PaxosNode#enableVoting}. */
    void enableVoting() {
        votingDisabled = false;
    }

    /** Whether this node votes in a slot that is not chosen yet, as far as its ledger says. */
    boolean isVoter() {
        return !votingDisabled && configurations.electorates(known()).stream()
                .anyMatch(voters -> voters.contains(self));
    }

    /** The other voters of slots that are not chosen yet. */
    private Set<NodeId> peers() {
        var now = configurations.electorates(known());
        if (!now.equals(electorates)) { // rare: configurations seldom change, but every message needs the peers
            electorates = now;
            peers = others(now);
        }
        return peers;
    }

    private Set<NodeId> others(List<VoterSet> electorates) {
        if (electorates.size() == 1) {
            return electorates.getFirst().without(self);
        }
        var others = new TreeSet<NodeId>();
        electorates.forEach(voters -> others.addAll(voters.nodes()));
        others.remove(self);
        return Collections.unmodifiableSet(others);
    }

    // ---- phase 1

    void onPatienceOver() {
        if (role instanceof Presiding || !isVoter()) {
            return;
        }
        var probing = new Probing(highest.above(self), Set.of(), highest).with(self, highest);
        become(probing);
        for (var peer : peers()) {
            effects.send(peer, new Probe(probing.ballot()));
        }
        prepareIfWilling(probing);
    }

    void onWilling(NodeId from, Willing willing) {
        if (role instanceof Probing probing && probing.ballot().equals(willing.ballot())) {
            var more = probing.with(from, willing.promised());
            role = more;
            prepareIfWilling(more);
        }
    }

    void onUnwilling(Unwilling unwilling) {
        // The peer hears a president, so this node waits for another patience time.
        if (role instanceof Probing probing && probing.ballot().equals(unwilling.ballot())) {
            observeBallot(unwilling.heard());
            become(Following.NOBODY);
        }
    }

    private void prepareIfWilling(Probing probing) {
        if (configurations.electorates(known()).stream().allMatch(voters -> voters.isQuorum(probing.willing()))) {
            observeBallot(probing.highest());
            openBallot();
        }
    }

    /** Opens a ballot. This node's own promise makes it durable before any Prepare is sent (invariant B1). */
    private void openBallot() {
        var ballot = highest.above(self);
        PaxosInvariant.B1.check(ballot.isAbove(acceptor.promised()), () -> ballot + " after " + acceptor.promised());
        observeBallot(ballot);
        become(new Preparing(ballot));
        trace.onEvent(new TraceEvent.Prepare(ballot, known()));
        var prepare = new Prepare(ballot, known().next());
        acceptor.onPrepare(self, prepare, known());
        for (var peer : peers()) {
            effects.send(peer, prepare);
        }
        effects.add(new PresidentHeard(ballot)); // the patience time for its own ballot starts
    }

    void openAgain() {
        if (role instanceof Presiding && isVoter()) {
            openBallot();
        } else if (role instanceof Presiding) {
            become(Following.NOBODY); // it was removed. Spec: MayOpen
        }
    }

    void onTakeOver(TakeOver request) {
        if (!(role instanceof Presiding) && isVoter() && !request.ballot().isBelow(acceptor.promised())) {
            observeBallot(request.ballot());
            openBallot();
        }
    }

    void onPromise(NodeId from, Promise promise) {
        if (role instanceof Preparing preparing && preparing.ballot().equals(promise.ballot())) {
            var more = preparing.with(from, promise);
            role = more;
            if (!more.rest(from).equals(preparing.rest(from))) {
                effects.add(new PresidentHeard(more.ballot())); // a part has come, so the patience time starts again
            }
            more.rest(from)
                    .ifPresentOrElse(rest -> askFor(from, new Prepare(more.ballot(), rest)), this::presideIfReady);
        } else if (role instanceof Presiding presiding && presiding.ballot().equals(promise.ballot())) {
            // The sender votes only in later slots. Its votes there in lower ballots do not count, because this ballot
            // has opened before them.
            presiding.promised(new Voter(from, promise.disk()));
            advance(presiding);
        }
    }

    /** Asks for the next part of a promise. */
    private void askFor(NodeId acceptorNode, Prepare prepare) {
        if (acceptorNode.equals(self)) {
            acceptor.onPrepare(self, prepare, known());
        } else {
            effects.send(acceptorNode, prepare);
        }
    }

    /** Once a quorum has promised: learns all decrees that any of them knows to be chosen, then presides. */
    void presideIfReady() {
        if (!(role instanceof Preparing preparing)) {
            return;
        }
        if (preparing.ballot().isBelow(learner.opened())) {
            become(Following.NOBODY); // a higher ballot has opened, so this one can choose nothing
            return;
        }
        if (!preparing.hasQuorum(electorates(preparing))) {
            return;
        }
        if (preparing.isCaughtUp(known())) {
            preside(preparing);
        } else {
            learner.requestCatchUp(preparing.mostAdvanced(), preparing.chosenThrough());
        }
    }

    private List<VoterSet> electorates(Preparing preparing) {
        return preparing.electorates(configurations, known(), learner.opened());
    }

    private void preside(Preparing preparing) {
        PaxosInvariant.P2C.check(
                preparing.hasQuorum(electorates(preparing)) && preparing.isCaughtUp(known()),
                () -> preparing + " with the ledger known through " + known());
        PaxosInvariant.OPENED.check(
                !preparing.ballot().isBelow(learner.opened()),
                () -> preparing + " presides, and " + learner.opened() + " has opened");
        var first = known().next();
        var presiding = new Presiding(preparing, first, configurations, limits, trace);
        become(presiding);
        trace.onEvent(new TraceEvent.Preside(preparing.ballot(), known(), preparing.promisedBy()));
        presiding.propose(preparing.recovery(first, learner.opened()));
        presiding.propose(List.of(new Decree.Opened(presiding.ballot())));
        advance(presiding);
        effects.add(new PresidentHeard(presiding.ballot()));
        beat(presiding);
    }

    // ---- phase 2

    /** In how many slots this node may propose clients' decrees now; 0 if it does not preside. */
    int freeSlots() {
        return role instanceof Presiding presiding ? presiding.freeSlots(known()) : 0;
    }

    /** Proposes decrees in the next slots. Call this only on a president, with at most {@link #freeSlots} decrees. */
    void propose(List<Decree> decrees) {
        propose((Presiding) role, decrees);
    }

    private void propose(Presiding presiding, List<Decree> decrees) {
        var accept = presiding.accept(List.copyOf(decrees), known());
        trace.onEvent(new TraceEvent.Propose(accept.ballot(), accept.first(), accept.decrees()));
        // Peers may get the proposal before this node's own vote is durable: that vote is counted only later.
        for (var peer : peers()) {
            effects.sendEarly(peer, accept);
        }
        acceptor.onAccept(self, accept, learner);
    }

    /**
     * Proposes decrees that waited for free slots. If a new configuration was proposed, also fills the slots before it
     * with no-ops, so that it soon governs, and asks its voters for their promises.
     */
    private void advance(Presiding presiding) {
        int unfilled = presiding.unfilled();
        if (unfilled > 0) {
            presiding.propose(Collections.nCopies(unfilled, Decree.NO_OP));
            prepareNewVoters(presiding);
        }
        for (var due = presiding.due(known()); !due.isEmpty(); due = presiding.due(known())) {
            propose(presiding, due);
        }
    }

    /**
     * Sends Prepare until a quorum of every configuration has promised. A configuration that already governs may still
     * lack promises, if messages were lost.
     */
    private void prepareNewVoters(Presiding presiding) {
        if (configurations.electorates(known()).stream().allMatch(presiding::hasPromises)) {
            return;
        }
        for (var peer : peers()) {
            if (!presiding.hasPromised(peer)) {
                effects.send(peer, new Prepare(presiding.ballot(), configurations.latestFrom()));
            }
        }
    }

    void onAccepted(NodeId from, Accepted accepted) {
        if (role instanceof Presiding presiding && presiding.ballot().equals(accepted.ballot())) {
            presiding.onAccepted(from, accepted, learner);
            advance(presiding);
        }
    }

    void onRefused(Refused refused) {
        observeBallot(refused.promised());
        boolean preempted = switch (role) {
            case Presiding presiding -> presiding.ballot().equals(refused.ballot());
            case Preparing preparing -> preparing.ballot().equals(refused.ballot());
            case Probing probing -> false; // nobody refuses a probe: this answers an earlier ballot
            case Following following -> false; // likewise
        };
        if (preempted) {
            become(Following.NOBODY);
        }
    }

    // ---- heartbeats

    /** Repeats messages that peers did not answer in time. A president also sends its heartbeat. */
    void onHeartbeatDue() {
        switch (role) {
            case Presiding presiding -> {
                resend(presiding);
                prepareNewVoters(presiding);
                beat(presiding);
            }
            case Preparing preparing -> {
                for (var peer : others(electorates(preparing))) {
                    if (!preparing.promisedBy().contains(peer)) {
                        var rest = preparing.rest(peer).orElse(known().next());
                        effects.send(peer, new Prepare(preparing.ballot(), rest));
                    }
                }
                presideIfReady();
            }
            case Probing probing -> {} // if the probe was lost, the next patience timeout repeats it
            case Following following -> {} // has nothing to send
        }
    }

    private void resend(Presiding presiding) {
        presiding.countHeartbeat();
        for (var peer : peers()) {
            presiding.overdue(peer, known(), RESENT_AT_ONCE).ifPresent(accept -> effects.sendEarly(peer, accept));
        }
    }

    /** Stops presiding, because no quorum confirmed this node's ballot for the patience time. */
    void onQuorumSilent() {
        if (role instanceof Presiding) {
            become(Following.NOBODY);
        }
    }

    void onPeerLost(NodeId peer) {
        if (role instanceof Following following
                && following.presidency().map(Ballot::node).equals(Optional.of(peer))) {
            become(Following.NOBODY);
        }
    }

    void confirmBallot() {
        if (role instanceof Presiding presiding) {
            beat(presiding);
        }
    }

    private void beat(Presiding presiding) {
        var heartbeat = presiding.beat(known());
        for (var peer : peers()) {
            effects.sendEarly(peer, heartbeat);
        }
        onConfirmed(self, new Confirmed(disk, presiding.ballot(), heartbeat.beat(), known()));
    }

    void onConfirmed(NodeId from, Confirmed confirmed) {
        var voter = new Voter(from, confirmed.disk());
        if (role instanceof Presiding presiding
                && presiding.ballot().equals(confirmed.ballot())
                && configurations.electorates(known()).stream().anyMatch(voters -> voters.contains(voter))) {
            presiding.onConfirmed(from, confirmed, known())
                    .ifPresent(beat -> effects.add(new BallotConfirmed(presiding.ballot(), beat)));
        }
    }

    /** See {@link PaxosNode#isConfirmedBy}. As for heartbeats, the voters of the next slot must say so. */
    boolean isConfirmedBy(NodeId peer, Confirmed confirmed) {
        return role instanceof Presiding presiding
                && presiding.ballot().equals(confirmed.ballot())
                && !acceptor.promised().isAbove(presiding.ballot())
                && configurations
                        .governing(known().next())
                        .isQuorumOf(List.of(new Voter(self, disk), new Voter(peer, confirmed.disk())));
    }

    /** Tells peers which decrees were chosen, if no other message has told them. */
    void endTurn() {
        if (role instanceof Presiding presiding && presiding.hasNews(known())) {
            presiding.announced(known());
            for (var peer : peers()) {
                effects.sendEarly(peer, new ChosenThrough(presiding.ballot(), known()));
            }
        }
    }

    /**
     * Asks {@code to}, or else the most advanced voter, to preside. This node presides until that node opens a ballot.
     */
    void handOver(Optional<NodeId> to) {
        if (role instanceof Presiding presiding) {
            to.or(() -> presiding.successor(self))
                    .ifPresent(peer -> effects.send(peer, new TakeOver(presiding.ballot(), known())));
        }
    }
}
