package dev.synod.coordination.state;

import dev.synod.coordination.Command.AcquireMany;
import dev.synod.coordination.Command.LeaveMany;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.Command.ReleaseMany;
import dev.synod.coordination.Command.Waiting;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.MultiHoldView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.Outcome.LocksUnavailable.Occupied;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.state.MultiHoldEntry.Part;
import dev.synod.coordination.state.MultiHoldEntry.Request;
import dev.synod.coordination.state.SessionEntry.SessionPurpose;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Acquires and releases several locks together.
 *
 * <p>One decree adds a hold of several locks to all of its queues. So two such holds are in the same order in every
 * queue that they share, and cannot deadlock.
 */
final class MultiLocks {

    private final Quotas quotas;
    private final SessionTable sessions;
    private final LockTable locks;
    private final MultiHoldTable many;

    MultiLocks(Quotas quotas, SessionTable sessions, LockTable locks) {
        this.quotas = quotas;
        this.sessions = sessions;
        this.locks = locks;
        this.many = locks.many();
    }

    Supplier<Outcome> acquire(AcquireMany asked, Transition transition) {
        asked.locks().forEach(share -> locks.timed().endIfOver(share.lock(), transition));
        if (asked.owner() instanceof Owner.InSession(var id)) {
            Optional<SessionEntry> session = sessions.find(id);
            if (session.isEmpty()) {
                return () -> sessions.notOpen(id);
            }
            transition.concern(session.get());
            if (session.get().usedUp().contains(asked.hold())) {
                return Outcome.HoldReleased::new;
            }
        }
        Optional<MultiHoldEntry> before = many.find(asked.hold());
        return before.isPresent() ? again(asked, before.get(), transition) : create(asked, transition);
    }

    private Supplier<Outcome> again(AcquireMany asked, MultiHoldEntry before, Transition transition) {
        if (asked.owner() instanceof Owner.OwnSession && before.ownsSession()) {
            transition.concern(before.session());
        }
        Optional<String> difference = RequestConflicts.of(asked, before);
        if (difference.isPresent()) {
            return () -> new Outcome.Conflict(difference.get());
        }
        if (before.waits()) {
            if (asked.waiting() instanceof Waiting.No) {
                locks.leave(before, EndReason.CLOSED, transition);
                return () -> unavailable(asked.locks());
            }
            before.waitFor(new Request(asked.attempt(), asked.waiting()));
            tellOfWait(asked, transition);
        }
        return () -> seen(before);
    }

    private Supplier<Outcome> create(AcquireMany asked, Transition transition) {
        boolean atOnce = true;
        for (MultiHoldView.Share share : asked.locks()) {
            LockEntry lock = locks.findOrNew(share.lock());
            Optional<String> difference = lock.find(asked.hold()).isPresent()
                    ? Optional.of("hold " + asked.hold() + " of " + lock + " is a hold of one lock")
                    : RequestConflicts.of(share.mode(), lock);
            if (difference.isPresent()) {
                return () -> new Outcome.Conflict(difference.get());
            }
            atOnce &= lock.admits(share.mode());
        }
        if (!atOnce && asked.waiting() instanceof Waiting.No) {
            return () -> unavailable(asked.locks());
        }
        Optional<Outcome> bound = bound(asked);
        if (bound.isPresent()) {
            return bound::get;
        }
        MultiHoldEntry entry = enter(asked, transition);
        if (atOnce) {
            entry.grant(transition, locks);
        } else {
            entry.queue(new Request(asked.attempt(), asked.waiting()));
            entry.parts().forEach(part -> locks.awaited().note(part.lock()));
            tellOfPlaces(entry, transition);
            tellOfWait(asked, transition);
        }
        return () -> seen(entry);
    }

    private Optional<Outcome> bound(AcquireMany asked) {
        if (asked.owner() instanceof Owner.OwnSession && sessions.isFull()) {
            return Optional.of(sessions.quotaReached());
        }
        if (asked.locks().size() > quotas.locks().holds() - locks.holds()) {
            return Optional.of(locks.holdsReached());
        }
        for (MultiHoldView.Share share : asked.locks()) {
            LockEntry lock = locks.findOrNew(share.lock());
            if (lock.queue().length() >= quotas.locks().waiting()) {
                return Optional.of(locks.queueReached(lock));
            }
        }
        long bytes = EntrySizes.several(asked.hold(), asked.locks().size())
                + asked.locks().stream().mapToLong(share -> locks.size(share.lock(), asked.hold())).sum();
        return sessions.ownedReached(asked.owner(), session -> session.holds().size() + asked.locks().size(), "holds")
                .or(() -> sessions.refusal(asked.owner(), bytes));
    }

    private MultiHoldEntry enter(AcquireMany asked, Transition transition) {
        SessionEntry session =
                switch (asked.owner()) {
                    case Owner.InSession(var id) -> sessions.find(id).orElseThrow();
                    case Owner.OwnSession own ->
                            sessions.openOwn(own, new SessionPurpose.OfManyHold(asked.hold()), transition);
                };
        var parts = new ArrayList<Part>(asked.locks().size());
        for (MultiHoldView.Share share : asked.locks()) {
            LockEntry lock = locks.findOrNew(share.lock());
            var key = new HoldKey(lock.name(), asked.hold());
            var entry = new HoldEntry(key, session, share.mode(), asked.lockDelay());
            locks.enter(entry, lock);
            parts.add(new Part(lock, entry));
        }
        var whole = new MultiHoldEntry(asked.hold(), session, parts);
        many.put(whole);
        return whole;
    }

    private static void tellOfPlaces(MultiHoldEntry entry, Transition transition) {
        entry.parts().forEach(part -> ClusterEvents.hold(
                "lock.awaited", part.lock().seen(entry.name()).orElseThrow(), entry.session(), transition));
    }

    private static void tellOfWait(AcquireMany asked, Transition transition) {
        if (asked.waiting() instanceof Waiting.AtMost(var limit)) {
            transition.tell(new StateChange.ManyWaits(asked.hold(), asked.attempt(), limit));
        }
    }

    Supplier<Outcome> release(ReleaseMany asked, Transition transition) {
        Optional<MultiHoldEntry> entry = many.find(asked.hold());
        if (entry.isPresent()) {
            transition.concern(entry.get().session());
            Optional<Outcome> stale = stale(asked, entry.get());
            if (stale.isPresent()) {
                return stale::get;
            }
            locks.useUp(entry.get(), EndReason.CLOSED, transition);
        }
        return Outcome.Done::new;
    }

    private static Optional<Outcome> stale(ReleaseMany asked, MultiHoldEntry entry) {
        boolean stale = asked.token().isPresent() && !entry.token().equals(asked.token());
        return stale ? Optional.of(new Outcome.StaleToken(entry.token())) : Optional.empty();
    }

    Supplier<Outcome> leaveQueues(LeaveMany asked, Transition transition) {
        many.find(asked.hold())
                .filter(entry -> entry.request()
                        .filter(request -> request.attempt().equals(asked.attempt()))
                        .isPresent())
                .ifPresent(entry -> locks.leave(entry, EndReason.CLOSED, transition));
        return Outcome.Done::new;
    }

    private static Outcome seen(MultiHoldEntry entry) {
        MultiHoldView hold = entry.seen();
        return switch (hold.state()) {
            case HoldView.State.Held held -> new Outcome.ManyHeld(hold);
            case HoldView.State.Waiting waiting -> new Outcome.ManyWaits(hold);
        };
    }

    /** Returns those of the locks that a new hold would not get at once. */
    Outcome.LocksUnavailable unavailable(List<MultiHoldView.Share> shares) {
        List<Occupied> occupied = new ArrayList<>();
        for (MultiHoldView.Share share : shares) {
            LockEntry lock = locks.findOrNew(share.lock());
            if (!lock.admits(share.mode())) {
                occupied.add(new Occupied(
                        share.lock(),
                        lock.seenHolders(Outcome.MOST_HOLDERS),
                        lock.queue().length(),
                        lock.delay().map(LockEntry.Delay::length)));
            }
        }
        return new Outcome.LocksUnavailable(List.copyOf(occupied));
    }
}
