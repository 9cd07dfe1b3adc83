package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.HeldLock;
import dev.synod.client.SessionSettings;
import dev.synod.client.SynodException;
import dev.synod.client.internal.SessionKeeper;
import dev.synod.client.internal.SessionLocks;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Very many threads of one process wait for the same lock. */
@SynodTest
@Timeout(120)
class HotLockTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final SynodControl synod;
    private final SessionKeeper keeper;
    private final SessionLocks locks;
    private final SynodControl.Other holder;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final List<Thread> served = new CopyOnWriteArrayList<>();

    HotLockTest(SynodControl synod) {
        this.synod = synod;
        keeper = new SessionKeeper(synod.client(), synod.timers(), synod.executor(), SessionSettings.of("app", MINUTE));
        locks = new SessionLocks(synod.client(), keeper, synod.timers(), synod.executor());
        keeper.start();
        holder = synod.otherTakesLock("hot");
    }

    private List<CompletableFuture<Boolean>> waiters(int count, Duration wait) {
        return waiters("hot", count, wait);
    }

    private List<CompletableFuture<Boolean>> waiters(String name, int count, Duration wait) {
        return IntStream.range(0, count)
                .mapToObj(number -> {
                    var result = CompletableFuture.supplyAsync(() -> use(name, wait), synod.executor());
                    synod.advance(Duration.ZERO);
                    return result;
                })
                .toList();
    }

    private boolean use(String name, Duration wait) {
        threads.add(Thread.currentThread());
        var held = locks.tryAcquire(name, wait);
        held.ifPresent(lock -> served.add(Thread.currentThread()));
        held.ifPresent(HeldLock::close);
        return held.isPresent();
    }

    /** A real cluster postpones such requests until its next heartbeat, but here time stands still. */
    @Test
    void longWaitsJoinTheQueueAtOnce() {
        waiters(3, MINUTE);

        assertThat(synod.waiting()).isEqualTo(3);
    }

    /** A session may have 1,000 holds, including those that wait. */
    @Test
    void theyLeaveRoomForOtherLocksAndAreAllServed() {
        var all = waiters(1_010, MINUTE);

        assertThat(locks.tryAcquire("other", Duration.ZERO)).isPresent();
        holder.close();

        assertThat(all).allMatch(result -> result.getNow(false));
        assertThat(served).as("those in the cluster's queue").startsWith(threads.subList(0, 64).toArray(Thread[]::new));
    }

    @Test
    void manySuchLocksShareThePlacesAndGiveThemBack() {
        var names = IntStream.range(0, 20).mapToObj(number -> "hot-" + number).toList();
        var holders = names.stream().map(synod::otherTakesLock).toList();
        var all = names.stream().flatMap(name -> waiters(name, 52, MINUTE).stream()).toList();

        assertThat(synod.waiting()).isBetween(128, 128 + 2 * names.size());
        assertThat(waiters("free", 3, MINUTE)).allMatch(result -> result.getNow(false));
        holders.getLast().close();
        assertThat(served).as("while the other locks keep their places").hasSize(3 + 52);

        holders.subList(0, 19).forEach(SynodControl.Other::close);
        assertThat(all).allMatch(result -> result.getNow(false));
        waiters(70, MINUTE);
        assertThat(synod.waiting()).isEqualTo(64);
    }

    @Test
    void theOldestThreadOutsideTheQueueGetsAFreePlace() {
        waiters(1, SECOND);
        waiters(70, MINUTE);

        synod.advance(SECOND.multipliedBy(2));
        holder.close();

        assertThat(served).hasSize(70).startsWith(threads.subList(1, 65).toArray(Thread[]::new));
    }

    @Test
    void eachGivesUpInItsOwnTimeAndNoPlaceIsLost() {
        var patient = waiters(64, SECOND.multipliedBy(3));
        var hasty = waiters(70, SECOND);
        waiters(70, MINUTE);

        synod.advance(SECOND.multipliedBy(2));
        assertThat(hasty).allMatch(result -> !result.getNow(true));
        assertThat(patient).noneMatch(CompletableFuture::isDone);

        synod.advance(SECOND.multipliedBy(2));
        assertThat(patient).allMatch(result -> !result.getNow(true));
        assertThat(synod.waiting()).isEqualTo(64);
    }

    @Test
    void anInterruptEndsOnlyTheWaitOfItsThread() {
        var all = waiters(66, MINUTE);

        threads.get(64).interrupt();
        assertThat(all.get(64))
                .failsWithin(MINUTE)
                .withThrowableThat()
                .withCauseInstanceOf(SynodException.Unavailable.class);
        holder.close();

        assertThat(served).hasSize(65);
    }

    @Test
    void allEndWhenTheProcessClosesItsSession() {
        var all = waiters(200, MINUTE);

        keeper.close();
        synod.advance(SECOND);

        assertThat(all).allMatch(CompletableFuture::isCompletedExceptionally);
    }
}
