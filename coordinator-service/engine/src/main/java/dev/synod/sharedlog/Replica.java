package dev.synod.sharedlog;

import dev.synod.api.clock.FirstPositions;
import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.node.port.Coordinator;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.Outage;
import dev.synod.node.port.RandomSource;
import dev.synod.node.port.SilentSession;
import dev.synod.node.port.Snapshot;
import dev.synod.node.port.WatchKey;
import dev.synod.node.request.AppliedState;
import dev.synod.sharedlog.LogStore.StoredSnapshot;
import dev.synod.sharedlog.ReplicaRequests.Request;
import dev.synod.sharedlog.ReplicaStatus.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * A coordinator whose commands a database orders. It has the whole state, and talks to no other replica. Any thread may
 * call it. One thread calls the database for it: {@link ReplicaLoop} in production, the simulator in tests.
 *
 * <p>One lock guards all of it, and is never held during I/O. Futures complete under that lock, so their callbacks must
 * be short and must not block.
 */
public final class Replica implements Coordinator {

    /** How long a local read waits while the state is loaded. */
    private static final Duration LOADING = Duration.ofSeconds(5);

    /**
     * What a replica needs.
     *
     * @param snapshots stores a snapshot and truncates the log, in another thread
     * @param wake tells the thread that calls the database that {@link #dueNanos} has changed
     */
    public record Ports(
            NodeClock clock,
            RandomSource random,
            ReplicaListener listener,
            Consumer<StoredSnapshot> snapshots,
            Runnable wake) {}

    private final ReentrantLock lock = new ReentrantLock();

    /** Whether the thread is within {@link #together}. */
    private final ThreadLocal<Boolean> isGathering = ThreadLocal.withInitial(() -> false);

    private final SeenOutages outages = new SeenOutages();
    private final Ports ports;
    private final LogReader reader;
    private final AppliedState state;
    private final ReplicaRequests requests;
    private final CompletableFuture<ReplicaStatus> started = new CompletableFuture<>();
    private final CompletableFuture<ReplicaStatus> ended = new CompletableFuture<>();
    private volatile Optional<String> snapshotFailure = Optional.empty();

    public Replica(ReplicaSettings settings, Ports ports) {
        this.ports = ports;
        reader = new LogReader(settings, ports);
        state = reader.log().state();
        requests = reader.requests();
    }

    // ---- for the thread that calls the database

    /**
     * Returns the call of the database that is due. The call returns the step that applies its result. Run that before
     * you ask again.
     */
    public Optional<Function<LogStore, Runnable>> nextCall() {
        endOverdueRequests();
        return locked(() -> reader.next(nanos())).map(call -> store -> {
            var result = perform(call, store);
            return () -> apply(result);
        });
    }

    private LongConsumer perform(LogReader.Call call, LogStore store) {
        try {
            return call.perform(store);
        } catch (LogStoreException failure) {
            return now -> reader.onFailure(failure, now);
        }
    }

    private void apply(LongConsumer result) {
        run(() -> {
            if (!reader.hasEnded()) {
                result.accept(nanos());
                outages.note(reader.condition(), nanos());
                tellCondition();
            }
        });
    }

    private void tellCondition() {
        if (reader.condition() != Condition.LOADING && !started.isDone()) {
            started.complete(standing());
        }
        if (reader.hasEnded()) {
            ended.complete(standing());
        }
    }

    /** When to ask for {@link #nextCall} if no request comes, as {@link NodeClock#nanos}. */
    public long dueNanos() {
        return locked(() -> reader.due(nanos()));
    }

    /** Answers the requests whose time is over. While a call of the database hangs, another thread must do this. */
    public void endOverdueRequests() {
        run(() -> requests.timeouts().runDue(nanos()));
    }

    /** Answers all requests, and refuses new ones with this reason. */
    public void stop(String reason) {
        run(() -> {
            requests.sentAreUnknown();
            reader.end(Condition.STOPPED, reason);
            tellCondition();
        });
    }

    /** Notes that no call follows for a while. Requests then wait for the next one. */
    void suspend() {
        run(reader::suspend);
    }

    /** @param failure empty if the snapshot is stored and the log truncated */
    void snapshotEnded(Optional<String> failure) {
        snapshotFailure = failure;
    }

    // ---- for operators

    /** Completes when the replica has loaded the state, or has first failed to. */
    public CompletableFuture<ReplicaStatus> started() {
        return started.copy();
    }

    @Override
    public String levelRemedy() {
        return standing().levelObstacle().orElse("Try again.");
    }

    /** Does not wait for the database. */
    public ReplicaStatus standing() {
        var log = reader.log();
        return locked(() -> new ReplicaStatus(
                reader.condition(),
                reader.obstacle(),
                log.last().number(),
                log.position(),
                log.level(),
                reader.upgrade().obstacle(),
                state.memory(),
                snapshotFailure));
    }

    /**
     * Ends the log for all replicas, so that a cluster can continue from {@link #snapshot}. Tries until the replica has
     * ended, and completes with its last status.
     */
    public CompletableFuture<ReplicaStatus> seal() {
        run(reader::wantSeal);
        ports.wake().run();
        return ended.copy();
    }

    // ---- for callers

    @Override
    public CompletableFuture<Answer<Outcome>> submit(Command command, Duration within) {
        return ask(within, request -> requests.submit(command, request));
    }

    @Override
    public <T> T together(Supplier<T> work) {
        isGathering.set(true);
        try {
            return work.get();
        } finally {
            isGathering.set(false);
            ports.wake().run();
        }
    }

    @Override
    public <T> CompletableFuture<Answer<T>> read(Function<CoordinationState, T> query, Duration within) {
        return read(Optional.empty(), query, within);
    }

    @Override
    public <T> CompletableFuture<Answer<T>> renew(
            SessionId session, Function<CoordinationState, T> query, Duration within) {
        return read(Optional.of(session), query, within);
    }

    @Override
    public <T> CompletableFuture<Answer<T>> keepAlive(
            SessionId session, Function<CoordinationState, T> query, Duration within) {
        return renew(session, query, within);
    }

    private <T> CompletableFuture<Answer<T>> read(
            Optional<SessionId> renews, Function<CoordinationState, T> query, Duration within) {
        return ask(within, request -> requests.read(renews, () -> state.answer(query, request.answer()), request));
    }

    /** Refuses while the database is out of reach, so that nobody takes an old state for the present one. */
    @Override
    public <T> CompletableFuture<Answer<T>> readLocally(Function<CoordinationState, T> query) {
        return ask(LOADING, request -> {
            if (reader.condition() == Condition.UNREACHABLE || reader.condition() == Condition.DAMAGED) {
                request.refuse(reader.obstacle().orElseThrow());
            } else {
                whenServing(request, () -> state.answer(query, request.answer()));
            }
        });
    }

    @Override
    public <T> CompletableFuture<Answer<Optional<T>>> await(
            WatchKey key, Function<CoordinationState, Optional<T>> query, Duration within) {
        return ask(within, request -> whenServing(request, () -> state.await(key, query, request.answer())
                .ifPresent(end -> keep(Optional.of(key), end, request))));
    }

    @Override
    public CompletableFuture<Answer<Position>> awaitPosition(Position position, Duration within) {
        return ask(within, request -> whenServing(request, () -> {
            if (position.isAfter(applied())) {
                keep(Optional.empty(), state.awaitPosition(position, request.answer()), request);
            } else {
                request.answer().complete(state.answerOf(applied()));
            }
        }));
    }

    private <T> void keep(Optional<WatchKey> key, Runnable end, Request<T> request) {
        if (requests.isFull(1)) {
            request.answer().complete(new Answer.Overloaded<>());
        }
        if (requests.await(key, end, request)) {
            reader.pace().hurry(nanos());
        }
    }

    private void whenServing(Request<?> request, Runnable serve) {
        if (reader.condition() == Condition.SERVING) {
            serve.run();
        } else {
            requests.read(Optional.empty(), serve, request);
        }
    }

    @Override
    public CompletableFuture<Answer<Duration>> remainingLockDelay(LockName name) {
        return readLocally(whole -> reader.times().remainingLockDelay(name, nanos()));
    }

    @Override
    public CompletableFuture<Answer<List<SilentSession>>> silentSessions() {
        return readLocally(whole -> reader.times().silentSessions(nanos()));
    }

    /** Returns a backup from which {@code synod restore} creates a cluster, also after the seal. */
    @Override
    public CompletableFuture<Snapshot> snapshot() {
        return locked(() -> reader.condition() == Condition.SERVING || reader.condition() == Condition.SEALED
                ? CompletableFuture.completedFuture(reader.log().backup())
                : CompletableFuture.failedFuture(new IllegalStateException(reader.obstacle().orElseThrow())));
    }

    /** While the state is loaded, they stay as they were. */
    @Override
    public Optional<Instant> databaseTime() {
        return reader.databaseTime();
    }

    @Override
    public List<Outage> databaseOutages(Instant now) {
        return outages.at(now, nanos());
    }

    @Override
    public FirstPositions firstPositions() {
        return reader.firstPositions();
    }

    @Override
    public Position applied() {
        return locked(reader.log()::position);
    }

    private <T> CompletableFuture<Answer<T>> ask(Duration within, Consumer<Request<T>> take) {
        var request = new Request<T>(new CompletableFuture<>(), nanos() + within.toNanos());
        run(() -> {
            if (reader.hasEnded()) {
                request.refuse(reader.obstacle().orElseThrow());
            } else {
                take.accept(request);
            }
        });
        if (!request.answer().isDone() && !isGathering.get()) {
            ports.wake().run();
        }
        return request.answer();
    }

    private long nanos() {
        return ports.clock().nanos();
    }

    private void run(Runnable work) {
        lock.lock();
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }

    private <T> T locked(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }
}
