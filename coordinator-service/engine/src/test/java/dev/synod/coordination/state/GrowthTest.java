package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.Relation;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.RunView;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Some commands make entries larger, and cannot be refused. They must not take the state far beyond its limit.
 */
class GrowthTest {

    private static final long LIMIT = 4L << 20;
    private static final String DETAIL = "€" + "x".repeat(1_023);

    private final Cluster full = new Cluster();

    @Test
    void runsEndWithoutTheirDetailsIfThereIsNoRoom() {
        var ends = full.finishManyRuns();

        assertThat(ends.getFirst().detail()).contains(DETAIL);
        assertThat(ends.getLast().detail()).isEmpty();
        assertThat(ends).allMatch(end -> end.verdict() == RunView.Verdict.FAILED);
        assertThat(full.used()).isLessThan(LIMIT * 11 / 10);
    }

    @Test
    void theClocksOfSessionsGiveWayToFloorsAndKeepTheOrder() {
        var events = full.publishers();
        var last = full.tellManySessions(events);
        assertSmallAndOrdered(events, last);
    }

    @Test
    void theContextsOfLocksGiveWayToFloorsAndKeepTheOrder() {
        var events = full.publishers();
        var heir = full.handOnManyLocks(events);

        assertSmallAndOrdered(events, heir);
    }

    @Test
    void sessionsThatShareAContextDoNotGetCopiesWithoutRetiredProcesses() {
        assertHardlyGrows(cluster -> cluster.retireInRounds(
                (session, lock, context) ->
                        cluster.say(new Command.WithContext(context, Ask.of(lock, "a").in(session).command())),
                lock -> release(lock, "a")));
    }

    /** A waiter becomes a holder because the one before it leaves the queue, so the lock learns nothing new. */
    @Test
    void norDoLocksAndTheirHolders() {
        assertHardlyGrows(cluster -> cluster.retireInRounds(
                (session, lock, context) -> {
                    cluster.say(Ask.of(lock, "first").in(session).shared().command());
                    cluster.say(Ask.of(lock, "stays").in(session).shared().command());
                    cluster.say(Ask.of(lock, "between").in(session).queued().command());
                    cluster.say(Ask.of(lock, "next").in(session).shared().queued().command());
                    cluster.say(new Command.WithContext(context, release(lock, "first")));
                },
                lock -> release(lock, "between")));
    }

    private static void assertHardlyGrows(ToLongFunction<Cluster> growth) {
        assertThat(growth.applyAsLong(new Cluster())).isLessThan(LIMIT / 20);
    }

    /** The state stays small, and the session's next event still follows all these events. */
    private void assertSmallAndOrdered(List<StampedEvent> events, SessionId session) {
        assertThat(full.used()).isLessThan(LIMIT * 5 / 4);
        full.say(new Command.SetMemoryLimit(4 * LIMIT));
        var next = full.publish(session);
        assertThat(events).allMatch(event -> event.stamp().relation(next.stamp()) == Relation.BEFORE);
    }

    @Test
    void sessionsThatHaveReleasedManyHoldsLeaveRoomForEvents() {
        var sessions = full.releaseManyHolds();

        assertThat(full.say(event(sessions.getLast()))).isInstanceOf(Outcome.Published.class);
        assertThat(full.say(Ask.of("l", "h0").in(sessions.getFirst()).command()))
                .as("a session that had room")
                .isInstanceOf(Outcome.HoldReleased.class);
        assertThat(full.say(Ask.of("l", "h" + (Cluster.CYCLES - 1_024)).in(sessions.getLast()).command()))
                .as("the newest holds of any session")
                .isInstanceOf(Outcome.HoldReleased.class);
        assertThat(full.used()).isLessThan(LIMIT / 2);
    }

    private static Command release(String lock, String hold) {
        return new Command.Release(new LockName(lock), new HoldName(hold), Optional.empty());
    }

    private static Command event(SessionId session) {
        var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), List.of());
        return new Command.Publish(session, new TopicName("t"), List.of(draft), Optional.empty());
    }

    /** Stores a context in the state. */
    private interface Telling {
        void tell(SessionId session, String lock, CausalContext context);
    }

    private static final class Cluster {

        private static final int CYCLES = 4_100;

        private final CoordinationState state = new CoordinationState();
        private long slot;

        Cluster() {
            say(new Command.SetMemoryLimit(LIMIT));
        }

        Outcome say(Command command) {
            return state.apply(new Position(++slot), Instant.EPOCH, command).outcome();
        }

        /** A node that reads a snapshot must count the same. */
        long used() {
            assertThat(CoordinationState.read(ByteBuffer.wrap(state.write())).memory()).isEqualTo(state.memory());
            return state.memory().used();
        }

        SessionId open() {
            say(new Command.OpenSession(new ProcessName("p"), Play.TTL, Map.of(), Optional.empty()));
            return new SessionId(new ProcessName("p"), new Position(slot));
        }

        StampedEvent publish(SessionId session) {
            return ((Outcome.Published) say(event(session))).events().getFirst();
        }

        List<RunView.State.Finished> finishManyRuns() {
            var sessions = Stream.generate(this::open).limit(7).toList();
            var finishes = IntStream.range(0, 7_000).mapToObj(i -> {
                var job = new JobName("j" + i / 1_000);
                say(new Command.ClaimRun(job, Instant.ofEpochSecond(i), sessions.get(i / 1_000), "p", 3));
                return new Command.FinishRun(
                        job, Instant.ofEpochSecond(i), new FencingToken(slot), RunView.Verdict.FAILED,
                        Optional.of(DETAIL));
            });
            return finishes.toList().stream()
                    .map(finish -> (RunView.State.Finished) ((Outcome.RunFound) say(finish)).run().state())
                    .toList();
        }

        /** Returns concurrent events of as many processes as fit into a context, each at another Lamport time. */
        List<StampedEvent> publishers() {
            return IntStream.range(0, 200)
                    .mapToObj(i -> say(new Command.WithContext(later(CausalContext.EMPTY, -i), event(open()))))
                    .map(outcome -> ((Outcome.Published) outcome).events().getFirst())
                    .toList();
        }

        private static CausalContext context(List<StampedEvent> events) {
            return events.stream().map(event -> event.stamp().context()).reduce(CausalContext::union).orElseThrow();
        }

        /** Returns the last of them. */
        SessionId tellManySessions(List<StampedEvent> events) {
            var sessions = Stream.generate(this::open).limit(3_000).toList();
            var all = context(events);
            for (int i = 0; i < sessions.size(); i++) {
                var ask = Ask.of("l", "h" + i).in(sessions.get(i)).command();
                say(new Command.WithContext(later(all, i), ask));
            }
            return sessions.getLast();
        }

        /** Another context for each number: equal ones are stored only once. */
        private static CausalContext later(CausalContext context, int number) {
            return context.union(CausalContext.parse("lamport=" + (1_000 + number)));
        }

        /** Returns the session that got the last locks. It learns of the events only from these. */
        SessionId handOnManyLocks(List<StampedEvent> events) {
            var heirs = Stream.generate(this::open).limit(5).toList();
            var holders = Stream.generate(this::open).limit(5).toList();
            for (int i = 0; i < 2_500; i++) {
                say(Ask.of("l" + i, "a").in(holders.get(i / 500)).command());
                say(Ask.of("l" + i, "b").in(heirs.get(i / 500)).queued().command());
            }
            var all = context(events);
            for (int i = 0; i < 2_500; i++) {
                say(new Command.WithContext(later(all, i), release("l" + i, "a")));
            }
            return heirs.getLast();
        }

        /**
         * 30 groups of sessions have the same 20 contexts. Each group acts after another publisher was retired, so
         * their contexts without retired processes all differ. Returns by how many bytes the full state grows.
         */
        long retireInRounds(Telling telling, Function<String, Command> act) {
            var events = publishers();
            var all = context(events);
            for (int i = 0; i < 600; i++) {
                telling.tell(open(), "l" + i, later(all, i % 20));
            }
            say(new Command.DeleteTopic(new TopicName("t")));
            long before = used();
            say(new Command.SetMemoryLimit(before));
            for (int i = 0; i < 600; i++) {
                if (i % 20 == 0) {
                    say(new Command.CloseSession(SessionId.parse(events.get(i / 20).id().process())));
                }
                say(act.apply("l" + i));
            }
            return used() - before;
        }

        List<SessionId> releaseManyHolds() {
            var sessions = Stream.generate(this::open).limit(8).toList();
            for (var session : sessions) {
                for (int i = 0; i < CYCLES; i++) {
                    say(Ask.of("l", "h" + i).in(session).command());
                    say(release("l", "h" + i));
                }
            }
            return sessions;
        }
    }
}
