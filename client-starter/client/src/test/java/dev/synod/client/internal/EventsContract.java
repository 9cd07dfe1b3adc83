package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemType;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.Relation;
import dev.synod.api.event.BatchRequest;
import dev.synod.api.event.Cursor;
import dev.synod.api.event.CursorRequest;
import dev.synod.api.event.Event;
import dev.synod.api.event.PublishRequest;
import dev.synod.client.CausalContextHolder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.util.RawValue;

/** The part of {@link SynodClientContract} about events and cursors. */
public abstract class EventsContract extends ClientSteps {

    @Nested
    class EventsOfTopics {

        private final String topic = named("orders");

        private Event publish(String session, String type) {
            return client().publish(topic, List.of(request(session, type)), UUID.randomUUID().toString()).get(0);
        }

        @Test
        void eventsAreReadInTheOrderOfTheirSequence() {
            var session = session("a");
            publish(session, "one");
            client().publish(topic, List.of(request(session, "two"), request(session, "three")), "batch");

            var read = client().events(topic, 0, Duration.ZERO);

            assertThat(read).extracting(Event::type).containsExactly("one", "two", "three");
            assertThat(read).extracting(Event::sequence).containsExactly(1L, 2L, 3L);
            assertThat(read.get(0).data()).isEqualTo(Map.of("n", 1));
            assertThat(read.get(0).key()).contains("k");
            assertThat(client().events(topic, 2, Duration.ZERO)).extracting(Event::type).containsExactly("three");
            assertThat(client().events(topic, 3, Duration.ZERO)).isEmpty();
        }

        /** Otherwise an application's tests would pass, and its events be lost in production. */
        @Test
        void dataWithADuplicateKeyOrTooManyLevelsIsRefused() {
            var session = session("a");
            Consumer<String> publish = json -> client().publish(
                    topic, List.of(request(session, "one", new RawValue(json))), UUID.randomUUID().toString());

            publish.accept("[".repeat(400) + "]".repeat(400));
            refused(ProblemType.INVALID_REQUEST, () -> publish.accept("[".repeat(401) + "]".repeat(401)));
            refused(ProblemType.INVALID_REQUEST, () -> publish.accept("{\"id\":1,\"id\":2}"));
        }

        @Test
        void theSameKeyAgainPublishesOnce() {
            var session = session("a");
            var once = List.of(request(session, "one"));

            var first = client().publish(topic, once, "key").get(0);

            assertThat(client().publish(topic, once, "key").get(0).id()).isEqualTo(first.id());
            assertThat(client().events(topic, 0, Duration.ZERO)).hasSize(1);
            refused(
                    ProblemType.IDEMPOTENCY_KEY_REUSED,
                    () -> client().publish(topic, List.of(request(session, "other")), "key"));
        }

        @Test
        void aLaneAnswersItsLastRequestAgainAndRefusesAnOlderOne() {
            var once = List.of(request(session("a"), "one"));

            var first = client().publishInLane(topic, once, 3, 7).get(0);

            assertThat(client().publishInLane(topic, once, 3, 7).get(0).id()).isEqualTo(first.id());
            refused(ProblemType.KEY_FORGOTTEN, () -> client().publishInLane(topic, once, 3, 6));
        }

        @Test
        void aKeyOfTheTopicAndABatchOutliveTheirSession() {
            var items = List.of(BatchRequest.Item.of("two", Optional.empty(), new RawValue("[1.10]")));
            for (var session : List.of(session("a"), session("b"))) {
                client().publishWithTopicKey(topic, List.of(request(session, "one")), "key");
                client().publishBatch(topic, BatchRequest.of(session, new BatchRequest.Id("outbox", 1, "m"), items));
            }

            assertThat(client().events(topic, 0, Duration.ZERO)).extracting(Event::type).containsExactly("one", "two");
        }

        @Test
        void oneThatWaitsReadsTheNext() {
            var session = session("a");

            var waiting = elsewhere(() -> client().events(topic, 0, LONG));
            publish(session, "one");

            assertThat(got(waiting)).extracting(Event::type).containsExactly("one");
        }

        @Test
        void eventsOfStrangersAreConcurrentUntilOneReadsTheOthers() {
            var a = session("a");
            var b = session("b");
            var first = asStranger(() -> publish(a, "one"));
            var unaware = asStranger(() -> publish(b, "two"));
            var aware = asStranger(() -> {
                client().events(topic, 0, Duration.ZERO);
                return publish(b, "three");
            });

            assertThat(client().relation(first.id(), unaware.id())).isEqualTo(Relation.CONCURRENT);
            assertThat(client().relation(first.id(), aware.id())).isEqualTo(Relation.BEFORE);
            assertThat(first.stamp().relation(aware.stamp())).isEqualTo(Relation.BEFORE);
        }

        @Test
        void whoTakesALockKnowsWhatItsReleaserKnew() {
            var a = session("a");
            var b = session("b");
            var lock = named("ledger");
            var before = asStranger(() -> {
                acquire(lock, "h1", a, "0s");
                var event = publish(a, "mine");
                client().release(lock, "h1");
                return event;
            });

            var after = asStranger(() -> {
                acquire(lock, "h2", b, "0s");
                return publish(b, "yours");
            });

            assertThat(before.stamp().relation(after.stamp())).isEqualTo(Relation.BEFORE);
        }

        @Test
        void aThreadLearnsWhatItPublished() {
            var session = session("a");

            var stamp = publish(session, "one").stamp();

            assertThat(CausalContextHolder.current().vector().of(stamp.process())).isEqualTo(stamp.own());
        }

        /** As from a record that Kafka has kept since another cluster. */
        @Test
        void whatNobodyCanKnowIsForgottenAndKeepsNothingFromBeingDone() {
            var session = session("a");
            for (var heard : List.of("lamport=1;" + session + "=99", "lamport=" + Long.MAX_VALUE)) {
                CausalContextHolder.replace(CausalContext.parse(heard));
                assertThat(client().events(topic, 0, Duration.ZERO)).isEmpty();

                CausalContextHolder.replace(CausalContext.parse(heard));
                acquire(named("ledger"), named("h"), session, "0s");

                assertThat(CausalContextHolder.current().vector().of(session)).isZero();
            }
        }

        @Test
        void aReadersMoveCountsOnlyWithTheRevisionThatAnOperatorHasLeft() {
            publish(session("a"), "one");
            long created = client().putCursor(topic, "reader", ofReader(1, 0), false).revision();

            var rewound = client().putCursor(topic, "reader", new CursorRequest(Optional.of(0L)), true);

            assertThat(rewound.pending()).contains(Cursor.Pending.rewind);
            assertThat(client().putCursor(topic, "reader", ofReader(1, created), false).sequence()).isZero();
            var moved = client().putCursor(topic, "reader", ofReader(1, rewound.revision()), false);
            assertThat(moved.sequence()).isOne();
            assertThat(client().cursors(topic)).containsExactly(moved);
        }

        private CursorRequest ofReader(long sequence, long revision) {
            return new CursorRequest(
                    Optional.of(sequence), Optional.of(true), Optional.of("cluster"), Optional.of(revision),
                    Optional.empty());
        }

        @Test
        void anEventIsFoundByItsKey() {
            var key = "billing/7/1 & more+";
            var request = new PublishRequest(
                    Optional.of(session("a")), Optional.of("one"), Optional.of(key), null, Optional.empty());
            var event = client().publish(topic, List.of(request), named("key")).get(0);

            assertThat(client().firstWithKey(topic, 0, key)).contains(event);
            assertThat(client().firstWithKey(topic, 0, "billing/7/2")).isEmpty();
        }

        @Test
        void aCursorIsKeptAndMovesOnlyForward() {
            var session = session("a");
            publish(session, "one");
            publish(session, "two");
            assertThat(client().cursor(topic, "reader")).isEmpty();

            client().moveCursor(topic, "reader", 2);

            assertThat(client().moveCursor(topic, "reader", 1).sequence()).isEqualTo(2);
            assertThat(client().cursor(topic, "reader").map(Cursor::sequence)).contains(2L);
        }
    }
}
