package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.synod.api.ProblemList;
import dev.synod.api.clock.Relation;
import dev.synod.api.event.Cursor;
import dev.synod.api.event.DeliveryRequest;
import dev.synod.api.event.Event;
import dev.synod.api.operator.OperatorRequest;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.spring.CausalListener;
import dev.synod.spring.DeadLetter;
import dev.synod.spring.internal.operator.Operators;
import dev.synod.spring.listener.DeadLetters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/** Is an event that always fails moved aside once, with its error, and kept there? */
@Timeout(120)
class DeadLetterTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final String DEAD = "billing.dead";

    static class Billing {

        final List<Integer> calls = new CopyOnWriteArrayList<>();
        final List<Event> repaired = new CopyOnWriteArrayList<>();
        volatile boolean isRepaired;
        private final JdbcTemplate jdbc;
        private final TransactionTemplate transaction;

        Billing(JdbcTemplate jdbc, TransactionTemplate transaction) {
            this.jdbc = jdbc;
            this.transaction = transaction;
        }

        @CausalListener(topic = Town.TOPIC, name = "billing", types = "placed", attempts = 2)
        public void on(Integer cents, Event event) {
            calls.add(cents);
            if (isRepaired) {
                repaired.add(event);
            } else if (cents == 0) {
                throw new IllegalStateException("nothing to bill\n\uD800");
            }
            transaction.executeWithoutResult(outer -> {
                jdbc.update("insert into booking (sequence) values (?)", event.sequence());
                try {
                    transaction.executeWithoutResult(inner -> requirePositive(cents));
                } catch (IllegalArgumentException caught) {
                    // The transaction is rollback-only all the same.
                }
            });
        }

        private static void requirePositive(int cents) {
            if (cents < 0) {
                throw new IllegalArgumentException("negative");
            }
        }
    }

    private static List<Event> dead(Town town) {
        return town.operator().events(DEAD, 0, Duration.ZERO);
    }

    private static DeadLetter letter(Event event) {
        return JsonMapper.shared().convertValue(event.data(), DeadLetter.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {Town.DATABASE, Town.CLUSTER})
    void anEventThatThrowsSpoilsItsTransactionOrCannotBeConvertedIsMovedAside(String cursor) {
        try (var town = new Town(cursor)) {
            var billing = town.starts("one", Billing.class).bean(Billing.class);
            var first = town.publishOne("placed", 0);
            List.of(-5, "no number", 100).forEach(data -> town.publishOne("placed", data));

            town.advance(MINUTE);

            assertThat(billing.calls).containsExactly(0, 0, -5, -5, 100);
            assertThat(town.booked()).containsExactly(4L);
            var letters = dead(town).stream().map(DeadLetterTest::letter).toList();
            assertThat(letters).extracting(DeadLetter::data).containsExactly(0, -5, "no number");
            assertThat(letters.get(0))
                    .usingRecursiveComparison()
                    .ignoringFields("error")
                    .isEqualTo(new DeadLetter("billing", Town.TOPIC, 1, first.id(), "placed", null, 2, "", 0, false));
            assertThat(letters.get(0).error()).contains("IllegalStateException: nothing to bill");
            assertThat(letters.get(1).error()).contains("rollback-only");
            assertThat(letters.get(2).error()).contains("cannot be converted");
            assertThat(dead(town).get(0).stamp().relation(first.stamp())).isEqualTo(Relation.AFTER);
            assertThat(town.operator().cursors(DEAD)).extracting(Cursor::holds, Cursor::lag)
                    .containsExactly(tuple(true, 3L));
            assertThat(town.shown("billing").error()).isEmpty();
        }
    }

    /** Its successor is in another session, and comes later than any idempotency key lasts. */
    @ParameterizedTest
    @ValueSource(strings = {Town.DATABASE, Town.CLUSTER})
    void aReaderThatDiesBetweenItsLetterAndItsCursorLeavesOneLetter(String cursor) {
        try (var town = new Town(cursor)) {
            var one = town.starts("one", Billing.class);
            one.losesTheAnswerToItsNextEvent();
            town.publishOne("placed", 0);
            town.advance(MINUTE);
            assertThat(dead(town)).hasSize(1);
            assertThat(town.cursor("billing")).isZero();
            one.close();
            town.advance(Duration.ofMinutes(70));

            var two = town.starts("two", Billing.class);
            town.publishOne("placed", 100);

            assertThat(two.bean(Billing.class).calls).containsExactly(100);
            assertThat(dead(town)).hasSize(1);

            town.rewind("billing", 0);
            town.advance(MINUTE);
            assertThat(two.bean(Billing.class).calls).as("after a move").containsExactly(100, 0, 0, 100);
        }
    }

    @Test
    void theLargestEventKeepsItsDataAndAFullTopicOfLettersStopsTheListener() {
        try (var town = new Town()) {
            town.starts("one", Billing.class);
            var largest = "x".repeat((256 << 10) - 2);

            for (int event = 0; event < 15; event++) {
                town.publishOne("placed", largest);
                town.advance(Duration.ofSeconds(2));
            }

            var stored = dead(town);
            assertThat(letter(stored.get(0)).dataFollows()).isTrue();
            assertThat(largest.equals(stored.get(1).data())).isTrue();
            long passed = town.cursor("billing");
            var keeper = town.operator().cursors(DEAD).get(0);
            assertThat(passed).isLessThan(15).isEqualTo(keeper.lag() / 2);

            town.operator().moveCursor(DEAD, keeper.consumer(), keeper.lag());
            town.advance(MINUTE);
            assertThat(town.cursor("billing")).isEqualTo(15);
        }
    }

    @Test
    void aFullTopicOfLettersCanBeEmptiedFromItsEnd() {
        try (var town = new Town()) {
            var letters = town.starts("one", Billing.class).bean(DeadLetters.class);
            for (int event = 0; event < 15; event++) {
                town.publishOne("placed", "x".repeat(250 << 10));
                town.advance(Duration.ofSeconds(2));
            }
            assertThat(problems(town)).contains("topic-full");

            var waiting = new ArrayList<>(letters.list());
            Collections.reverse(waiting);
            assertThat(waiting).allMatch(letters::drop);
            town.advance(MINUTE);

            assertThat(town.cursor("billing")).isEqualTo(15);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {Town.DATABASE, Town.CLUSTER})
    void oneIsDeliveredAgainAloneAndOnceAndAnotherIsDropped(String cursor) {
        try (var town = new Town(cursor)) {
            var one = town.starts("one", Billing.class);
            var published = Stream.of(0, 0, 100, 0).map(cents -> town.publishOne("placed", cents)).toList();
            town.advance(MINUTE);
            var letters = one.bean(DeadLetters.class);
            var waiting = letters.list();
            assertThat(waiting).extracting(each -> each.letter().sequence()).containsExactly(1L, 2L, 4L);
            assertThat(problems(town)).containsExactly("dead-letters");
            one.bean(Billing.class).isRepaired = true;

            assertThat(letters.deliverAgain(waiting.get(1))).isTrue();
            assertThat(letters.deliverAgain(waiting.get(1))).isFalse();
            assertThat(letters.drop(waiting.get(1))).isFalse();
            town.advance(MINUTE);

            assertThat(one.bean(Billing.class).repaired).containsExactly(published.get(1));
            assertThat(letters.list()).containsExactly(waiting.get(0), waiting.get(2));

            assertThat(letters.drop(waiting.get(0))).isTrue();
            one.close();
            var all = new DeliveryRequest(Optional.empty(), Optional.empty(), Optional.empty());
            town.operator().operate(OperatorRequest.of(OperatorRoute.DELIVER_LETTERS, DEAD).withBody(all));
            assertThat(problems(town)).as("until the listener has got it").containsExactly("dead-letters");
            var two = town.starts("two", Billing.class);
            two.bean(Billing.class).isRepaired = true;
            town.advance(MINUTE);

            assertThat(town.booked()).containsExactlyInAnyOrder(2L, 3L, 4L);
            assertThat(two.bean(DeadLetters.class).list()).isEmpty();
            assertThat(problems(town)).isEmpty();
            for (var topic : List.of(DEAD, DEAD + ".again")) {
                assertThat(town.operator().cursors(topic)).extracting(Cursor::lag).containsOnly(0L);
            }
        }
    }

    @Test
    void oneThatFailsAgainIsANewLetterAndStopsNoOtherEvent() {
        try (var town = new Town()) {
            var one = town.starts("one", Billing.class);
            town.publishOne("placed", 0);
            town.advance(MINUTE);
            var letters = one.bean(DeadLetters.class);

            assertThat(letters.deliverAllAgain("billing")).isEqualTo(1);
            town.publishOne("placed", 100);
            town.advance(MINUTE);

            assertThat(one.bean(Billing.class).calls).containsExactlyInAnyOrder(0, 0, 0, 0, 100);
            assertThat(letters.list()).singleElement().satisfies(again -> {
                assertThat(again.sequence()).isEqualTo(2);
                assertThat(again.letter().sequence()).isEqualTo(1);
                assertThat(again.letter().topic()).isEqualTo(Town.TOPIC);
            });
        }
    }

    @Test
    void manyAreDeliveredInTheirOrderAlsoIfTheirEventsAreGone() {
        try (var town = new Town()) {
            var one = town.starts("one", Billing.class);
            int many = 120; // more than one page has
            IntStream.range(0, many).forEach(any -> town.publishOne("placed", 0));
            town.advance(Duration.ofSeconds(2L * many));
            town.operator().deleteTopic(Town.TOPIC);
            var billing = one.bean(Billing.class);
            billing.isRepaired = true;

            assertThat(one.bean(DeadLetters.class).deliverAllAgain("billing")).isEqualTo(many);
            town.advance(MINUTE);

            assertThat(billing.repaired).extracting(Event::sequence)
                    .isEqualTo(LongStream.rangeClosed(1, many).boxed().toList());
            assertThat(billing.repaired).extracting(Event::topic, Event::type, Event::data)
                    .containsOnly(tuple(Town.TOPIC, "placed", 0));
        }
    }

    @Test
    void aListenerWhoseCursorWasDeletedIsAProblem() {
        try (var town = new Town()) {
            var one = town.starts("one", Billing.class);
            town.publishOne("placed", 0);
            town.advance(MINUTE);
            one.bean(Billing.class).isRepaired = true;
            one.bean(DeadLetters.class).deliverAllAgain("billing"); // its second cursor does not count
            town.advance(MINUTE);
            assertThat(problems(town)).isEmpty();

            town.operator().deleteCursor(Town.TOPIC, "billing");

            assertThat(problems(town)).containsExactly("listener-stopped");
        }
    }

    private static List<String> problems(Town town) {
        var list = new Operators(town.operator()).send(OperatorRequest.of(OperatorRoute.PROBLEMS), ProblemList.class);
        return list.problems().stream().map(ProblemList.Item::code).toList();
    }
}
