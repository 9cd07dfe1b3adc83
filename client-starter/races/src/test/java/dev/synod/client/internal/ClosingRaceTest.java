package dev.synod.client.internal;

import static dev.synod.client.internal.Race.together;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.HeldLock;
import dev.synod.client.Locks;
import dev.synod.client.SynodException;
import dev.synod.client.SynodSession;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A process closes its session while its threads and another process hold or wait for one lock. */
class ClosingRaceTest {

    @Test
    void aCloseFreesNoLockUnderWorkAndLeavesNoWaiter() {
        Schedules.explore(60, () -> waitersMeet(SessionKeeper::close));
    }

    @Test
    void aCloseAfterWorkDoesTheSame() {
        Schedules.explore(60, () -> waitersMeet(keeper -> keeper.closeAfterWork(() -> false)));
    }

    private static void waitersMeet(Consumer<SessionKeeper> closing) {
        try (var race = new Race()) {
            var leaving = race.start("a");
            var own = leaving.locks();
            var other = race.start("b").locks();
            var inside = new AtomicInteger();
            var first = own.tryAcquire("ledger", Duration.ZERO).orElseThrow();
            inside.incrementAndGet();

            var all = CompletableFuture.runAsync(
                    () -> together(
                            () -> leave(first, inside),
                            () -> workUnlessClosed(own, inside),
                            () -> workUnlessClosed(own, inside),
                            () -> work(other, inside),
                            () -> closing.accept(leaving.keeper())),
                    Race.THREADS);

            race.eventually("each waiter has had its turn or was refused", all::isDone);
            race.eventually("the session is closed", () -> leaving.keeper().state() == SynodSession.State.CLOSED);
            race.eventually("the lock is free", () -> Race.isFree(other, "ledger"));
        }
    }

    private static void workUnlessClosed(Locks locks, AtomicInteger inside) {
        try {
            work(locks, inside);
        } catch (SynodException.Unavailable refused) {
            assertThat(refused).hasMessageMatching(".*(has closed its session|is shutting down).*");
        }
    }

    private static void work(Locks locks, AtomicInteger inside) {
        var held = locks.tryAcquire("ledger", Duration.ofSeconds(10)).orElseThrow();
        inside.incrementAndGet();
        Race.rest(); // a thread that could get the lock too has got it by then
        leave(held, inside);
    }

    private static void leave(HeldLock held, AtomicInteger inside) {
        assertThat(inside.getAndDecrement()).as("threads at work under the lock").isOne();
        held.closeInBackground();
    }
}
