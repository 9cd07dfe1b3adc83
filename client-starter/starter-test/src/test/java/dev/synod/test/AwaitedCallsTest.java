package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.CausalListener;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.internal.call.CallOrigin;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.annotation.Import;

/** Does a listener at a follower keep its event, if it calls a method of the leader? */
@Timeout(120)
class AwaitedCallsTest {

    @Test
    void theCursorStaysUntilTheMethodHasRun() {
        try (var town = new Town(Town.CLUSTER)) {
            var leader = town.starts("leader", Books.class);
            town.advance(Duration.ofSeconds(1));
            var books = town.starts("follower", Billing.class).bean(Books.class);
            town.publishOne("placed", 100);

            town.advance(Duration.ofSeconds(10));
            assertThat(town.cursor("billing")).isZero();
            assertThat(town.shown("billing").error()).get().asString().contains("does not lead books");

            leader.close();
            town.advance(Duration.ofMinutes(1));
            assertThat(books.booked()).containsExactly(100);
            assertThat(town.cursor("billing")).isOne();
        }
    }

    @Test
    void workThatATestLetsPassIsTheTests() throws Exception {
        try (var synod = SynodControl.begin()) {
            assertThat(synod.passing(Duration.ofSeconds(1), CallOrigin::current)).isEqualTo(CallOrigin.TEST);
        }
    }

    static class Books {

        private final List<Integer> booked = new CopyOnWriteArrayList<>();

        @LeaderOnly("books")
        public void book(int cents) {
            booked.add(cents);
        }

        List<Integer> booked() {
            return booked;
        }
    }

    @Import(Books.class)
    static class Billing {

        private final Books books;

        Billing(Books books) {
            this.books = books;
        }

        @CausalListener(topic = Town.TOPIC, name = "billing")
        public void on(Integer cents) {
            books.book(cents);
        }
    }
}
