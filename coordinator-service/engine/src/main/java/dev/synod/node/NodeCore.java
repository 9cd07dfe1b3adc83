package dev.synod.node;

import dev.synod.api.clock.FirstPositions;
import dev.synod.coordination.ApplyResult;
import dev.synod.coordination.Command;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.consensus.ClusterIdentity;
import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.node.membership.Administration;
import dev.synod.node.membership.DatedChanges;
import dev.synod.node.membership.MembershipChanges;
import dev.synod.node.membership.MemoryLimit;
import dev.synod.node.membership.PresidencyTransfer;
import dev.synod.node.membership.PresidentDuties;
import dev.synod.node.membership.Upgrade;
import dev.synod.node.membership.VoterReports;
import dev.synod.node.metrics.LoopTimings;
import dev.synod.node.metrics.NodeCounters;
import dev.synod.node.observer.ObserverFeed;
import dev.synod.node.observer.ObserverSync;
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
import dev.synod.node.snapshot.SnapshotContents;
import dev.synod.node.snapshot.SnapshotRequests;
import dev.synod.node.snapshot.SnapshotService;
import dev.synod.node.snapshot.StateDigests;
import dev.synod.node.snapshot.StateReports;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Decree;
import dev.synod.paxos.Message;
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
 * A node's turn: it takes messages and requests, proposes, stores, speaks, and applies what was chosen. Each step is
 * the work of a class in the packages below; this class says when it happens. Runs on the loop's thread.
 */
final class NodeCore implements ConsensusDriver.Listener {

    /** After this many heartbeat intervals without an answer, a request is sent to the president again. */
    private static final int HEARTBEATS_TO_REPEAT = 4;

    private final NodeSettings settings;
    private final NodePorts ports;
    private final long heartbeat;
    private final Timeouts timeouts = new Timeouts();
    private final LoopTimings timings;
    private final NodeCounters counters = new NodeCounters();

    private final ConsensusDriver consensus;
    private final ClusterIdentity identity;

    private final Detours detours;
    private final PendingCommands commands;
    private final PendingReads reads;
    private final AppliedState state;
    private final ClientRequests clients;
    private final Expirations expirations = new Expirations();
    private final ExpiryProposer expiries;
    private final ReadPositionQueue readPositions = new ReadPositionQueue();

    private final ObserverFeed observers;
    private final ObserverSync sync;

    private final SnapshotService snapshots;
    private final SnapshotRequests snapshotRequests;
    private final StateDigests digests;
    private final StateReports stateReports;

    private final VoterReports voterReports;
    private final MemoryLimit memory;
    private final MembershipChanges membership;
    private final DatedChanges changes;
    private final PresidencyTransfer transfer;
    private final PresidentDuties duties;
    private final Administration administration;

    private Optional<CommandBatches> proposals = Optional.empty();
    private Optional<Ballot> lastPresidency = Optional.empty();
    private Slot announced = Slot.ZERO;
    private long now;
    private long busySince;
    private long nextHeartbeat;
    private long heartbeats;
    private boolean isCaughtUp;

    NodeCore(NodeSettings settings, NodePorts direct, Consumer<Runnable> later) {
        this.settings = settings;
        detours = new Detours(direct.transport(), settings);
        ports = direct.with(detours);
        long life = ports.random().below(Long.MAX_VALUE);
        heartbeat = settings.heartbeat().toNanos();
        now = ports.clock().nanos();
        busySince = now;
        nextHeartbeat = now;
        timings = new LoopTimings(now);

        commands = new PendingCommands(settings, ports.transport(), timeouts, counters, life, this::isThrottled);
        consensus = new ConsensusDriver(settings, ports, this, counters, () -> later.accept(() -> {}));
        identity = new ClusterIdentity(ports.transport(), consensus);
        reads = new PendingReads(ports.transport(), life, consensus.votingRight()::confirmation);
        state = new AppliedState(consensus.delivery()::last);
        expiries = new ExpiryProposer(expirations, commands, state, ports.clock(), heartbeat);
        clients = new ClientRequests(settings, timeouts, commands, reads, state, expirations, consensus::isAlone);

        observers = new ObserverFeed(settings, ports, consensus);
        sync = new ObserverSync(settings, ports, consensus, observers, this::hears, now);

        digests = new StateDigests(settings.self());
        snapshots = new SnapshotService(settings, ports, consensus, state, later, digests::computed);
        snapshotRequests = new SnapshotRequests(snapshots, ports.clock());
        stateReports = new StateReports(settings, ports.transport(), consensus, snapshots, digests, observers::levels);

        voterReports = new VoterReports(settings);
        memory = new MemoryLimit(settings, consensus, voterReports, state, commands);
        var upgrade = new Upgrade(settings, observers, voterReports);
        membership = new MembershipChanges(settings, consensus, observers, upgrade, memory);
        changes = new DatedChanges(consensus, ports.clock());
        transfer = new PresidencyTransfer(consensus, expirations, timeouts, this::isOpen);
        duties = new PresidentDuties(settings, consensus, voterReports, memory, membership, changes, transfer);
        administration =
                new Administration(settings, ports, consensus, membership, changes, transfer, this::hears, life);
        restore();
    }

    /** Restores the node from the snapshot with which the journal begins, if there is one, and from the journal. */
    private void restore() {
        var contents = snapshots.restore();
        contents.flatMap(SnapshotContents::difference).ifPresent(digests::restore);
        stateReports.heedDifference();
        contents.ifPresent(this::install);
        consensus.restore(contents.map(SnapshotContents::foundation), Configuration.founding(settings.members()));
        identity.tell();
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
        clients.beginTurn(now, obstacle(), whyNotApplying());
    }

    /** Does what the messages and requests of this turn have made due. Returns the time at which the turn ended. */
    long endTurn() {
        runTimers(); // first, so that what they propose or send shares this turn's sync
        do {
            propose(); // everything that waits, as one batch
            persistThenSpeak(); // one sync, and no message before it; then applies what was chosen
            answerConfirmed(); // after applying, so that a read sees what was chosen before it
        } while (hasWork() && ports.clock().nanos() - now < heartbeat); // even with a slow disk, timers must run
        consensus.endTurn(); // tells the peers what was chosen, once for the whole turn
        feedObservers(); // before the ledger is cut, so that they need no snapshot
        compact(); // all records are durable here
        answerWaiting(); // last, since a snapshot may have replaced the state
        long ended = ports.clock().nanos();
        timings.record(now, ended - now);
        return ended;
    }

    private void runTimers() {
        timeouts.runDue(now);
        if (nextHeartbeat - now <= 0) {
            nextHeartbeat = now + heartbeat;
            heartbeatDue();
        }
        consensus.checkPatience();
    }

    private void propose() {
        expiries.proposeDue(now);
        changes.datePresidency();
        if (isOpen()) {
            administration.forward(consensus.delivery().opened().node(), now);
        }
        forwardOrPropose();
    }

    private void persistThenSpeak() {
        if (snapshots.willCompact()) {
            consensus.persistAllThenSpeak();
        } else if (commands.size() == 0 || !consensus.deliverBeforeSync()) {
            consensus.persistThenSpeak();
        }
    }

    private void feedObservers() {
        observers.endTurn();
        if (!lastPresidency.equals(consensus.presidency())) {
            lastPresidency = consensus.presidency();
            observers.presidencyChanged();
        }
    }

    private void compact() {
        snapshots.endTurn(observers::learned).ifPresent(fetched -> {
            install(fetched);
            digests.replaced();
            stateReports.heedDifference();
        });
        identity.tell();
    }

    private void answerWaiting() {
        state.endTurn();
        reads.applied(consensus.delivery().last());
        isCaughtUp = consensus.delivery().isHeldUp()
                ? isCaughtUp && !consensus.chosenThrough().isBelow(announced)
                : !consensus.delivery().last().isBelow(announced);
    }

    long dueNanos() {
        return hasWork() || consensus.delivery().isBehind() ? now : consensus.dueNanos(timeouts.next(nextHeartbeat));
    }

    /** See {@link Node#skipIdleTime}. */
    long skipIdleTime(Set<SessionId> kept, long atMost) {
        long from = ports.clock().nanos();
        long until = timeouts.next(from + atMost);
        if (hasWork() || state.whole().hasHoldsToExpire(ports.clock().wall().plusNanos(until - from))) {
            return 0;
        }
        long skipped = expirations.keepUntilNext(kept, from, until) - from;
        now += skipped; // the next turn must not take that time for a pause
        busySince += skipped;
        return skipped;
    }

    private boolean hasWork() {
        return canPropose() || expiries.isDue() || changes.isDue();
    }

    // ---- each heartbeat interval

    private void heartbeatDue() {
        heartbeats++;
        var relay = consensus.presidency().flatMap(detours::relayTo);
        consensus.heartbeatDue(relay, beat -> readPositions.beatSent(beat, consensus.chosenThrough()));
        reads.heartbeatDue(now);
        detours.heartbeatDue(consensus::isVoter, this::isMember, now);
        proposals.ifPresent(CommandBatches::heartbeatDue);
        proposals.filter(it -> it.forwarded().isFull()).ifPresent(full -> transfer.openAgain(now));
        keepLearning();
        reportOrPreside();
        if (consensus.isPresiding() && transfer.isWanted()) {
            consensus.handOver(transfer.successor());
        }
        expiries.heartbeatDue();
        resendOverdue();
    }

    private void keepLearning() {
        snapshots.downloadsFrom().ifPresent(peer -> sync.onDownload(peer, now));
        sync.heartbeatDue(now);
        if (!canFeed()) {
            observers.forgetReaders();
        }
        observers.heartbeatDue(now);
        stateReports.heedDifference();
        snapshots.heartbeatDue(now, this::known);
        snapshotRequests.serve();
    }

    /** A node that cannot keep up, or has no snapshot to give, stays silent. Readers then choose another. */
    private boolean canFeed() {
        return consensus.isPresiding()
                || (!snapshots.lacksRoom()
                        && snapshots.downloadsFrom().isEmpty()
                        && consensus.configuration().hasDisks()
                        && digests.difference().isEmpty());
    }

    /** The last slot that a peer says it knows. */
    private Slot known(NodeId peer) {
        var learned = observers.progress(peer, now);
        var confirmed = consensus.chosenThrough(peer);
        return learned.isAbove(confirmed) ? learned : confirmed;
    }

    private void reportOrPreside() {
        stateReports.reportSlowDisk(now);
        if (consensus.isPresiding()) {
            voterReports.expect(consensus.otherVoters().filter(this::hears).toList(), now);
            if (isOpen()) {
                duties.propose(now, ports.clock().wall());
            }
            duties.leaveIfDue(this::isUnfit, this::hears, heartbeats, now);
        } else {
            voterReports.expect(List.of(), now);
            stateReports.report(heartbeats);
            administration.askToReplace();
        }
    }

    private boolean isUnfit() {
        return digests.obstacle().isPresent() || snapshots.room().isStuck();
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
        return proposals.filter(it -> it.has(snapshots.room().admitted())).isPresent()
                && isOpen()
                && consensus.isPresiding()
                && !transfer.isWanted()
                && !consensus.delivery().isHeldUp() // clients may know events that are not applied here
                && consensus.freeSlots() > settings.limits().spareSlots();
    }

    private boolean isThrottled() {
        return consensus.isPresiding() && (snapshots.room().isThrottling() || consensus.delivery().isHeldUp());
    }

    private void proposeWaiting() {
        while (canPropose()) {
            busySince = now; // each batch is a pause of its own, or nothing would end under steady load
            int room = Math.min(settings.limits().batch(), consensus.freeSlots() - settings.limits().spareSlots());
            var batch = proposals.orElseThrow().next(room, snapshots.room().admitted(), now);
            if (!batch.isEmpty()) {
                // In an earlier turn, this node has applied every event that any client can know of.
                long highest = state.highestLamport();
                consensus.propose(batch.stream().<Decree>map(one -> one.decree(highest)).toList());
                counters.batches().record(batch.size());
                batch.forEach(command -> snapshots.room().proposed(command.size()));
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

    /** Whether this node recently got a message from {@code node}. Always true for this node itself. */
    private boolean hears(NodeId node) {
        return detours.hears(node, now);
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
            case Consensus consensusMessage -> onConsensus(from, consensusMessage.message());
            case Forward forward -> onForward(from, forward);
            case Overloaded refused -> commands.overloaded(refused);
            case AskPosition question -> {
                // before that, this node may not know decrees that were already answered
                if (consensus.isPresiding() && isOpen()) {
                    var confirmed = consensus.votingRight().confirmedBy(from, question.confirmation());
                    readPositions.add(new ReadPositionQueue.Ask(from, question), confirmed);
                }
            }
            case PeerMessage.Follow follow -> {
                if (canFeed()) {
                    observers.onFollow(from, follow, now, this::hears);
                }
            }
            case PeerMessage.Elsewhere elsewhere -> sync.onElsewhere(from, elsewhere, now);
            case PeerMessage.PresidentNews news -> onNews(from, news);
            case PeerMessage.Report report -> {
                if (isMember(from)) {
                    voterReports.onReport(from, report, now);
                }
                stateReports.onReport(from, report, now);
            }
            case PeerMessage.StateDiffers(var majority) -> stateReports.onStateDiffers(from, majority);
            case PeerMessage.AskPart ask -> snapshots.onAskPart(from, ask, now);
            case PeerMessage.Part part -> snapshots.onPart(from, part, now);
            case PeerMessage.AskAdmin request -> {
                if (consensus.isPresiding() && isOpen()) {
                    administration.onRequest(from, request, now);
                }
            }
            case PeerMessage.AdminAnswer answer -> administration.onDecision(answer);
            case ReadFrom answer -> {
                reads.readPositionKnown(answer);
                sync.onReadPosition(answer.through());
            }
        }
    }

    /** Notes what a message of Paxos says about its sender, then gives it to Paxos. */
    private void onConsensus(NodeId from, Message message) {
        if (message instanceof Message.Chosen chosen) {
            sync.onDecrees(from, chosen.first(), now);
        } else if (message instanceof Message.Heartbeat beat) {
            noteAnnounced(beat.chosenThrough());
            sync.onHeartbeat(beat.chosenThrough());
        } else if (message instanceof Message.Remembered) {
            sync.onVoter(from, now);
        } else if (message instanceof Message.CatchUp && observers.isSendingTo(from)) {
            return; // it asks again if those decrees are not enough
        }
        snapshots.room().taken(message).ifPresent(taken -> consensus.received(from, taken));
    }

    private void onNews(NodeId from, PeerMessage.PresidentNews news) {
        noteAnnounced(news.announced());
        if (sync.onNews(from, news, now)) { // it came from this node's source
            consensus.observePresidency(news.presidency(), news.age());
            sync.connect(); // before requests go to a new president
            if (isMember(from)) {
                detours.onNews(from, news, now);
            }
        }
    }

    private void noteAnnounced(Slot chosen) {
        announced = chosen.isAbove(announced) ? chosen : announced;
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
        sync.onReplaced(expected, found, now);
    }

    void lost(NodeId peer) {
        observers.onConnectionLost(peer);
        snapshots.onConnectionLost(peer);
        sync.onConnectionLost(peer, now);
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
        int level = consensus.level(slot);
        state.apply(new AppliedState.NextDecree(slot, decree, level, () -> consensus.configuration(slot.before())))
                .ifPresent(command -> applied(new Position(slot.number()), command.envelope(), command.result()));
        switch (decree) { // what it means for this node, besides the state
            case Decree.NoOp gap -> {} // nothing
            case Decree.Reconfigured change -> membership.changeSettled(); // the next heartbeat updates the connections
            case Decree.Opened opening -> open(opening.ballot());
            case Decree.Payload payload -> {
                SessionAges.read(payload).ifPresent(expirations::onAges);
                CommandEnvelope.tooNew(payload, level).ifPresent(commands::notUpgraded);
            }
        }
        snapshots.delivered(slot);
    }

    private void open(Ballot ballot) {
        redirectRequests(ballot);
        if (consensus.isPresiding() && isOpen()) {
            proposals = Optional.of(new CommandBatches(ballot, settings, commands, state));
            expirations.neverRenew(state.whole()::isOfBackup);
            expirations.start(now);
            duties.opened(now);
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

    private void applied(Position position, CommandEnvelope envelope, ApplyResult applied) {
        expirations.onApplied(envelope.command(), applied.changes(), now);
        if (envelope.command() instanceof Command.ExpireSession(var session)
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
        membership.changeSettled();
        expirations.stop();
    }

    @Override
    public void outOfReach(NodeId peer) {
        snapshots.outOfReach(peer, now);
    }

    /** Replaces the state with that of a snapshot. */
    private void install(SnapshotContents contents) {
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
        timeouts.at(now + within.toNanos(), administration.add(request, answer));
    }

    AdminDecision found(Set<NodeId> without) {
        return consensus.found(without);
    }

    void makeSnapshot(CompletableFuture<Snapshot> made) {
        obstacle().ifPresentOrElse(
                reason -> made.completeExceptionally(new IllegalStateException(reason)),
                () -> snapshotRequests.add(made));
    }

    void handOver(Optional<NodeId> to, Duration within, CompletableFuture<Boolean> done) {
        transfer.handOver(to, within, done, now);
    }

    /** Ends all pending requests as if their time limits were over, because no more turns will come. */
    void failPendingRequests() {
        transfer.failed(); // its time limit would open a ballot, but the journal may have failed
        timeouts.runAll();
        snapshotRequests.failAll();
    }

    // ---- status

    /** Any thread may call this. */
    FirstPositions firstPositions() {
        return state.firstPositions();
    }

    /** Any thread may call this. */
    Position applied() {
        return state.position();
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
                caughtUp && hearsPresident && obstacle().isEmpty(),
                membershipStatus(),
                storageStatus(),
                peers(),
                observers.readers(),
                mailbox,
                commands.size(),
                now);
    }

    /** Why this node answers no requests, and the remedy; empty if it does. */
    private Optional<String> obstacle() {
        return consensus.votingRight().outdated().or(digests::obstacle);
    }

    /** Why this node takes no more decrees until an operator helps, and the remedy; empty if it takes them. */
    private Optional<String> whyNotApplying() {
        return snapshots.lacksRoom()
                ? Optional.of("its disk is full, so it cannot keep up with the cluster. Free some disk space")
                : Optional.empty();
    }

    private NodeStatus.Membership membershipStatus() {
        var right = consensus.votingRight();
        var why = obstacle()
                .or(right::obstacle)
                .or(memory::obstacle)
                .or(membership::wrongAddress)
                .or(administration::obstacle);
        return new NodeStatus.Membership(
                consensus.configuration(), consensus.governing(), consensus.isVoter(), consensus.isSettled(),
                sync.source(), why, right.isReplaced());
    }

    private NodeStatus.Storage storageStatus() {
        return new NodeStatus.Storage(
                consensus.truncated().next(),
                snapshots.last(),
                snapshots.room().bytes(),
                consensus.isDiskFull() || snapshots.lacksRoom() || snapshots.isLedgerStuck(),
                consensus.speed().isSlow(),
                consensus.isPresiding()
                        ? digests.differ(consensus.configuration().voters())
                        : digests.difference().isPresent(),
                false, // not stalled: the loop runs this
                timings.longest(),
                memory.now());
    }

    private List<NodeStatus.Peer> peers() {
        return consensus.configuration().members().keySet().stream().filter(node -> !node.equals(settings.self()))
                .map(node -> new NodeStatus.Peer(node, detours.silence(node, now), consensus.chosenThrough(node),
                        voterReports.missingFor(node)))
                .toList();
    }
}
