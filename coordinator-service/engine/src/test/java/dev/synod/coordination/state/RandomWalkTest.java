package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.ApplyResult;
import dev.synod.coordination.CandidateView;
import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Waiting;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.LockView;
import dev.synod.coordination.MultiHoldView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.RunView;
import dev.synod.coordination.SessionView;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.codec.CommandCodec;
import dev.synod.coordination.event.EventLimits;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.ElectionName;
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
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Long random walks: at every step the state says the same as the naive one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RandomWalkTest {

    private static final int STEPS = 500;
    private static final EventLimits EVENTS = new EventLimits(4, 1 << 20, 6_000, 5, 3, 1_900, 1, 100);
    private static final Quotas SMALL =
            Small.quotas(8, 5, 11, 3, 2, 7, 3, 1).with(new Quotas.OfRuns(2, 2)).with(EVENTS);

    private final Map<String, Integer> outcomes = new TreeMap<>();
    private final Map<String, Integer> changes = new TreeMap<>();

    /** Some that nobody has walked yet. */
    static LongStream fresh() {
        return new SplittableRandom().longs(50, 1_000, Integer.MAX_VALUE);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("fresh")
    void saysWhatTheNaiveOneSays(long seed) {
        var walk = new Walk(seed);
        for (int step = 0; step < STEPS; step++) {
            walk.step();
        }
    }

    /** A walk that never meets a case proves nothing about it: these meet them all. */
    @Test
    @Tag("long")
    void saysWhatTheNaiveOneSaysInEveryCase() {
        outcomes.clear();
        changes.clear();
        LongStream.rangeClosed(1, 150).forEach(this::saysWhatTheNaiveOneSays);

        // No command restores a state: see WrittenStateTest. For the others, see StoredOnceTest, UnreadEventsTest,
        // KeyFiringTableTest and RepeatedRunsTest.
        var elsewhere = List.of(
                Outcome.SessionOfBackup.class,
                Outcome.BatchStored.class,
                Outcome.TopicFull.class,
                Outcome.KeysReported.class,
                Outcome.RunRequested.class);
        for (Class<?> outcome : Outcome.class.getPermittedSubclasses()) {
            if (!elsewhere.contains(outcome)) {
                assertThat(outcomes).as("outcomes met").containsKey(outcome.getSimpleName());
            }
        }
        for (Class<?> change : StateChange.class.getPermittedSubclasses()) {
            assertThat(changes).as("changes met").containsKey(change.getSimpleName());
        }
    }

    private final class Walk {

        private final long seed;
        private final RandomCommands commands;
        private final CoordinationState coordination = new CoordinationState(SMALL);
        private final CoordinationState twin = new CoordinationState(SMALL);
        private final NaiveEvents events = new NaiveEvents(SMALL);
        private final NaiveCoordination naive = events.naive();
        private final Set<SessionId> everOpen = new LinkedHashSet<>();
        private Picture picture = new Picture();
        private long slot;
        private Command command = new Command.CloseSession(new SessionId(new ProcessName("p"), Position.ZERO));

        Walk(long seed) {
            this.seed = seed;
            this.commands = new RandomCommands(seed);
        }

        void step() {
            slot += 1 + slot % 3 / 2;
            var position = new Position(slot);
            Instant at = Instant.ofEpochSecond(slot);
            command = commands.next(slot);

            ApplyResult applied = coordination.apply(position, at, command);
            Outcome expected = events.apply(position, at, command);
            events.compare(coordination.topics(), this::where);

            outcomes.merge(applied.outcome().getClass().getSimpleName(), 1, Integer::sum);
            applied.changes().forEach(c -> changes.merge(c.getClass().getSimpleName(), 1, Integer::sum));
            same(Bare.of(withoutSentences(applied.outcome())), expected);
            same(applied.context(), events.context());
            var told = new ArrayList<>(applied.changes());
            told.removeIf(StateChange.TopicGrew.class::isInstance); // compareEvents sees whether it has
            compareEvents(applied);
            Picture before = picture;
            picture = new Picture();
            boolean hasWoken = told.removeIf(new StateChange.PartitionsChanged("crawl")::equals);
            if (!hasWoken) { // to wake the readers of a group too often does no harm
                same(picture.ofKey, before.ofKey);
            }
            before.changesTo(picture, command, applied.outcome()).forEach(change -> {
                if (!told.remove(change)) {
                    fail(where() + " did not tell of " + change);
                }
            });
            same(told, List.of());
            compareQueries();
            coordination.check();
            compareTwin(position, at, applied);
        }

        /** By hand, because a description for each of these comparisons would take most of the walk's time. */
        private void same(Object actual, Object expected) {
            if (!actual.equals(expected)) {
                assertThat(actual).as(where()).isEqualTo(expected);
            }
        }

        private String where() {
            return "seed " + seed + " position " + slot + ": " + command;
        }

        private void compareQueries() {
            List<SessionView> sessions = naive.sessions();
            same(coordination.sessions("", "", 100), sessions);
            sessions.forEach(session -> {
                if (everOpen.add(session.id())) {
                    commands.heardOf(session.id());
                }
            });
            for (SessionId id : everOpen) {
                same(coordination.ended(id), naive.ended(id));
            }
            var used = new ArrayList<>();
            for (LockName lock : RandomCommands.LOCKS) {
                var expected = naive.lock(lock);
                same(Bare.of(coordination.lock(lock)), expected);
                coordination.lock(lock).holders().forEach(hold ->
                        same(hold.context(), events.leftTo(new HoldKey(lock, hold.hold()))));
                if (!expected.holders().isEmpty() || !expected.waiting().isEmpty()) {
                    used.add(expected);
                }
                for (HoldName hold : RandomCommands.HOLDS) {
                    compareHold(expected, hold);
                }
            }
            for (HoldName hold : RandomCommands.HOLDS) {
                var several = coordination.hold(hold);
                same(several.map(Bare::of), naive.many.hold(hold));
                several.filter(held -> held.state() instanceof HoldView.State.Held).ifPresent(this::compareLeft);
                same(coordination.ownsSession(hold), naive.many.ownsSession(hold));
                same(coordination.endedHold(hold), naive.endedHold(hold));
            }
            for (JobName job : RandomCommands.JOBS) {
                List<RunView> runs = naive.runs.runs(job);
                same(coordination.runs(job, Optional.empty(), 100), runs);
                runs.forEach(run -> same(coordination.run(job, run.firing()), Optional.of(run)));
            }
            same(coordination.locks("", "", 100, name -> true).stream().map(Bare::of).toList(), used);
            for (ElectionName election : RandomCommands.ELECTIONS) {
                var expected = naive.elections.election(election);
                same(Bare.of(coordination.election(election)), expected);
                coordination.election(election).leader().ifPresent(leader ->
                        same(leader.context(), events.left(election)));
            }
        }

        private void compareLeft(MultiHoldView held) {
            var left = CausalContext.EMPTY;
            for (MultiHoldView.Share share : held.locks()) {
                left = left.merge(events.leftTo(new HoldKey(share.lock(), held.hold())));
            }
            same(held.context(), left);
        }

        private void compareEvents(ApplyResult applied) {
            for (SessionId id : everOpen) {
                coordination.clock(id).ifPresent(clock -> same(clock, events.clocks.clock(id)));
            }
            for (TopicName topic : RandomEvents.TOPICS) {
                List<StampedEvent> kept = events.clocks.kept.getOrDefault(topic, List.of());
                same(coordination.topics().events(topic, 0, 1_000), kept);
                same(coordination.topics().seen(topic).last(), events.last(topic));
                for (ConsumerName consumer : RandomEvents.CONSUMERS) {
                    same(coordination.cursors().find(topic, consumer), events.cursor(topic, consumer));
                }
            }
            List<StampedEvent> fresh = coordination.topics().eventsAfter("", new Position(slot - 1), 1_000);
            fresh.forEach(event -> {
                commands.heardOf(event);
                same(applied.changes().contains(new StateChange.TopicGrew(event.topic())), true);
            });
        }

        private void compareHold(LockView lock, HoldName hold) {
            var expected = new ArrayList<HoldView>(lock.holders());
            expected.addAll(lock.waiting());
            expected.removeIf(other -> !other.hold().equals(hold) || naive.many.isPart(lock.name(), hold));
            same(coordination.hold(lock.name(), hold).stream().map(Bare::of).toList(), expected);
            same(coordination.ownsSession(lock.name(), hold), naive.ownsSession(lock.name(), hold));
            same(coordination.endedHold(lock.name(), hold), naive.endedHold(lock.name(), hold));
        }

        /** A second node, which reads the command from its bytes, comes to the same state. */
        private void compareTwin(Position position, Instant at, ApplyResult applied) {
            Command read = CommandCodec.decode(ByteBuffer.wrap(CommandCodec.encode(command)));
            same(read, command);
            same(twin.apply(position, at, read), applied);
            if (slot % 16 == 0) {
                same(StateHash.of(twin), StateHash.of(coordination));
            }
        }

        /** What the naive state shows of what changes are about. */
        private final class Picture {

            private final List<CandidateView> ofKey =
                    naive.elections.election(RandomCommands.ELECTIONS.getLast()).candidates();
            private final Map<SessionId, SessionView> sessions = new LinkedHashMap<>();
            private final Map<HoldKey, HoldView> waiting = new LinkedHashMap<>();
            private final Set<HoldName> waitingForMany = new LinkedHashSet<>();
            private final Map<LockName, Position> withheld = new LinkedHashMap<>();
            private final Map<ElectionName, Optional<FencingToken>> terms = new LinkedHashMap<>();

            Picture() {
                naive.sessions().forEach(session -> sessions.put(session.id(), session));
                for (LockName lock : RandomCommands.LOCKS) {
                    naive.lock(lock).waiting().forEach(hold -> waiting.put(new HoldKey(lock, hold.hold()), hold));
                    naive.withheldSince(lock).ifPresent(since -> withheld.put(lock, since));
                }
                for (HoldName hold : RandomCommands.HOLDS) {
                    naive.many.hold(hold)
                            .filter(many -> many.state() instanceof HoldView.State.Waiting)
                            .ifPresent(many -> waitingForMany.add(hold));
                }
                for (ElectionName election : RandomCommands.ELECTIONS) {
                    terms.put(election, naive.elections.election(election).leader().flatMap(CandidateView::term));
                }
            }

            List<StateChange> changesTo(Picture after, Command command, Outcome outcome) {
                var expected = new ArrayList<StateChange>();
                after.sessions.forEach((id, session) -> {
                    if (!sessions.containsKey(id)) {
                        expected.add(new StateChange.SessionBegan(id, session.ttl()));
                    }
                });
                sessions.keySet().stream()
                        .filter(id -> !after.sessions.containsKey(id))
                        .forEach(id -> expected.add(new StateChange.SessionOver(id)));
                waiting.keySet().stream()
                        .filter(key -> !after.waiting.containsKey(key))
                        .forEach(key -> expected.add(new StateChange.HoldSettled(key.lock(), key.hold())));
                waitingForMany.stream()
                        .filter(hold -> !after.waitingForMany.contains(hold))
                        .forEach(hold -> expected.add(new StateChange.ManySettled(hold)));
                after.withheld.forEach((lock, since) -> {
                    if (!since.equals(withheld.get(lock))) {
                        var length = naive.lock(lock).withheld().orElseThrow();
                        expected.add(new StateChange.DelayBegan(lock, since, length));
                    }
                });
                after.terms.forEach((election, term) -> {
                    if (!term.equals(terms.get(election))) {
                        expected.add(new StateChange.LeadershipChanged(election));
                    }
                });
                Command plain = plain(command);
                if (outcome instanceof Outcome.Waits
                        && plain instanceof Command.Acquire acquire
                        && acquire.waiting() instanceof Waiting.AtMost(var limit)) {
                    expected.add(new StateChange.HoldWaits(acquire.lock(), acquire.hold(), acquire.attempt(), limit));
                }
                if (outcome instanceof Outcome.ManyWaits
                        && plain instanceof Command.AcquireMany acquire
                        && acquire.waiting() instanceof Waiting.AtMost(var limit)) {
                    expected.add(new StateChange.ManyWaits(acquire.hold(), acquire.attempt(), limit));
                }
                return expected;
            }
        }
    }

    private static Command plain(Command command) {
        return switch (command) {
            case Command.WithContext knowing -> plain(knowing.command());
            case Command.ByCaller asked -> plain(asked.command());
            case Command.WithSession opening -> plain(opening.command());
            case Command other -> other;
        };
    }

    private static Outcome withoutSentences(Outcome outcome) {
        if (outcome instanceof Outcome.Conflict(String detail, var permits) && !detail.isBlank()) {
            return new Outcome.Conflict("", permits);
        }
        if (outcome instanceof Outcome.QuotaReached(String what) && !what.isBlank()) {
            return new Outcome.QuotaReached("");
        }
        if (outcome instanceof Outcome.InvalidContext(String detail) && !detail.isBlank()) {
            return new Outcome.InvalidContext("");
        }
        if (outcome instanceof Outcome.BacklogFull(String what) && !what.isBlank()) {
            return new Outcome.BacklogFull("");
        }
        return outcome;
    }
}
