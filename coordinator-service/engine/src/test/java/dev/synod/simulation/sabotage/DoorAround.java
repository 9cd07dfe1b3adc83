package dev.synod.simulation.sabotage;

import dev.synod.api.clock.FirstPositions;
import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.ClusterNode;
import dev.synod.node.port.Coordinator;
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.SilentSession;
import dev.synod.node.port.Snapshot;
import dev.synod.node.port.WatchKey;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Passes everything on to an honest node; a liar changes what it likes. */
class DoorAround implements ClusterNode {

    private final ClusterNode honest;

    DoorAround(Coordinator honest) {
        this.honest = (ClusterNode) honest;
    }

    @Override
    public CompletableFuture<Answer<Outcome>> submit(Command command, Duration within) {
        return honest.submit(command, within);
    }

    @Override
    public <T> CompletableFuture<Answer<T>> read(Function<CoordinationState, T> query, Duration within) {
        return honest.read(query, within);
    }

    @Override
    public <T> CompletableFuture<Answer<T>> readLocally(Function<CoordinationState, T> query) {
        return honest.readLocally(query);
    }

    @Override
    public <T> CompletableFuture<Answer<T>> renew(
            SessionId session, Function<CoordinationState, T> query, Duration within) {
        return honest.renew(session, query, within);
    }

    @Override
    public <T> CompletableFuture<Answer<T>> keepAlive(
            SessionId session, Function<CoordinationState, T> query, Duration within) {
        return honest.keepAlive(session, query, within);
    }

    @Override
    public <T> CompletableFuture<Answer<Optional<T>>> await(
            WatchKey key, Function<CoordinationState, Optional<T>> query, Duration within) {
        return honest.await(key, query, within);
    }

    @Override
    public CompletableFuture<Answer<Position>> awaitPosition(Position position, Duration within) {
        return honest.awaitPosition(position, within);
    }

    @Override
    public CompletableFuture<Answer<Duration>> remainingLockDelay(LockName lock) {
        return honest.remainingLockDelay(lock);
    }

    @Override
    public FirstPositions firstPositions() {
        return honest.firstPositions();
    }

    @Override
    public CompletableFuture<Answer<List<SilentSession>>> silentSessions() {
        return honest.silentSessions();
    }

    @Override
    public CompletableFuture<Answer<AdminDecision>> administer(AdminRequest wanted, Duration within) {
        return honest.administer(wanted, within);
    }

    @Override
    public CompletableFuture<AdminDecision> found(Set<NodeId> without) {
        return honest.found(without);
    }

    @Override
    public CompletableFuture<Snapshot> snapshot() {
        return honest.snapshot();
    }

    @Override
    public Position applied() {
        return honest.applied();
    }

    @Override
    public NodeStatus status() {
        return honest.status();
    }

    @Override
    public CompletableFuture<Boolean> handOver(Optional<NodeId> to, Duration within) {
        return honest.handOver(to, within);
    }
}
