package dev.synod.test;

import static dev.synod.spring.adapter.SynodLockProvider.Lifetime.OF_THE_SESSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.spring.adapter.SynodLockProvider;
import dev.synod.spring.aop.CurrentLease;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockExtender;
import net.javacrumbs.shedlock.core.LockingTaskExecutor.TaskResult;
import net.javacrumbs.shedlock.core.LockingTaskExecutor.TaskWithResult;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.KeepAliveLockProvider;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.ReflectionUtils;

/** ShedLock's locks, held by a cluster. */
@SynodTest
@Timeout(60)
@ExtendWith(OutputCaptureExtension.class)
class ShedLockTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration HALF_A_DAY = Duration.ofHours(12);
    private static final String NAME = "shedlock.cleanup";

    private final SynodControl synod;
    private final Bridged process;
    private final SynodLockProvider provider;

    ShedLockTest(SynodControl synod) {
        this.synod = synod;
        process = Bridged.begin(synod);
        provider = new SynodLockProvider(process.locks(), synod.timers(), synod.executor(), "shedlock.");
    }

    private static LockConfiguration cleanup(Duration atMost, Duration atLeast) {
        return new LockConfiguration(Instant.now(), "cleanup", atMost, atLeast);
    }

    private SimpleLock locked(Duration atMost, Duration atLeast) {
        return provider.lock(cleanup(atMost, atLeast)).orElseThrow();
    }

    private <T> TaskResult<T> run(Duration atMost, TaskWithResult<T> work) throws Exception {
        try {
            return new DefaultLockingTaskExecutor(provider).executeWithLock(work, cleanup(atMost, Duration.ZERO));
        } catch (Exception e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aTaskRunsInOneProcessAtATime() throws Exception {
        try (var theirs = synod.otherTakesLock(NAME)) {
            assertThat(theirs.fencingToken()).isPositive();
            assertThat(run(HALF_A_DAY, () -> "ran").wasExecuted()).isFalse();
        }

        assertThat(run(HALF_A_DAY, () -> process.isFree(NAME)).getResult()).isFalse();
        assertThat(process.isFree(NAME)).isTrue();
    }

    /** ShedLock has a lock of its own not re-entered, and so has this. */
    @Test
    void theSameProcessDoesNotGetItTwice() {
        var lock = locked(HALF_A_DAY, Duration.ZERO);

        assertThat(provider.lock(cleanup(HALF_A_DAY, Duration.ZERO))).isEmpty();

        lock.unlock();
        assertThatThrownBy(lock::unlock).isInstanceOf(IllegalStateException.class);
        assertThat(process.isFree(NAME)).isTrue();
    }

    @Test
    void ifThatIsChosenAProcessThatDiesKeepsItNoLongerThanItsSession() {
        var ofSession =
                new SynodLockProvider(process.locks(), synod.timers(), synod.executor(), "shedlock.", OF_THE_SESSION);
        assertThat(ofSession.lock(cleanup(HALF_A_DAY, HALF_A_DAY))).isPresent();

        synod.cutOff();
        synod.advance(Bridged.TTL.plus(SECOND));

        assertThat(process.isFree(NAME)).isTrue();
    }

    @Test
    void aProcessThatDiesKeepsItUntilAtMost() {
        locked(Bridged.MINUTE, Duration.ZERO);

        synod.cutOff();
        synod.advance(Bridged.MINUTE.minus(SECOND));
        assertThat(process.isFree(NAME)).isFalse();
        synod.advance(SECOND);

        assertThat(process.isFree(NAME)).isTrue();
    }

    @Test
    void aTaskKeepsItWhenItsSessionExpiresAndCanStillExtendAndUnlockIt() {
        var lock = locked(Bridged.MINUTE, Duration.ZERO);
        var lease = CurrentLease.current().orElseThrow();

        synod.expireSession();
        var extended = lock.extend(HALF_A_DAY, Duration.ZERO).orElseThrow();
        synod.advance(Bridged.MINUTE);

        assertThat(process.isFree(NAME)).isFalse();
        assertThat(lease.isValid()).isTrue();
        extended.unlock();
        assertThat(process.isFree(NAME)).isTrue();
    }

    @Test
    void atLeastOutlastsTheProcess() {
        locked(HALF_A_DAY, Bridged.MINUTE).unlock();

        synod.cutOff();
        synod.advance(Bridged.MINUTE.minus(SECOND));
        assertThat(process.isFree(NAME)).isFalse();
        synod.advance(SECOND);

        assertThat(process.isFree(NAME)).isTrue();
    }

    @Test
    void anUnlockWhileSynodIsAwayIsMadeUpAndAShutdownWaitsForIt() {
        var lock = locked(HALF_A_DAY, Duration.ZERO);
        synod.cutOff();

        lock.unlock();
        synod.advance(Bridged.TTL.plus(Bridged.TTL));
        assertThat(provider.held()).isEqualTo(1);
        synod.reconnect();
        synod.advance(Bridged.MINUTE);

        assertThat(process.isFree(NAME)).isTrue();
        assertThat(provider.held()).isZero();
    }

    /** A KeepAliveLockProvider gives up after its first extension that fails. */
    @Test
    void anExtensionWaitsUntilSynodIsBack() throws Exception {
        var lock = locked(Bridged.MINUTE, Duration.ZERO);
        synod.cutOff();
        synod.timers().after(Bridged.TTL.plus(Bridged.TTL), synod::reconnect);

        var extended = synod.passing(Bridged.MINUTE, () -> lock.extend(HALF_A_DAY, Duration.ZERO));
        synod.advance(Bridged.MINUTE);

        assertThat(process.isFree(NAME)).isFalse();
        extended.orElseThrow().unlock();
    }

    @Test
    void anExtensionFailsIfSynodIsAwayUntilTheLockIsOver() throws Exception {
        var lock = locked(SECOND.multipliedBy(5), Duration.ZERO);
        synod.cutOff();

        assertThat(synod.passing(Bridged.MINUTE, () -> lock.extend(HALF_A_DAY, Duration.ZERO))).isEmpty();
        lock.unlock();
    }

    @Test
    void aRequestWhoseAnswerIsLostIsTakenBack() {
        var isLost = new AtomicBoolean();
        InvocationHandler losing = (proxy, method, arguments) -> {
            var answer = ReflectionUtils.invokeMethod(method, synod.client(), arguments);
            if (method.getName().equals("acquire") && !isLost.getAndSet(true)) {
                synod.cutOff();
                throw new SynodException.UnknownOutcome("no answer");
            }
            return answer;
        };
        var client = (SynodClient)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {SynodClient.class}, losing);
        var unlucky = new SynodLockProvider(
                Bridged.begin(synod, client).locks(), synod.timers(), synod.executor(), "shedlock.");

        assertThatThrownBy(() -> unlucky.lock(cleanup(HALF_A_DAY, HALF_A_DAY)))
                .isInstanceOf(SynodException.UnknownOutcome.class);
        synod.advance(Bridged.TTL.plus(Bridged.TTL));
        assertThat(process.isFree(NAME)).isFalse();
        synod.reconnect();
        synod.advance(Bridged.MINUTE);

        assertThat(process.isFree(NAME)).isTrue();
    }

    @Test
    void aTaskLearnsThatItsLockWasTakenAway() {
        var lock = locked(HALF_A_DAY, HALF_A_DAY);
        var lease = CurrentLease.current().orElseThrow();

        takeAway();
        synod.advance(SECOND.multipliedBy(3));

        assertThat(lease.isValid()).isFalse();
        lock.unlock();
        assertThat(process.isFree(NAME)).isTrue();
    }

    /** As an operator does, who finds the hold in the cluster's events. */
    private void takeAway() {
        var granted = synod.client().events("synod.locks", 0, Duration.ZERO).getLast();
        var hold = (Map<?, ?>) Objects.requireNonNull(granted.data());
        synod.client().release(NAME, String.valueOf(hold.get("hold")));
    }

    /** An exception would make the scheduler log a trace at each firing. */
    @Test
    void withoutSynodTasksAreSkippedWithOneWarning(CapturedOutput output) throws Exception {
        synod.cutOff();
        synod.advance(Bridged.TTL.plus(SECOND));

        assertThat(run(HALF_A_DAY, () -> "ran").wasExecuted()).isFalse();
        assertThat(run(HALF_A_DAY, () -> "ran").wasExecuted()).isFalse();
        assertThat(output).containsOnlyOnce("cleanup is skipped").doesNotContain("within 0 ms");

        synod.reconnect();
        synod.advance(Bridged.TTL);

        assertThat(run(HALF_A_DAY, () -> "ran").wasExecuted()).isTrue();
        assertThat(output).containsOnlyOnce("skipped runs: 2");
    }

    @Test
    void aTaskThatTakesLongerThanAtMostHasLostItAndThatIsSaid(CapturedOutput output) throws Exception {
        var result = run(SECOND.multipliedBy(5), () -> {
            synod.advance(SECOND.multipliedBy(4));
            boolean wasFree = process.isFree(NAME);
            synod.advance(SECOND);
            return !wasFree && process.isFree(NAME);
        });

        assertThat(result.getResult()).isTrue();
        assertThat(output).contains("shedlock.cleanup").contains("lockAtMostFor");
    }

    @Test
    void aTaskThatEndsInTimeHasNothingSaid(CapturedOutput output) throws Exception {
        run(SECOND.multipliedBy(5), () -> true);

        assertThat(output).doesNotContain("lockAtMostFor");
    }

    @Test
    void aTaskMayExtendIt() throws Exception {
        var result = run(SECOND.multipliedBy(5), () -> {
            synod.advance(SECOND.multipliedBy(4));
            LockExtender.extendActiveLock(SECOND.multipliedBy(5), Duration.ZERO);
            synod.advance(SECOND.multipliedBy(4));
            return process.isFree(NAME);
        });

        assertThat(result.getResult()).isFalse();
        assertThat(process.isFree(NAME)).isTrue();
    }

    @Test
    void whatIsLostCannotBeExtended() {
        var lock = locked(SECOND, Duration.ZERO);
        synod.advance(SECOND);

        assertThat(lock.extend(SECOND, Duration.ZERO)).isEmpty();
        lock.unlock();
    }

    /** Otherwise a short task would run at each instance, one after the other, if their clocks differ. */
    @Test
    void aShortTaskKeepsItForAtLeastAsLongAsIsSaid() {
        locked(HALF_A_DAY, SECOND.multipliedBy(30)).unlock();

        synod.advance(SECOND.multipliedBy(29));
        assertThat(process.isFree(NAME)).isFalse();
        synod.advance(SECOND);

        assertThat(process.isFree(NAME)).isTrue();
    }

    @Test
    void anExtensionStartsAtLeastAgain() {
        var lock = locked(HALF_A_DAY, SECOND.multipliedBy(30));
        synod.advance(SECOND.multipliedBy(20));

        lock.extend(HALF_A_DAY, SECOND.multipliedBy(30)).orElseThrow().unlock();

        synod.advance(SECOND.multipliedBy(29));
        assertThat(process.isFree(NAME)).isFalse();
        synod.advance(SECOND);
        assertThat(process.isFree(NAME)).isTrue();
    }

    /** The application's wall clock decides nothing. */
    @Test
    void aClockThatIsWrongByYearsChangesNothing() {
        var years = Duration.ofDays(4_000);
        for (var wrong : new Instant[] {Instant.EPOCH, Instant.now().plus(years)}) {
            var lock = provider.lock(new LockConfiguration(wrong, "cleanup", HALF_A_DAY, Duration.ZERO));
            synod.advance(SECOND);
            assertThat(process.isFree(NAME)).isFalse();
            lock.orElseThrow().unlock();
            assertThat(process.isFree(NAME)).isTrue();
        }
    }

    /** Unlocking late must not take away what the next has. */
    @Test
    void whoUnlocksLateLeavesTheNextHolderItsLock() {
        var lock = locked(SECOND, Duration.ZERO);
        synod.advance(SECOND);
        try (var theirs = synod.otherTakesLock(NAME)) {
            assertThatCode(lock::unlock).doesNotThrowAnyException();
            assertThat(process.locks().isCurrent(NAME, theirs.fencingToken())).isTrue();
        }
    }

    @Test
    void aNameThatSynodWouldNotTakeIsALockToo() {
        var configuration = new LockConfiguration(Instant.now(), "clean up / daily", HALF_A_DAY, Duration.ZERO);

        assertThat(provider.lock(configuration)).isPresent();
        assertThat(provider.lock(configuration)).isEmpty();
    }

    @Test
    void bothTimesMayBeEndless() {
        var millennium = Duration.ofDays(365_000);

        locked(millennium, millennium).unlock();
        synod.advance(SECOND);

        assertThat(process.isFree(NAME)).isFalse();
        assertThat(provider.held()).isZero();
    }

    @Test
    void onlyWorkThatGoesOnKeepsAShutdownWaiting() {
        var lock = locked(HALF_A_DAY, HALF_A_DAY);
        assertThat(provider.held()).isEqualTo(1);
        lock = lock.extend(HALF_A_DAY, HALF_A_DAY).orElseThrow();
        assertThat(provider.held()).isEqualTo(1);

        lock.unlock();

        assertThat(provider.held()).isZero();
        assertThat(process.isFree(NAME)).isFalse();
    }

    @Test
    void workThatHasLostItsLockKeepsNoShutdownWaiting() {
        locked(SECOND, Duration.ZERO);

        synod.advance(SECOND);

        assertThat(provider.held()).isZero();
    }

    @Test
    void aLockThatExpiresWithoutAnUnlockIsForgotten() {
        var lock = locked(SECOND, Duration.ZERO);

        synod.advance(SECOND);

        assertThat(provider).extracting("working", InstanceOfAssertFactories.COLLECTION).isEmpty();
        lock.unlock();
    }

    /** Without a lease, its requests would carry no token, and no fence could reject them. */
    @Test
    void aTaskKeepsItsStaleLeaseIfAKeepAliveFails() {
        var before = CurrentLease.current();
        var scheduler = new ScheduledThreadPoolExecutor(1);
        Runnable task = () -> {
            var lease = CurrentLease.current().orElseThrow();
            takeAway();
            synod.advance(SECOND);
            CompletableFuture.runAsync(scheduler.getQueue().element()).join(); // the extension, before it is due
            assertThat(lease.isValid()).isFalse();
            assertThat(CurrentLease.current()).containsSame(lease);
        };

        try {
            new DefaultLockingTaskExecutor(new KeepAliveLockProvider(provider, scheduler))
                    .executeWithLock(task, cleanup(HALF_A_DAY, Duration.ZERO));
        } finally {
            scheduler.shutdownNow();
        }

        assertThat(CurrentLease.current()).isEqualTo(before);
    }

    @Test
    void aTaskKeepsItsStaleLeaseIfItsOwnExtensionFails() throws Exception {
        var before = CurrentLease.current();

        run(SECOND, () -> {
            var lease = CurrentLease.current().orElseThrow();
            synod.advance(SECOND);
            assertThatThrownBy(() -> LockExtender.extendActiveLock(SECOND, Duration.ZERO))
                    .isInstanceOf(LockExtender.LockCanNotBeExtendedException.class);
            assertThat(CurrentLease.current()).containsSame(lease);
            return true;
        });

        assertThat(CurrentLease.current()).isEqualTo(before);
    }
}
