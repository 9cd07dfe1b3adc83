package dev.synod.node;

import dev.synod.api.clock.FirstPositions;
import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.metrics.NodeCounters;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.ClusterNode;
import dev.synod.node.port.CommandAnswer;
import dev.synod.node.port.MessageSize;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.SilentSession;
import dev.synod.node.port.Snapshot;
import dev.synod.node.port.Transport;
import dev.synod.node.port.WatchKey;
import dev.synod.node.request.Expirations;
import dev.synod.paxos.MessageLimits;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One node of the cluster. Any thread may put inputs into its mailbox. One thread does all the work in {@link #turn}:
 * {@link NodeLoop} in production, the simulator in tests.
 *
 * <p>Futures complete inside a turn. So their callbacks must be short and must not block.
 *
 * <p>While the loop sleeps, the thread of the transport runs short turns, and a local read runs in the thread that
 * asks. Two changes of thread would cost more.
 */
public final class Node implements ClusterNode, Transport.Inbox {

    private static final long STATUS_EVERY = Duration.ofMillis(100).toNanos();

    /** How long {@link #status} waits for the end of a turn. Then it returns an older status. */
    private static final long STATUS_WAIT_MILLIS = 10;

    /** With more bytes of messages or commands, the thread of the transport has enough to do. */
    private static final long FEW_BYTES = 256 << 10;

    /** If a sync took longer lately, only the loop's own thread may wait for the next. */
    private static final long QUICK = Duration.ofMillis(100).toNanos();

    private static final String STALLED = "its loop has been blocked for seconds, probably by a disk that hangs."
            + " Check the storage of its journal, and restart the node if that does not help";

    private final NodeClock clock;
    private final Mailbox mailbox;
    private final MessageLimits limits;
    private final boolean isJournalRemote;
    private final AtomicLong unread = new AtomicLong();

    /** Counted apart: a node that needs a snapshot would otherwise lose it among decrees that it cannot apply. */
    private final AtomicLong unreadParts = new AtomicLong();

    private final NodeCore core;

    /** Held during a turn. */
    private final ReentrantLock working = new ReentrantLock();

    /** False during a turn, and for good once one has failed or the node has ended: then the state is unknown. */
    private boolean isWhole = true;

    /** Whether the state may have changed since {@link #status} was made. */
    private boolean isStatusOld;

    /** Throws what a turn in another thread has thrown. */
    private Runnable failure = () -> {};

    /** When the loop wakes up by itself, as {@link NodeClock#nanos}. */
    private volatile long wakesAt;

    /** Asks another thread than the loop's for a turn; empty if there is none. */
    private volatile Optional<Runnable> sharedTurn = Optional.empty();

    private final AtomicBoolean isTurnAsked = new AtomicBoolean();

    /** Whether the next turn will probably be short, as far as the last one can tell. */
    private volatile boolean isQuick;

    /** Whether the thread is within {@link #together}. */
    private final ThreadLocal<Boolean> isGathering = ThreadLocal.withInitial(() -> false);

    private long statusFrom;
    private final AtomicReference<NodeStatus> status;
    private final StallDetector stalls = new StallDetector();

    /** Restores the node from its journal. It starts as a follower. */
    public Node(NodeSettings settings, NodePorts ports) {
        clock = ports.clock();
        mailbox = new Mailbox(settings.limits().mailbox());
        limits = settings.limits().messages();
        isJournalRemote = ports.journal().isRemote();
        core = new NodeCore(settings, ports, this::later);
        status = new AtomicReference<>(core.status(0));
    }

    /**
     * Processes the inputs in the mailbox and the timers that are due: writes the journal, sends messages, answers
     * clients.
     */
    public void turn() {
        working.lock();
        try {
            failure.run();
            isWhole = false;
            mailbox.drain(core::beginTurn);
            long ended = core.endTurn();
            isQuick = core.counters().longestSync().number() <= QUICK
                    && core.clients().commandBytes() <= FEW_BYTES;
            isStatusOld = true;
            if (ended - statusFrom >= STATUS_EVERY || isStalled()) {
                updateStatus(); // for those who ask while a later turn takes long
            }
            isWhole = true;
        } finally {
            working.unlock();
        }
    }

    /** Queues the node's own work. After a turn, its thread looks into the mailbox anyway. */
    private void later(Runnable work) {
        mailbox.addAlways(work);
        if (!working.isHeldByCurrentThread()) {
            mailbox.wake();
        }
    }

    private void updateStatus() {
        status.set(core.status(mailbox.size()));
        statusFrom = clock.nanos();
        isStatusOld = false;
    }

    /**
     * Checks whether a turn is stalled, for example by a disk that hangs. From then until that turn ends, the node is
     * not ready, and refuses all requests that the loop has not begun. One thread besides the loop should call this a
     * few times a second.
     */
    public void checkForStall() {
        var last = status.get();
        long progress = last.lastTurnNanos() + counters().syncs().sum();
        if (!working.isLocked()) {
            stalls.reset(clock.nanos());
        } else if (stalls.isStalled(clock.nanos(), progress, counters().longestSync().number())) {
            status.compareAndSet(last, last.asStalled()); // fails if the turn has just ended
        }
        if (isStalled()) {
            mailbox.refuseRequests();
        }
    }

    /** Whether a turn is stalled: see {@link #checkForStall}. Unlike {@link #status}, it never waits. */
    public boolean isStalled() {
        return status.get().storage().stalled();
    }

    /** When the next turn is due if no input comes, as {@link NodeClock#nanos}. */
    public long dueNanos() {
        return mailbox.size() > 0 ? clock.nanos() : core.dueNanos();
    }

    /**
     * For a node without peers under a test's clock: does without turns for as long as only heartbeats would be due, at
     * most {@code atMost} nanoseconds. Returns that time, by which the caller must advance the clock.
     *
     * @param kept count as renewed all that time
     */
    public long skipIdleTime(Set<SessionId> kept, long atMost) {
        working.lock();
        try {
            return mailbox.size() > 0 ? 0 : core.skipIdleTime(kept, atMost);
        } finally {
            working.unlock();
        }
    }

    /** Parks the calling thread until a turn is due. */
    void sleep() {
        wakesAt = dueNanos();
        long nanos = wakesAt - clock.nanos();
        if (nanos > 0) {
            mailbox.sleep(nanos);
        }
    }

    /** Ends the node: answers all pending requests, and refuses new ones. */
    void end() {
        mailbox.close();
        working.lock(); // another thread may be within a turn
        try {
            isWhole = false;
            core.failPendingRequests();
        } finally {
            working.unlock();
        }
    }

    @Override
    public CompletableFuture<Answer<Outcome>> submit(Command command, Duration within) {
        var at = clock.wall();
        return ask(new CommandAnswer(), answer -> core.clients().submit(command, at, within, answer));
    }

    @Override
    public <T> T together(Supplier<T> work) {
        isGathering.set(true);
        try {
            return work.get();
        } finally {
            isGathering.set(false);
            if (mailbox.size() > 0 && mailbox.isLoopAsleep()) {
                askForTurn();
            }
        }
    }

    @Override
    public <T> CompletableFuture<Answer<T>> read(Function<CoordinationState, T> query, Duration within) {
        return ask(answer -> core.clients().read(query, within, answer));
    }

    @Override
    public <T> CompletableFuture<Answer<T>> readLocally(Function<CoordinationState, T> query) {
        if (!mailbox.isClosed() && working.tryLock()) {
            try {
                if (isWhole) {
                    var answer = new CompletableFuture<Answer<T>>();
                    core.clients().answer(query, answer);
                    return answer;
                }
            } finally {
                working.unlock();
            }
        }
        return ask(answer -> core.clients().answer(query, answer));
    }

    @Override
    public <T> CompletableFuture<Answer<T>> renew(
            SessionId session, Function<CoordinationState, T> query, Duration within) {
        return ask(answer -> core.clients().renew(session, query, within, answer));
    }

    @Override
    public <T> CompletableFuture<Answer<T>> keepAlive(
            SessionId session, Function<CoordinationState, T> query, Duration within) {
        return ask(answer -> core.clients().keepAlive(session, query, within, answer));
    }

    @Override
    public <T> CompletableFuture<Answer<Optional<T>>> await(
            WatchKey key, Function<CoordinationState, Optional<T>> query, Duration within) {
        return ask(answer -> core.clients().await(key, query, within, answer));
    }

    @Override
    public CompletableFuture<Answer<Position>> awaitPosition(Position position, Duration within) {
        return ask(answer -> core.clients().awaitPosition(position, within, answer));
    }

    @Override
    public CompletableFuture<Answer<Duration>> remainingLockDelay(LockName lock) {
        return ask(answer -> core.time((times, now) -> times.remainingLockDelay(lock, now), answer));
    }

    @Override
    public CompletableFuture<Answer<List<SilentSession>>> silentSessions() {
        return ask(answer -> core.time(Expirations::silentSessions, answer));
    }

    private <T> CompletableFuture<Answer<T>> ask(Consumer<CompletableFuture<Answer<T>>> input) {
        return ask(new CompletableFuture<>(), input);
    }

    private <T> CompletableFuture<Answer<T>> ask(
            CompletableFuture<Answer<T>> answer, Consumer<CompletableFuture<Answer<T>>> input) {
        Mailbox.RequestRefusal refusal =
                () -> answer.complete(isStalled() ? new Answer.NotServing<>(STALLED) : new Answer.Overloaded<>());
        if (isStalled()) {
            refusal.run();
        } else {
            put(() -> input.accept(answer), refusal);
        }
        return answer;
    }

    @Override
    public FirstPositions firstPositions() {
        return core.firstPositions();
    }

    @Override
    public Position applied() {
        return core.applied();
    }

    @Override
    public NodeStatus status() {
        if (!isStalled() && awaitEndOfTurn()) {
            try {
                if (isWhole && isStatusOld) {
                    updateStatus();
                }
            } finally {
                working.unlock();
            }
        }
        return status.get();
    }

    /** Takes the lock, unless that takes long. */
    private boolean awaitEndOfTurn() {
        try {
            return working.tryLock(STATUS_WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** The counters of this node since its start. */
    public NodeCounters counters() {
        return core.counters();
    }

    @Override
    public CompletableFuture<Boolean> handOver(Optional<NodeId> to, Duration within) {
        var done = new CompletableFuture<Boolean>();
        Mailbox.RequestRefusal refusal = () -> done.complete(false);
        mailbox.put(() -> core.handOver(to, within, done), refusal);
        return done;
    }

    @Override
    public CompletableFuture<Answer<AdminDecision>> administer(AdminRequest wanted, Duration within) {
        return ask(answer -> core.administer(wanted, within, answer));
    }

    @Override
    public CompletableFuture<AdminDecision> found(Set<NodeId> without) {
        var decided = new CompletableFuture<AdminDecision>();
        Mailbox.RequestRefusal refusal =
                () -> decided.complete(new AdminDecision.Declined("the node is overloaded, stalled or ended"));
        mailbox.put(() -> decided.complete(core.found(without)), refusal);
        return decided;
    }

    @Override
    public CompletableFuture<Snapshot> snapshot() {
        var made = new CompletableFuture<Snapshot>();
        Mailbox.RequestRefusal refusal =
                () -> made.completeExceptionally(new IllegalStateException("the node is overloaded, stalled or ended"));
        mailbox.put(() -> core.makeSnapshot(made), refusal);
        return made;
    }

    @Override
    public void received(NodeId from, PeerMessage message) {
        long size = MessageSize.of(message);
        var waiting = message instanceof PeerMessage.Part ? unreadParts : unread;
        if (!limits.hasRoom(waiting.get(), size)) {
            return; // for Paxos this is a lost message
        }
        waiting.addAndGet(size);
        put(
                () -> {
                    waiting.addAndGet(-size);
                    core.received(from, message);
                },
                () -> waiting.addAndGet(-size)); // lost as well
    }

    /** As {@link Mailbox#put}, for the frequent inputs. */
    private void put(Runnable work, Runnable refused) {
        // A loop that is awake looks into its mailbox before it sleeps.
        if (mailbox.add(work, refused) && mailbox.isLoopAsleep() && !isGathering.get()) {
            askForTurn();
        }
    }

    private void askForTurn() {
        var shared = sharedTurn;
        if (shared.isEmpty() || !isNextTurnShort()) {
            mailbox.wake();
        } else if (isTurnAsked.compareAndSet(false, true)) {
            shared.get().run();
        }
    }

    private boolean isNextTurnShort() {
        return isQuick && unread.get() + unreadParts.get() <= FEW_BYTES;
    }

    /**
     * Lets another thread run short turns while the loop sleeps.
     *
     * @param turn calls {@link #turn}
     */
    void shareTurns(Executor thread, Runnable turn) {
        Runnable task = () -> {
            boolean maySleep = mailbox.size() == 0 || turnHere(turn);
            isTurnAsked.set(false);
            if (!maySleep) {
                mailbox.wake();
            } else if (mailbox.size() > 0) {
                askForTurn();
            }
        };
        sharedTurn = isJournalRemote ? Optional.empty() : Optional.of(() -> thread.execute(task));
    }

    /**
     * Runs a turn in the calling thread if the loop sleeps: two changes of thread take longer than most turns. Returns
     * whether the loop may go on sleeping.
     */
    private boolean turnHere(Runnable turn) {
        if (!isNextTurnShort() || !mailbox.isLoopAsleep() || !working.tryLock()) {
            return false;
        }
        try {
            if (!isWhole) {
                return false; // this thread is within a turn, or a turn has failed, or the node has ended
            }
            if (!mailbox.isLoopAsleep()) {
                return false; // it has woken up since, and reads from the state when it is due
            }
            turn.run();
            return core.dueNanos() - wakesAt >= 0;
        } catch (RuntimeException | Error failed) {
            failure = () -> { // ends the loop
                throw failed;
            };
            return false;
        } finally {
            working.unlock();
        }
    }

    @Override
    public void levelNeeded(int level) {
        mailbox.put(() -> core.levelNeeded(level), () -> {}); // the peer says it again
    }

    @Override
    public void replaced(NodeId expected, NodeId found) {
        mailbox.put(() -> core.replaced(expected, found), () -> {}); // the peer says it again
    }

    @Override
    public void connectionLost(NodeId peer) {
        mailbox.put(() -> core.lost(peer), () -> {}); // the node then notices by its patience timeout
    }
}
