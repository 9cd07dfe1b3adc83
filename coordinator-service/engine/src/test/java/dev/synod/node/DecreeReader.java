package dev.synod.node;

import dev.synod.coordination.ApplyResult;
import dev.synod.coordination.Command;
import dev.synod.coordination.Rules;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.PeerMessage.RequestId;
import dev.synod.node.request.AppliedState;
import dev.synod.node.request.CommandEnvelope;
import dev.synod.node.request.SessionAges;
import dev.synod.node.request.WallTime;
import dev.synod.paxos.Decree;
import dev.synod.paxos.SnapshotMetadata;
import java.time.Instant;
import java.util.Optional;

/** Reads decrees as nodes do, for tests that look at ledgers from outside. */
public final class DecreeReader {

    private DecreeReader() {}

    /** What a decree says. */
    public record Reading(RequestId id, Instant at, Command command, Rules rules) {}

    /** Empty where the decree holds no command that can be read at this level, and so changes nothing. */
    public static Optional<Reading> read(Decree.Payload payload, int level) {
        return CommandEnvelope.read(payload, level)
                .map(envelope -> new Reading(envelope.id(), envelope.at(), envelope.command(), envelope.rules()));
    }

    /** Whether a release that supports all levels could read the decree. */
    public static boolean isReadable(Decree.Payload payload) {
        return recordsAges(payload)
                || WallTime.read(payload).isPresent()
                || read(payload, Integer.MAX_VALUE).isPresent();
    }

    /** Whether the decree tells the next president how old the sessions are. */
    public static boolean recordsAges(Decree.Payload payload) {
        return SessionAges.read(payload).isPresent();
    }

    /**
     * Does to a state what the next decree does to it.
     *
     * @param before what is known of the slots before
     */
    public static Optional<ApplyResult> enact(CoordinationState state, SnapshotMetadata before, Decree decree) {
        return AppliedState.apply(state, before, decree);
    }
}
