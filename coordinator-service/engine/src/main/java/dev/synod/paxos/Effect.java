package dev.synod.paxos;

import java.util.List;
import java.util.Optional;

/**
 * Something that {@link PaxosNode} wants the caller to do: write, send or deliver. The order matters (invariant
 * PERSIST_FIRST).
 */
public sealed interface Effect {

    /** A record for the journal. It must be durable before any {@link Send} that follows it is sent. */
    sealed interface Persist extends Effect {

        /** False if a crash may lose the record: chosen decrees can be learned again, promises and votes cannot. */
        boolean binding();
    }

    /**
     * The founding record of the cluster. Spec: {@code Founding.tla}.
     *
     * @param first the first slot that {@code initial} governs. The ledger skips the slots before it
     * @param initial the first members, with their disks
     * @param attempt the attempt in which this disk adopted the record. Other disks may have adopted it in another
     */
    record Founded(Slot first, Configuration initial, FoundingAttempt attempt) implements Persist {

        /**
         * The disk whose node made this record: that of the first member that took part. It adopted the record before
         * it told anybody, so it has made no other.
         */
        Optional<DiskId> founder() {
            return initial.members().values().stream()
                    .flatMap(member -> member.disk().stream())
                    .findFirst();
        }

        /** Identifies the founding; hardly ever the same for two clusters, and never 0. */
        public long fingerprint() {
            return founder().map(DiskId::number).filter(number -> number != 0).orElse(1L);
        }

        @Override
        public boolean binding() {
            return true;
        }
    }

    /** This node's disk was empty when it answered {@code attempt}, and adopts no record of an earlier one. */
    record AnsweredFounding(FoundingAttempt attempt) implements Persist {

        @Override
        public boolean binding() {
            return true;
        }
    }

    record Promised(Ballot ballot) implements Persist {

        @Override
        public boolean binding() {
            return true;
        }
    }

    /** Votes in consecutive slots; a vote is also a promise. */
    record Voted(Ballot ballot, Slot first, List<Decree> decrees) implements Persist {

        @Override
        public boolean binding() {
            return true;
        }
    }

    /** Chosen decrees from a peer's ledger, in consecutive slots. They replace this node's votes there. */
    record Learned(Slot first, List<Decree> decrees) implements Persist {

        @Override
        public boolean binding() {
            return false;
        }
    }

    /** In each slot up to {@code through}, the last recorded decree is the chosen one. */
    record KnownChosen(Slot through) implements Persist {

        @Override
        public boolean binding() {
            return false;
        }
    }

    /** A message to send as soon as all records before it are durable, also those of earlier steps. */
    record Send(NodeId to, Message message) implements Effect {}

    /** A message that may be sent at once, because it depends on no record that may not be durable yet. */
    record SendEarly(NodeId to, Message message) implements Effect {}

    /** Chosen decrees for the state machine, in slot order, without gaps, each once (invariant PREFIX). */
    record Deliver(Slot first, List<Decree> decrees) implements Effect {}

    /** A peer asked for decrees that are truncated here. It needs a snapshot. */
    record OutOfReach(NodeId peer) implements Effect {}

    /** A quorum confirmed this node's ballot after heartbeat {@code beat} was sent. */
    record BallotConfirmed(Ballot ballot, long beat) implements Effect {}

    /** This node heard the president, or a node that is about to preside. Its patience time starts again. */
    record PresidentHeard(Ballot ballot) implements Effect {}
}
