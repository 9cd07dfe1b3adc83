package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.event.Cursor;
import dev.synod.api.event.Event;
import dev.synod.spring.CausalListener;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Does a listener get the types that it names, and never another type's data in its parameter? */
@Timeout(120)
class ListenerTypesTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    record Cancelled(String order, @Nullable String reason) {}

    record Paid(String order) {}

    record OrderPlaced(String order) {}

    static class Selecting {

        final List<Object> given = new CopyOnWriteArrayList<>();

        @CausalListener(topic = Town.TOPIC, name = "refunds", types = "order.cancelled")
        public void refund(Cancelled cancelled) {
            given.add(cancelled);
        }

        @CausalListener(topic = Town.TOPIC, name = "payments", types = "${kinds:payment.*, refund}")
        public void count(Event event) {
            given.add(event.type());
        }
    }

    static class Unselective {

        final List<Object> given = new CopyOnWriteArrayList<>();

        @CausalListener(topic = Town.TOPIC, name = "refunds")
        public void refund(Cancelled cancelled) {
            given.add(cancelled);
        }

        @CausalListener(topic = Town.TOPIC, name = "named")
        public void place(OrderPlaced placed) {
            given.add(placed);
        }

        @CausalListener(topic = Town.TOPIC, name = "any")
        public void log(Map<String, Object> data) {}
    }

    static class OfOneShape {

        final List<Paid> given = new CopyOnWriteArrayList<>();

        @CausalListener(topic = Town.TOPIC, name = "shipping")
        public void ship(Paid paid) {
            given.add(paid);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {Town.DATABASE, Town.CLUSTER})
    void typesSelectEventsAndTheCursorPassesTheOthers(String cursor) {
        try (var town = new Town(cursor)) {
            town.publishOne("order.placed", Map.of("order", "1", "cents", 1250));
            town.publishOne("order.placed", Map.of("order", "2", "cents", 1250));
            town.publishOne("order.cancelled", Map.of("order", "2", "reason", "too late"));
            var shop = town.starts("one", Selecting.class).bean(Selecting.class);
            town.publishOne("payment.received", 7);
            town.publishOne("refund", 7);
            town.publishOne("order.placed", "cannot be converted");
            town.advance(MINUTE);

            assertThat(shop.given).containsExactly(new Cancelled("2", "too late"), "payment.received", "refund");
            assertThat(town.cursor("refunds")).isEqualTo(6);
            assertThat(town.cursor("payments")).isEqualTo(6);
        }
    }

    @Test
    void withoutTypesOtherFieldsStopAListenerUnlessTheTypeIsNamedLikeItsClass() {
        try (var town = new Town()) {
            var shop = town.starts("one", Unselective.class).bean(Unselective.class);

            town.publishOne("order.placed", Map.of("order", "1", "cents", 1250));
            town.publishOne("order.refunded", Map.of("order", "1"));
            town.advance(MINUTE);

            assertThat(shop.given).containsExactly(new OrderPlaced("1"));
            assertThat(error(town, "refunds")).contains("order.placed", "Cancelled", "types = ", "cents");
            assertThat(error(town, "named")).contains("order.refunded", "OrderPlaced");
            assertThat(town.cursor("any")).isEqualTo(2);
        }
    }

    @Test
    void withoutTypesDataThatLacksAFieldStopsAListener() {
        try (var town = new Town()) {
            var shop = town.starts("one", Unselective.class).bean(Unselective.class);

            town.publishOne("order.placed", Map.of("order", "1"));
            town.advance(MINUTE);

            assertThat(shop.given).containsExactly(new OrderPlaced("1"));
            assertThat(error(town, "refunds")).contains("order.placed", "Cancelled", "types = ", "reason");
        }
    }

    @Test
    void aFieldThatIsNullIsNotMissing() {
        try (var town = new Town()) {
            var shop = town.starts("one", Unselective.class).bean(Unselective.class);

            town.publishOne("order.withdrawn", new Cancelled("1", null));
            town.advance(MINUTE);

            assertThat(shop.given).containsExactly(new Cancelled("1", null));
        }
    }

    @Test
    void aSecondTypeWithTheSameFieldsStopsItAlsoAfterARestart() {
        try (var town = new Town()) {
            var one = town.starts("one", OfOneShape.class);
            town.publishOne("order.paid", Map.of("order", "1"));
            town.publishOne("order.cancelled", Map.of("order", "2"));
            assertThat(one.bean(OfOneShape.class).given).containsExactly(new Paid("1"));

            one.restart();
            town.advance(MINUTE);

            assertThat(one.bean(OfOneShape.class).given).containsExactly(new Paid("1"));
            assertThat(error(town, "shipping")).contains("order.cancelled", "has taken the type order.paid");
        }
    }

    private static String error(Town town, String listener) {
        return town.shown(listener).error().map(Cursor.Failure::message).orElse("none");
    }
}
