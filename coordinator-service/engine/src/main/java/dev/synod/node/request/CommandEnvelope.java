package dev.synod.node.request;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.LamportClock;
import dev.synod.coordination.ApplyResult;
import dev.synod.coordination.Command;
import dev.synod.coordination.Rules;
import dev.synod.coordination.SessionMetadata;
import dev.synod.coordination.codec.CommandCodec;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.PeerMessage.RequestId;
import dev.synod.paxos.Decree;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;

/**
 * The content of a decree's payload: a command and the id of its request.
 *
 * @param level the feature level that a node needs to read the command. Everything before the command reads the same
 *     at every level
 * @param at wall-clock time in milliseconds at the node that received the request. Holds with an end time
 *     depend on it; the order of events never does
 */
public record CommandEnvelope(int level, RequestId id, Instant at, Command command) {

    private static final int HEAD = 1 + Integer.BYTES + 3 * Long.BYTES;

    public CommandEnvelope {
        if (level < needed(command)) {
            // Older nodes cannot read it, so this one must not apply it either.
            throw new IllegalArgumentException("level " + level + " does not have " + command);
        }
    }

    /** Returns an envelope for the level in force, or for a higher one if the command needs that. */
    public static CommandEnvelope of(int inForce, RequestId id, Instant at, Command command) {
        return new CommandEnvelope(Math.max(inForce, needed(command)), id, at, command);
    }

    /** Returns the level that a command needs: {@link FeatureLevel#FIRST} if every release can read it. */
    private static int needed(Command command) {
        return switch (command) {
            case Command.WithSession opening -> Math.max(needed(opening.open()), needed(opening.command()));
            case Command.AbandonRun abandon -> FeatureLevel.LEVEL_12;
            case Command.OfRequest again -> FeatureLevel.LEVEL_12;
            case Command.Forced forced -> needed(forced.command());
            case Command.WithContext knowing -> needed(knowing.command());
            case Command.ByCaller asked -> needed(asked.command());
            case Command.UseNames use -> FeatureLevel.LEVEL_12;
            case Command.PublishOnce once -> FeatureLevel.LEVEL_12;
            case Command.SetCursor set -> FeatureLevel.LEVEL_12;
            case Command.OfTimedHold timed -> FeatureLevel.LEVEL_12;
            case Command.ReportKeys report -> FeatureLevel.LEVEL_13;
            case Command other -> FeatureLevel.FIRST;
        };
    }

    /** Applies the command as every release does that has its level. */
    ApplyResult applyTo(CoordinationState state, Position position) {
        return state.apply(position, at, command, rules());
    }

    /** Lowers a higher Lamport time in the caller's context to {@code highest}. */
    public CommandEnvelope knowingAtMost(long highest) {
        if (EncodedCommand.told(command) > highest
                && command instanceof Command.WithContext(CausalContext context, Command known)) {
            var lowered = new Command.WithContext(context.atMost(new LamportClock(highest)), known);
            return new CommandEnvelope(level, id, at, lowered);
        }
        return this;
    }

    public Rules rules() {
        if (level >= FeatureLevel.LEVEL_13) {
            return Rules.LEVEL_13;
        }
        return level == FeatureLevel.LEVEL_12 ? Rules.LEVEL_12 : Rules.LEVEL_11;
    }

    public Decree.Payload encode() {
        byte[] body = CommandCodec.encode(command);
        var buffer = ByteBuffer.allocate(HEAD + body.length);
        buffer.put((byte) level)
                .putInt(id.origin().number())
                .putLong(id.life())
                .putLong(id.number())
                .putLong(at.toEpochMilli())
                .put(body);
        return new Decree.Payload(buffer.array());
    }

    /**
     * Reads the payload of a chosen decree. It is empty if that is no command, or one that cannot be read, or that
     * needs more than the feature level in force at its slot: then the decree changes nothing, and so on every node. To
     * stop instead would stop all of them, again after each start.
     */
    public static Optional<CommandEnvelope> read(Decree.Payload payload, int inForce) {
        return payload.size() > 0 && payload.bytes()[0] <= inForce ? decoded(payload) : Optional.empty();
    }

    private static Optional<CommandEnvelope> decoded(Decree.Payload payload) {
        try {
            return Optional.of(decode(payload));
        } catch (RuntimeException unreadable) { // damaged bytes can cause any of them
            return Optional.empty();
        }
    }

    /** The request whose command needs more than the feature level in force at its slot; empty if there is none. */
    public static Optional<RequestId> tooNew(Decree.Payload payload, int inForce) {
        if (payload.size() < HEAD || payload.bytes()[0] <= inForce) {
            return Optional.empty();
        }
        try {
            return Optional.of(id(ByteBuffer.wrap(payload.bytes(), 1, HEAD - 1)));
        } catch (IllegalArgumentException noNode) {
            return Optional.empty();
        }
    }

    /** Whether the payload's request id names this node, which takes the outcome for that of its own request. */
    static boolean isFrom(NodeId node, Decree.Payload payload) {
        return payload.size() >= HEAD && ByteBuffer.wrap(payload.bytes()).getInt(1) == node.number();
    }

    private static RequestId id(ByteBuffer buffer) {
        return new RequestId(new NodeId(buffer.getInt()), buffer.getLong(), buffer.getLong());
    }

    /** Throws a {@link RuntimeException} if the payload is no command that this node can read. */
    public static CommandEnvelope decode(Decree.Payload payload) {
        var buffer = ByteBuffer.wrap(payload.bytes());
        int level = buffer.get();
        if (level < FeatureLevel.FIRST) {
            throw new IllegalArgumentException("no command begins with " + level);
        }
        var id = id(buffer);
        return new CommandEnvelope(level, id, Instant.ofEpochMilli(buffer.getLong()), CommandCodec.decode(buffer));
    }

    /**
     * A valid command, encoded as a decree's payload.
     *
     * @param told the highest Lamport time in the caller's causal context; 0 if there is none
     * @param acquire the command, if it asks for one lock
     * @param isOfPresident whether only a president submits such a command, and no client
     */
    public record EncodedCommand(
            Decree.Payload payload, long told, Optional<Command.Acquire> acquire, boolean isOfPresident) {

        /**
         * The largest command in bytes. Even with a full window before it, a Promise then fits into the 16 MiB that the
         * transport allows for a message.
         */
        private static final int LARGEST = 4 << 20;

        private static final Instant FIRST = Instant.parse("0000-01-01T00:00:00Z");
        private static final Instant AFTER_LAST = Instant.parse("+10000-01-01T00:00:00Z");

        public static EncodedCommand of(CommandEnvelope envelope) {
            return of(envelope.encode(), envelope.command());
        }

        private static EncodedCommand of(Decree.Payload payload, Command command) {
            return new EncodedCommand(payload, told(command), acquire(command), isOfPresident(command));
        }

        /** No other command can wrap one of these. */
        private static boolean isOfPresident(Command command) {
            return command instanceof Command.ExpireSession
                    || command instanceof Command.LiftDelay
                    || command instanceof Command.ExpireHolds
                    || command instanceof Command.SetMemoryLimit
                    || command instanceof Command.KeepEvents
                    || command instanceof Command.ArchiveReached;
        }

        private static Optional<Command.Acquire> acquire(Command command) {
            return switch (command) {
                case Command.Acquire asked -> Optional.of(asked);
                case Command.WithContext knowing -> acquire(knowing.command());
                case Command.ByCaller asked -> acquire(asked.command());
                case Command other -> Optional.empty();
            };
        }

        /**
         * Reads a command from a peer; empty if it is too large or unreadable, and must not be proposed. One of a later
         * release passes unread: it changes nothing, since this node presides only while the cluster lacks its level.
         */
        public static Optional<EncodedCommand> read(Decree.Payload payload) {
            if (payload.size() > LARGEST) {
                return Optional.empty();
            }
            return tooNew(payload, FeatureLevel.NEWEST).isPresent() && decoded(payload).isEmpty()
                    ? Optional.of(new EncodedCommand(payload, 0, Optional.empty(), false))
                    : decoded(payload)
                            .filter(envelope -> isPlausible(envelope.at()) && SessionMetadata.fits(envelope.command()))
                            .map(envelope -> of(payload, envelope.command()));
        }

        /** An archive would try for ever to store an event with a time that its database does not know. */
        private static boolean isPlausible(Instant at) {
            return !at.isBefore(FIRST) && at.isBefore(AFTER_LAST);
        }

        private static long told(Command command) {
            return command instanceof Command.WithContext(CausalContext context, Command known)
                    ? Math.max(context.lamport().time(), context.vector().floor())
                    : 0;
        }

        /** Returns it at this feature level or above. The sender must not choose earlier rules. */
        EncodedCommand atLeast(int level) {
            if (payload.bytes()[0] >= level) {
                return this;
            }
            byte[] raised = payload.bytes().clone();
            raised[0] = (byte) level;
            return new EncodedCommand(new Decree.Payload(raised), told, acquire, isOfPresident);
        }

        public int size() {
            return payload.size();
        }

        /** Whether it is too large for a message. */
        public boolean isTooLarge() {
            return size() > LARGEST;
        }

        /**
         * Returns the payload to propose. No event has a Lamport time above {@code highest}, so a higher time in the
         * caller's context is lowered to it.
         */
        public Decree.Payload decree(long highest) {
            if (told <= highest) {
                return payload;
            }
            return CommandEnvelope.decode(payload).knowingAtMost(highest).encode();
        }
    }
}
