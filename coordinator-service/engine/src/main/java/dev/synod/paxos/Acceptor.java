package dev.synod.paxos;

import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Effect.Promised;
import dev.synod.paxos.Effect.Voted;
import dev.synod.paxos.Message.Accept;
import dev.synod.paxos.Message.Accepted;
import dev.synod.paxos.Message.Prepare;
import dev.synod.paxos.Message.Promise;
import dev.synod.paxos.Message.Refused;
import dev.synod.paxos.TraceListener.TraceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The acceptor of one node. Keeps the highest ballot that it has promised, and its votes in slots that are not known to
 * be chosen.
 *
 * <p>Each answer depends on a record: the effect that persists the promise or vote comes before the one that sends the
 * answer. A vote in a ballot is also a promise to that ballot. Source: Paxos Made Simple, section 2.2. Spec: {@code
 * MultiPaxos.tla}, actions Promise and Vote.
 */
final class Acceptor {

    private final Voter self;
    private final MessageLimits limits;
    private final Effects effects;
    private final TraceListener trace;
    private Ballot promised = Ballot.ZERO;
    private Slot voted = Slot.ZERO;
    private final TreeMap<Slot, Vote> votes = new TreeMap<>();
    private long voteBytes;

    Acceptor(Voter self, MessageLimits limits, Effects effects, TraceListener trace) {
        this.self = self;
        this.limits = limits;
        this.effects = effects;
        this.trace = trace;
    }

    Ballot promised() {
        return promised;
    }

    /** The last slot in which this node has voted since its start, or before as far as its journal says. */
    Slot voted() {
        return voted;
    }

    /** Returns the votes in slots above {@code through}. */
    List<Vote> votes(Slot through) {
        return List.copyOf(votes.tailMap(through, false).values());
    }

    Optional<Vote> vote(Slot slot) {
        return Optional.ofNullable(votes.get(slot));
    }

    /**
     * Answers phase 1a. It always answers: a proposer with an old ballot learns the higher one from {@link
     * Message.Refused}.
     */
    void onPrepare(NodeId from, Prepare prepare, Slot chosenThrough) {
        var ballot = prepare.ballot();
        if (ballot.isBelow(promised)) { // P1A
            effects.send(from, new Refused(ballot, promised));
            return;
        }
        if (ballot.isAbove(promised)) {
            promised = ballot;
            effects.persist(new Promised(ballot));
        }
        // The promise has no votes in slots that are known to be chosen. The proposer must learn those decrees from the
        // ledger. This node may have truncated its votes there, and must not look as if it had never voted.
        effects.send(from, promise(ballot, prepare.from(), chosenThrough));
        if (!from.equals(self.node())) { // its promise to itself is part of TraceEvent.Prepare
            trace.onEvent(new TraceEvent.Promise(ballot, chosenThrough, votes(chosenThrough)));
        }
    }

    /** Repeats a promise that the disk has forgotten, or the present one if that is higher. */
    void promiseAgain(Ballot forgotten) {
        promised = forgotten.isAbove(promised) ? forgotten : promised;
        effects.persist(new Promised(promised));
    }

    /**
     * Returns the part of the promise that begins at {@code first}. The votes do not change between two parts: they are
     * of lower ballots, in which this node takes part no more.
     */
    private Promise promise(Ballot ballot, Slot first, Slot chosenThrough) {
        var part = new ArrayList<Vote>();
        long bytes = 0;
        var from = first.isAbove(chosenThrough) ? first : chosenThrough.next();
        for (var vote : votes.tailMap(from, true).values()) {
            if (bytes >= limits.message()) {
                return new Promise(self.disk(), ballot, part, chosenThrough, Optional.of(vote.slot()));
            }
            part.add(vote);
            bytes += vote.decree().size();
        }
        return new Promise(self.disk(), ballot, part, chosenThrough);
    }

    /** Answers phase 2a. If the node has already accepted the same decrees, it just answers again. */
    void onAccept(NodeId from, Accept accept, Learner learner) {
        var ballot = accept.ballot();
        if (ballot.isBelow(promised)) { // P1A
            effects.send(from, new Refused(ballot, promised));
            return;
        }
        if (isFull(accept)) {
            return; // as if the message were lost
        }
        int known = 0;
        for (int i = 0; i < accept.decrees().size(); i++) {
            var slot = accept.first().plus(i);
            var decree = accept.decrees().get(i);
            if (learner.contradicts(slot, decree)) {
                // A higher ballot has chosen another decree there, and the sender does not know it yet.
                effects.send(from, new Refused(ballot, promised));
                return;
            }
            if (!slot.isAbove(learner.chosenThrough())) {
                known = i + 1; // already chosen: no vote is needed
            }
        }
        if (known > 0) {
            trace.onEvent(new TraceEvent.AnswerKnown(ballot, accept.first(), accept.first().plus(known - 1L)));
        }
        vote(ballot, accept.first().plus(known), accept.decrees().subList(known, accept.decrees().size()));
        var last = accept.first().plus(accept.decrees().size() - 1L);
        effects.send(from, new Accepted(self.disk(), ballot, accept.first(), last));
    }

    private void vote(Ballot ballot, Slot first, List<Decree> decrees) {
        boolean isNew = false;
        for (int i = 0; i < decrees.size(); i++) {
            var vote = new Vote(first.plus(i), ballot, decrees.get(i));
            var earlier = put(vote);
            boolean again = earlier != null && earlier.ballot().equals(ballot);
            PaxosInvariant.ONE_DECREE.check(!again || vote.equals(earlier), () -> earlier + " then " + vote);
            isNew |= !again;
        }
        if (isNew) {
            promised = ballot;
            noteVote(first.plus(decrees.size() - 1L));
            effects.persist(new Voted(ballot, first, List.copyOf(decrees)));
            trace.onEvent(new TraceEvent.Vote(ballot, first, decrees));
        }
    }

    private void noteVote(Slot last) {
        voted = last.isAbove(voted) ? last : voted;
    }

    /** Forgets the votes in slots that are known to be chosen. The ledger has their decrees. */
    void forgetThrough(Slot chosenThrough) {
        while (!votes.isEmpty() && !votes.firstKey().isAbove(chosenThrough)) {
            voteBytes -= votes.pollFirstEntry().getValue().decree().size();
        }
    }

    private @Nullable Vote put(Vote vote) {
        var earlier = votes.put(vote.slot(), vote);
        voteBytes += vote.decree().size() - (earlier == null ? 0 : earlier.decree().size());
        return earlier;
    }

    /**
     * Whether this node cannot keep more votes. While it misses a decree, it must keep all votes above that slot, and a
     * president that does not need this node's vote never waits for it. What fills a gap is always taken.
     */
    private boolean isFull(Accept accept) {
        long size = 0;
        for (var decree : accept.decrees()) {
            size += decree.size();
        }
        return !limits.hasRoom(voteBytes, size) && !votes.isEmpty() && accept.first().isAbove(votes.lastKey());
    }

    /** Returns the promise, and the votes above {@code through}, as journal records. Lower ballots come first. */
    List<Persist> recordsAbove(Slot through) {
        var records = new ArrayList<Persist>();
        votes.tailMap(through, false).values().stream()
                .sorted(Comparator.comparing(Vote::ballot).thenComparing(Vote::slot))
                .forEach(vote -> records.add(new Voted(vote.ballot(), vote.slot(), List.of(vote.decree()))));
        if (promised.isAbove(Ballot.ZERO)) {
            records.add(new Promised(promised));
        }
        return records;
    }

    /** Restores a promise from the journal. */
    void restore(Promised written) {
        PaxosInvariant.P1A.check(!written.ballot().isBelow(promised), () -> written + " after " + promised);
        promised = written.ballot();
    }

    /** Restores votes from the journal. */
    void restore(Voted written) {
        PaxosInvariant.P1A.check(!written.ballot().isBelow(promised), () -> written.ballot() + " after " + promised);
        promised = written.ballot();
        noteVote(written.first().plus(written.decrees().size() - 1L));
        for (int i = 0; i < written.decrees().size(); i++) {
            var slot = written.first().plus(i);
            put(new Vote(slot, written.ballot(), written.decrees().get(i)));
        }
    }
}
