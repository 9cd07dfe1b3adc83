package dev.synod.node;

import dev.synod.api.clock.FirstPositions;
import dev.synod.coordination.Command;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.name.Position;
import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.node.membership.PresidencyTransfer;
import dev.synod.node.metrics.LoopTimings;
import dev.synod.node.metrics.NodeCounters;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.AskPosition;
import dev.synod.node.port.PeerMessage.Consensus;
import dev.synod.node.port.PeerMessage.Forward;
import dev.synod.node.port.PeerMessage.Overloaded;
import dev.synod.node.port.PeerMessage.ReadFrom;
import dev.synod.node.port.Snapshot;
import dev.synod.node.port.Timeouts;
import dev.synod.node.request.AppliedState;
import dev.synod.node.request.ClientRequests;
import dev.synod.node.request.CommandBatches;
import dev.synod.node.request.CommandEnvelope;
import dev.synod.node.request.Detours;
import dev.synod.node.request.Expirations;
import dev.synod.node.request.ExpiryProposer;
import dev.synod.node.request.PendingCommands;
import dev.synod.node.request.PendingReads;
import dev.synod.node.request.ReadPositionQueue;
import dev.synod.node.request.SessionAges;
import dev.synod.node.request.WallTime;
import dev.synod.node.snapshot.SnapshotContents;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Decree;
import dev.synod.paxos.Message.Heartbeat;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The work of a node besides consensus, which {@link ConsensusDriver} does: the replicated state, client requests and
 * expirations. Runs on the loop's thread, inside a turn.
 */
final class NodeCore implements ConsensusDriver.Listener, ClusterMaintenance.Host {

    /** After this many heartbeat intervals without an answer, a request is sent to the president again. */
    private static final int HEARTBEATS_TO_REPEAT = 4;

    private final NodeSettings settings;
    private final NodePorts ports;
    private final Detours detours;
    private final long life;
    private final long heartbeat;
    private final ConsensusDriver consensus;
    private final ClusterMaintenance maintenance;
    private final Timeouts timeouts = new Timeouts();
    private final PendingCommands commands;
    private final PendingReads reads;
    private final AppliedState state;
    private final ClientRequests clients;
    private final Expirations expirations = new Expirations();
    private final ExpiryProposer expiries;
    private final ReadPositionQueue readPositions = new ReadPositionQueue();
    private final PresidencyTransfer transfer;
    private final LoopTimings timings;
    private final NodeCounters counters = new NodeCounters();
    private Optional<CommandBatches> proposals = Optional.empty();
    private Slot announced = Slot.ZERO;
    private long now;
    private long busySince;
    private long nextHeartbeat;
    private boolean isCaughtUp;

    NodeCore(NodeSettings settings, NodePorts direct, Consumer<Runnable> later) {
        this.settings = settings;
        detours = new Detours(direct.transport(), settings);
        ports = direct.with(detours);
        life = ports.random().below(Long.MAX_VALUE);
        heartbeat = settings.heartbeat().toNanos();
        now = ports.clock().nanos();
        busySince = now;
        nextHeartbeat = now;
        timings = new LoopTimings(now);
        commands = new PendingCommands(settings, ports.transport(), timeouts, counters, life, this::isThrottled);
        consensus = new ConsensusDriver(settings, ports, this, counters, () -> later.accept(() -> {}));
        reads = new PendingReads(ports.transport(), life, consensus.votingRight()::confirmation);
        transfer = new PresidencyTransfer(consensus, expirations);
        state = new AppliedState(consensus.delivery()::last);
        expiries = new ExpiryProposer(expirations, commands, state, ports.clock(), heartbeat);
        clients = new ClientRequests(settings, timeouts, commands, reads, state, expirations, consensus::isAlone);
        var loop = new ClusterMaintenance.Loop(this, state, commands, life, now, later);
        maintenance = new ClusterMaintenance(settings, ports, consensus, loop);
        maintenance.restore();
    }

    // ---- a turn

    void beginTurn() {
        long last = now;
        now = ports.clock().nanos();
        long pause = Math.min(now - last, now - busySince - consensus.patience().forDisk(now));
        busySince = consensus.delivery().isBehind() ? busySince : now; // turns that only deliver count as one pause
        // No session could be renewed meanwhile. One patience counts, or nothing would end if every turn is slow.
        expirations.excludePause(Math.max(0, pause));
        counters.commands().beginTurn(now, ports.clock().wall());
        consensus.beginTurn(now);
        consensus.delivery().beginTurn(heartbeat);
        commands.useLevel(consensus.governing().level());
        clients.beginTurn(now, maintenance.obstacle(), maintenance.whyNotApplying());
    }

    /** Returns the time at which the turn ended. */
    long endTurn() {
        timeouts.runDue(now);
        if (nextHeartbeat - now <= 0) {
            nextHeartbeat = now + heartbeat;
            heartbeatDue();
        }
        consensus.checkPatience();
        do {
            expiries.proposeDue(now);
            forwardOrPropose();
            if (maintenance.willCompact()) {
                consensus.persistAllThenSpeak();
            } else if (commands.size() == 0 || !consensus.deliverBeforeSync()) {
                consensus.persistThenSpeak();
            }
            answerConfirmed();
        } while (hasWork() && ports.clock().nanos() - now < heartbeat); // even with a slow disk, timers must run
        consensus.endTurn();
        maintenance.endTurn();
        state.endTurn();
        reads.applied(consensus.delivery().last());
        isCaughtUp = consensus.delivery().isHeldUp()
                ? isCaughtUp && !consensus.chosenThrough().isBelow(announced)
                : !consensus.delivery().last().isBelow(announced);
        long ended = ports.clock().nanos();
        timings.record(now, ended - now);
        return ended;
    }

    long dueNanos() {
        return hasWork() || consensus.delivery().isBehind() ? now : consensus.dueNanos(timeouts.next(nextHeartbeat));
    }

    private boolean hasWork() {
        return canPropose() || expiries.isDue() || maintenance.changes().isDue();
    }

    private void heartbeatDue() {
        var relay = consensus.presidency().flatMap(detours::relayTo);
        consensus.heartbeatDue(relay, beat -> readPositions.beatSent(beat, consensus.chosenThrough()));
        reads.heartbeatDue(now);
        detours.heartbeatDue(consensus::isVoter, this::isMember, now);
        proposals.ifPresent(CommandBatches::heartbeatDue);
        proposals.filter(it -> it.forwarded().isFull()).ifPresent(full -> transfer.openAgain(isOpen(), now));
        maintenance.heartbeatDue(now);
        if (consensus.isPresiding() && transfer.isWanted()) {
            consensus.handOver(transfer.successor());
        }
        expiries.heartbeatDue();
        resendOverdue();
    }

    // ---- to the president

    /** Whether this node has applied the opening of the current presidency. Only then does it send requests. */
    private boolean isOpen() {
        return presidency().equals(Optional.of(consensus.delivery().opened()));
    }

    /** The ballot of the president that this node hears, or else of the one that its source hears. */
    private Optional<Ballot> presidency() {
        return consensus.presidency().or(() -> detours.presidency(now));
    }

    private void forwardOrPropose() {
        maintenance.changes().datePresidency();
        maintenance.forwardRequests(now);
        if (!isOpen()) {
            return;
        }
        if (consensus.isPresiding()) {
            proposeWaiting();
            reads.question(now).ifPresent(this::askMyself);
            if (readPositions.wantsBeat()) {
                consensus.confirmBallot(beat -> readPositions.beatSent(beat, consensus.chosenThrough()));
            }
        } else {
            commands.forward(consensus.delivery().opened(), now);
            reads.forward(consensus.delivery().opened(), now);
        }
    }

    private void askMyself(AskPosition question) {
        readPositions.add(new ReadPositionQueue.Ask(settings.self(), question), Optional.empty());
    }

    private boolean canPropose() {
        return proposals.filter(it -> it.has(maintenance.room().admitted())).isPresent()
                && isOpen()
                && consensus.isPresiding()
                && !transfer.isWanted()
                && !consensus.delivery().isHeldUp() // clients may know events that are not applied here
                && consensus.freeSlots() > settings.limits().spareSlots();
    }

    private boolean isThrottled() {
        return consensus.isPresiding() && (maintenance.room().isThrottling() || consensus.delivery().isHeldUp());
    }

    private void proposeWaiting() {
        while (canPropose()) {
            busySince = now; // each batch is a pause of its own, or nothing would end under steady load
            int room = Math.min(settings.limits().batch(), consensus.freeSlots() - settings.limits().spareSlots());
            var batch = proposals.orElseThrow().next(room, maintenance.room().admitted(), now);
            if (!batch.isEmpty()) {
                // In an earlier turn, this node has applied every event that any client can know of.
                long highest = state.highestLamport();
                consensus.propose(batch.stream().<Decree>map(one -> one.decree(highest)).toList());
                counters.batches().record(batch.size());
                batch.forEach(command -> maintenance.room().proposed(command.size()));
            }
        }
    }

    private void resendOverdue() {
        long since = now - HEARTBEATS_TO_REPEAT * heartbeat;
        if (isOpen() && consensus.isPresiding()) {
            reads.overdue(since, now).forEach(this::askMyself);
        } else if (isOpen()) {
            commands.resend(consensus.delivery().opened(), now);
            reads.resend(consensus.delivery().opened(), since, now);
        }
    }

    private boolean isMember(NodeId node) {
        return consensus.configuration().isMember(node);
    }

    // ---- from peers

    void received(NodeId from, PeerMessage message) {
        if (!consensus.votingRight().hasLevel()) {
            return; // the message may say something that this release does not know
        }
        detours.heard(from, this::isMember, now);
        detours.onMessage(from, from, message, now);
        handle(from, message);
    }

    private void handle(NodeId from, PeerMessage message) {
        switch (message) {
            case PeerMessage.Relayed relayed -> detours.received(from, relayed, this::isMember, now)
                    .ifPresent(request -> handle(relayed.from(), request));
            case Consensus consensusMessage -> {
                if (consensusMessage.message() instanceof Heartbeat beat && beat.chosenThrough().isAbove(announced)) {
                    announced = beat.chosenThrough();
                }
                maintenance.onConsensus(from, consensusMessage.message(), now)
                        .ifPresent(taken -> consensus.received(from, taken));
            }
            case Forward forward -> onForward(from, forward);
            case Overloaded refused -> commands.overloaded(refused);
            case AskPosition question -> {
                // before that, this node may not know decrees that were already answered
                if (consensus.isPresiding() && isOpen()) {
                    var confirmed = consensus.votingRight().confirmedBy(from, question.confirmation());
                    readPositions.add(new ReadPositionQueue.Ask(from, question), confirmed);
                }
            }
            case PeerMessage.Follow follow -> maintenance.onFollow(from, follow, now);
            case PeerMessage.Elsewhere elsewhere -> maintenance.onElsewhere(from, elsewhere, now);
            case PeerMessage.PresidentNews news -> {
                announced = news.announced().isAbove(announced) ? news.announced() : announced;
                if (maintenance.onNews(from, news, now) && isMember(from)) {
                    detours.onNews(from, news, now);
                }
            }
            case PeerMessage.Report report -> maintenance.onReport(from, report, now);
            case PeerMessage.StateDiffers(var majority) -> maintenance.onStateDiffers(from, majority);
            case PeerMessage.AskPart ask -> maintenance.onAskPart(from, ask, now);
            case PeerMessage.Part part -> maintenance.onPart(from, part, now);
            case PeerMessage.AskAdmin request -> maintenance.onAdminRequest(from, request, now);
            case PeerMessage.AdminAnswer answer -> maintenance.onAdminDecision(answer);
            case ReadFrom answer -> {
                reads.readPositionKnown(answer);
                maintenance.onReadPosition(answer.through());
            }
        }
    }

    private void onForward(NodeId from, Forward forward) {
        var forwarded = proposals.map(CommandBatches::forwarded).filter(it -> it.ballot().equals(forward.ballot()));
        if (consensus.isPresiding() && forwarded.isPresent()) {
            var refused = forwarded.get().take(from, forward, consensus.governing());
            if (!refused.isEmpty()) {
                ports.transport().send(from, new Overloaded(forward.life(), refused));
            }
        }
    }

    void levelNeeded(int level) {
        consensus.levelNeeded(level);
    }

    void replaced(NodeId expected, NodeId found) {
        maintenance.onReplaced(expected, found, now);
    }

    void lost(NodeId peer) {
        maintenance.onConnectionLost(peer, now);
        consensus.onConnectionLost(peer);
        detours.onConnectionLost(peer, now);
    }

    // ---- from ConsensusDriver

    @Override
    public void began(Slot first) {
        state.begin(first);
    }

    @Override
    public void chosen(Slot slot, Decree decree) {
        switch (decree) {
            case Decree.NoOp gap -> {} // does nothing
            case Decree.Reconfigured change -> {
                state.reconfigured(slot, consensus.configuration(slot.before()), change.configuration());
                maintenance.reconfigured();
            }
            case Decree.Opened opening -> open(opening.ballot());
            case Decree.Payload payload -> {
                SessionAges.read(payload).ifPresent(expirations::onAges);
                int level = consensus.level(slot);
                WallTime.read(payload).ifPresent(time -> state.dated(slot, time));
                CommandEnvelope.read(payload, level)
                        .ifPresent(command -> apply(new Position(slot.number()), command));
                CommandEnvelope.tooNew(payload, level).ifPresent(commands::notUpgraded);
            }
        }
        maintenance.delivered(slot);
    }

    private void open(Ballot ballot) {
        redirectRequests(ballot);
        if (consensus.isPresiding() && isOpen()) {
            proposals = Optional.of(new CommandBatches(ballot, settings, commands, state));
            expirations.neverRenew(state.whole()::isOfBackup);
            expirations.start(now);
            maintenance.opened(now);
            transfer.failed();
        } else {
            transfer.succeeded();
        }
        expirations.forgetAges();
    }

    private void redirectRequests(Ballot opened) {
        commands.presidencyOpened(opened);
        detours.presidencyOpened(opened);
        reads.presidencyOpened();
    }

    private void apply(Position position, CommandEnvelope envelope) {
        var applied = state.apply(position, envelope);
        applied.changes().forEach(change -> expirations.onChange(change, now));
        if (envelope.command() instanceof Command.LiftDelay lifted) {
            expirations.delayLifted(lifted.lock(), lifted.since());
        } else if (envelope.command() instanceof Command.ExpireSession(var session)
                && commands.isOwn(envelope.id())
                && applied.changes().contains(new StateChange.SessionOver(session))) {
            counters.expiries().add(1);
        }
        commands.applied(envelope.id(), applied, position);
        detours.applied(envelope.id());
    }

    @Override
    public void confirmed(long beat) {
        readPositions.beatConfirmed(beat);
    }

    @Override
    public void steppedDown() {
        proposals = Optional.empty();
        readPositions.clear();
        maintenance.steppedDown();
        expirations.stop();
    }

    @Override
    public void outOfReach(NodeId peer) {
        maintenance.outOfReach(peer, now);
    }

    // ---- from ClusterMaintenance

    @Override
    public Optional<Ballot> openPresidency() {
        return isOpen() ? presidency() : Optional.empty();
    }

    @Override
    public boolean hears(NodeId node) {
        return detours.hears(node, now);
    }

    @Override
    public void install(SnapshotContents contents) {
        state.replace(contents.state());
        commands.ledgerSkipped();
        redirectRequests(contents.foundation().opened());
        expirations.replaceAll(state.running(), now);
    }

    private void answerConfirmed() {
        if (!expirations.isCounting()) {
            return; // the opening of this presidency is not applied yet, so reads must wait
        }
        var applied = consensus.delivery().last();
        for (var confirmed : readPositions.take()) {
            var question = confirmed.ask().question();
            var postponed = expirations.renew(question.renewals(), now);
            // A session's expiry may have been chosen since the ballot was confirmed. Then the answer must include it.
            boolean isLater = !question.renewals().isEmpty() && applied.isAbove(confirmed.through());
            var through = isLater ? applied : confirmed.through();
            var answer = new ReadFrom(question.life(), question.number(), through, postponed);
            if (confirmed.ask().from().equals(settings.self())) {
                reads.readPositionKnown(answer);
            } else {
                ports.transport().send(confirmed.ask().from(), answer);
            }
        }
    }

    // ---- from clients

    ClientRequests clients() {
        return clients;
    }

    <T> void time(BiFunction<Expirations, Long, T> question, CompletableFuture<Answer<T>> answer) {
        answer.complete(state.answerOf(question.apply(expirations, now)));
    }

    void administer(AdminRequest request, Duration within, CompletableFuture<Answer<AdminDecision>> answer) {
        long number = maintenance.administer(request, answer);
        timeouts.at(now + within.toNanos(), () -> maintenance.timeOut(number));
    }

    AdminDecision found(Set<NodeId> without) {
        return consensus.found(without);
    }

    void makeSnapshot(CompletableFuture<Snapshot> made) {
        maintenance.takeSnapshot(made);
    }

    @Override
    public void handOver(Optional<NodeId> to, Duration within, CompletableFuture<Boolean> done) {
        if (!consensus.isPresiding()) {
            done.complete(true);
            return;
        }
        if (consensus.isAlone()) {
            done.complete(false);
            return;
        }
        transfer.begin(to, done, isOpen(), now);
        timeouts.at(now + within.toNanos(), () -> transfer.giveUp(done));
    }

    /** Ends all pending requests as if their time limits were over, because no more turns will come. */
    void failPendingRequests() {
        transfer.failed(); // its time limit would open a ballot, but the journal may have failed
        timeouts.runAll();
        maintenance.failSnapshotRequests();
    }

    // ---- status

    /** Any thread may call this. */
    FirstPositions firstPositions() {
        return state.firstPositions();
    }

    NodeCounters counters() {
        return counters;
    }

    NodeStatus status(int mailbox) {
        boolean caughtUp = consensus.isPresiding() ? isOpen() : isCaughtUp;
        boolean hearsPresident = consensus.isConnected() || detours.presidency(now).isPresent();
        return new NodeStatus(
                settings.self(),
                consensus.role(),
                // A node without a vote remembers a silent president, to stay connected with it.
                presidency().map(Ballot::node).filter(president -> hearsPresident || consensus.isVoter()),
                consensus.highestBallot(),
                consensus.chosenThrough(),
                consensus.delivery().last(),
                announced,
                caughtUp && hearsPresident && maintenance.obstacle().isEmpty(),
                maintenance.membership(),
                maintenance.storage(timings.longest()),
                peers(),
                maintenance.readers(),
                mailbox,
                commands.size(),
                now);
    }

    private List<NodeStatus.Peer> peers() {
        return consensus.configuration().members().keySet().stream().filter(node -> !node.equals(settings.self()))
                .map(node -> new NodeStatus.Peer(node, detours.silence(node, now), consensus.chosenThrough(node),
                        maintenance.withoutReport(node)))
                .toList();
    }
}
