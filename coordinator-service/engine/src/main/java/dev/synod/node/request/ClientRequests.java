package dev.synod.node.request;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.Timeouts;
import dev.synod.node.port.WatchKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Takes the requests of this node's clients. One limit counts everything that waits for an answer. */
public final class ClientRequests {

    /**
     * Renewals still come in when so many times the limit waits. They take little, and a client that cannot renew loses
     * all.
     */
    private static final int SHARES_OF_RENEWALS = 2;

    /**
     * A keep-alive waits for others for a hundredth of its session's time to live, but at most so many nanoseconds. A
     * question to the president for each of them would cost more than the requests.
     */
    private static final long LONGEST_GATHERING = Duration.ofMillis(100).toNanos();

    /**
     * So many keep-alives wait for no others. Clients that are answered together also return together. If they waited
     * again, their group would grow each time, until it needs more places and connections than there are.
     */
    private static final int MOST_GATHERED = 32;

    private final int limit;
    private final Timeouts timeouts;
    private final PendingCommands commands;
    private final PendingReads reads;
    private final AppliedState state;
    private final Expirations expirations;
    private final BooleanSupplier isAlone;
    private long now;
    private long keepAlivesDue;
    private Optional<String> obstacle = Optional.empty();
    private Optional<String> refusal = Optional.empty();

    /** @param isAlone whether this node is the only voter */
    public ClientRequests(
            NodeSettings settings,
            Timeouts timeouts,
            PendingCommands commands,
            PendingReads reads,
            AppliedState state,
            Expirations expirations,
            BooleanSupplier isAlone) {
        limit = settings.limits().waiters();
        this.timeouts = timeouts;
        this.commands = commands;
        this.reads = reads;
        this.state = state;
        this.expirations = expirations;
        this.isAlone = isAlone;
    }

    /**
     * Notes the time of this turn, and what this node can answer in it.
     *
     * @param notServing why this node must refuse every request; empty if it serves
     * @param notApplying why it applies no more decrees, and so can only answer local reads; empty if it applies them
     */
    public void beginTurn(long time, Optional<String> notServing, Optional<String> notApplying) {
        now = time;
        obstacle = notServing;
        refusal = notServing.isPresent() ? notServing : notApplying;
    }

    /** Refuses a request if this node must not answer, or too many wait already. */
    private <T> boolean isRefused(CompletableFuture<Answer<T>> answer, int shares) {
        if (refusal.isPresent()) {
            return answer.complete(new Answer.NotServing<>(refusal.get()));
        }
        boolean full = commands.size() + reads.size() + state.waiting() >= (long) shares * limit;
        return full && answer.complete(new Answer.Overloaded<>());
    }

    /** The size of the commands whose outcome is not known yet. */
    public long commandBytes() {
        return commands.bytes();
    }

    public void submit(Command command, Instant at, Duration within, CompletableFuture<Answer<Outcome>> answer) {
        if (!isRefused(answer, 1)) {
            commands.submit(command, at, now + within.toNanos(), answer);
        }
    }

    public <T> void read(Function<CoordinationState, T> query, Duration within, CompletableFuture<Answer<T>> answer) {
        if (!isRefused(answer, 1)) {
            reads.add(read(Optional.empty(), query, within, answer));
        }
    }

    public <T> void renew(
            SessionId session,
            Function<CoordinationState, T> query,
            Duration within,
            CompletableFuture<Answer<T>> answer) {
        if (!isRefused(answer, SHARES_OF_RENEWALS)) {
            reads.add(read(Optional.of(session), query, within, answer));
        }
    }

    public <T> void keepAlive(
            SessionId session,
            Function<CoordinationState, T> query,
            Duration within,
            CompletableFuture<Answer<T>> answer) {
        if (isAlone.getAsBoolean()) {
            renew(session, query, within, answer); // it asks nobody else. And where tests stop the time, no wait ends
        } else if (!isRefused(answer, SHARES_OF_RENEWALS)) {
            boolean isQuiet = now - keepAlivesDue >= LONGEST_GATHERING; // so no others are likely to come
            long due = isQuiet ? now : now + Math.min(LONGEST_GATHERING, expirations.timeToLive(session) / 100);
            int gathered = reads.addKeepAlive(read(Optional.of(session), query, within, answer));
            if (gathered == MOST_GATHERED) {
                reads.askForKeepAlives();
            } else if (gathered == 1 || due - keepAlivesDue < 0) {
                keepAlivesDue = due;
                timeouts.limit(answer, due, () -> askIfDue(due));
            }
        }
    }

    /** Does nothing if the keep-alives that were due then have been asked for since. */
    private void askIfDue(long due) {
        if (due == keepAlivesDue) {
            reads.askForKeepAlives();
        }
    }

    private <T> PendingReads.PendingRead read(
            Optional<SessionId> renews,
            Function<CoordinationState, T> query,
            Duration within,
            CompletableFuture<Answer<T>> answer) {
        long deadline = now + within.toNanos();
        timeouts.limit(answer, deadline, () -> answer.complete(new Answer.NoQuorum<>()));
        return new PendingReads.PendingRead(renews, deadline, () -> answer(query, answer));
    }

    /** Runs a query on this node's own state. */
    public <T> void answer(Function<CoordinationState, T> query, CompletableFuture<Answer<T>> answer) {
        obstacle.ifPresentOrElse(
                reason -> answer.complete(new Answer.NotServing<>(reason)), () -> state.answer(query, answer));
    }

    public <T> void await(
            WatchKey key,
            Function<CoordinationState, Optional<T>> query,
            Duration within,
            CompletableFuture<Answer<Optional<T>>> answer) {
        if (!isRefused(answer, 1)) {
            state.await(key, query, answer)
                    .ifPresent(timeOver -> timeouts.limit(answer, now + within.toNanos(), timeOver));
        }
    }

    public void awaitPosition(Position wanted, Duration within, CompletableFuture<Answer<Position>> answer) {
        if (!isRefused(answer, 1)) {
            timeouts.limit(answer, now + within.toNanos(), state.awaitPosition(wanted, answer));
        }
    }
}
