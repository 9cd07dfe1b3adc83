package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.SynodException;
import dev.synod.test.DatabaseFaults.Fault;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Does a stuck listener keep its events and say why, and does it follow an operator while it runs? */
@Timeout(120)
class ListenerOperationsTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** Within this time, an idle listener looks at its cursor. */
    private static final Duration SOON = Duration.ofSeconds(6);

    private static Health health(Town.Instance instance) {
        return Objects.requireNonNull(instance.bean("synodListenersHealthIndicator", HealthIndicator.class).health());
    }

    private static void failsAt(Town.Instance instance, long sequence) {
        instance.meanwhile(event -> {
            if (event.sequence() == sequence) {
                throw new IllegalStateException("the till is empty");
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {Town.DATABASE, Town.CLUSTER})
    void aFailureIsShownUntilAnOperatorSkipsItsEvent(String cursor) {
        try (var town = new Town(cursor)) {
            var one = town.starts("one");
            failsAt(one, 2);
            town.publish(town.session("a"), 4);
            town.advance(MINUTE.multipliedBy(3));

            var error = town.shown("ledger").error().orElseThrow();
            assertThat(error.sequence()).isEqualTo(2);
            assertThat(error.message()).contains("IllegalStateException: the till is empty");
            var meters = one.bean(MeterRegistry.class);
            var lag = meters.get("synod.listener.lag").tag("listener", "ledger").gauge();
            var failures = meters.get("synod.listener.failures").tag("listener", "ledger").gauge();
            assertThat(lag.value()).isEqualTo(3);
            assertThat(failures.value()).isEqualTo(error.attempts()).isGreaterThan(5);
            assertThat(health(one).getStatus().getCode()).isEqualTo("FAILING");
            assertThat(health(one).getDetails().get("ledger")).asString().contains("lag=3", "the till is empty");

            town.moveCursor("ledger", error.sequence());
            town.advance(Duration.ofSeconds(2));

            assertThat(town.booked()).containsExactly(1L, 3L, 4L);
            assertThat(town.shown("ledger").error()).isEmpty();
            assertThat(lag.value() + failures.value()).isZero();
            assertThat(health(one).getStatus().getCode()).isEqualTo("UP");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {Town.DATABASE, Town.CLUSTER})
    void aMoveTakesEffectOnceWhetherTheListenerIsIdleBusyOrStopped(String cursor) {
        try (var town = new Town(cursor)) {
            var session = town.session("a");
            var one = town.starts("one");
            town.publish(session, 3);

            town.rewind("ledger", 2);
            town.advance(SOON);
            assertThat(town.booked()).as("idle").containsExactly(1L, 2L, 3L, 3L);

            one.meanwhile(event -> {
                one.meanwhile(again -> {});
                town.rewind("ledger", 2);
            });
            town.publish(session, 1);
            town.advance(SOON);
            assertThat(town.booked()).as("busy").containsExactly(1L, 2L, 3L, 3L, 4L, 3L, 4L);

            one.close();
            town.rewind("ledger", 3);
            town.starts("two").restart();
            town.advance(MINUTE);
            assertThat(town.bookedBy("two")).as("stopped").containsExactly(4L);
        }
    }

    @Test
    void aMoveWaitsForADatabaseThatIsDown() {
        try (var town = new Town(Town.DATABASE)) {
            var one = town.starts("one");
            town.publish(town.session("a"), 2);
            one.faults().befall(Fault.GONE);

            town.rewind("ledger", 1);
            town.advance(MINUTE);
            assertThat(town.shown("ledger").pending()).isPresent();
            one.faults().befall(Fault.NONE);
            town.advance(MINUTE);

            assertThat(town.booked()).containsExactly(1L, 2L, 2L);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {Town.DATABASE, Town.CLUSTER})
    void aDeletedCursorStopsItsListenerButADeletedTopicDoesNot(String cursor) {
        try (var town = new Town(cursor)) {
            var session = town.session("a");
            var one = town.starts("one");
            town.starts("two");
            town.publish(session, 2);

            town.deleteTopic();
            town.advance(SOON);
            town.publish(session, 1);
            assertThat(town.booked()).containsExactly(1L, 2L, 3L);

            town.deleteCursor("ledger");
            town.advance(SOON);
            town.publish(session, 2);
            one.close();
            town.advance(MINUTE);
            assertThat(town.booked()).containsExactly(1L, 2L, 3L);
            assertThat(town.operator().cursor(Town.TOPIC, "ledger")).isEmpty();

            town.rewind("ledger", 4);
            town.advance(SOON);
            assertThat(town.booked()).containsExactly(1L, 2L, 3L, 5L);
        }
    }

    /** More events than a topic keeps for nobody. The ledger can do without them, and the auditor cannot. */
    @ParameterizedTest
    @ValueSource(strings = {Town.DATABASE, Town.CLUSTER})
    void theTopicKeepsWhatAStoppedListenerHasNotReadAndRefusesWhatItCannotKeep(String cursor) {
        try (var town = new Town(cursor)) {
            var session = town.session("a");
            town.starts("one").close();
            assertThat(town.shown("ledger").holds()).isFalse();

            assertThatThrownBy(() -> {
                        for (int batch = 0; batch < 100; batch++) {
                            town.publish(session, 50, "x".repeat(4_000));
                        }
                    })
                    .isInstanceOf(SynodException.Refused.class)
                    .hasMessageContaining("auditor");
            long stored = town.shown("auditor").lag();
            var two = town.starts("two");
            town.advance(SOON);
            town.publish(session, 1);

            assertThat(two.audited()).isEqualTo(LongStream.rangeClosed(1, stored + 1).boxed().toList());
        }
    }
}
