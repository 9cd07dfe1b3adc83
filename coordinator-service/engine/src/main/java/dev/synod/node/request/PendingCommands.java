package dev.synod.node.request;

import dev.synod.coordination.ApplyResult;
import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.Position;
import dev.synod.node.metrics.NodeCounters;
import dev.synod.node.port.Answer;
import dev.synod.node.port.CommandAnswer;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.Forward;
import dev.synod.node.port.PeerMessage.Forwarded;
import dev.synod.node.port.PeerMessage.RequestId;
import dev.synod.node.port.Timeouts;
import dev.synod.node.port.Transport;
import dev.synod.node.request.CommandEnvelope.EncodedCommand;
import dev.synod.node.request.CommandQueue.Admitted;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Decree;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.RepeatTimer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The commands of this node's clients whose outcome is not known yet.
 *
 * <p>A command is sent in one ballot at a time. When this node applies the opening of a later presidency, it may send
 * unfinished commands again. That president takes them only if it has chosen its opening itself, and then no earlier
 * copy can follow ({@link Decree.Opened}). So each request is chosen at most once.
 */
public final class PendingCommands {

    /**
     * Patience times after which a president gives up a command of its own, and decides again. With a slow disk, a turn
     * can take one.
     */
    private static final int PATIENCES_FOR_OWN = 4;

    /** Heartbeat intervals until a command is sent to the president again. */
    private static final int HEARTBEATS_TO_REPEAT = 4;

    private static final int HEARTBEATS_AT_MOST = 16;

    /** How long a command that is not proposed yet stays valid. */
    enum Validity {

        /** A client waits for it: every president may propose it. */
        FOR_A_CLIENT,

        /**
         * It follows from what only this president knows. Most end something whose time is over on its clock. The next
         * president measures from the beginning and may already have answered a keep-alive, so it must not propose this
         * ({@code Open} in {@code Sessions.tla}).
         */
        IN_THIS_PRESIDENCY
    }

    /** A client's command, or one of the president itself. */
    static final class Pending {

        private final long number;
        private final EncodedCommand command;
        private final CompletableFuture<Answer<Outcome>> answer;
        private final Validity validity;
        private final long arrivedAt;
        private Optional<Ballot> sentIn = Optional.empty();
        private long sentAt;
        private boolean wasSentInEarlierBallot;

        /** In the queue of unsent commands. */
        private long place;

        Pending(
                long number,
                EncodedCommand command,
                CompletableFuture<Answer<Outcome>> answer,
                Validity validity,
                long arrivedAt) {
            this.number = number;
            this.command = command;
            this.answer = answer;
            this.validity = validity;
            this.arrivedAt = arrivedAt;
        }

        /** A command of an earlier ballot counts too: it may follow an opening, see {@link Decree.Opened}. */
        boolean wasSent() {
            return sentIn.isPresent() || wasSentInEarlierBallot;
        }
    }

    /** A command to propose, and its request number. */
    record Numbered(long number, EncodedCommand command) {}

    private final NodeSettings settings;
    private final Transport transport;
    private final Timeouts timeouts;
    private final NodeCounters counters;
    private final long life;
    private final BooleanSupplier isThrottled;
    private RepeatTimer repeats;
    private long lastRepeated;
    private final TreeMap<Long, Pending> pending = new TreeMap<>();
    private final CommandQueue<Pending> unsent = new CommandQueue<>();
    private Ballot current = Ballot.ZERO;
    private long lastNumber;
    private long ownProposed;
    private long bytes;
    private int level = FeatureLevel.OLDEST;

    /**
     * Creates an empty list.
     *
     * @param life the random number of this run of the node
     * @param isThrottled whether this node presides and holds commands back for a snapshot, or until its ledger has
     *     room
     */
    public PendingCommands(
            NodeSettings settings,
            Transport transport,
            Timeouts timeouts,
            NodeCounters counters,
            long life,
            BooleanSupplier isThrottled) {
        this.settings = settings;
        this.transport = transport;
        this.timeouts = timeouts;
        this.counters = counters;
        this.life = life;
        this.isThrottled = isThrottled;
        repeats = newTimer();
    }

    private RepeatTimer newTimer() {
        long heartbeat = settings.heartbeat().toNanos();
        long first = HEARTBEATS_TO_REPEAT * heartbeat;
        return new RepeatTimer(first, first, HEARTBEATS_AT_MOST * heartbeat);
    }

    /** Writes new commands for this feature level from now on: the one in force at the next slot. */
    public void useLevel(int inForce) {
        level = inForce;
    }

    /** Adds a client's command. */
    public void submit(Command command, Instant at, long deadline, CompletableFuture<Answer<Outcome>> answer) {
        add(envelope(command, at), deadline, answer, Validity.FOR_A_CLIENT);
    }

    /**
     * Adds a command of the president itself: it ends something whose time is over on its clock, or sets a limit that
     * follows from the reports which it got.
     */
    public void submitOwn(Command command, Instant at, long now, CompletableFuture<Answer<Outcome>> answer) {
        add(envelope(command, at), now + limitOfOwn(), answer, Validity.IN_THIS_PRESIDENCY);
    }

    private long limitOfOwn() {
        return PATIENCES_FOR_OWN * settings.patience().toNanos();
    }

    private CommandEnvelope envelope(Command command, Instant at) {
        return CommandEnvelope.of(level, new RequestId(settings.self(), life, ++lastNumber), at, command);
    }

    private void add(
            CommandEnvelope envelope, long deadline, CompletableFuture<Answer<Outcome>> answer, Validity validity) {
        long number = envelope.id().number();
        var command = EncodedCommand.of(envelope);
        if (command.isTooLarge() || !settings.limits().messages().hasRoom(bytes, command.size())) {
            answer.complete(new Answer.Overloaded<>());
            return;
        }
        var request = new Pending(number, command, answer, validity, counters.commands().arrival(envelope.at()));
        add(request);
        if (validity == Validity.IN_THIS_PRESIDENCY) {
            limitOwn(request, deadline);
        } else {
            timeouts.limit(answer, deadline, () -> timeOut(number));
        }
    }

    /**
     * A command of the president gets more time while those before it are proposed. If it were given up and submitted
     * again, it would lose its place to later ones, possibly each time.
     */
    private void limitOwn(Pending request, long deadline) {
        long proposedBefore = ownProposed;
        timeouts.limit(request.answer, deadline, () -> {
            if (!request.answer.isDone() && request.sentIn.isEmpty() && ownProposed > proposedBefore) {
                limitOwn(request, deadline + limitOfOwn());
            } else {
                timeOut(request.number);
            }
        });
    }

    long bytes() {
        return bytes;
    }

    public int size() {
        return pending.size();
    }

    void add(Pending request) {
        int size = request.command.size();
        pending.put(request.number, request);
        bytes += size;
        // What ends by itself must not wait until all clients are served.
        request.place = request.validity == Validity.IN_THIS_PRESIDENCY
                ? unsent.addUrgent(request, size)
                : unsent.add(request, size);
    }

    /**
     * Handles the applied opening of a presidency. Unfinished commands of lower ballots are sent again, although they
     * may still follow it. Those with {@link Validity#IN_THIS_PRESIDENCY} are dropped.
     */
    public void presidencyOpened(Ballot ballot) {
        if (!ballot.isAbove(current)) {
            return;
        }
        current = ballot;
        repeats = newTimer();
        failAll(request -> request.validity == Validity.IN_THIS_PRESIDENCY, new Answer.NoQuorum<>());
        pending.values().stream().filter(request -> request.sentIn.isPresent()).forEach(request -> {
            request.sentIn = Optional.empty();
            request.wasSentInEarlierBallot = true;
            request.place = unsent.add(request, request.command.size());
        });
    }

    /** Whether a command is not sent yet and may be proposed. */
    boolean hasUnsent(Admitted admitted) {
        return unsent.has(admitted);
    }

    /** How many commands of the president itself are not sent yet. {@link #takeUnsent} returns them first. */
    int unsentOfPresident() {
        return unsent.urgent();
    }

    /**
     * Returns the next commands to propose in the current ballot: at most {@code most}, and about as many as fit in a
     * message.
     */
    List<Numbered> takeUnsent(int most, Admitted admitted, long now) {
        var taken = new ArrayList<Numbered>();
        int bytes = 0;
        while (unsent.has(admitted) && taken.size() < most && bytes < settings.limits().messages().message()) {
            var request = unsent.next(admitted).orElseThrow();
            request.sentIn = Optional.of(current);
            request.sentAt = now;
            if (request.validity == Validity.IN_THIS_PRESIDENCY) {
                ownProposed++;
            }
            taken.add(new Numbered(request.number, request.command));
            bytes += request.command.size();
        }
        return taken;
    }

    /**
     * Returns unfinished commands that the president should have answered by now. At most {@code most}, and about as
     * many as fit in a message.
     */
    List<Numbered> overdue(long now, int most) {
        var overdue = new ArrayList<Numbered>();
        addOverdue(pending.tailMap(lastRepeated, false).values(), now, most, overdue);
        addOverdue(pending.headMap(lastRepeated, true).values(), now, most, overdue);
        if (!overdue.isEmpty()) {
            lastRepeated = overdue.getLast().number(); // the next time, the others have their turn
            repeats.repeated(now);
        }
        return overdue;
    }

    private void addOverdue(Collection<Pending> requests, long now, int most, List<Numbered> overdue) {
        long bytes = overdue.stream().mapToLong(one -> one.command().size()).sum();
        for (var request : requests) {
            if (overdue.size() == most || bytes >= settings.limits().messages().message()) {
                break;
            }
            if (request.sentIn.equals(Optional.of(current)) && repeats.isDue(request.sentAt, now)) {
                overdue.add(new Numbered(request.number, request.command));
                bytes += request.command.size();
            }
        }
    }

    /** Sends the new commands to the president. */
    public void forward(Ballot opened, long now) {
        while (hasUnsent(Admitted.ALL)) {
            forward(opened, takeUnsent(settings.limits().batch(), Admitted.ALL, now));
        }
    }

    /**
     * Repeats commands that the president should have answered, because messages may be lost. This is safe, see {@link
     * ForwardedCommands}.
     */
    public void resend(Ballot opened, long now) {
        forward(opened, overdue(now, settings.limits().batch()));
    }

    private void forward(Ballot opened, List<Numbered> commands) {
        if (!commands.isEmpty()) {
            var forwarded = commands.stream()
                    .map(one -> new Forwarded(one.number(), one.command().payload()))
                    .toList();
            long settledBelow = pending.isEmpty() ? lastNumber + 1 : pending.firstKey();
            transport.send(opened.node(), new Forward(opened, life, settledBelow, forwarded));
        }
    }

    /** Whether the request began in this run of this node. */
    public boolean isOwn(RequestId id) {
        return id.life() == life && id.origin().equals(settings.self());
    }

    /** Answers the client of an applied command, if it is this node's client. */
    public void applied(RequestId id, ApplyResult result, Position position) {
        if (isOwn(id)) {
            counters.changed(result); // here, so that only one node of the cluster counts it
            var request = remove(id.number());
            if (request != null) {
                repeats.answered(request.sentAt, counters.commands().chosenAt());
                if (request.answer instanceof CommandAnswer timed) {
                    timed.chosen(request.sentAt, counters.commands().chosenAt());
                }
                request.answer.complete(new Answer.Done<>(result.outcome(), position, result.context()));
                if (request.validity == Validity.FOR_A_CLIENT) {
                    counters.commands().applied(request.arrivedAt, request.sentAt);
                }
            }
        }
    }

    /** Answers a chosen command that changed nothing, because it needs a higher feature level. */
    public void notUpgraded(RequestId id) {
        if (isOwn(id)) {
            Optional.ofNullable(remove(id.number()))
                    .ifPresent(request -> request.answer.complete(new Answer.NotUpgraded<>()));
        }
    }

    /**
     * Answers all sent commands with {@link Answer.Unknown}. This node skipped a part of the ledger with a snapshot, so
     * it cannot know their outcome.
     */
    public void ledgerSkipped() {
        failAll(Pending::wasSent, new Answer.Unknown<>());
    }

    private @Nullable Pending remove(long number) {
        var request = pending.remove(number);
        if (request != null) {
            forget(request);
        }
        return request;
    }

    private void forget(Pending request) {
        unsent.remove(request.place);
        bytes -= request.command.size();
    }

    private void failAll(Predicate<Pending> which, Answer<Outcome> answer) {
        var given = new ArrayList<Pending>();
        pending.values().removeIf(request -> which.test(request) && given.add(request));
        given.forEach(this::forget);
        given.forEach(request -> request.answer.complete(answer));
    }

    /**
     * Answers commands that a president has refused. The refusal does not name its ballot. So if a presidency has
     * opened since a command was first sent, another copy of it may still be chosen.
     */
    public void overloaded(PeerMessage.Overloaded refused) {
        if (refused.life() == life) {
            refused.numbers().stream()
                    .flatMap(number -> Optional.ofNullable(remove(number)).stream())
                    .forEach(request -> request.answer.complete(
                            request.wasSentInEarlierBallot ? new Answer.Unknown<>() : new Answer.Overloaded<>()));
        }
    }

    /** Ends a request whose time limit is over. If it was sent, its outcome is unknown. Otherwise it had no effect. */
    void timeOut(long number) {
        var request = remove(number);
        if (request != null) {
            Answer<Outcome> notSent = isThrottled.getAsBoolean() ? new Answer.Overloaded<>() : new Answer.NoQuorum<>();
            request.answer.complete(request.wasSent() ? new Answer.Unknown<>() : notSent);
        }
    }
}
