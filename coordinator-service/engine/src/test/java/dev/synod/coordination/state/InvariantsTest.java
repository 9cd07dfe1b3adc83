package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.Command.Waiting;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.MultiHoldView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.RunView;
import dev.synod.coordination.StateInvariant;
import dev.synod.coordination.event.EventLimits;
import dev.synod.coordination.event.ProcessTable;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.LockEntry.LockPlace.Holder;
import dev.synod.invariant.InvariantViolation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The laws: what keeps them, and that each alarm rings when somebody breaks one behind the commands' back. */
class InvariantsTest {

    private static final ElectionName REPORTS = new ElectionName("reports");

    private final SessionTable sessions = new SessionTable(Quotas.STANDARD, new ProcessTable(99));
    private final LockTable locks = new LockTable(Quotas.STANDARD, sessions);
    private final ElectionTable elections = new ElectionTable(Quotas.STANDARD, sessions);
    private final EventPublisher publishing =
            new EventPublisher(EventLimits.STANDARD, sessions, new ProcessTable(99), List.of());
    private final StateChecker audit = new StateChecker(sessions, locks, elections, publishing);
    private long slot;

    private Transition step() {
        slot++;
        return new Transition(new Position(slot), Instant.EPOCH);
    }

    private SessionEntry open() {
        Transition transition = step();
        var open = new Command.OpenSession(new ProcessName("p"), Play.TTL, Map.of(), Optional.empty());
        assertThat(sessions.open(open, transition, new SessionViews(locks)).get())
                .isInstanceOf(Outcome.SessionOpened.class);
        return sessions.find(new SessionId(new ProcessName("p"), transition.position())).orElseThrow();
    }

    private LockEntry ask(Ask ask) {
        Transition transition = step();
        locks.acquire(ask.command(), transition);
        new LockGrants(Quotas.STANDARD, sessions, locks).settle(transition);
        return locks.find(ask.command().lock()).orElseThrow();
    }

    private ElectionEntry enter(String candidate, SessionEntry session) {
        Transition transition = step();
        var owner = new Owner.InSession(session.id());
        elections.enter(new Command.EnterElection(REPORTS, new CandidateName(candidate), owner, "", 0), transition);
        elections.settle(transition);
        return elections.find(REPORTS).orElseThrow();
    }

    private static HoldEntry entry(LockEntry lock, String hold) {
        return lock.find(new HoldName(hold)).orElseThrow().entry();
    }

    private static void rings(StateInvariant law, ThrowingCallable breach) {
        assertThatThrownBy(breach)
                .isInstanceOf(InvariantViolation.class)
                .hasMessageStartingWith(law.name() + ": " + law.statement() + "; seen: ");
    }

    private void auditRings(String statement) {
        assertThatThrownBy(audit::check)
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining(statement);
    }

    @Nested
    class TOKEN_GROWS {

        @Test
        void eachGrantOfALockCarriesALargerTokenThanAllBefore() {
            var play = new Play();
            long before = 0;
            for (int round = 0; round < 5; round++) {
                play.ask(Ask.of("ledger", "a"));
                long token = play.token("ledger", "a").number();
                assertThat(token).isGreaterThan(before);
                before = token;
                play.release("ledger", "a");
                assertThat(play.coordination.locks("", "", 1, name -> true)).as("the lock is forgotten").isEmpty();
            }
        }

        @Test
        void eachLeadershipCarriesALargerTermThanAllBefore() {
            var play = new Play();
            var session = play.open("p");
            long before = 0;
            for (int round = 0; round < 5; round++) {
                play.enter("x", session, 0);
                long term = play.election().leader().orElseThrow().term().orElseThrow().number();
                assertThat(term).isGreaterThan(before);
                before = term;
                play.withdraw("x");
            }
        }

        @Test
        void ringsWhenPositionsDoNotGrow() {
            var coordination = new CoordinationState();
            var command = new Command.BreakLock(new LockName("ledger"));
            coordination.apply(new Position(5), Instant.EPOCH, command);

            rings(StateInvariant.TOKEN_GROWS, () -> coordination.apply(new Position(5), Instant.EPOCH, command));
            rings(StateInvariant.TOKEN_GROWS, () -> coordination.apply(new Position(4), Instant.EPOCH, command));
            rings(StateInvariant.TOKEN_GROWS, () -> new CoordinationState()
                    .apply(Position.ZERO, Instant.EPOCH, command));
            assertThat(coordination.apply(new Position(7), Instant.EPOCH, command).changes()).isEmpty();
        }

        @Test
        void ringsWhenALockIsGrantedAloneTwiceAtOnePosition() {
            LockEntry lock = ask(Ask.of("ledger", "a"));
            HoldEntry before = entry(lock, "a");
            lock.remove(new HoldName("a"));

            rings(StateInvariant.TOKEN_GROWS,
                    () -> lock.grant(before, new Transition(new Position(slot), Instant.EPOCH)));
        }

        @Test
        void ringsWhenAGrantIsOlderThanTheOneBefore() {
            LockEntry lock = ask(Ask.of("ledger", "a").shared());
            var late = new HoldEntry(
                    new HoldKey(lock.name(), new HoldName("b")),
                    entry(lock, "a").session(),
                    LockMode.SHARED,
                    Duration.ZERO);
            ask(Ask.of("ledger", "c").shared());

            rings(StateInvariant.TOKEN_GROWS,
                    () -> lock.grant(late, new Transition(new Position(slot - 1), Instant.EPOCH)));
        }

        @Test
        void ringsWhenAnElectionChangesTwiceAtOnePosition() {
            ElectionEntry election = enter("x", open());

            rings(StateInvariant.TOKEN_GROWS, () -> election.succeed(new Position(slot)));
        }
    }

    @Nested
    class ONE_HOLDER {

        @Test
        void ringsWhenSomebodyIsGrantedALockBesideItsOnlyHolder() {
            for (LockMode mode : List.of(LockMode.EXCLUSIVE, LockMode.SHARED)) {
                LockEntry lock = ask(Ask.of("ledger-" + slot, "a"));
                var second = new HoldEntry(
                        new HoldKey(lock.name(), new HoldName("b")), entry(lock, "a").session(), mode, Duration.ZERO);

                rings(StateInvariant.ONE_HOLDER, () -> lock.grant(second, step()));
            }
        }

        @Test
        void ringsWhenAnExclusiveHoldIsGrantedBesideASharedOne() {
            LockEntry lock = ask(Ask.of("ledger", "a").shared());
            var second = new HoldEntry(
                    new HoldKey(lock.name(), new HoldName("b")),
                    entry(lock, "a").session(),
                    LockMode.EXCLUSIVE,
                    Duration.ZERO);

            rings(StateInvariant.ONE_HOLDER, () -> lock.grant(second, step()));
        }

        @Test
        void ringsWhenMoreArePermittedThanPermits() {
            LockEntry lock = ask(Ask.of("ledger", "a").permit(2));
            ask(Ask.of("ledger", "b").permit(2));
            var third = new HoldEntry(
                    new HoldKey(lock.name(), new HoldName("c")),
                    entry(lock, "a").session(),
                    new LockMode.Permit(2),
                    Duration.ZERO);

            rings(StateInvariant.ONE_HOLDER, () -> lock.grant(third, step()));
        }

        @Test
        void ringsWhenAPermitIsGivenBesideAnExclusiveHold() {
            LockEntry lock = ask(Ask.of("ledger", "a"));
            var second = new HoldEntry(
                    new HoldKey(lock.name(), new HoldName("b")),
                    entry(lock, "a").session(),
                    new LockMode.Permit(2),
                    Duration.ZERO);

            rings(StateInvariant.ONE_HOLDER, () -> lock.grant(second, step()));
        }

        @Test
        void theWalkRingsWhenHoldersDoNotAgree() {
            Holder alone = holder("a", LockMode.EXCLUSIVE, 1);
            Holder shared = holder("b", LockMode.SHARED, 2);
            Holder permitted = holder("c", new LockMode.Permit(2), 3);

            rings(StateInvariant.ONE_HOLDER,
                    () -> StateChecker.checkHolders(List.of(alone, holder("d", LockMode.EXCLUSIVE, 4))));
            rings(StateInvariant.ONE_HOLDER, () -> StateChecker.checkHolders(List.of(alone, shared)));
            rings(StateInvariant.ONE_HOLDER, () -> StateChecker.checkHolders(List.of(shared, permitted)));
            rings(StateInvariant.ONE_HOLDER, () -> StateChecker.checkHolders(List.of(permitted, permitted, permitted)));
            rings(StateInvariant.ONE_HOLDER, () ->
                    StateChecker.checkHolders(List.of(permitted, holder("d", new LockMode.Permit(3), 4))));
            rings(StateInvariant.TOKEN_GROWS,
                    () -> StateChecker.checkHolders(List.of(shared, holder("a", LockMode.SHARED, 1))));
            StateChecker.checkHolders(List.of(permitted, permitted));
            StateChecker.checkHolders(List.of(shared, shared, shared));
        }

        private Holder holder(String hold, LockMode mode, long position) {
            var at = new Position(position);
            var entry = new HoldEntry(
                    new HoldKey(new LockName("ledger"), new HoldName(hold)), open(), mode, Duration.ZERO);
            return Holder.grantedAt(at, Instant.EPOCH, entry);
        }
    }

    @Nested
    class ONE_LEADER {

        @Test
        void ringsWhenOneLeadsWhoDoesNotStand() {
            ElectionEntry election = enter("x", open());

            rings(StateInvariant.ONE_LEADER, () ->
                    election.lead(Optional.of(new CandidateName("y")), step().position()));
        }

        @Test
        void ringsWhenNobodyLeadsThoughSomebodyStands() {
            ElectionEntry election = enter("x", open());

            rings(StateInvariant.ONE_LEADER, () -> election.lead(Optional.empty(), step().position()));
        }

        @Test
        void theWalkRingsWhenTheLeaderIsGone() {
            SessionEntry session = open();
            ElectionEntry election = enter("x", session);
            enter("y", session);
            audit.check();

            election.remove(new CandidateName("x"));

            var nobody = new SessionTable(Quotas.STANDARD, new ProcessTable(99));
            rings(StateInvariant.ONE_LEADER, () -> new StateChecker(nobody, locks, elections, publishing).check());
        }
    }

    @Nested
    class ALL_OR_NONE {

        private final SessionEntry session = open();

        private MultiHoldEntry askMany(String hold) {
            Transition transition = step();
            var shares = List.of(
                    new MultiHoldView.Share(new LockName("ledger"), LockMode.EXCLUSIVE),
                    new MultiHoldView.Share(new LockName("mail"), LockMode.EXCLUSIVE));
            new MultiLocks(Quotas.STANDARD, sessions, locks)
                    .acquire(
                            new Command.AcquireMany(
                                    new HoldName(hold),
                                    new Owner.InSession(session.id()),
                                    shares,
                                    Duration.ZERO,
                                    new Waiting.InQueue(),
                                    new AttemptId(1)),
                            transition);
            new LockGrants(Quotas.STANDARD, sessions, locks).settle(transition);
            return locks.many().find(new HoldName(hold)).orElseThrow();
        }

        @Test
        void theWalkFindsNothingInAHoldThatCommandsMade() {
            askMany("a");
            askMany("b");

            audit.check();
        }

        @Test
        void theWalkRingsWhenOneLockIsGoneAndTheOthersAreNot() {
            MultiHoldEntry whole = askMany("a");
            MultiHoldEntry.Part part = whole.parts().getFirst();
            part.lock().remove(whole.name());
            session.remove(part.key());

            rings(StateInvariant.ALL_OR_NONE, audit::check);
        }

        @Test
        void theWalkRingsWhenOneLockIsGrantedBeforeTheOthers() {
            ask(Ask.of("mail", "first").in(session.id()));
            MultiHoldEntry whole = askMany("a");
            MultiHoldEntry.Part ledger = whole.parts().getFirst();
            ledger.lock().queue().remove(whole.name());
            ledger.lock().grant(ledger.entry(), step());

            rings(StateInvariant.ALL_OR_NONE, audit::check);
        }

        @Test
        void ringsWhenOneIsGrantedThatMustWaitForAnotherLock() {
            ask(Ask.of("mail", "first").in(session.id()));
            MultiHoldEntry whole = askMany("a");

            rings(StateInvariant.ALL_OR_NONE, () -> whole.grant(step(), locks));
        }

        @Test
        void theWalkRingsWhenOneThatCouldHaveAllOfItsLocksWaits() {
            LockEntry mail = ask(Ask.of("mail", "first").in(session.id()));
            askMany("a");
            mail.remove(new HoldName("first"));
            session.remove(new HoldKey(mail.name(), new HoldName("first")));

            auditRings("nobody waits for what could be granted");
        }
    }

    @Nested
    class ONE_RUN {

        private final SessionEntry session = open();
        private final RunTable runs = new RunTable(Quotas.STANDARD, sessions, new NameTable(sessions));

        private Command.ClaimRun claim(SessionEntry by) {
            return new Command.ClaimRun(new JobName("bill"), Instant.EPOCH, by.id(), "", 3);
        }

        @Test
        void theWalkFindsNothingInRunsThatCommandsMade() {
            runs.claim(claim(session), step());

            runs.check(new Position(slot));
        }

        @Test
        void theWalkRingsWhenASessionIsGoneAndItsRunIsNotAbandoned() {
            runs.claim(claim(session), step());
            sessions.end(session, EndReason.CLOSED, step());

            rings(StateInvariant.ONE_RUN, () -> runs.check(new Position(slot)));
        }

        @Test
        void ringsWhenARunIsBegunThatAnotherHas() {
            runs.claim(claim(session), step());
            SessionEntry other = open();

            rings(StateInvariant.ONE_RUN, () -> runs.begin(claim(other), 2, 3, step()));
        }

        @Test
        void ringsWhenARunIsBegunThatIsFinished() {
            runs.claim(claim(session), step());
            var token = runs.find(new JobName("bill"), Instant.EPOCH).orElseThrow().token();
            runs.finish(
                    new Command.FinishRun(
                            new JobName("bill"), Instant.EPOCH, token, RunView.Verdict.FAILED, Optional.empty()),
                    step());

            rings(StateInvariant.ONE_RUN, () -> runs.begin(claim(session), 2, 3, step()));
        }
    }

    @Nested
    class TheWalk {

        @Test
        void findsNothingInAStateThatCommandsMade() {
            SessionEntry session = open();
            ask(Ask.of("ledger", "a").in(session.id()));
            ask(Ask.of("ledger", "b").queued());
            enter("x", session);

            audit.check();
        }

        @Test
        void ringsWhenAHoldIsGoneFromItsLock() {
            SessionEntry session = open();
            ask(Ask.of("ledger", "b"));
            ask(Ask.of("ledger", "a").in(session.id()).queued()).remove(new HoldName("a"));

            auditRings("a session's hold stands at its lock");
        }

        @Test
        void ringsWhenAHoldIsGoneFromItsSession() {
            SessionEntry session = open();
            ask(Ask.of("ledger", "a").in(session.id()));
            List.copyOf(session.holds()).forEach(session::remove);

            auditRings("holds of sessions and of locks are the same");
        }

        @Test
        void ringsWhenASessionOutlivesItsHold() {
            LockEntry lock = ask(Ask.of("ledger", "a"));
            SessionEntry session = entry(lock, "a").session();
            List.copyOf(session.holds()).forEach(session::remove);

            auditRings("a session of its own does not outlive its hold or candidacy");
        }

        @Test
        void ringsWhenAHoldThatIsUsedUpIsThere() {
            SessionEntry session = open();
            ask(Ask.of("ledger", "a").in(session.id()));
            session.usedUp().add(new HoldKey(new LockName("ledger"), new HoldName("a")));

            auditRings("a hold that is used up is not there");
        }

        @Test
        void ringsWhenSomebodyWaitsForAFreeLock() {
            SessionEntry session = open();
            LockEntry lock = ask(Ask.of("ledger", "a").in(session.id()));
            ask(Ask.of("ledger", "b").in(session.id()).queued());
            lock.remove(new HoldName("a"));
            session.remove(new HoldKey(lock.name(), new HoldName("a")));

            auditRings("nobody waits for what could be granted");
        }

        @Test
        void ringsWhenAFreeLockIsKept() {
            SessionEntry session = open();
            ask(Ask.of("ledger", "a").in(session.id())).remove(new HoldName("a"));
            List.copyOf(session.holds()).forEach(session::remove);

            auditRings("a lock that nobody wants is forgotten");
        }

        @Test
        void ringsWhenACandidateIsGoneFromItsSession() {
            SessionEntry session = open();
            enter("x", session);
            List.copyOf(session.candidacies()).forEach(session::remove);

            auditRings("candidacies of sessions and of elections are the same");
        }

        @Test
        void ringsWhenACandidateIsGoneFromItsElection() {
            SessionEntry session = open();
            enter("x", session);
            enter("y", session).remove(new CandidateName("y"));

            auditRings("a session's candidate stands in its election");
        }
    }
}
