package dev.synod.server.rest;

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
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.SilentSession;
import dev.synod.node.port.Snapshot;
import dev.synod.node.port.WatchKey;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * A node that can be told what to answer next, so that a test sees how the door takes answers that a healthy cluster of
 * one never gives. What is not told goes to the node itself.
 */
final class ScriptedCoordinator implements ClusterNode {

    private final ClusterNode own;
    private final Deque<Told> told = new ArrayDeque<>();
    private final List<Command> submitted = new CopyOnWriteArrayList<>();
    private final List<SessionId> renewed = new CopyOnWriteArrayList<>();
    private final AtomicInteger awaited = new AtomicInteger();
    private final AtomicInteger asked = new AtomicInteger();
    private volatile ClusterNode node;
    private volatile Optional<NodeStatus> standing = Optional.empty();
    private final List<AdminRequest> moved = new CopyOnWriteArrayList<>();
    private volatile Optional<Answer<AdminDecision>> ruling = Optional.empty();
    private volatile Duration lastWithin = Duration.ZERO;
    private volatile Thread lastThread = Thread.currentThread();
    private volatile Runnable whenAsked = () -> {};

    /** What is asked of a coordinator. */
    enum Asked {
        SUBMIT,
        READ,
        RENEW,
        AWAIT,
        CAUGHT_UP
    }

    private record Told(Asked asked, Class<?> command, CompletableFuture<?> answer) {}

    ScriptedCoordinator(ClusterNode node) {
        own = node;
        this.node = node;
    }

    /** What is not told goes to this node until {@link #forget}. */
    void passTo(ClusterNode other) {
        node = other;
    }

    /** The next command of this type is not done, but answered so. */
    void answerNext(Class<? extends Command> command, Answer<Outcome> answer) {
        synchronized (told) {
            told.add(new Told(Asked.SUBMIT, command, CompletableFuture.completedFuture(answer)));
        }
    }

    /** The next question of this kind is answered so. */
    void answerNext(Asked asked, Answer<?> answer) {
        answerNext(asked, CompletableFuture.completedFuture(answer));
    }

    /** The same, as soon as the test has the answer. */
    void answerNext(Asked asked, CompletableFuture<Answer<?>> answer) {
        synchronized (told) {
            told.add(new Told(asked, Void.class, answer));
        }
    }

    /** From now on it says that it stands so. */
    void stands(NodeStatus status) {
        this.standing = Optional.of(status);
    }

    /** From now on the president rules so. */
    void rules(Answer<AdminDecision> ruling) {
        this.ruling = Optional.of(ruling);
    }

    /** The requests that were passed on since {@link #forget}. */
    List<AdminRequest> moved() {
        return moved;
    }

    /** What was submitted since {@link #forget}. */
    List<Command> submitted() {
        return submitted;
    }

    /** The sessions that were renewed since {@link #forget}. */
    List<SessionId> renewed() {
        return renewed;
    }

    /** How many questions were asked that wait for a change. */
    int awaited() {
        return awaited.get();
    }

    /** How many questions were asked of all kinds, commands included. */
    int asked() {
        return asked.get();
    }

    /** The time that the last question was given. */
    Duration lastWithin() {
        return lastWithin;
    }

    /** The thread that asked the last question. */
    Thread lastThread() {
        return lastThread;
    }

    /** Runs this in the thread of each question, until {@link #forget}. */
    void whenAsked(Runnable work) {
        whenAsked = work;
    }

    private void noteQuestion() {
        whenAsked.run();
        lastThread = Thread.currentThread();
        asked.incrementAndGet();
    }

    void forget() {
        node = own;
        whenAsked = () -> {};
        submitted.clear();
        renewed.clear();
        standing = Optional.empty();
        ruling = Optional.empty();
        moved.clear();
        synchronized (told) {
            told.clear();
        }
    }

    private Optional<Object> next(Asked asked, Class<?> command) {
        synchronized (told) {
            Told first = told.peek();
            if (first == null || first.asked() != asked || !first.command().equals(command)) {
                return Optional.empty();
            }
            return Optional.of(told.remove().answer());
        }
    }

    @SuppressWarnings("unchecked") // the test knows what it scripts
    private <T> Optional<CompletableFuture<Answer<T>>> scripted(Asked asked, Class<?> command) {
        return next(asked, command).map(answer -> (CompletableFuture<Answer<T>>) answer);
    }

    @Override
    public CompletableFuture<Answer<Outcome>> submit(Command command, Duration within) {
        noteQuestion();
        lastWithin = within;
        Optional<CompletableFuture<Answer<Outcome>>> scripted = scripted(Asked.SUBMIT, command.getClass());
        submitted.add(command);
        return scripted.orElseGet(() -> node.submit(command, within));
    }

    @Override
    public <T> CompletableFuture<Answer<T>> read(Function<CoordinationState, T> query, Duration within) {
        noteQuestion();
        lastWithin = within;
        Optional<CompletableFuture<Answer<T>>> scripted = scripted(Asked.READ, Void.class);
        return scripted.orElseGet(() -> node.read(query, within));
    }

    @Override
    public <T> CompletableFuture<Answer<T>> readLocally(Function<CoordinationState, T> query) {
        noteQuestion();
        return node.readLocally(query);
    }

    @Override
    public <T> CompletableFuture<Answer<T>> renew(
            SessionId session, Function<CoordinationState, T> query, Duration within) {
        noteQuestion();
        lastWithin = within;
        renewed.add(session);
        Optional<CompletableFuture<Answer<T>>> scripted = scripted(Asked.RENEW, Void.class);
        return scripted.orElseGet(() -> node.renew(session, query, within));
    }

    @Override
    public <T> CompletableFuture<Answer<T>> keepAlive(
            SessionId session, Function<CoordinationState, T> query, Duration within) {
        return renew(session, query, within);
    }

    @Override
    public <T> CompletableFuture<Answer<Optional<T>>> await(
            WatchKey key, Function<CoordinationState, Optional<T>> query, Duration within) {
        noteQuestion();
        Optional<CompletableFuture<Answer<Optional<T>>>> scripted = scripted(Asked.AWAIT, Void.class);
        CompletableFuture<Answer<Optional<T>>> answer = scripted.orElseGet(() -> node.await(key, query, within));
        awaited.incrementAndGet();
        return answer;
    }

    @Override
    public CompletableFuture<Answer<Position>> awaitPosition(Position position, Duration within) {
        noteQuestion();
        lastWithin = within;
        Optional<CompletableFuture<Answer<Position>>> scripted = scripted(Asked.CAUGHT_UP, Void.class);
        return scripted.orElseGet(() -> node.awaitPosition(position, within));
    }

    @Override
    public CompletableFuture<Answer<Duration>> remainingLockDelay(LockName lock) {
        noteQuestion();
        return node.remainingLockDelay(lock);
    }

    @Override
    public CompletableFuture<Answer<List<SilentSession>>> silentSessions() {
        return node.silentSessions();
    }

    @Override
    public CompletableFuture<Answer<AdminDecision>> administer(AdminRequest wanted, Duration within) {
        moved.add(wanted);
        return ruling.map(CompletableFuture::completedFuture).orElseGet(() -> node.administer(wanted, within));
    }

    @Override
    public CompletableFuture<AdminDecision> found(Set<NodeId> without) {
        return node.found(without);
    }

    @Override
    public CompletableFuture<Snapshot> snapshot() {
        return node.snapshot();
    }

    @Override
    public FirstPositions firstPositions() {
        return FirstPositions.ONE;
    }

    @Override
    public Position applied() {
        return new Position(status().appliedThrough().number());
    }

    @Override
    public NodeStatus status() {
        return standing.orElseGet(node::status);
    }

    @Override
    public CompletableFuture<Boolean> handOver(Optional<NodeId> to, Duration within) {
        return node.handOver(to, within);
    }
}
