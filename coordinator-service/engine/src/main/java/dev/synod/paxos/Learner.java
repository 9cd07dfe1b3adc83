package dev.synod.paxos;

import dev.synod.paxos.Effect.Deliver;
import dev.synod.paxos.Effect.KnownChosen;
import dev.synod.paxos.Effect.Learned;
import dev.synod.paxos.Effect.OutOfReach;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Message.CatchUp;
import dev.synod.paxos.Message.Chosen;
import dev.synod.paxos.TraceListener.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The learner of one node. Learns which decrees are chosen, in slot order without gaps, and keeps them in the {@link
 * Ledger}. A snapshot may replace the beginning. Source: Paxos Made Simple, sections 2.3 and 3. Spec: {@code
 * MultiPaxos.tla}, actions Learn, CatchUp, Truncate and Install.
 */
final class Learner {

    /**
     * Each message to a peer that catches up has this part of the largest message's bytes. Longer ones block others.
     */
    private static final int CHUNKS = 4;

    private static final int CHUNK_DECREES = 4_096;

    private final MessageLimits limits;
    private final Effects effects;
    private final TraceListener trace;
    private final Acceptor acceptor;
    private final Configurations configurations;
    private final Ledger ledger = new Ledger();
    private Ballot opened = Ballot.ZERO;
    private Slot written = Slot.ZERO;
    private final MissingDecrees missing = new MissingDecrees();

    Learner(
            MessageLimits limits,
            Effects effects,
            Acceptor acceptor,
            Configurations configurations,
            TraceListener trace) {
        this.limits = limits;
        this.trace = trace;
        this.effects = effects;
        this.acceptor = acceptor;
        this.configurations = configurations;
    }

    Slot chosenThrough() {
        return ledger.last();
    }

    /** The last truncated slot; {@link Slot#ZERO} if none is. */
    Slot truncated() {
        return ledger.truncated();
    }

    /** See {@link Ledger#bytesAfter}. */
    long bytesAfter(Slot through) {
        return ledger.bytesAfter(through);
    }

    /** Returns the known decrees from {@code first} on, which must not be truncated. */
    List<Decree> decreesFrom(Slot first) {
        return ledger.from(first);
    }

    /** The ballot in the last chosen {@link Decree.Opened}. */
    Ballot opened() {
        return opened;
    }

    /** Adds the chosen decree of the next slot. */
    void choose(Slot slot, Decree decree) {
        PaxosInvariant.PREFIX.check(slot.equals(chosenThrough().next()), () -> slot + " after " + chosenThrough());
        ledger.add(decree);
        switch (decree) {
            case Decree.Opened(Ballot ballot) -> {
                // It may be lower than the last one: a still higher ballot has then proposed it again.
                PaxosInvariant.OPENED.check(!opened.equals(ballot), () -> ballot + " opens again in " + slot);
                opened = ballot;
            }
            case Decree.Reconfigured change -> configurations.chosen(slot, change.configuration());
            case Decree.NoOp gap -> {} // Paxos ignores these two
            case Decree.Payload payload -> {}
        }
    }

    /**
     * Handles the president's message that all slots up to {@code through} are chosen. If this node voted in the same
     * ballot, its vote is the chosen decree. Otherwise it asks for the decrees.
     */
    void chosen(NodeId president, Ballot ballot, Slot through) {
        if (through.equals(Slot.ZERO)) {
            return; // this node has no room for more decrees now
        }
        var told = missing.told(ballot, through);
        var first = chosenThrough().next();
        while (chosenThrough().isBelow(told)) {
            var vote = acceptor.vote(chosenThrough().next()).filter(v -> v.ballot().equals(ballot));
            if (vote.isEmpty()) {
                break;
            }
            choose(vote.get().slot(), vote.get().decree());
        }
        if (!first.isAbove(chosenThrough())) {
            trace.onEvent(new TraceEvent.Learn(ballot, first, decreesFrom(first)));
        }
        deliverFrom(first);
        var next = chosenThrough().next();
        if (!next.isAbove(told) && missing.isOverdue(next, told)) {
            requestCatchUp(missing.sourceInPlaceOf(president), told);
        }
    }

    /** Asks a peer for the decrees up to {@code through}, unless they are on their way. */
    void requestCatchUp(NodeId peer, Slot through) {
        var next = chosenThrough().next();
        if (missing.mustAsk(peer, next, through)) {
            effects.send(peer, new CatchUp(next));
        }
    }

    /** See {@link MissingDecrees}. */
    MissingDecrees missing() {
        return missing;
    }

    void onCatchUp(NodeId from, CatchUp request) {
        if (request.from().isAbove(chosenThrough()) || request.from().equals(Slot.ZERO)) {
            return; // the peer already knows all that this node knows
        }
        sendChosen(from, request.from(), chosenThrough());
    }

    /**
     * Sends a peer the chosen decrees from {@code first} on: about as many bytes as a president proposes at once. So
     * the peer catches up however slow this node's disk is. Only the last message says that there are more decrees, so
     * that the peer asks for them once.
     *
     * @param told the last slot that the peer shall ask for; {@link Slot#ZERO} if it gets all without asking
     * @return the slot to continue with. If the peer first needs a snapshot, it asks again when it has one
     */
    Slot sendChosen(NodeId peer, Slot first, Slot told) {
        if (!first.isAbove(truncated())) {
            effects.add(new OutOfReach(peer));
            return chosenThrough().next();
        }
        var next = first;
        var decrees = new ArrayList<Decree>();
        int size = 0;
        int sent = 0;
        for (var decree : decreesFrom(first)) {
            boolean isFull = size + decree.size() > limits.message() / CHUNKS || decrees.size() == CHUNK_DECREES;
            if (!decrees.isEmpty() && isFull) {
                if (sent + size >= limits.window()) {
                    break;
                }
                var after = next.plus(decrees.size());
                effects.sendEarly(peer, new Chosen(next, decrees, after.before()));
                next = after;
                decrees = new ArrayList<>();
                sent += size;
                size = 0;
            }
            decrees.add(decree);
            size += decree.size();
        }
        var after = next.plus(decrees.size());
        var through = told.isAbove(after.before()) ? told : after.before();
        effects.sendEarly(peer, new Chosen(next, decrees, through)); // depends on no unwritten record
        return after;
    }

    /** Forgets the decrees up to {@code through}. A snapshot has replaced them. */
    void truncate(Slot through) {
        if (through.isAbove(truncated())) {
            ledger.truncate(through);
            configurations.forgetThrough(through);
        }
    }

    /** Replaces the ledger with a snapshot. */
    void install(SnapshotMetadata metadata) {
        ledger.reset(metadata.through());
        opened = metadata.opened();
        configurations.replace(metadata);
        written = truncated();
        missing.forget();
        acceptor.forgetThrough(truncated());
    }

    /** Lets the ledger go on after {@code through}, unless it is that long. The skipped slots count as truncated. */
    void skipTo(Slot through) {
        if (through.isAbove(chosenThrough())) {
            ledger.reset(through);
            configurations.forgetThrough(through);
            written = through;
        }
    }

    /** Returns the chosen decrees above {@code through} as journal records. */
    List<Persist> recordsAbove(Slot through) {
        if (!through.isBelow(chosenThrough())) {
            return List.of();
        }
        var first = through.next();
        return List.of(new Learned(first, decreesFrom(first)), new KnownChosen(chosenThrough()));
    }

    /** Adds chosen decrees from a peer's ledger, and asks for more if the peer has more. */
    void onChosen(NodeId from, Chosen message) {
        var first = chosenThrough().next();
        var learned = new ArrayList<Decree>();
        for (int i = 0; i < message.decrees().size(); i++) {
            var slot = message.first().plus(i);
            var decree = message.decrees().get(i);
            if (!mustAgree(slot, decree) && slot.equals(chosenThrough().next())) {
                choose(slot, decree);
                learned.add(decree);
            }
        }
        if (!learned.isEmpty()) {
            missing.learned(from, chosenThrough().next());
            effects.persist(new Learned(first, learned));
            trace.onEvent(new TraceEvent.CatchUp(first, learned));
            deliverFrom(first);
        }
        boolean isLast = chosenThrough().isBelow(message.chosenThrough()) && !message.first().isAbove(first);
        var next = chosenThrough().next();
        if (isLast && missing.mustGoOn(from, next, message.chosenThrough())) {
            effects.send(from, new CatchUp(next));
        }
    }

    /** Whether another decree is known to be chosen in the slot. */
    boolean contradicts(Slot slot, Decree decree) {
        return slot.isAbove(truncated())
                && !slot.isAbove(chosenThrough())
                && !ledger.get(slot).equals(decree);
    }

    /** Whether the slot is known to be chosen. If so, it must hold {@code decree} (invariant AGREEMENT). */
    boolean mustAgree(Slot slot, Decree decree) {
        if (slot.isAbove(chosenThrough())) {
            return false;
        }
        if (!slot.isAbove(truncated())) {
            return true; // its decree is gone, so it cannot be compared
        }
        var held = ledger.get(slot);
        PaxosInvariant.AGREEMENT.check(held.equals(decree), () -> "slot " + slot + ": " + held + " and " + decree);
        return true;
    }

    /** Delivers the chosen decrees from {@code first} on to the state machine, and forgets the votes there. */
    void deliverFrom(Slot first) {
        if (!first.isAbove(chosenThrough())) {
            acceptor.forgetThrough(chosenThrough());
            effects.add(new Deliver(first, decreesFrom(first)));
        }
    }

    /** Writes to the journal which slots are chosen, so that a restarted node need not learn them again. */
    void recordProgress() {
        if (written.isBelow(chosenThrough())) {
            written = chosenThrough();
            effects.persist(new KnownChosen(written));
        }
    }

    /** Restores chosen decrees from the journal: the last recorded one of each slot. */
    void restore(KnownChosen known, List<Decree> lastRecorded) {
        for (var decree : lastRecorded) {
            choose(chosenThrough().next(), decree);
        }
        written = known.through();
        PaxosInvariant.PREFIX.check(
                chosenThrough().equals(known.through()), () -> known + " but decrees through " + chosenThrough());
        acceptor.forgetThrough(chosenThrough());
    }
}
