package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.synod.api.clock.Relation;
import dev.synod.api.event.Cursor;
import dev.synod.api.event.Event;
import dev.synod.spring.CausalListener;
import dev.synod.spring.DeadLetter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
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
        private final JdbcTemplate jdbc;
        private final TransactionTemplate transaction;

        Billing(JdbcTemplate jdbc, TransactionTemplate transaction) {
            this.jdbc = jdbc;
            this.transaction = transaction;
        }

        @CausalListener(topic = Town.TOPIC, name = "billing", types = "placed", attempts = 2)
        public void on(Integer cents, Event event) {
            calls.add(cents);
            if (cents == 0) {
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
}
