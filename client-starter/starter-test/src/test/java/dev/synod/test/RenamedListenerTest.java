package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.event.Event;
import dev.synod.spring.CausalListener;
import dev.synod.spring.aop.MisusedAnnotationException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Does a listener keep its position if its method gets another name, or its cursor another store? */
@Timeout(120)
class RenamedListenerTest {

    private static final String BILLING = "spring.application.name=billing";

    static class Before {

        @CausalListener(topic = Town.TOPIC)
        public void invoice(Event event) {}
    }

    static class After {

        final List<Long> given = new CopyOnWriteArrayList<>();

        @CausalListener(topic = Town.TOPIC, name = "${listener:}")
        public void bill(Event event) {
            given.add(event.sequence());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {Town.DATABASE, Town.CLUSTER})
    void aRenamedMethodStopsTheStartAndSaysHowToGoOn(String cursor) {
        try (var town = new Town(cursor, BILLING)) {
            var session = town.session("a");
            town.publish(session, 2);
            town.starts("one", Before.class).close();
            town.publish(session, 1);
            if (cursor.equals(Town.DATABASE)) { // as release 0.1.0 has left it
                town.deleteCursor("billing.listening.invoice");
            }

            assertThatThrownBy(() -> town.starts("two", After.class))
                    .rootCause()
                    .isInstanceOf(MisusedAnnotationException.class)
                    .hasMessageContainingAll("billing.listening.bill", "name = \"billing.listening.invoice\"");

            var three = town.starts("three", After.class, "listener=billing.listening.invoice");
            assertThat(three.bean(After.class).given).containsExactly(3L);
        }
    }

    @Test
    void theListenerOfAnotherApplicationIsANewOne() {
        try (var town = new Town()) {
            town.publish(town.session("a"), 2);
            town.starts("one", Before.class, BILLING);

            var two = town.starts("two", After.class, "spring.application.name=shipping");

            assertThat(two.bean(After.class).given).containsExactly(1L, 2L);
        }
    }

    @Test
    void aSwitchOfTheStoreGoesOnWhereTheOtherOneWas() {
        try (var town = new Town()) {
            var session = town.session("a");
            for (var store : List.of(Town.CLUSTER, Town.DATABASE, Town.CLUSTER)) {
                var instance = town.starts("one", Town.Ledger.class, store);
                town.publish(session, 1);
                instance.close();
            }

            var dying = town.starts("dying", Town.Ledger.class, Town.DATABASE);
            dying.meanwhile(event -> dying.cutOff());
            town.publish(session, 1);
            town.advance(Duration.ofMinutes(1));
            assertThat(town.cursor("ledger")).as("behind the row").isEqualTo(3);
            town.starts("last", Town.Ledger.class, Town.CLUSTER);
            town.publish(session, 1);

            assertThat(town.booked()).containsExactly(1L, 2L, 3L, 4L, 5L);
        }
    }
}
