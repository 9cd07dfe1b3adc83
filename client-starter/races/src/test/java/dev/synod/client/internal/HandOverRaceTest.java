package dev.synod.client.internal;

import static dev.synod.client.internal.Race.together;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.internal.call.WorkResult;
import dev.synod.spring.internal.leader.ElectionParticipation;
import dev.synod.spring.internal.leader.ElectionRegistry;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** The leader leaves while its {@code @LeaderOnly} methods are called. Its successor waits for the calls that ran. */
class HandOverRaceTest {

    @Test
    void aShutdownHandsOverAfterTheCalls() {
        Schedules.explore(40, () -> callsMeet((registry, keeper) -> {
            registry.end(Duration.ofMinutes(1));
            keeper.closeAfterWork(() -> false);
        }));
    }

    @Test
    void aShutdownWithoutPatienceDoesTheSame() {
        Schedules.explore(40, () -> callsMeet((registry, keeper) -> {
            registry.end(Duration.ZERO);
            keeper.close();
        }));
    }

    @Test
    void aClosedSessionDoesTheSame() {
        Schedules.explore(40, () -> callsMeet((registry, keeper) -> keeper.close()));
    }

    private static void callsMeet(BiConsumer<ElectionRegistry, SessionKeeper> leaving) {
        try (var race = new Race()) {
            var first = race.start("a");
            var registry = standing(first);
            var leader = registry.of("inbox");
            var successor = standing(race.start("b")).of("inbox");
            assertThat(leader.leadership()).isPresent();

            var all = CompletableFuture.runAsync(
                    () -> together(
                            () -> call(leader, successor),
                            () -> call(leader, successor),
                            () -> leaving.accept(registry, first.keeper())),
                    Race.THREADS);

            race.eventually("the shutdown has ended", all::isDone);
            race.eventually("the successor leads", () -> successor.leadership().isPresent());
            assertThat(leader.leadership()).isEmpty();
        }
    }

    private static ElectionRegistry standing(Race.Instance instance) {
        var elections = instance.elections();
        var registry = new ElectionRegistry(() -> elections);
        registry.start(instance.clock(), Duration.ofSeconds(10));
        registry.of("inbox");
        registry.begin();
        Race.rest();
        return registry;
    }

    /** Stays in the method until no other thread can run, so that a hand-over that does not wait is through. */
    private static void call(ElectionParticipation leader, ElectionParticipation successor) {
        leader.enter(new Object[0]).ifPresent(lead -> {
            Race.rest();
            assertThat(successor.leadership()).as("the successor's lead, during a call at the leader").isEmpty();
            leader.leave(lead, WorkResult.DONE);
        });
    }
}
