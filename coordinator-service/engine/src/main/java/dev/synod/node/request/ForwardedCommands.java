package dev.synod.node.request;

import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.PeerMessage.Forward;
import dev.synod.node.port.PeerMessage.Forwarded;
import dev.synod.node.request.CommandEnvelope.EncodedCommand;
import dev.synod.node.request.CommandQueue.Admitted;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Decree;
import dev.synod.paxos.MessageLimits;
import dev.synod.paxos.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The commands that peers forwarded to this president in one ballot. A command that arrives twice is proposed once. A
 * command that was refused, because the queue is full or it is unreadable, stays refused: its sender was told that it
 * had no effect.
 *
 * <p>Each run of a node that has sent something must stay known until the ballot ends, or a late copy of a command
 * would be proposed again. So must each command that its sender has not settled. Their numbers are limited: {@link
 * #isFull} says when the president must open a new ballot.
 */
public final class ForwardedCommands {

    /** About 2 MB. */
    private static final int MOST_LIVES = 10_000;

    /** About 13 MB. A node settles each command within seconds. */
    private static final int MOST_UNSETTLED = 200_000;

    /** One run of a node. Late copies of messages from an earlier run must not affect the current one. */
    private record Life(NodeId node, long life) {}

    private final class Sender {

        private long settledBelow;
        private final TreeSet<Long> taken = new TreeSet<>();
        private final TreeSet<Long> refused = new TreeSet<>();

        void forgetBelow(long number) {
            if (number > settledBelow) {
                settledBelow = number;
                unsettled -= taken.size() + refused.size();
                taken.headSet(number).clear();
                refused.headSet(number).clear();
                unsettled += taken.size() + refused.size();
            }
        }

        /** The node has started again, so nobody waits for its earlier commands. */
        void end() {
            long last = Math.max(taken.isEmpty() ? 0 : taken.last(), refused.isEmpty() ? 0 : refused.last());
            forgetBelow(last + 1);
        }
    }

    private final Ballot ballot;
    private final int bound;
    private final MessageLimits messages;
    private final Map<Life, Sender> senders = new HashMap<>();
    private final Map<NodeId, Sender> newest = new HashMap<>();
    private final CommandQueue<EncodedCommand> waiting = new CommandQueue<>();
    private long waitingBytes;
    private int unsettled;

    /** True until the ballot ends: it does not remember what it has refused since, so it must refuse it again. */
    private boolean refusesNewCommands;

    ForwardedCommands(Ballot ballot, NodeSettings.Limits limits) {
        this.ballot = ballot;
        bound = limits.mailbox();
        messages = limits.messages();
    }

    public Ballot ballot() {
        return ballot;
    }

    /** Whether a command waits that may be proposed. */
    boolean has(Admitted admitted) {
        return waiting.has(admitted);
    }

    /** Whether it knows so many runs of nodes or commands that it refuses others. A new ballot can forget them. */
    public boolean isFull() {
        return senders.size() >= MOST_LIVES || refusesNewCommands;
    }

    /**
     * Adds new commands. Returns the numbers of those that it refuses.
     *
     * @param inForce the configuration that governs the next slot
     */
    public List<Long> take(NodeId from, Forward forward, Configuration inForce) {
        var life = new Life(from, forward.life());
        if (isFull() && !senders.containsKey(life)) {
            return forward.commands().stream().map(Forwarded::number).toList();
        }
        var sender = senders.computeIfAbsent(life, unknown -> begin(from));
        sender.forgetBelow(forward.settledBelow());
        var refused = new ArrayList<Long>();
        for (var command : forward.commands()) {
            if (command.number() >= sender.settledBelow && !admit(sender, command, sent -> read(from, sent, inForce))) {
                refused.add(command.number());
            }
        }
        return refused;
    }

    private Sender begin(NodeId node) {
        var sender = new Sender();
        Optional.ofNullable(newest.put(node, sender)).ifPresent(Sender::end);
        return sender;
    }

    /** Returns the command to propose; empty if the payload is none that this node may forward. */
    private static Optional<EncodedCommand> read(NodeId from, Decree.Payload payload, Configuration inForce) {
        if (!CommandEnvelope.isFrom(from, payload)) {
            return Optional.empty();
        }
        var command = EncodedCommand.read(payload);
        // A voter may have presided when it submitted the command.
        return inForce.isVoter(from)
                ? command
                : command.filter(read -> !read.isOfPresident()).map(read -> read.atLeast(inForce.level()));
    }

    private boolean admit(Sender sender, Forwarded command, Function<Decree.Payload, Optional<EncodedCommand>> reader) {
        if (sender.taken.contains(command.number())) {
            return true;
        }
        if (refusesNewCommands || sender.refused.contains(command.number())) {
            return false;
        }
        boolean hasRoom = waiting.size() < bound && messages.hasRoom(waitingBytes, command.payload().size());
        var readable = hasRoom ? reader.apply(command.payload()) : Optional.<EncodedCommand>empty();
        readable.ifPresent(read -> waiting.add(read, read.size()));
        waitingBytes += readable.map(EncodedCommand::size).orElse(0);
        (readable.isPresent() ? sender.taken : sender.refused).add(command.number());
        refusesNewCommands = ++unsettled >= MOST_UNSETTLED;
        return readable.isPresent();
    }

    /** Removes and returns the next commands to propose. */
    List<EncodedCommand> next(int most, Admitted admitted) {
        var next = new ArrayList<EncodedCommand>();
        int bytes = 0;
        while (waiting.has(admitted) && next.size() < most && bytes < messages.message()) {
            var command = waiting.next(admitted).orElseThrow();
            waitingBytes -= command.size();
            bytes += command.size();
            next.add(command);
        }
        return next;
    }
}
