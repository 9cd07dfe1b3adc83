package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.OpenSessionRequest;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.Events;
import dev.synod.client.SessionSettings;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodSession.State;
import dev.synod.client.internal.SessionElections;
import dev.synod.client.internal.SessionEvents;
import dev.synod.client.internal.SessionKeeper;
import dev.synod.client.internal.SessionLocks;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.aop.framework.ProxyFactory;

/** A process as the starter builds it, and what a test does to it. */
@SynodTest
@Timeout(60)
class SynodControlTest {

    private static final Duration TTL = Duration.ofSeconds(10);

    private final SynodControl synod;
    private final SessionKeeper keeper;
    private final SessionLocks locks;
    private final SessionElections elections;

    SynodControlTest(SynodControl synod) {
        this.synod = synod;
        var client = synod.client();
        keeper = new SessionKeeper(client, synod.timers(), synod.executor(), SessionSettings.of("app", TTL));
        locks = new SessionLocks(client, keeper, synod.timers(), synod.executor());
        elections = new SessionElections(
                client, keeper, synod.timers(), synod.executor(), "app");
    }

    @BeforeEach
    void start() {
        keeper.start();
        synod.advance(Duration.ofSeconds(1));
    }

    @Test
    void aSessionIsKeptHoweverMuchTimePasses() {
        var session = keeper.session();

        synod.advance(Duration.ofMinutes(10));

        assertThat(keeper.state()).isEqualTo(State.SAFE);
        assertThat(keeper.session()).isEqualTo(session).isPresent();
    }

    @Test
    void aLockThatAnotherHasIsNotToBeHadUntilThatGivesItBack() {
        try (var theirs = synod.otherTakesLock("ledger")) {
            assertThat(theirs.fencingToken()).isPositive();
            assertThat(locks.tryAcquire("ledger", Duration.ZERO)).isEmpty();
        }

        assertThat(locks.tryAcquire("ledger", Duration.ZERO)).isPresent();
    }

    @Test
    void anotherKeepsItsLockForLongerThanAnySessionLivesUnheard() {
        var theirs = synod.otherTakesLock("ledger");
        synod.otherRuns("bills", synod.clock().instant()).close();

        synod.advance(Duration.ofHours(25));

        assertThat(synod.client().isCurrent("ledger", theirs.fencingToken())).isTrue();
    }

    @Test
    void anIdleDayPassesWithoutItsKeepAlives() {
        var keepAlives = new AtomicInteger();
        var counting = new ProxyFactory(SynodClient.class, (MethodInterceptor) request -> {
            keepAlives.addAndGet(request.getMethod().getName().equals("keepAlive") ? 1 : 0);
            return request.getMethod().invoke(synod.client(), request.getArguments());
        });
        try (var second = new SessionKeeper(
                (SynodClient) counting.getProxy(), synod.timers(), synod.executor(), SessionSettings.of("two", TTL))) {
            second.start();
            synod.advance(Duration.ofSeconds(1));
            var session = second.session();

            synod.advance(Duration.ofDays(1));

            assertThat(keepAlives.get()).isBetween(1, 100);
            assertThat(synod.client().keepAlive(session.orElseThrow()).id()).isEqualTo(second.session().orElseThrow());
        }
    }

    @Test
    void inIdleHoursWhatHasAnEndEndsAtItsTime() {
        var request = new OpenSessionRequest(Optional.of("silent"), Optional.of("2h"), Optional.empty());
        var silent = synod.client().open(request, "key").id();
        var end = synod.clock().instant().plus(Duration.ofHours(2));
        var held = locks.tryAcquire("ledger", Duration.ZERO).orElseThrow();

        synod.advance(Duration.ofHours(5));

        var last = synod.client().events("synod.sessions", 0, Duration.ZERO).getLast();
        assertThat(last.key()).contains(silent);
        assertThat(last.publishedAt()).isBetween(end, end.plusSeconds(1));
        assertThat(held.isValid()).isTrue();
        assertThat(synod.client().isCurrent("ledger", held.fencingToken())).isTrue();
    }

    @Test
    void aSessionThatIsCutOffInIdleHoursExpiresHereAndInTheCluster() {
        var held = locks.tryAcquire("ledger", Duration.ZERO).orElseThrow();
        var cut = synod.clock().instant().plus(Duration.ofHours(1));
        var lost = new AtomicReference<>(Instant.MIN);
        held.onLost(() -> lost.set(synod.clock().instant()));
        synod.timers().after(Duration.ofHours(1), synod::cutOff);

        synod.advance(Duration.ofMinutes(62));

        assertThat(lost.get()).isBetween(cut, cut.plus(TTL));
        assertThat(synod.otherTakesLock("ledger").fencingToken()).isGreaterThan(held.fencingToken());
    }

    @Test
    void anAssertionThatFailsInPassingFailsTheTestAsItIs() {
        var failure = new AssertionError("not paid");

        assertThatThrownBy(() -> synod.passing(TTL, () -> {
                    throw failure;
                }))
                .isSameAs(failure);
    }

    @Test
    void workThatPassesTimeSharesTheCausalContextOfTheTest() throws Exception {
        var events = new SessionEvents(synod.client(), keeper, synod.timers(), data -> data);
        var order = new Events.Publication("order.placed", Optional.empty(), null);
        events.publish("orders", order);
        var before = CausalContextHolder.current();

        assertThat(synod.passing(TTL, CausalContextHolder::current)).isEqualTo(before);
        var published = synod.passing(TTL, () -> events.publish("orders", order));

        assertThat(CausalContextHolder.current().vector()).isEqualTo(published.stamp().context().vector());
    }

    @Test
    void aLockSurvivesNoTest() {
        assertThat(locks.tryAcquire("ledger", Duration.ZERO)).isPresent();
    }

    @Test
    void whoIsCutOffForLongerThanItsTimeToLiveHasLostItsLock() {
        var held = locks.tryAcquire("ledger", Duration.ZERO).orElseThrow();
        var session = keeper.session();

        synod.expireSession(TTL);

        assertThat(held.isValid()).isFalse();
        assertThat(keeper.state()).isEqualTo(State.SAFE);
        assertThat(keeper.session()).isPresent().isNotEqualTo(session);
        assertThat(locks.isCurrent("ledger", held.fencingToken())).isFalse();
    }

    @Test
    void aPausedProcessLosesItsLockToAnotherAndKnowsItWhenItGoesOn() {
        var held = locks.tryAcquire("ledger", Duration.ZERO).orElseThrow();

        synod.pause();
        synod.advance(TTL.multipliedBy(3));
        try (var theirs = synod.otherTakesLock("ledger")) {
            assertThat(theirs.fencingToken()).isGreaterThan(held.fencingToken());
        }
        synod.resume();

        assertThat(held.isValid()).isFalse();
    }

    @Test
    void theLeadGoesToAnotherAndComesBack() {
        var candidacy = elections.stand("reports");
        synod.advance(Duration.ofSeconds(1));
        var first = candidacy.leadership().orElseThrow();

        try (var theirs = synod.otherLeads("reports")) {
            assertThat(theirs.fencingToken()).isGreaterThan(first.fencingToken());
            synod.advance(Duration.ofSeconds(1));
            assertThat(candidacy.leadership()).isEmpty();
            assertThat(first.isValid()).isFalse();
        }
        synod.advance(Duration.ofSeconds(1));

        assertThat(candidacy.leadership().orElseThrow().fencingToken()).isGreaterThan(first.fencingToken());
    }
}
