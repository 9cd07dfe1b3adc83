package dev.synod.node.request;

import dev.synod.api.clock.FirstPositions;
import dev.synod.coordination.ApplyResult;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.node.port.WatchKey;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Decree;
import dev.synod.paxos.Member;
import dev.synod.paxos.Slot;
import dev.synod.paxos.SnapshotMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The replicated state as this node has applied it, and the requests that read or watch it. */
public final class AppliedState {

    private final WatchList watches = new WatchList();
    private final Supplier<Slot> applied;
    private CoordinationState state = new CoordinationState();
    private volatile FirstPositions firstPositions = state.firstPositions();

    /** Creates the empty state. {@code applied} returns the last applied slot. */
    public AppliedState(Supplier<Slot> applied) {
        this.applied = applied;
    }

    /** The number of requests that wait for a change or a position. */
    public int waiting() {
        return watches.size();
    }

    /** Replaces the state with a snapshot's. */
    public void replace(CoordinationState state) {
        this.state = state;
        firstPositions = state.firstPositions();
        watches.allChanged();
    }

    /** See {@link CoordinationState#beginCluster}. */
    public void begin(Slot first) {
        begin(first, CoordinationState.DueWork.DROPPED);
    }

    public void begin(Slot first, CoordinationState.DueWork work) {
        state.beginCluster(new Position(first.number()), work);
        firstPositions = state.firstPositions();
    }

    /** Any thread may call this. */
    public FirstPositions firstPositions() {
        return firstPositions;
    }

    /** Returns the state itself. Other threads may read it while no decree is delivered. */
    public CoordinationState whole() {
        return state;
    }

    /** Returns everything that ends by time in this state, as the changes that started it. */
    public List<StateChange> running() {
        return state.runningTimeouts();
    }

    /** The highest Lamport time that a client can know. */
    public long highestLamport() {
        return state.highestLamport();
    }

    /** The memory that this state takes, and its limit. */
    public StateMeter.Memory memory() {
        return state.memory();
    }

    /**
     * A chosen decree, with what applying it needs to know of the slots before.
     *
     * @param level the feature level that governs the slot
     * @param before the members before this decree
     */
    public record NextDecree(Slot slot, Decree decree, int level, Supplier<Configuration> before) {}

    /** A client's command, and what it did. */
    public record AppliedCommand(CommandEnvelope envelope, ApplyResult result) {}

    /** Applies the next decree, and notes its changes for the waiting requests. Empty if it is no command. */
    public Optional<AppliedCommand> apply(NextDecree next) {
        var command = apply(state, next, watches::onChange);
        command.ifPresent(known -> watches.onCommand(known.envelope().command()));
        return command;
    }

    /** Applies a command that is no decree, and notes its changes for the waiting requests. */
    public ApplyResult apply(Position position, CommandEnvelope envelope) {
        var result = envelope.applyTo(state, position);
        result.changes().forEach(watches::onChange);
        watches.onCommand(envelope.command());
        return result;
    }

    /** Answers the requests whose wait has ended in this turn. */
    public void endTurn() {
        watches.checkChanged();
        watches.positionReached(position());
    }

    /** The last applied position. */
    public Position position() {
        return new Position(applied.get().number());
    }

    /** Returns an answer with the current position. */
    public <T> Answer<T> answerOf(T value) {
        return new Answer.Done<>(value, position());
    }

    /** Runs a query on the state and answers with its result. */
    public <T> void answer(Function<CoordinationState, T> query, CompletableFuture<Answer<T>> answer) {
        try {
            if (!answer.isDone()) {
                answer.complete(answerOf(query.apply(state)));
            }
        } catch (RuntimeException failed) { // an error in the caller's query must not end the loop
            answer.completeExceptionally(failed);
        }
    }

    /**
     * Waits until the query returns a value. Returns the action that ends the wait; empty if the request is already
     * answered.
     */
    public <T> Optional<Runnable> await(
            WatchKey key,
            Function<CoordinationState, Optional<T>> query,
            CompletableFuture<Answer<Optional<T>>> answer) {
        var watch = new WatchList.Watch(key, () -> {
            if (!answer.isDone()) {
                query.apply(state).ifPresent(found -> answer.complete(answerOf(Optional.of(found))));
            }
            return answer.isDone();
        });
        if (watch.settled().getAsBoolean()) {
            return Optional.empty();
        }
        watches.add(watch);
        return Optional.of(() -> {
            watches.remove(watch);
            answer.complete(answerOf(Optional.empty()));
        });
    }

    /** See {@link WatchList#awaitPosition}. */
    public Runnable awaitPosition(Position wanted, CompletableFuture<Answer<Position>> answer) {
        return watches.awaitPosition(wanted, answer);
    }

    /**
     * Applies the next decree to any state, for example to make a snapshot outside the loop.
     *
     * @param before what Paxos knows about all slots before
     * @return the result of a command; empty for all other decrees
     */
    public static Optional<ApplyResult> apply(CoordinationState state, SnapshotMetadata before, Decree decree) {
        var next = new NextDecree(before.through().next(), decree, before.nextLevel(), before::latest);
        return apply(state, next, change -> {}).map(AppliedCommand::result);
    }

    private static Optional<AppliedCommand> apply(
            CoordinationState state, NextDecree next, Consumer<StateChange> changed) {
        var slot = next.slot();
        switch (next.decree()) {
            case Decree.NoOp gap -> {} // does nothing
            case Decree.Opened opening -> {} // its event waits for the WallTime that follows
            case Decree.Reconfigured(var now) -> membersChanged(state, slot, next.before().get(), now).forEach(changed);
            case Decree.Payload payload -> {
                WallTime.read(payload).ifPresent(time -> dated(state, slot, time).forEach(changed));
                return CommandEnvelope.read(payload, next.level()).map(envelope -> {
                    var result = envelope.applyTo(state, new Position(slot.number()));
                    result.changes().forEach(changed);
                    return new AppliedCommand(envelope, result);
                });
            }
        }
        return Optional.empty();
    }

    private static List<StateChange> dated(CoordinationState state, Slot at, WallTime time) {
        time.opened().ifPresent(ballot -> state.presidencyOpens(time.at(), time.vacantSince()));
        state.setWallTime(time.at());
        return time.opened().map(ballot -> presidencyOpened(state, at, ballot)).orElse(List.of());
    }

    private static List<StateChange> presidencyOpened(CoordinationState state, Slot at, Ballot ballot) {
        var president = new EventContent.OfPresident(ballot.node().number(), ballot.round());
        return state.presidencyOpened(new Position(at.number()), president);
    }

    private static List<StateChange> membersChanged(
            CoordinationState state, Slot at, Configuration before, Configuration now) {
        Map<Integer, EventContent.Votes> members = new TreeMap<>();
        before.members().forEach((node, member) -> members.put(node.number(), votes(member)));
        var listed = now.members().entrySet().stream()
                .map(entry -> new EventContent.OfMember(
                        entry.getKey().number(), entry.getValue().address(), votes(entry.getValue())))
                .toList();
        return state.membersChanged(new Position(at.number()), members, listed);
    }

    private static EventContent.Votes votes(Member member) {
        return member.votes() ? EventContent.Votes.YES : EventContent.Votes.NOT_YET;
    }
}
