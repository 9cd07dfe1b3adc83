package dev.synod.coordination.state;

import dev.synod.coordination.LockMode;
import dev.synod.coordination.StateInvariant;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.state.LockEntry.LockPlace.Holder;
import dev.synod.coordination.state.SessionEntry.SessionPurpose;
import dev.synod.invariant.InvariantViolation;
import java.util.Collection;
import java.util.function.Supplier;

/** Checks the whole state for contradictions. */
record StateChecker(SessionTable sessions, LockTable locks, ElectionTable elections, EventPublisher publishing) {

    void check() {
        locks.many().check(sessions);
        locks.timed().check();
        int holds = locks.timed().count();
        int candidacies = 0;
        for (SessionEntry session : sessions.all()) {
            holds += session.holds().size();
            candidacies += session.candidacies().size();
            check(session);
        }
        int places = 0;
        for (LockEntry lock : locks.all()) {
            places += lock.holders().size() + lock.queue().length();
            check(lock);
        }
        int candidates = 0;
        for (ElectionEntry election : elections.all()) {
            candidates += election.size();
            check(election);
        }
        new EventStateChecker(sessions, locks, elections, publishing).check();
        check(holds == places && places == locks.holds(), "holds of sessions and of locks are the same", () -> "");
        check(
                candidacies == candidates && candidates == elections.candidacies(),
                "candidacies of sessions and of elections are the same",
                () -> "");
    }

    /** Checks that no position is after that of the last command, so that later changes get larger ones. */
    void checkPast(Position applied) {
        new EventStateChecker(sessions, locks, elections, publishing).checkPast(applied);
        sessions.all().forEach(session -> checkPast(session.id().opened(), applied, session::toString));
        checkPast(sessions.ended().newest(), applied, () -> "an ended session");
        checkPast(sessions.ended().forgottenThrough(), applied, () -> "a forgotten session");
        for (LockEntry lock : locks.all()) {
            checkPast(lock.newestGrant(), applied, lock::toString);
            lock.delay().ifPresent(delay -> checkPast(delay.since(), applied, lock::toString));
        }
        for (ElectionEntry election : elections.all()) {
            checkPast(election.position(), applied, () -> election.seen().toString());
            election.all().forEach(candidate ->
                    checkPast(candidate.arrival(), applied, () -> candidate.key().toString()));
        }
        elections.idle().forEach((name, position) -> checkPast(position, applied, () -> "election " + name));
    }

    static void checkPast(Position position, Position applied, Supplier<String> what) {
        check(
                !position.isAfter(applied),
                "nothing is later than the last command",
                () -> what.get() + " at " + position + " after " + applied);
    }

    private void check(SessionEntry session) {
        for (HoldKey key : session.holds()) {
            boolean there = locks.find(key).filter(place -> place.entry().session() == session).isPresent();
            check(there, "a session's hold stands at its lock", () -> session + " " + key);
            boolean usedUp = session.usedUp().contains(key) && locks.many().whole(key).isEmpty();
            check(!usedUp, "a hold that is used up is not there", () -> session + " " + key);
        }
        for (CandidateKey key : session.candidacies()) {
            boolean there = elections.find(key.election())
                    .flatMap(election -> election.find(key.candidate()))
                    .filter(candidate -> candidate.session() == session)
                    .isPresent();
            check(there, "a session's candidate stands in its election", () -> session + " " + key);
        }
        boolean lives = switch (session.purpose()) {
            case SessionPurpose.OfClient client -> true;
            case SessionPurpose.OfHold(HoldKey key) -> session.holds().contains(key);
            case SessionPurpose.OfCandidate(CandidateKey key) -> session.candidacies().contains(key);
            case SessionPurpose.OfManyHold(var hold) ->
                locks.many().find(hold).filter(whole -> whole.session() == session).isPresent();
        };
        check(lives, "a session of its own does not outlive its hold or candidacy", session::toString);
        check(sessions.ended().of(session.id()).isEmpty(), "an open session has not ended", session::toString);
    }

    private void check(LockEntry lock) {
        checkHolders(lock.holders());
        StateInvariant.TOKEN_GROWS.check(
                lock.token().map(token -> token.number() <= lock.newestGrant().number()).orElse(true),
                () -> lock.seen() + " after a grant at " + lock.newestGrant());
        boolean passedOver = lock.successor()
                .filter(waiter -> locks.many().whole(waiter.entry().key()).map(MultiHoldEntry::isNext).orElse(true))
                .isPresent();
        check(!passedOver, "nobody waits for what could be granted", () -> lock.seen().toString());
        check(!lock.isFree() || lock.delay().isPresent(), "a lock that nobody wants is forgotten", lock::toString);
    }

    /** Checks the holders of a lock, in the order in which they got it. */
    static void checkHolders(Collection<Holder> holders) {
        long earlier = 0;
        for (Holder holder : holders) {
            LockMode mode = holders.iterator().next().entry().mode();
            int mostAtOnce =
                    switch (mode) {
                        case LockMode.Exclusive() -> 1;
                        case LockMode.Shared() -> Integer.MAX_VALUE;
                        case LockMode.Permit(int permits) -> permits;
                    };
            boolean agrees = holder.entry().mode().equals(mode) && holders.size() <= mostAtOnce;
            StateInvariant.ONE_HOLDER.check(agrees, holders::toString);
            long token = holder.state().token().number();
            StateInvariant.TOKEN_GROWS.check(earlier <= token, holders::toString);
            earlier = token;
        }
    }

    private static void check(ElectionEntry election) {
        StateInvariant.ONE_LEADER.check(election.isLed(), () -> election.seen().toString());
        boolean came = election.leader()
                .flatMap(election::find)
                .filter(leader -> !leader.arrival().isAfter(election.position()))
                .isPresent();
        check(came, "a leader came before it led", () -> election.seen().toString());
    }

    static void check(boolean holds, String statement, Supplier<String> seen) {
        if (!holds) {
            throw new InvariantViolation(statement + "; seen: " + seen.get());
        }
    }
}
