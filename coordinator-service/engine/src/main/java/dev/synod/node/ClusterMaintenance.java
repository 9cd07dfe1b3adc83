package dev.synod.node;

import dev.synod.coordination.name.Position;
import dev.synod.node.consensus.ClusterIdentity;
import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.node.membership.DatedChanges;
import dev.synod.node.membership.MembershipChanges;
import dev.synod.node.membership.MemoryLimit;
import dev.synod.node.membership.PendingAdminRequests;
import dev.synod.node.membership.Replacement;
import dev.synod.node.membership.SlowPresidency;
import dev.synod.node.membership.Upgrade;
import dev.synod.node.membership.VoterReports;
import dev.synod.node.observer.ObserverFeed;
import dev.synod.node.observer.ObserverSync;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.AdminAnswer;
import dev.synod.node.port.PeerMessage.AskAdmin;
import dev.synod.node.port.Snapshot;
import dev.synod.node.port.StateDigest;
import dev.synod.node.request.AppliedState;
import dev.synod.node.request.PendingCommands;
import dev.synod.node.snapshot.LedgerRoom;
import dev.synod.node.snapshot.SnapshotContents;
import dev.synod.node.snapshot.SnapshotRequests;
import dev.synod.node.snapshot.SnapshotService;
import dev.synod.node.snapshot.StateDigests;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Manages the cluster itself, not its clients: members, observers and snapshots. Runs on the loop's thread. */
final class ClusterMaintenance {

    /** The functions of {@link NodeCore} that this class uses. */
    interface Host {

        /** The ballot of the current president; empty until this node has applied the opening of its presidency. */
        Optional<Ballot> openPresidency();

        /** Whether this node recently got a message from {@code node}. Always true for this node itself. */
        boolean hears(NodeId node);

        void handOver(Optional<NodeId> to, Duration within, CompletableFuture<Boolean> done);

        /** Replaces the state with that of a snapshot. */
        void install(SnapshotContents contents);
    }

    private static final Duration TO_TAKE_OVER = Duration.ofSeconds(1);

    /** After this many heartbeat intervals without a decision, an admin request is sent again. */
    private static final int HEARTBEATS_TO_REPEAT = 4;

    /** Heartbeat intervals between two attempts to hand over a presidency that this node should not have. */
    private static final int HEARTBEATS_TO_LEAVE = 40;

    /** Heartbeat intervals between two reports of a voter to the president. */
    private static final int HEARTBEATS_TO_REPORT = 10;

    /** The same for an observer, which reports only for its digest. There may be hundreds of them. */
    private static final int HEARTBEATS_TO_COMPARE = 100;

    private final NodeSettings settings;
    private final NodePorts ports;
    private final ConsensusDriver consensus;
    private final Host host;
    private final long life;
    private final long heartbeat;
    private final ClusterIdentity identity;
    private final DatedChanges changes;
    private final ObserverFeed observers;
    private final ObserverSync sync;
    private final MembershipChanges membership;
    private final Replacement replacement;
    private final PendingAdminRequests adminRequests = new PendingAdminRequests();
    private final SnapshotService snapshots;
    private final SnapshotRequests snapshotRequests;
    private final VoterReports reports;
    private final MemoryLimit memory;
    private final SlowPresidency slowness;
    private final StateDigests digests;
    private Optional<Ballot> lastPresidency = Optional.empty();
    private Attempt transfer = new Attempt(Optional.empty(), CompletableFuture.completedFuture(false));
    private long heartbeats;

    ClusterMaintenance(NodeSettings settings, NodePorts ports, ConsensusDriver consensus, Loop loop) {
        this.settings = settings;
        this.ports = ports;
        this.consensus = consensus;
        host = loop.host();
        life = loop.life();
        heartbeat = settings.heartbeat().toNanos();
        digests = new StateDigests(settings.self());
        identity = new ClusterIdentity(ports.transport(), consensus);
        changes = new DatedChanges(consensus, ports.clock());
        observers = new ObserverFeed(settings, ports, consensus);
        sync = new ObserverSync(settings, ports, consensus, observers, host::hears, loop.now());
        reports = new VoterReports(settings);
        memory = new MemoryLimit(settings, consensus, reports, loop.state(), loop.commands());
        var upgrade = new Upgrade(settings, observers, reports);
        membership = new MembershipChanges(settings, consensus, observers, upgrade, memory);
        replacement = new Replacement(settings);
        snapshots = new SnapshotService(settings, ports, consensus, loop.state(), loop.later(), digests::computed);
        snapshotRequests = new SnapshotRequests(snapshots, ports.clock());
        slowness = new SlowPresidency(settings, reports);
    }

    /**
     * The parts of the loop that this class uses.
     *
     * @param host the rest of the node
     * @param state the replicated state
     * @param commands takes the president's own commands
     * @param life the random number of this run of the node
     * @param now the time of the start
     * @param later runs work in a later turn
     */
    record Loop(
            Host host,
            AppliedState state,
            PendingCommands commands,
            long life,
            long now,
            Consumer<Runnable> later) {}

    /** Restores the node from the snapshot with which the journal begins, if there is one, and from the journal. */
    void restore() {
        var contents = snapshots.restore();
        contents.flatMap(SnapshotContents::difference).ifPresent(digests::restore);
        heedDifference();
        contents.ifPresent(host::install);
        consensus.restore(contents.map(SnapshotContents::foundation), Configuration.founding(settings.members()));
        identity.tell();
    }

    /** A node whose state is not that of the majority neither presides, nor gives its state to others. */
    private void heedDifference() {
        consensus.votingRight().setDifference(digests.difference());
        snapshots.setDifference(digests.difference());
    }

    // ---- time

    void heartbeatDue(long now) {
        heartbeats++;
        snapshots.downloadsFrom().ifPresent(peer -> sync.onDownload(peer, now));
        sync.heartbeatDue(now);
        if (!canFeed()) {
            observers.forgetReaders();
        }
        observers.heartbeatDue(now);
        heedDifference();
        snapshots.heartbeatDue(now, node -> known(node, now));
        snapshotRequests.serve();
        reportSlowDisk(now);
        if (consensus.isPresiding()) {
            reports.expect(otherVoters().filter(host::hears).toList(), now);
            preside(now);
        } else {
            reports.expect(List.of(), now);
            report();
            if (adminRequests.isEmpty() && consensus.delivery().last().isAbove(Slot.ZERO)) {
                askToReplace();
            }
        }
    }

    /** The last slot that a peer says it knows. */
    private Slot known(NodeId peer, long now) {
        var learned = observers.progress(peer, now);
        var confirmed = consensus.chosenThrough(peer);
        return learned.isAbove(confirmed) ? learned : confirmed;
    }

    private void report() {
        boolean isDue = consensus.isVoter()
                ? heartbeats % HEARTBEATS_TO_REPORT == 0
                : heartbeats % HEARTBEATS_TO_COMPARE == 0 && digests.last().isPresent()
                        && !consensus.configuration().isMember(settings.self());
        if (isDue) {
            var report = report(digests.last(), digests.difference());
            consensus.presidency().ifPresent(presidency -> ports.transport().send(presidency.node(), report));
        }
    }

    private PeerMessage.Report report(Optional<StateDigest> last, Optional<StateDigest> difference) {
        return new PeerMessage.Report(
                consensus.speed().typicalSync(), observers.levels(), last, difference, settings.limits().capacity());
    }

    /** Tells all voters, since each may preside next, and must then wait longer from the first heartbeat on. */
    private void reportSlowDisk(long now) {
        if (consensus.patience().forDisk(now) > consensus.patience().usual() && consensus.isVoter()) {
            var report = report(Optional.empty(), Optional.empty());
            otherVoters().forEach(voter -> ports.transport().send(voter, report));
        }
    }

    private Stream<NodeId> otherVoters() {
        return consensus.configuration().voters().nodes().stream().filter(voter -> !voter.equals(settings.self()));
    }

    private void preside(long now) {
        if (isOpen() && consensus.freeSlots() > 0) {
            memory.preside(now, ports.clock().wall());
            membership.promotion(now).ifPresent(changes::propose);
        }
        boolean isUnfit = membership.isOutsider() || digests.obstacle().isPresent() || room().isStuck();
        if (isUnfit && heartbeats % HEARTBEATS_TO_LEAVE == 0) {
            host.handOver(Optional.empty(), settings.patience(), new CompletableFuture<>());
        } else if (consensus.speed().isSlow()) {
            slowness.successor(consensus, host::hears, now)
                    .ifPresent(faster -> host.handOver(Optional.of(faster), TO_TAKE_OVER, new CompletableFuture<>()));
        }
    }

    private void askToReplace() {
        replacement.request(consensus.configuration()).ifPresent(request -> {
            var answer = new CompletableFuture<Answer<AdminDecision>>();
            var unused = answer.thenAccept(said -> replacement.answered(request, said, ports.clock().nanos()));
            adminRequests.add(request, answer);
        });
    }

    private boolean isOpen() {
        return host.openPresidency().isPresent();
    }

    DatedChanges changes() {
        return changes;
    }

    /** Sends pending admin requests to the president, or decides them if this node presides. */
    void forwardRequests(long now) {
        host.openPresidency().ifPresent(presidency -> {
            for (var request : adminRequests.due(life, now - HEARTBEATS_TO_REPEAT * heartbeat, now)) {
                if (consensus.isPresiding()) {
                    decide(request.request(), now, decision -> adminRequests.decided(request.number(), done(decision)));
                } else {
                    ports.transport().send(presidency.node(), request);
                }
            }
        });
    }

    private Answer.Done<AdminDecision> done(AdminDecision decision) {
        return new Answer.Done<>(decision, new Position(consensus.delivery().last().number()));
    }

    /** Whether {@link #endTurn} may compact the journal. */
    boolean willCompact() {
        return snapshots.willCompact();
    }

    /** Call this at the end of a turn. If it {@link #willCompact}, all records must be durable. */
    void endTurn() {
        observers.endTurn();
        if (!lastPresidency.equals(consensus.presidency())) {
            lastPresidency = consensus.presidency();
            observers.presidencyChanged();
        }
        snapshots.endTurn(observers::learned).ifPresent(contents -> {
            host.install(contents);
            digests.replaced();
            heedDifference();
        });
        identity.tell();
    }

    // ---- admin requests

    long administer(AdminRequest request, CompletableFuture<Answer<AdminDecision>> answer) {
        return adminRequests.add(request, answer);
    }

    void timeOut(long request) {
        adminRequests.timeOut(request);
    }

    private void decide(AdminRequest request, long now, Consumer<AdminDecision> reply) {
        if (request instanceof AdminRequest.Transfer(Optional<NodeId> to)) {
            transfer(to, reply);
        } else if (consensus.freeSlots() > 0) { // else the sender asks again
            var passed = membership.decide(request, host::hears, now);
            passed.proposal().ifPresent(changes::propose);
            reply.accept(passed.ruling());
        }
    }

    private void transfer(Optional<NodeId> to, Consumer<AdminDecision> reply) {
        if (to.equals(Optional.of(settings.self()))) {
            reply.accept(new AdminDecision.Accepted());
            return;
        }
        // Requests are repeated until they are decided. A repetition must neither refuse nor prolong what has begun.
        if (transfer.done().isDone() || !transfer.to().equals(to)) {
            var obstacle = membership.obstacle(to, host::hears);
            if (obstacle.isPresent()) {
                reply.accept(new AdminDecision.Declined(obstacle.get()));
                return;
            }
            transfer = new Attempt(to, new CompletableFuture<>());
            host.handOver(to, TO_TAKE_OVER, transfer.done());
        }
        var unused = transfer.done().thenAccept(gone -> reply.accept(
                gone
                        ? new AdminDecision.Accepted()
                        : new AdminDecision.Declined("no node took over within " + TO_TAKE_OVER.toSeconds()
                                + " s. Check that " + to.map(n -> "node " + n).orElse("another voter")
                                + " runs and votes. If it is only slow, it may still take over")));
    }

    /** The last transfer of the presidency that was asked for; {@code done} tells whether a node took over. */
    private record Attempt(Optional<NodeId> to, CompletableFuture<Boolean> done) {}

    void delivered(Slot slot) {
        snapshots.delivered(slot);
    }

    void reconfigured() {
        membership.changeSettled(); // the next heartbeat updates the connections
    }

    void opened(long now) {
        slowness.opened(now);
    }

    void steppedDown() {
        membership.changeSettled();
    }

    // ---- messages

    void onFollow(NodeId from, PeerMessage.Follow follow, long now) {
        if (canFeed()) {
            observers.onFollow(from, follow, now, host::hears);
        }
    }

    /** A node that cannot keep up, or has no snapshot to give, stays silent. Readers then choose another. */
    private boolean canFeed() {
        return consensus.isPresiding()
                || (!snapshots.lacksRoom()
                        && snapshots.downloadsFrom().isEmpty()
                        && consensus.configuration().hasDisks()
                        && digests.difference().isEmpty());
    }

    void onReadPosition(Slot through) {
        sync.onReadPosition(through);
    }

    void onElsewhere(NodeId from, PeerMessage.Elsewhere elsewhere, long now) {
        sync.onElsewhere(from, elsewhere, now);
    }

    /** Handles news about the president. Returns whether it came from this node's source. */
    boolean onNews(NodeId from, PeerMessage.PresidentNews news, long now) {
        boolean isFromSource = sync.onNews(from, news, now);
        if (isFromSource) {
            consensus.observePresidency(news.presidency(), news.age());
            sync.connect(); // before requests go to a new president
        }
        return isFromSource;
    }

    void onReport(NodeId from, PeerMessage.Report report, long now) {
        if (consensus.configuration().isMember(from)) {
            reports.onReport(from, report, now);
            consensus.patience().otherSyncsTake(report.syncNanos(), now);
            report.difference().filter(any -> consensus.configuration().isVoter(from)).ifPresent(digests::settle);
        } else if (!consensus.isPresiding()) {
            return;
        }
        if (report.difference().isPresent() && digests.difference().isEmpty()) {
            snapshots.repair(from, now); // it has started again, and nobody has compared digests since
        }
        report.state()
                .flatMap(state -> digests.onReport(from, state, consensus.configuration().voters()))
                .ifPresent(majority -> {
                    ports.transport().send(from, new PeerMessage.StateDiffers(majority));
                    if (digests.isOwn(majority)) {
                        snapshots.repair(from, now);
                    }
                });
    }

    void onStateDiffers(NodeId from, StateDigest majority) {
        if (consensus.presidency().map(Ballot::node).equals(Optional.of(from))) { // nobody else has compared them
            digests.compare(majority);
            heedDifference();
        }
    }

    /** Handles what a message of Paxos says about its sender to a node that learns. Returns what Paxos gets of it. */
    Optional<Message> onConsensus(NodeId from, Message message, long now) {
        if (message instanceof Message.Chosen chosen) {
            sync.onDecrees(from, chosen.first(), now);
        } else if (message instanceof Message.Heartbeat beat) {
            sync.onHeartbeat(beat.chosenThrough());
        } else if (message instanceof Message.Remembered) {
            sync.onVoter(from, now);
        } else if (message instanceof Message.CatchUp && observers.isSendingTo(from)) {
            return Optional.empty(); // it asks again if those decrees are not enough
        }
        return room().taken(message);
    }

    void onAskPart(NodeId from, PeerMessage.AskPart ask, long now) {
        snapshots.onAskPart(from, ask, now);
    }

    void onPart(NodeId from, PeerMessage.Part part, long now) {
        snapshots.onPart(from, part, now);
    }

    void onAdminRequest(NodeId from, AskAdmin request, long now) {
        if (consensus.isPresiding() && isOpen()) {
            decide(request.request(), now, decision -> ports.transport()
                    .send(from, new AdminAnswer(request.life(), request.number(), decision)));
        }
    }

    void onAdminDecision(AdminAnswer answer) {
        if (answer.life() == life) {
            adminRequests.decided(answer.number(), done(answer.decision()));
        }
    }

    void outOfReach(NodeId peer, long now) {
        snapshots.outOfReach(peer, now);
    }

    void onReplaced(NodeId expected, NodeId found, long now) {
        sync.onReplaced(expected, found, now);
    }

    void onConnectionLost(NodeId peer, long now) {
        observers.onConnectionLost(peer);
        snapshots.onConnectionLost(peer);
        sync.onConnectionLost(peer, now);
    }

    // ---- status

    /** The number of nodes that learn from this one without a vote. */
    int readers() {
        return observers.readers();
    }

    /** See {@link VoterReports#missingFor}. */
    Duration withoutReport(NodeId member) {
        return reports.missingFor(member);
    }

    /** Why this node answers no requests, and the remedy; empty if it does. */
    Optional<String> obstacle() {
        return consensus.votingRight().outdated().or(digests::obstacle);
    }

    /** Why this node takes no more decrees until an operator helps, and the remedy; empty if it takes them. */
    Optional<String> whyNotApplying() {
        return snapshots.lacksRoom()
                ? Optional.of("its disk is full, so it cannot keep up with the cluster. Free some disk space")
                : Optional.empty();
    }

    NodeStatus.Membership membership() {
        var right = consensus.votingRight();
        var why = obstacle()
                .or(right::obstacle)
                .or(memory::obstacle)
                .or(membership::wrongAddress)
                .or(() -> replacement.obstacle(consensus.configuration()));
        return new NodeStatus.Membership(
                consensus.configuration(), consensus.governing(), consensus.isVoter(), consensus.isSettled(),
                sync.source(), why, right.isReplaced());
    }

    NodeStatus.Storage storage(Duration longestTurn) {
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
                longestTurn,
                memory.now());
    }

    LedgerRoom room() {
        return snapshots.room();
    }

    void failSnapshotRequests() {
        snapshotRequests.failAll();
    }

    void takeSnapshot(CompletableFuture<Snapshot> wanted) {
        obstacle().ifPresentOrElse(
                        reason -> wanted.completeExceptionally(new IllegalStateException(reason)),
                        () -> snapshotRequests.add(wanted));
    }
}
