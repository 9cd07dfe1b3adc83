package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.Command.Waiting;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Requests that open the session for what they create, in the same decree. */
class SessionInRequestTest {

    private static final ProcessName BILLING = new ProcessName("billing-0");
    private static final JobName BILL = new JobName("bill");
    private static final SessionId ANY = new SessionId(BILLING, Position.ZERO);
    private static final Command HARMLESS = new Command.BreakLock(new LockName("none"));
    private static final Command LEAVE =
            new Command.LeaveQueue(new LockName("ledger"), new HoldName("a"), new AttemptId(1));

    private final Play play = new Play();

    private static Command.OpenSession session(String key) {
        return new Command.OpenSession(BILLING, Play.TTL, Map.of("zone", "a"), Optional.of(key));
    }

    private static Command opening(String key, Command command) {
        return new Command.WithSession(session(key), command);
    }

    private static Command acquire(Waiting waiting) {
        return Ask.of("ledger", "a").waiting(waiting).command();
    }

    private static Command claim() {
        return new Command.ClaimRun(BILL, Instant.EPOCH, ANY, "r", 3);
    }

    /** One command for each kind of thing that a session can have. */
    static Stream<Command> creating() {
        return Stream.of(
                acquire(new Waiting.No()),
                AskMany.of("a", "ledger", "audit").command(),
                new Command.EnterElection(
                        new ElectionName("reports"), new CandidateName("x"), new Owner.InSession(ANY), "", 0),
                claim());
    }

    private static SessionId sessionOf(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Held(var hold) -> hold.session();
            case Outcome.Waits(var hold) -> hold.session();
            case Outcome.ManyHeld(var hold) -> hold.session();
            case Outcome.Entered(var candidate) -> candidate.session();
            case Outcome.RunFound(var run) -> run.session();
            default -> throw new AssertionError("no session: " + outcome);
        };
    }

    private List<SessionId> sessions() {
        return play.coordination.sessions("", "", 10).stream().map(session -> session.id()).toList();
    }

    @ParameterizedTest
    @MethodSource("creating")
    void getASessionThatIsLikeAnyOther(Command command) {
        var created = play.say(opening("k", command));

        var session = play.session("billing-0");
        assertThat(sessionOf(created)).isEqualTo(session);
        assertThat(play.changes()).startsWith(new StateChange.SessionBegan(session, Play.TTL));
        assertThat(play.say(session("k"))).isInstanceOfSatisfying(
                Outcome.SessionOpened.class, opened -> assertThat(opened.session().id()).isEqualTo(session));
        play.release("ledger", "a");
        play.withdraw("x");
        assertThat(play.ask(Ask.of("other", "b").in(session))).isInstanceOf(Outcome.Held.class);
    }

    @ParameterizedTest
    @MethodSource("creating")
    void getTheSameAnswerAgain(Command command) {
        var created = play.say(opening("k", command));

        var restarted = CoordinationState.read(ByteBuffer.wrap(play.coordination.write()));

        assertThat(play.say(opening("k", command))).isEqualTo(created);
        assertThat(play.changes()).isEmpty();
        assertThat(restarted.apply(play.position(), play.now(), opening("k", command)).outcome()).isEqualTo(created);
    }

    @ParameterizedTest
    @MethodSource("creating")
    void findTheSessionThatWasOpenedWithTheirKey(Command command) {
        play.say(session("k"));
        var session = play.session("billing-0");

        assertThat(sessionOf(play.say(opening("k", command)))).isEqualTo(session);
        assertThat(sessions()).containsExactly(session);
    }

    @ParameterizedTest
    @MethodSource("creating")
    void leaveNoTraceIfAnotherHasIt(Command command) {
        play.say(opening("k", command));

        assertLeavesNoTrace(opening("l", command), isOf(command, Outcome.AlreadyClaimed.class, Outcome.Conflict.class));
    }

    private static Class<? extends Outcome> isOf(
            Command command, Class<? extends Outcome> ifClaim, Class<? extends Outcome> otherwise) {
        return command instanceof Command.ClaimRun ? ifClaim : otherwise;
    }

    /** The command changes the state as little as one that does nothing. */
    private void assertLeavesNoTrace(Command command, Class<? extends Outcome> refusal) {
        var before = play.coordination.write();
        var twin = CoordinationState.read(ByteBuffer.wrap(before));

        assertThat(play.say(command)).isInstanceOf(refusal);

        assertThat(play.changes()).isEmpty();
        assertThat(play.grown()).isEmpty();
        assertThat(play.context()).isEqualTo(CausalContext.EMPTY);
        twin.apply(play.position(), play.now(), HARMLESS);
        assertThat(play.coordination.write()).isEqualTo(twin.write());
    }

    @Test
    void leaveNoTraceIfTheyAreRefused() {
        play.ask(Ask.of("ledger", "other"));
        play.say(new Command.PauseJob(BILL, "no paper", "anna"));

        assertLeavesNoTrace(opening("k", acquire(new Waiting.No())), Outcome.LockUnavailable.class);
        assertLeavesNoTrace(opening("k", AskMany.of("m", "audit", "ledger").command()), Outcome.LocksUnavailable.class);
        assertLeavesNoTrace(opening("k", claim()), Outcome.JobPaused.class);
        play.say(new Command.SetMemoryLimit(1));
        assertLeavesNoTrace(opening("k", Ask.of("free", "a").command()), Outcome.QuotaReached.class);
    }

    @Test
    void leaveNoTraceIfThereIsRoomForTheSessionOnly() {
        var full = Small.quotas(9, 9, 1, 9, 9, 1, 9, 9).with(new Quotas.OfRuns(1, 1));
        var small = new Play(full);
        var other = small.open("other");
        small.ask(Ask.of("free", "b").in(other));
        small.enter("y", other, 0);
        small.say(new Command.ClaimRun(BILL, Instant.EPOCH.plusSeconds(1), other, "r", 3));

        creating().forEach(command -> {
            assertThat(small.say(opening("k", command))).isInstanceOf(Outcome.QuotaReached.class);
            assertThat(small.changes()).isEmpty();
            assertThat(small.coordination.sessions("", "", 10)).hasSize(1);
        });
    }

    @Test
    void areRefusedWithAnotherSessionUnderTheSameKey() {
        play.say(opening("k", acquire(new Waiting.No())));
        var longer = new Command.OpenSession(BILLING, Duration.ofSeconds(11), Map.of("zone", "a"), Optional.of("k"));

        assertThat(play.say(new Command.WithSession(longer, acquire(new Waiting.No()))))
                .isEqualTo(new Outcome.KeyReused("k"));
    }

    @Test
    void getNothingWithTheKeyOfAnotherCaller() {
        var command = opening("k", acquire(new Waiting.No()));
        play.say(new Command.ByCaller("anna", Optional.empty(), Optional.empty(), command));
        var annas = play.session("billing-0");

        assertLeavesNoTrace(
                new Command.ByCaller("ben", Optional.empty(), Optional.empty(), command), Outcome.Conflict.class);
        assertThat(play.coordination.caller(annas)).contains("anna");
    }

    @Test
    void doNotTakeALockAgainThatTheirSessionHasReleased() {
        play.say(opening("k", acquire(new Waiting.No())));
        play.release("ledger", "a");

        assertThat(play.say(opening("k", acquire(new Waiting.No())))).isEqualTo(new Outcome.HoldReleased());
    }

    @Test
    void haveTheirSessionWhileTheyWaitAndTakeItBack() {
        play.ask(Ask.of("ledger", "other"));
        var wait = new Waiting.AtMost(Duration.ofSeconds(5));
        var waits = play.say(opening("k", acquire(wait)));
        var session = play.session("billing-0");
        assertThat(sessionOf(waits)).isEqualTo(session);

        play.say(opening("k", LEAVE));

        assertThat(play.waiting("ledger")).isEmpty();
        assertThat(play.coordination.ended(session)).contains(play.position());
        assertLeavesNoTrace(opening("k", LEAVE), Outcome.Done.class);
    }

    /** The first node was cut off. The client has its session from a repeated request, and goes on with it. */
    @Test
    void takeNoSessionBackThatHasReleasedAHold() {
        var then = new Play(Quotas.STANDARD);
        var request = opening("k", acquire(new Waiting.AtMost(Duration.ofSeconds(5))));
        then.ask(Ask.of("ledger", "other"));
        then.say(request);
        then.release("ledger", "other");
        assertThat(then.say(request)).isInstanceOf(Outcome.Held.class);
        then.release("ledger", "a");

        then.say(opening("k", LEAVE));

        assertThat(then.coordination.sessions("", "", 10)).hasSize(1);
    }

    @Test
    void takeNoSessionBackThatHasReleasedAnotherHold() {
        play.ask(Ask.of("ledger", "other"));
        play.say(opening("k", acquire(new Waiting.AtMost(Duration.ofSeconds(5)))));
        play.say(opening("k", AskMany.of("m", "audit").command()));
        play.say(new Command.ReleaseMany(new HoldName("m"), Optional.empty()));

        play.say(opening("k", LEAVE));

        assertThat(play.waiting("ledger")).isEmpty();
        assertThat(sessions()).hasSize(2);
    }

    /** The president ends a wait whose node is slow. */
    @Test
    void takeTheirSessionBackAlsoIfTheirWaitWasEnded() {
        play.ask(Ask.of("ledger", "other"));
        play.say(opening("k", acquire(new Waiting.AtMost(Duration.ofSeconds(5)))));
        play.say(LEAVE);

        play.say(opening("k", LEAVE));

        assertThat(sessions()).hasSize(1);
    }

    @Test
    void leaveTheQueueAlsoInTheSessionOfAnotherKey() {
        play.ask(Ask.of("ledger", "other"));
        play.say(opening("k", acquire(new Waiting.InQueue())));

        play.say(opening("l", LEAVE));

        assertThat(play.changes())
                .containsExactly(new StateChange.HoldSettled(new LockName("ledger"), new HoldName("a")));
        assertThat(sessions()).hasSize(2);
    }

    @Test
    void takeNoSessionBackThatHasSomethingElse() {
        play.ask(Ask.of("ledger", "other"));
        play.say(opening("k", acquire(new Waiting.InQueue())));
        var session = play.session("billing-0");
        play.say(new Command.ClaimRun(BILL, Instant.EPOCH, session, "r", 3));

        play.say(opening("k", LEAVE));

        assertThat(play.waiting("ledger")).isEmpty();
        assertThat(play.coordination.session(session)).isPresent();
    }

    @Test
    void tellTheirSessionWhatTheClientKnows() {
        var web = play.open("web");
        var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), List.of());
        play.say(new Command.Publish(web, new TopicName("orders"), List.of(draft, draft), Optional.empty()));
        var early = CausalContext.parse("lamport=1;" + web + "=1");
        var late = CausalContext.parse("lamport=2;" + web + "=2");

        play.say(new Command.WithContext(early, opening("k", acquire(new Waiting.No()))));
        assertThat(play.context()).isEqualTo(early);
        play.say(new Command.WithContext(late, opening("k", acquire(new Waiting.No()))));
        assertThat(play.context()).isEqualTo(late);
    }
}
