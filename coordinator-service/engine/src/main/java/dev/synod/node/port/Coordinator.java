package dev.synod.node.port;

import dev.synod.api.clock.FirstPositions;
import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The replicated state for the REST server and the embedded client, whether a cluster or a database orders the
 * commands. Any thread may call it. Every future completes when its time limit is over at the latest, unless the loop
 * stalls after it has begun the request. It completes exceptionally only if the caller's query threw an exception, or
 * as {@link #snapshot} says.
 */
public interface Coordinator {

    /** Has the cluster choose and apply a command. */
    CompletableFuture<Answer<Outcome>> submit(Command command, Duration within);

    /**
     * Runs work that submits several commands, and wakes the loop only afterwards. So they usually share one round of
     * syncs. The work must not wait for an answer.
     */
    default <T> T together(Supplier<T> work) {
        return work.get();
    }

    /** Reads the current state (linearizable): it includes every command that was answered before this call. */
    <T> CompletableFuture<Answer<T>> read(Function<CoordinationState, T> query, Duration within);

    /** Reads this node's own state, which may be old. Contacts no other node. */
    <T> CompletableFuture<Answer<T>> readLocally(Function<CoordinationState, T> query);

    /** As {@link #read}, and also renews the session: its time to live starts again. */
    <T> CompletableFuture<Answer<T>> renew(SessionId session, Function<CoordinationState, T> query, Duration within);

    /** As {@link #renew}, but a busy node waits some milliseconds, and asks for many sessions together. */
    <T> CompletableFuture<Answer<T>> keepAlive(
            SessionId session, Function<CoordinationState, T> query, Duration within);

    /**
     * Waits until the query returns a value from this node's own state. Runs the query at once, and again after each
     * change of {@code key}. The value is empty if the time limit is over.
     */
    <T> CompletableFuture<Answer<Optional<T>>> await(
            WatchKey key, Function<CoordinationState, Optional<T>> query, Duration within);

    /** Waits until this node has applied {@code position}. Answers {@link Answer.NotCaughtUp} after {@code within}. */
    CompletableFuture<Answer<Position>> awaitPosition(Position position, Duration within);

    /** Estimates how long the lock delay still lasts, after the holder's session expired. For people only. */
    CompletableFuture<Answer<Duration>> remainingLockDelay(LockName lock);

    /** Returns the sessions that end soon unless their clients renew them. Only the president knows them. */
    CompletableFuture<Answer<List<SilentSession>>> silentSessions();

    /**
     * Makes a snapshot of this node's own state. Contacts no other node. Completes exceptionally if the node is
     * overloaded, is stalled or has ended.
     */
    CompletableFuture<Snapshot> snapshot();

    /** Where the cluster began, as far as this node knows. It does not wait. */
    FirstPositions firstPositions();

    /** What an operator does about {@link Answer.NotUpgraded}. */
    default String levelRemedy() {
        return "When all nodes run the new release, an operator finishes the upgrade with synod upgrade --finish.";
    }

    /** The time by the clock that dates the commands, if that is a database's and is known. It does not wait. */
    default Optional<Instant> databaseTime() {
        return Optional.empty();
    }

    /** The last outages of that database that are over, by the clock that shows {@code now}. */
    default List<Outage> databaseOutages(Instant now) {
        return List.of();
    }

    /** The last position that it has applied. */
    Position applied();
}
