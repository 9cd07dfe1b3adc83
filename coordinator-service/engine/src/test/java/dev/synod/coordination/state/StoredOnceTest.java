package dev.synod.coordination.state;

import static dev.synod.coordination.state.Publishing.events;
import static dev.synod.coordination.state.Publishing.withKey;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.Relation;
import dev.synod.api.event.PublishRequest;
import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.PublishId;
import dev.synod.coordination.Rules;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.TopicView;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.SourceName;
import dev.synod.coordination.name.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A repeated request stores nothing, and what is remembered for that keeps no event out. */
class StoredOnceTest {

    private final Publishing play = new Publishing();
    private final SessionId shop = play.open("shop");

    @Nested
    class InALane {

        private Outcome publish(int lane, long number, String text) {
            return play.say(
                    new Command.PublishOnce(events(shop, "orders", 1, text), new PublishId.InLane(lane, number)));
        }

        @Test
        void aRepetitionGetsTheFirstAnswerHoweverLateItComes() {
            Outcome first = publish(0, 1, "first");
            LongStream.range(2, 3_000).forEach(number -> publish(1, number, "other"));
            play.now = play.now.plus(Duration.ofDays(400));
            play.check();

            assertThat(publish(0, 1, "first")).isInstanceOf(Outcome.Published.class).isEqualTo(first);
            assertThat(play.topic("orders").last()).isEqualTo(2_999);
        }

        @Test
        void aRepetitionOfTrimmedEventsLearnsWhereTheyWere() {
            play.say(new Command.KeepEvents(1, 1 << 20));
            publish(0, 1, "first");
            publish(1, 2, "second");

            assertThat(publish(0, 1, "first")).isEqualTo(new Outcome.PublishedBefore(1));
        }

        @Test
        void aLowerNumberAndOtherEventsAreRefused() {
            publish(0, 5, "first");

            assertThat(publish(0, 4, "late")).isEqualTo(new Outcome.NumberPassed(4, 5));
            assertThat(publish(0, 5, "other")).isEqualTo(new Outcome.NumberReused(5));
            assertThat(play.topic("orders").last()).isEqualTo(1);
        }

        @Test
        void theMemoryDoesNotGrowWithTheEvents() {
            play.say(new Command.KeepEvents(1, 1 << 20));
            publish(0, 1, "a");
            long used = play.state.memory().used();

            LongStream.range(2, 2_000).forEach(number -> publish(0, number, "a"));

            assertThat(play.state.memory().used()).isEqualTo(used);
        }

        @Test
        void theApiHasAsManyLanes() {
            assertThat(PublishRequest.LANES).isEqualTo(PublishId.LANES);
        }
    }

    @Nested
    class OfASource {

        private Outcome send(SessionId session, String source, long number, String mark) {
            var id = new PublishId.OfSource(new SourceName(source), number, mark);
            return play.say(new Command.PublishOnce(events(session, "orders", 20, "placed"), id));
        }

        private CausalStamp stamp(long sequence) {
            return play.state.topics().events(new TopicName("orders"), sequence - 1, 1).getFirst().stamp();
        }

        @Test
        void aRepetitionIsRecognisedAfterItsSessionAndItsTopic() {
            assertThat(send(shop, "db", 7, "m")).isEqualTo(new Outcome.BatchStored(1, 20, false));
            play.say(new Command.CloseSession(shop));
            play.say(new Command.DeleteTopic(new TopicName("orders")));
            play.now = play.now.plus(Duration.ofDays(400));
            play.check();

            assertThat(send(play.open("relay"), "db", 7, "m")).isEqualTo(new Outcome.BatchStored(1, 20, true));
            assertThat(play.topic("orders").last()).isEqualTo(20);
            play.check();
        }

        @Test
        void aPausedRelayStoresNothingBesideItsSuccessor() {
            var successor = play.open("relay");
            send(successor, "db", 1, "a");
            send(successor, "db", 2, "b");

            assertThat(send(shop, "db", 1, "a")).isEqualTo(new Outcome.NumberPassed(1, 2));
            assertThat(play.topic("orders").last()).isEqualTo(40);
        }

        @Test
        void aRestoredDatabaseIsNotToldThatItsEventsAreStored() {
            send(shop, "db", 1, "before the restore");

            assertThat(send(shop, "db", 1, "after the restore")).isEqualTo(new Outcome.NumberReused(1));
            assertThat(send(shop, "db-2", 1, "after the restore")).isEqualTo(new Outcome.BatchStored(21, 40, false));
        }

        @Test
        void theNextBatchComesAfterTheLastAlsoFromAnotherSession() {
            send(shop, "db", 1, "a");
            send(play.open("relay"), "db", 2, "b");

            assertThat(stamp(20).relation(stamp(21))).isEqualTo(Relation.BEFORE);
        }

        @Test
        void whoRepeatsABatchKnowsItAlsoIfItIsTrimmed() {
            play.say(new Command.KeepEvents(1, 1 << 20));
            send(shop, "db", 1, "a");
            CausalStamp last = stamp(20);
            play.say(events(play.open("stranger"), "orders", 1, "other"));
            var relay = play.open("relay");

            send(relay, "db", 1, "a");
            play.say(events(relay, "orders", 1, "next"));

            assertThat(last.relation(stamp(22))).isEqualTo(Relation.BEFORE);
            play.check();
        }

        @Test
        void aNewSourceReplacesTheLongestIdleOneButNoneOfTheLastHour() {
            play.say(new Command.SetMemoryLimit(StateMeter.LEAST));
            long room = IntStream.range(0, 5_000)
                    .takeWhile(i -> send(shop, "db-" + i, 1, "m") instanceof Outcome.BatchStored)
                    .count();
            assertThat(room).isBetween(700L, 900L);
            assertThat(send(shop, "db-0", 2, "m")).isInstanceOf(Outcome.BatchStored.class);
            play.now = play.now.plus(Duration.ofHours(1));
            play.check();

            assertThat(send(shop, "new", 1, "m")).isInstanceOf(Outcome.BatchStored.class);

            assertThat(send(shop, "db-0", 1, "m")).isEqualTo(new Outcome.NumberPassed(1, 2));
            assertThat(send(shop, "db-2", 1, "other")).isEqualTo(new Outcome.NumberReused(1));
            assertThat(send(shop, "db-1", 1, "other")).isInstanceOf(Outcome.BatchStored.class);
        }
    }

    @Nested
    class WithAKey {

        private Outcome publish(SessionId session, String key) {
            return play.say(withKey(events(session, "orders", 1, "placed"), key));
        }

        @Test
        void aKeyIsRememberedForAnHourHoweverManyFollow() {
            Outcome first = publish(shop, "first");
            IntStream.range(0, 3_000).forEach(i -> publish(shop, "key-" + i));
            play.now = play.now.plus(Duration.ofHours(1));
            play.check();
            assertThat(publish(shop, "first")).isEqualTo(first);

            play.now = play.now.plusSeconds(1);

            publish(shop, "later");
            assertThat(publish(shop, "first")).isInstanceOf(Outcome.Published.class);
            assertThat(play.topic("orders").last()).isEqualTo(3_003);
        }

        @Test
        void aClockThatJumpsLeavesTheNewestKeys() {
            Outcome first = publish(shop, "first");
            play.now = play.now.plus(Duration.ofDays(1));
            publish(shop, "second");

            assertThat(publish(shop, "first")).isEqualTo(first);
        }

        @Test
        void aForgottenNumberIsRefused() {
            publish(shop, "7");
            IntStream.range(0, 1_000).forEach(i -> publish(shop, "key-" + i));
            play.now = play.now.plus(Duration.ofHours(2));
            publish(shop, "later");

            assertThat(publish(shop, "7")).isEqualTo(new Outcome.KeyForgotten("7"));
            assertThat(publish(shop, "8")).isInstanceOf(Outcome.Published.class);
        }

        @Test
        void aKeyOfTheTopicOutlivesItsSession() {
            var id = new PublishId.KeyOfTopic("order-7");
            Outcome first = play.say(new Command.PublishOnce(events(shop, "orders", 1, "a"), id));
            CausalContext known = play.context;
            play.say(new Command.CloseSession(shop));
            var next = play.open("shop");

            assertThat(play.say(new Command.PublishOnce(events(next, "orders", 1, "a"), id))).isEqualTo(first);
            assertThat(play.context).isEqualTo(known);
            assertThat(play.say(new Command.PublishOnce(events(next, "orders", 1, "b"), id)))
                    .isEqualTo(new Outcome.KeyReused("order-7"));
            assertThat(play.say(new Command.PublishOnce(events(next, "bills", 1, "b"), id)))
                    .isInstanceOf(Outcome.Published.class);
        }

        @Test
        void keysOfLevel11AreRecognisedAndThenGiveWayToEvents() {
            play.rules = Rules.LEVEL_11;
            play.say(new Command.SetMemoryLimit(StateMeter.LEAST));
            var instances = IntStream.range(0, 20).mapToObj(i -> play.open("shop-" + i)).toList();
            assertThat(refusals(instances, 1_000, this::publish)).as("at level 11").isPositive();
            play.check();

            play.rules = Rules.LEVEL_12;

            assertThat(publish(instances.getLast(), "1-key")).isInstanceOf(Outcome.PublishedBefore.class);
            assertThat(refusals(instances, 200, (session, key) -> publish(session, key + "-new"))).isZero();
            assertThat(play.hundreds(shop, "bills", 3)).isEmpty();
            play.check();
        }

        @Test
        void keysDoNotShortenATopicBeyondTheirShare() {
            play.say(new Command.SetMemoryLimit(StateMeter.LEAST));

            assertThat(refusals(List.of(shop), 20_000, this::publish)).isZero();

            assertThat(play.state.topics().eventBytes()).isGreaterThan(StateMeter.LEAST / 3);
            assertThat(publish(shop, "19000-key")).isInstanceOf(Outcome.Published.class);
            assertThat(play.topic("orders").last()).isEqualTo(20_000);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noneOf500InstancesIsRefusedFor2000Events(boolean isNumbered) {
        var instances = IntStream.range(0, 500).mapToObj(i -> play.open("orders-7d9f8b6c5d-" + i)).toList();
        long[] number = {0};

        long refused = refusals(instances, 2_000, (session, key) -> {
            var event = events(session, "orders", 1, "placed");
            var lane = new PublishId.InLane((int) (++number[0] / 500 % PublishId.LANES), number[0]);
            return play.say(isNumbered ? new Command.PublishOnce(event, lane) : withKey(event, key + "x".repeat(28)));
        });

        assertThat(refused).isZero();
        assertThat(play.topic("orders")).isEqualTo(new TopicView(new TopicName("orders"), 10_000, 990_001, 1_000_000));
        play.check();
    }

    /** Lets each session publish so many times, with a new key each. */
    private static long refusals(
            List<SessionId> sessions, int each, BiFunction<SessionId, String, Outcome> publish) {
        long refused = 0;
        for (int round = 1; round <= each; round++) {
            for (SessionId session : sessions) {
                refused += publish.apply(session, round + "-key") instanceof Outcome.Published ? 0 : 1;
            }
        }
        return refused;
    }
}
