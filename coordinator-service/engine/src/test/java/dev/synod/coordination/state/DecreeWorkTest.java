package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.event.TopicTable;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** No decree takes long, whatever clients have put into the state before: all nodes apply it at the same time. */
class DecreeWorkTest {

    /** In elementary steps, of which each takes about 1 µs or less. */
    private static final int MOST_STEPS = 20_000;

    private static final Quotas.OfLocks LOCKS = Quotas.STANDARD.locks();
    private static final int OWNED = Quotas.STANDARD.sessions().owned();

    private final CoordinationState state = new CoordinationState();
    private long slot;
    private List<StateChange> changes = List.of();

    private Outcome say(Command command) {
        slot++;
        var applied = state.apply(new Position(slot), Instant.ofEpochSecond(slot), command);
        assertThat(state.steps()).as("steps of %s", command).isLessThan(MOST_STEPS);
        changes = applied.changes();
        return applied.outcome();
    }

    private SessionId open(String process) {
        say(new Command.OpenSession(new ProcessName(process), Play.TTL, Map.of(), Optional.empty()));
        return new SessionId(new ProcessName(process), new Position(slot));
    }

    private static void isReached(Outcome outcome, String sentence) {
        assertThat(outcome).isInstanceOfSatisfying(
                Outcome.QuotaReached.class, reached -> assertThat(reached.what()).contains(sentence));
    }

    /** What the president does when a lock delay is over; returns how many decrees that took. */
    private int liftAllDelays() {
        int decrees = 0;
        var delays = new ArrayList<>(changes);
        while (!delays.isEmpty()) {
            if (delays.removeFirst() instanceof StateChange.DelayBegan delay) {
                say(new Command.LiftDelay(delay.lock(), delay.since()));
                delays.addAll(changes);
                decrees++;
            }
        }
        return decrees;
    }

    @Test
    void aSessionOwnsNoMoreThanOneDecreeCanEnd() {
        SessionId session = open("p");
        SessionId next = open("q");
        var owner = new Owner.InSession(session);
        for (int i = 0; i < OWNED; i++) {
            say(Ask.of("lock-" + i, "a").in(session).command());
            say(Ask.of("lock-" + i, "b").in(next).queued().command());
            say(new Command.EnterElection(new ElectionName("e-" + i), new CandidateName("a"), owner, "", 0));
            say(new Command.EnterElection(
                    new ElectionName("e-" + i), new CandidateName("b"), new Owner.InSession(next), "", 0));
            say(new Command.ClaimRun(new JobName("bill"), Instant.ofEpochSecond(i), session, "p", 3));
        }
        isReached(say(Ask.of("more", "a").in(session).command()), "1000 holds of session p@1");
        isReached(say(AskMany.of("many", "x", "y").in(session).command()), "1000 holds of session p@1");
        isReached(
                say(new Command.EnterElection(new ElectionName("more"), new CandidateName("a"), owner, "", 0)),
                "1000 candidates of session p@1");
        isReached(
                say(new Command.ClaimRun(new JobName("mail"), Instant.EPOCH, session, "p", 3)),
                "1000 claimed runs of session p@1");

        say(new Command.ExpireSession(session));

        assertThat(state.session(next).orElseThrow().holds()).hasSize(OWNED);
        state.check();
    }

    @Test
    void manySharedHoldsAreGrantedByOneDecreeAfterTheOther() {
        say(Ask.of("ledger", "writer").in(open("p")).command());
        int readers = 3_500;
        for (int i = 0; i < readers; i++) {
            say(Ask.of("ledger", "reader-" + i).shared().queued().command());
        }

        say(new Command.ExpireSession(SessionId.parse("p@1")));

        assertThat(state.lock(new LockName("ledger")).holders()).hasSize(LOCKS.atOnce());
        state.check();
        var copy = CoordinationState.read(ByteBuffer.wrap(state.write()));
        assertThat(copy.runningTimeouts()).contains(
                new StateChange.DelayBegan(new LockName("ledger"), new Position(slot), Duration.ZERO));
        assertThat(liftAllDelays()).isEqualTo(3);
        assertThat(state.lock(new LockName("ledger")).holders()).hasSize(readers);
        assertThat(state.lock(new LockName("ledger")).withheld()).isEmpty();
    }

    @Test
    void aLockWithVeryManyHoldersIsBrokenInParts() {
        int readers = 2_500;
        for (int i = 0; i < readers; i++) {
            say(Ask.of("ledger", "reader-" + i).shared().command());
        }
        var breaking = new Command.BreakLock(new LockName("ledger"));

        isReached(say(breaking), "Send the request again for the others.");
        assertThat(state.lock(new LockName("ledger")).holders()).hasSize(readers - LOCKS.atOnce());
        isReached(say(breaking), "Send the request again for the others.");
        assertThat(say(breaking)).isEqualTo(new Outcome.Done());
        assertThat(state.lock(new LockName("ledger")).holders()).isEmpty();
    }

    @Test
    void aLockWithHoldersOfManyLocksIsBrokenInParts() {
        for (int i = 0; i < 100; i++) {
            var locks = new ArrayList<>(List.of("ledger"));
            for (int j = 1; j < 64; j++) {
                locks.add("lock-" + i + "-" + j);
            }
            say(AskMany.of("many-" + i, locks.toArray(String[]::new)).shared().command());
        }
        var breaking = new Command.BreakLock(new LockName("ledger"));

        isReached(say(breaking), "Send the request again for the others.");
        assertThat(state.lock(new LockName("ledger")).holders()).hasSize(84);
    }

    @Test
    void aFurtherSharedHoldWaitsWhereAsManyHaveTheLockAsMay() {
        var play = new Play(Small.quotas(10, 10, 10, 10, 10, 10, 10, 10));
        for (String reader : List.of("a", "b", "c", "d")) {
            play.ask(Ask.of("ledger", reader).shared().queued());
        }
        assertThat(play.holders("ledger")).containsExactly("a", "b", "c");
        play.release("ledger", "a");
        assertThat(play.holders("ledger")).containsExactly("b", "c", "d");
    }

    @Test
    void oldEventsAreTrimmedByOneDecreeAfterTheOther() {
        SessionId session = open("p");
        var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), List.of());
        int events = TopicTable.Window.STANDARD.events();
        for (String topic : List.of("orders", "mails")) {
            for (int i = 0; i < events; i += 500) {
                say(new Command.Publish(
                        session, new TopicName(topic), Collections.nCopies(500, draft), Optional.empty()));
            }
        }

        say(new Command.KeepEvents(100, 1 << 20));

        assertThat(state.topics().seen(new TopicName("mails")).events()).isEqualTo(events - 1_000);
        var copy = CoordinationState.read(ByteBuffer.wrap(state.write()));
        for (int i = 0; i < 2 * events / 1_000; i++) {
            slot++;
            var idle = new Command.CloseSession(SessionId.parse("nobody@1"));
            state.apply(new Position(slot), Instant.EPOCH, idle);
            copy.apply(new Position(slot), Instant.EPOCH, idle);
            assertThat(state.steps()).isLessThan(2_000);
            assertThat(copy.write()).isEqualTo(state.write());
        }
        assertThat(state.topics().seen(new TopicName("mails")).events()).isEqualTo(100);
        assertThat(state.topics().seen(new TopicName("orders")).events()).isEqualTo(100);
    }

    /** The memory for events is full for good where there are many topics, so each event needs room. */
    @Test
    void anEventFindsRoomWithoutAVisitToAllTopics() {
        SessionId session = open("p");
        var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), List.of());
        int topics = 5_000;
        say(new Command.SetMemoryLimit(10 << 20));
        for (int i = 0; i < 3 * topics; i++) {
            var topic = new TopicName("t" + i % topics);
            assertThat(say(new Command.Publish(session, topic, List.of(draft), Optional.empty())))
                    .isInstanceOf(Outcome.Published.class);
        }

        assertThat(state.topics().seen(new TopicName("t0")).events()).as("older ones made room").isLessThan(3);
        assertThat(state.steps()).isLessThan(20);
        state.check();
    }

    /** Each decree trimmed only 16 of them, and small events took that room before the client tried again. */
    @Test
    void largeEventsFindRoomAmongManySmallOnes() {
        SessionId session = open("p");
        var small = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), List.of());
        var large = new EventDraft("t", Optional.empty(), EventContent.Json.of("1".repeat(250_000)), List.of());
        say(new Command.SetMemoryLimit(10 << 20));
        for (int i = 0; i < 15_000; i++) {
            say(new Command.Publish(session, new TopicName("t" + i % 2_000), List.of(small), Optional.empty()));
        }
        var publish =
                new Command.Publish(session, new TopicName("new"), Collections.nCopies(4, large), Optional.empty());

        assertThat(say(publish)).isInstanceOf(Outcome.Published.class);
        state.check();
    }

    /** One decree cannot trim all that is too much. It was refused although it had freed far more than it needed. */
    @Test
    void anEventFindsRoomAfterOtherThingsHaveGrown() {
        SessionId session = open("p");
        var small = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), List.of());
        say(new Command.SetMemoryLimit(10 << 20));
        for (int i = 0; i < 20_000; i++) {
            say(new Command.Publish(session, new TopicName("t" + i % 10), List.of(small), Optional.empty()));
        }
        for (int i = 0; i < 2_000; i++) {
            open("p" + i);
        }
        var publish = new Command.Publish(session, new TopicName("t0"), List.of(small), Optional.empty());

        for (int i = 0; i < 20; i++) {
            assertThat(say(publish)).isInstanceOf(Outcome.Published.class);
        }
        assertThat(state.memory().used()).as("back at the half for events").isLessThanOrEqualTo(5 << 20);
        state.check();
    }

    @Test
    void theEventsOfOneCommandNameALimitedNumberOfCauses() {
        var causes = Collections.nCopies(EventDraft.MOST_CAUSES, new EventId("synod", 1));
        var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), causes);
        SessionId session = open("p");
        var topic = new TopicName("orders");

        say(new Command.Publish(session, topic, Collections.nCopies(10, draft), Optional.empty()));
        assertThatThrownBy(() ->
                        new Command.Publish(session, topic, Collections.nCopies(11, draft), Optional.empty()))
                .hasMessage("the events must have at most 1000 causes together, not 1100");
    }

    @Test
    void randomHistoriesStayFarBelow() {
        for (long seed = 1; seed <= 40; seed++) {
            var history = new RandomHistory(seed);
            for (int step = 0; step < 300; step++) {
                history.step();
                assertThat(history.coordination().steps()).as(history.toString()).isLessThan(500);
            }
        }
    }

    /** The CPU time of the largest decree, after the code is warm. The margin is wide, for slow and busy machines. */
    @Test
    void theExpiryOfTheLargestSessionTakesMilliseconds() {
        var threads = ManagementFactory.getThreadMXBean();
        long best = Long.MAX_VALUE;
        for (int round = 0; round < 20; round++) {
            SessionId session = open("p");
            for (int i = 0; i < OWNED; i++) {
                say(Ask.of("lock-" + i, "a").in(session).command());
            }
            long begun = threads.getCurrentThreadCpuTime();
            say(new Command.ExpireSession(session));
            best = Math.min(best, threads.getCurrentThreadCpuTime() - begun);
        }
        System.out.printf("the expiry of a session with %,d holds took %,d µs%n", OWNED, best / 1_000);
        assertThat(best).isLessThan(20_000_000);
    }
}
