package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.ProblemType;
import dev.synod.api.Session;
import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.HeldLock;
import dev.synod.client.LeaseLostException;
import dev.synod.client.LockOptions;
import dev.synod.client.SessionSettings;
import dev.synod.client.SynodException;
import dev.synod.client.SynodSession;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Is a hold always one of the session that lives now, and is none left that nobody knows of? */
class SessionLocksTest {

    private final HandTimers timers = new HandTimers();
    private final ScriptedClient client = new ScriptedClient();
    private final SessionKeeper keeper = new SessionKeeper(
            client, timers, timers, SessionSettings.of("p", Duration.ofSeconds(10)));
    private final SessionLocks locks = new SessionLocks(client, keeper, timers, timers);

    @BeforeEach
    void start() {
        keeper.start();
        timers.run();
        client.asked.clear();
    }

    @Test
    void aHoldHasItsTokenAndIsReleasedOnce() {
        client.holds.add(() -> ScriptedClient.held("s1", 42));

        var held = locks.acquire("ledger", Duration.ofSeconds(5));
        assertThat(held.fencingToken()).isEqualTo(42);
        assertThat(held.isValid()).isTrue();
        held.close();
        held.close();

        assertThat(held.isValid()).isFalse();
        assertThatThrownBy(held::requireValid).isInstanceOf(LeaseLostException.class);
        assertThat(client.asked).containsExactly("acquire in s1 waiting 5s", "release ledger");
    }

    @Test
    void aWaitMayBeEndless() {
        client.holds.add(() -> ScriptedClient.held("s1", 42));

        var held = locks.acquire("ledger", ChronoUnit.FOREVER.getDuration());
        held.close();
        client.holds.add(() -> ScriptedClient.held("s1", 43));
        locks.acquire("ledger", Duration.ofMillis(Long.MAX_VALUE));

        assertThat(client.asked)
                .containsExactly(
                        "acquire in s1 waiting 30s queued", "release ledger", "acquire in s1 waiting 30s queued");
    }

    @Test
    void aHoldIsAskedForWithItsOptions() {
        for (int i = 0; i < 3; i++) {
            client.holds.add(() -> ScriptedClient.held("s1", 42));
        }

        locks.tryAcquire("a", LockOptions.shared(), Duration.ZERO);
        locks.tryAcquire("b", LockOptions.permits(3).withLockDelay(Duration.ofSeconds(5)), Duration.ZERO);
        locks.tryAcquire("c", LockOptions.EXCLUSIVE, Duration.ZERO);

        assertThat(client.asked)
                .containsExactly(
                        "acquire in s1 waiting 0s as shared",
                        "acquire in s1 waiting 0s as permit of 3 delayed by 5s",
                        "acquire in s1 waiting 0s");
    }

    /** The place in the queue has the number in use, so the later requests need it too. */
    @Test
    void whoWaitsWithTheNumberOfPermitsInUseKeepsIt() {
        client.holds.add(() -> {
            throw ScriptedClient.usedWith(3);
        });
        client.holds.add(() -> {
            timers.advance(Duration.ofSeconds(60));
            return ScriptedClient.waiting("s1");
        });
        client.holds.add(() -> ScriptedClient.held("s1", 42));

        assertThat(locks.tryAcquire("ledger", LockOptions.permits(5), Duration.ofSeconds(90)))
                .isPresent();

        assertThat(client.asked)
                .containsExactly(
                        "acquire in s1 waiting 30s queued as permit of 5",
                        "acquire in s1 waiting 30s queued as permit of 3",
                        "acquire in s1 waiting 30s as permit of 3");
    }

    /** It uses the lock exclusively, for example. */
    @Test
    void aConflictThatNamesNoPermitsReachesTheCaller() {
        client.holds.add(() -> {
            throw ScriptedClient.refused(ProblemType.HOLD_CONFLICT);
        });

        assertThatThrownBy(() -> locks.tryAcquire("ledger", LockOptions.permits(5), Duration.ZERO))
                .isInstanceOf(SynodException.Refused.class);
        assertThat(client.asked).hasSize(1);
    }

    @Test
    void oneThatIsNotFreeInTimeIsAbsent() {
        client.holds.add(() -> {
            timers.jump(Duration.ofMillis(5));
            throw ScriptedClient.refused(ProblemType.LOCK_UNAVAILABLE);
        });

        assertThat(locks.tryAcquire("ledger", Duration.ofMillis(5))).isEmpty();
        timers.run();
        assertThat(client.asked).containsExactly("acquire in s1 waiting 5ms");
    }

    /** The session may end while its request waits. */
    @Test
    void aGrantThatComesAfterTheSessionsEndIsNotReturned() {
        client.holds.add(() -> {
            timers.jump(Duration.ofSeconds(11));
            timers.advance(Duration.ofMillis(1));
            return ScriptedClient.held("s1", 42);
        });
        client.holds.add(() -> ScriptedClient.held("s2", 77));

        var held = locks.acquire("ledger", Duration.ofSeconds(30));

        assertThat(held.fencingToken()).isEqualTo(77);
        assertThat(held.isValid()).isTrue();
        timers.run();
        assertThat(client.asked).contains("release ledger");
    }

    @Test
    void anAcquisitionWithoutAnAnswerIsReleasedBehindItsCallersBack() {
        client.holds.add(() -> {
            throw new SynodException.UnknownOutcome("lost");
        });

        assertThatThrownBy(() -> locks.tryAcquire("ledger", Duration.ZERO))
                .isInstanceOf(SynodException.UnknownOutcome.class);
        timers.run();

        assertThat(client.asked).containsExactly("acquire in s1 waiting 0s", "release ledger");
    }

    /** A paused node carries out the first request after another node has refused the second. */
    @Test
    void aGrantThatComesAfterTheRefusalIsReleasedAfterTheNextKeepAlive() {
        client.holds.add(() -> {
            throw ScriptedClient.refused(ProblemType.LOCK_UNAVAILABLE);
        });
        assertThat(locks.tryAcquire("ledger", Duration.ZERO)).isEmpty();
        client.held.addAll(client.wanted);

        timers.advance(Duration.ofSeconds(4));

        assertThat(client.held).isEmpty();
        assertThat(client.asked).as("it may be a hold of several locks").contains("release several");
    }

    /** Otherwise a long session would remember every hold that it ever had. */
    @Test
    void aHoldThatWasReleasedOrBrokenIsNoLongerInUse() {
        client.holds.add(() -> ScriptedClient.held("s1", 42));
        client.holds.add(() -> ScriptedClient.held("s1", 43));
        locks.acquire("ledger", Duration.ZERO).close();
        locks.acquire("till", Duration.ZERO);
        client.held.clear();
        timers.advance(Duration.ofSeconds(4));

        client.held.addAll(client.wanted);
        timers.advance(Duration.ofSeconds(4));

        assertThat(client.held).isEmpty();
    }

    @Test
    void aGrantThatComesAfterItsReleaseIsReleasedAgain() {
        client.holds.add(() -> {
            throw new SynodException.UnknownOutcome("lost");
        });
        assertThatThrownBy(() -> locks.tryAcquire("ledger", Duration.ZERO)).isInstanceOf(SynodException.class);
        timers.advance(Duration.ofSeconds(2));
        client.held.addAll(client.wanted);

        timers.advance(Duration.ofSeconds(2));

        assertThat(client.held).isEmpty();
    }

    /** As after an interruption: the request is still on its way. The first keep-alive is due after 3.3 s. */
    @ParameterizedTest
    @CsvSource({"0, 100", "500, 500"})
    void aGrantThatItsReleaseHasOvertakenIsReleasedSoon(long grantedAfter, long releasedWithin) {
        client.holds.add(() -> {
            throw new SynodException.UnknownOutcome("interrupted");
        });
        assertThatThrownBy(() -> locks.tryAcquire("ledger", Duration.ZERO)).isInstanceOf(SynodException.class);
        timers.advance(Duration.ofMillis(grantedAfter));
        client.held.addAll(client.wanted);

        timers.advance(Duration.ofMillis(releasedWithin));

        assertThat(client.held).isEmpty();
    }

    /** The release would be forbidden too, and be repeated until the session ends. */
    @Test
    void aLongWaitThatIsForbiddenIsNotReleased() {
        client.holds.add(() -> {
            throw ScriptedClient.refused(ProblemType.FORBIDDEN);
        });
        assertThatThrownBy(() -> locks.tryAcquire("ledger", Duration.ofMinutes(5)))
                .isInstanceOf(SynodException.Refused.class);

        timers.advance(Duration.ofSeconds(2));

        assertThat(client.asked).noneMatch(request -> request.startsWith("release"));
    }

    @Test
    void aKeepAliveReleasesNoHoldThatIsHeldOrAskedForOrAnothersInThisSession() {
        client.held.add(new Session.HeldLock("till", "named-by-the-application"));
        client.holds.add(() -> {
            client.held.addAll(client.wanted); // granted, but the answer is late
            timers.advance(Duration.ofSeconds(4));
            return ScriptedClient.held("s1", 42);
        });

        var held = locks.acquire("ledger", Duration.ofSeconds(30));
        timers.advance(Duration.ofSeconds(8));

        assertThat(held.isValid()).isTrue();
        assertThat(client.asked).containsExactly("acquire in s1 waiting 30s");
    }

    /** A late duplicate of the request has hung up, and so has taken the hold out of the queue. */
    @Test
    void whoseHoldWasTakenOutOfTheQueueGoesOnWaitingWithANewOne() {
        client.holds.add(() -> {
            timers.advance(Duration.ofSeconds(2));
            throw ScriptedClient.refused(ProblemType.HOLD_RELEASED);
        });
        client.holds.add(() -> ScriptedClient.held("s1", 42));

        assertThat(locks.tryAcquire("ledger", Duration.ofSeconds(5))).isPresent();

        assertThat(client.asked).containsExactly("acquire in s1 waiting 5s", "acquire in s1 waiting 3s");
        assertThat(client.wanted).doesNotHaveDuplicates();
    }

    @Test
    void aLongWaitKeepsItsPlaceOverSeveralRequests() {
        client.holds.add(() -> {
            timers.advance(Duration.ofSeconds(60));
            return ScriptedClient.waiting("s1");
        });
        client.holds.add(() -> ScriptedClient.held("s1", 42));

        assertThat(locks.tryAcquire("ledger", Duration.ofSeconds(90))).isPresent();

        assertThat(client.asked)
                .containsExactly("acquire in s1 waiting 30s queued", "acquire in s1 waiting 30s");
    }

    /** A node that has no room for one more wait answers at once, and each request is a decree. */
    @Test
    void aLongWaitAsksAtMostOnceASecond() {
        client.holds.addAll(List.of(() -> ScriptedClient.waiting("s1"), () -> ScriptedClient.held("s1", 42)));
        long begin = timers.nanos();

        assertThat(locks.tryAcquire("ledger", Duration.ofSeconds(90))).isPresent();
        assertThat(Duration.ofNanos(timers.nanos() - begin)).hasSeconds(1);
    }

    @Test
    void aLongWaitGoesOnWithItsHoldAfterARequestWithoutAnAnswer() {
        client.holds.add(() -> {
            timers.advance(Duration.ofSeconds(70));
            throw new SynodException.UnknownOutcome("a proxy answered 504");
        });
        client.holds.add(() -> ScriptedClient.held("s1", 42));

        assertThat(locks.tryAcquire("ledger", Duration.ofSeconds(90))).isPresent();

        assertThat(client.asked).containsExactly("acquire in s1 waiting 30s queued", "acquire in s1 waiting 20s");
        assertThat(client.wanted.stream().distinct()).hasSize(1);
    }

    /** Otherwise it would be granted the lock later, and nobody would know. */
    @Test
    void whoseWaitEndsInAnErrorLeavesTheQueue() {
        client.holds.add(() -> ScriptedClient.waiting("s1"));
        client.holds.add(() -> {
            throw ScriptedClient.refused(ProblemType.TOO_MANY_REQUESTS);
        });

        assertThatThrownBy(() -> locks.tryAcquire("ledger", Duration.ofSeconds(90)))
                .isInstanceOf(SynodException.Refused.class);
        timers.run();

        assertThat(client.asked).last().isEqualTo("release ledger");
    }

    @Test
    void whoReleasesAtTheSecondAttemptSaysWhatItKnewAtTheFirst() {
        var known = CausalContext.parse("lamport=3;web-1@9=2");
        var said = new ArrayList<CausalContext>();
        client.holds.add(() -> ScriptedClient.held("s1", 42));
        client.releases.add(() -> {
            throw new SynodException.Unavailable("nobody");
        });
        client.releases.add(() -> said.add(CausalContextHolder.current()));

        var held = locks.acquire("ledger", Duration.ZERO);
        CausalContextHolder.with(known, () -> {
            held.close();
            return known;
        });
        timers.advance(Duration.ofSeconds(1));

        assertThat(said).containsExactly(known);
    }

    @Test
    void aReleaseThatNobodyHearsIsTriedAgain() {
        client.holds.add(() -> ScriptedClient.held("s1", 42));
        client.releases.add(() -> {
            throw new SynodException.Unavailable("nobody");
        });
        var held = locks.acquire("ledger", Duration.ZERO);

        held.close();
        timers.advance(Duration.ofSeconds(1));

        assertThat(client.asked).containsExactly("acquire in s1 waiting 0s", "release ledger", "release ledger");
    }

    @ParameterizedTest
    @EnumSource(value = ProblemType.class, names = {
        "SESSION_EXPIRED", "NO_SUCH_SESSION", "NO_SUCH_HOLD", "HOLD_RELEASED"
    })
    void aReleaseEndsWhenSynodSaysThatNothingIsHeld(ProblemType type) {
        client.holds.add(() -> ScriptedClient.held("s1", 42));
        client.releases.add(() -> {
            throw ScriptedClient.refused(type);
        });

        locks.acquire("ledger", Duration.ZERO).close();
        timers.advance(Duration.ofMinutes(1));

        assertThat(client.asked).containsExactly("acquire in s1 waiting 0s", "release ledger");
    }

    /** For example while the process's token is being replaced. */
    @ParameterizedTest
    @EnumSource(value = ProblemType.class, mode = EnumSource.Mode.EXCLUDE, names = {
        "SESSION_EXPIRED", "NO_SUCH_SESSION", "NO_SUCH_HOLD", "HOLD_RELEASED", "NO_SUCH_CANDIDATE", "NO_SUCH_RUN",
        "ALREADY_CLAIMED", "STALE_FENCING_TOKEN"
    })
    void aReleaseThatIsRefusedForAnotherReasonIsTriedAgainLessAndLessOften(ProblemType type) {
        client.holds.add(() -> ScriptedClient.held("s1", 42));
        for (int i = 0; i < 5; i++) {
            client.releases.add(() -> {
                throw ScriptedClient.refused(type);
            });
        }

        locks.acquire("ledger", Duration.ZERO).close();
        timers.advance(Duration.ofSeconds(4));
        assertThat(client.asked.stream().filter("release ledger"::equals)).hasSize(4);
        timers.advance(Duration.ofMinutes(5));

        assertThat(client.asked.stream().filter("release ledger"::equals)).hasSize(6);
    }

    @Test
    void whatAnOperatorBreaksIsLostWithTheNextKeepAliveAndNothingElseIs() {
        client.holds.add(() -> ScriptedClient.held("s1", 42));
        client.holds.add(() -> ScriptedClient.held("s1", 43));
        var broken = locks.acquire("ledger", Duration.ZERO);
        var other = locks.acquire("till", Duration.ZERO);
        var lost = new ArrayList<Long>();
        broken.onLost(() -> lost.add(broken.fencingToken()));

        client.held.removeIf(it -> it.lock().equals("ledger"));
        timers.advance(Duration.ofSeconds(4));

        assertThat(lost).containsExactly(42L);
        assertThat(broken.isValid()).isFalse();
        assertThat(other.isValid()).isTrue();
    }

    @Test
    void theEndOfTheSessionIsTheLossOfTheHold() {
        client.holds.add(() -> ScriptedClient.held("s1", 42));
        var held = locks.acquire("ledger", Duration.ZERO);
        var lost = new ArrayList<Long>();
        held.onLost(() -> lost.add(held.fencingToken()));
        client.isSilent = true;

        timers.advance(Duration.ofSeconds(10));
        held.close();

        assertThat(lost).containsExactly(42L);
        assertThat(client.asked).doesNotContain("release ledger");
    }

    /** A close counts as a release. The next holder would begin while the work here goes on. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostSessionWithALockDelayIsLeftToExpire(boolean holderWakesFirst) {
        var held = acquireWithDelay();

        timers.jump(Duration.ofMillis(9_600));
        if (holderWakesFirst) {
            held.close();
        }
        timers.advance(Duration.ofSeconds(1));

        assertThat(client.asked).contains("open s2").doesNotContain("close s1", "release a");
    }

    private HeldLock acquireWithDelay() {
        client.holds.add(() -> ScriptedClient.held("s1", 42));
        var options = LockOptions.EXCLUSIVE.withLockDelay(Duration.ofSeconds(30));
        return locks.tryAcquire("a", options, Duration.ZERO).orElseThrow();
    }

    @Test
    void aWaitThatEndsWithTheSessionDoesNotSayThatTheLockIsTaken() {
        client.holds.add(() -> {
            client.isSilent = true;
            timers.jump(Duration.ofSeconds(11));
            return ScriptedClient.held("s1", 42);
        });

        assertThatThrownBy(() -> locks.tryAcquire("ledger", Duration.ofSeconds(5)))
                .isInstanceOf(SynodException.Unavailable.class);
    }

    @Test
    void aShutdownLetsTheSessionExpireIfALockWithADelayIsStillHeld() {
        var held = acquireWithDelay();

        keeper.close();
        timers.run();

        assertThat(held.isValid()).isFalse();
        assertThat(client.asked).doesNotContain("close s1", "release a");
    }

    @Test
    void aKeepAliveThatIsAnsweredTooLateReleasesNoLockWithADelay() {
        acquireWithDelay();
        client.keepAlives.add(() -> {
            timers.jump(Duration.ofSeconds(7));
            timers.blockFor(Duration.ofSeconds(1));
            return client.keepAlive("s1");
        });

        timers.advance(Duration.ofSeconds(11));

        assertThat(client.asked).contains("open s2").doesNotContain("release a", "close s1");
    }

    @Test
    void aLockOutlastsAKeepAliveThatHangsForLongerThanTheTtl() {
        var held = acquireWithDelay();
        client.keepAlives.add(() -> {
            timers.blockFor(Duration.ofSeconds(25));
            throw new SynodException.UnknownOutcome("no answer in time");
        });

        timers.advance(Duration.ofSeconds(40));

        assertThat(keeper.tenures()).extracting(SynodSession.Tenure::lease).containsExactly(held);
    }
}
