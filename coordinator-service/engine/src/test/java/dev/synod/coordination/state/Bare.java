package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.CandidateView;
import dev.synod.coordination.CursorView;
import dev.synod.coordination.ElectionView;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.LockView;
import dev.synod.coordination.MultiHoldView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.SessionView;
import java.util.List;
import java.util.Optional;

/** Holds without the context that the lock handed on, and sessions without what they have: the rest of them. */
final class Bare {

    static final CursorView.Unread NOTHING_UNREAD = new CursorView.Unread(0, 0, Optional.empty(), 0, 1);

    private Bare() {}

    static HoldView of(HoldView hold) {
        return new HoldView(hold.lock(), hold.hold(), hold.session(), hold.mode(), hold.state(), CausalContext.EMPTY);
    }

    static List<HoldView> of(List<HoldView> holds) {
        return holds.stream().map(Bare::of).toList();
    }

    static LockView of(LockView lock) {
        return new LockView(lock.name(), of(lock.holders()), of(lock.waiting()), lock.withheld());
    }

    static Outcome of(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Held(var hold) -> new Outcome.Held(of(hold));
            case Outcome.LockUnavailable(var holders, int queueLength, var withheld) ->
                new Outcome.LockUnavailable(of(holders), queueLength, withheld);
            case Outcome.LocksUnavailable(var locks) -> new Outcome.LocksUnavailable(
                    locks.stream().map(Bare::of).toList());
            case Outcome.ManyHeld(var hold) -> new Outcome.ManyHeld(of(hold));
            case Outcome.Entered(var candidate) -> new Outcome.Entered(of(candidate));
            case Outcome.Transferred(var election) -> new Outcome.Transferred(of(election));
            case Outcome.CursorStands(var it) -> new Outcome.CursorStands(new CursorView(
                    it.topic(), it.consumer(), it.sequence(), it.holds(), it.store(), it.revision(), it.pending(),
                    it.failing(), NOTHING_UNREAD));
            case Outcome other -> other;
        };
    }

    private static Outcome.LocksUnavailable.Occupied of(Outcome.LocksUnavailable.Occupied lock) {
        return new Outcome.LocksUnavailable.Occupied(
                lock.lock(), of(lock.holders()), lock.queueLength(), lock.withheld());
    }

    static MultiHoldView of(MultiHoldView hold) {
        return new MultiHoldView(hold.hold(), hold.session(), hold.locks(), hold.state());
    }

    static CandidateView of(CandidateView candidate) {
        return new CandidateView(
                candidate.election(),
                candidate.candidate(),
                candidate.session(),
                candidate.value(),
                candidate.priority(),
                candidate.term());
    }

    static ElectionView of(ElectionView election) {
        return new ElectionView(
                election.name(),
                election.leader().map(Bare::of),
                election.candidates().stream().map(Bare::of).toList(),
                election.position());
    }

    static SessionView of(SessionView session) {
        return new SessionView(
                session.id(), session.ttl(), session.metadata(), session.openedAt(), List.of(), List.of());
    }

    /** A queue moves while a decree empties it: the place of one who has left counts no more. */
    static EventContent of(String type, EventContent content) {
        if (content instanceof EventContent.Forced(var by, var reason, var forced)) {
            return new EventContent.Forced(by, reason, of(type, forced));
        }
        if (content instanceof EventContent.OfCandidate(var candidate)) {
            return new EventContent.OfCandidate(of(candidate));
        }
        if (!(content instanceof EventContent.OfHold(var hold))) {
            return content;
        }
        HoldView bare = of(hold);
        return new EventContent.OfHold(
                type.equals("lock.abandoned")
                        ? new HoldView(
                                bare.lock(), bare.hold(), bare.session(), bare.mode(), new HoldView.State.Waiting(0))
                        : bare);
    }
}
