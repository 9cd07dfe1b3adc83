package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.SynodException;
import dev.synod.client.SynodSession;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * An application that stops and starts again in its JVM: as Spring pauses a test's while another's runs, and as a
 * checkpoint of the JVM has it.
 */
@SynodTest
@SpringBootTest(
        classes = Shop.Application.class,
        properties = {"spring.datasource.generate-unique-name=true", "synod.client.drain-timeout=100ms"})
@Timeout(60)
class RestartedShopTest {

    @Autowired
    private Shop shop;

    @Autowired
    private SynodSession session;

    @Autowired
    private ConfigurableApplicationContext context;

    @Test
    void whoWasPausedLeadsAndLocksAgain(SynodControl synod) {
        restarted(synod, context::pause, context::restart);
    }

    @Test
    void whoWasStoppedLeadsAndLocksAgain(SynodControl synod) {
        restarted(synod, context::stop, context::start);
    }

    /** Otherwise the stop waits in real time for threads that stand still. */
    @Test
    void whomATestLeftPausedGivesEverythingBackWhenSpringStopsIt(SynodControl synod) {
        assertThat(shop.report()).isEqualTo("reported");
        synod.pause();

        context.pause();

        try {
            assertThat(synod.client().election("reports", 0, Duration.ZERO).candidates()).isEmpty();
        } finally {
            synod.resume();
            context.restart();
        }
    }

    /** Otherwise the start waits forever for a session, since nothing advances the time. */
    @Test
    void whomATestLeftCutOffStartsAgainWhenSpringRestartsIt(SynodControl synod) {
        synod.cutOff();

        context.pause();
        context.restart();

        assertThat(session.state()).isEqualTo(SynodSession.State.SAFE);
        assertThat(shop.report()).isEqualTo("reported");
    }

    /** What a process had begun when it died does not wait for the next firing. */
    @Test
    void whatWasLeftBehindWhileNobodyRanIsDoneAfterTheStart(SynodControl synod) {
        context.stop();
        var firing = synod.clock().instant().truncatedTo(ChronoUnit.MINUTES).minusSeconds(30);
        synod.otherRuns("bills", firing).close();
        shop.billed().clear();

        context.start();
        synod.advance(Duration.ofMillis(1));

        assertThat(shop.billed()).hasSize(1);
    }

    /** A process that waits for a lock does not begin its work after SIGTERM. */
    @Test
    void whoWaitsForALockWhenItsProcessStopsNeverGetsIt(SynodControl synod) throws Exception {
        var theirs = synod.otherTakesLock("ledger");
        int others = synod.waiting();
        var waiting = Bridged.begin(() -> shop.pay(null));
        Bridged.await(() -> synod.waiting() > others);

        context.stop();

        assertThatThrownBy(() -> waiting.task().get(20, TimeUnit.SECONDS))
                .hasCauseInstanceOf(SynodException.Unavailable.class);
        theirs.close();
        synod.otherTakesLock("ledger").close();
        context.start();
    }

    private void restarted(SynodControl synod, Runnable stop, Runnable start) {
        assertThat(shop.report()).isEqualTo("reported");
        var before = shop.pay(null);

        stop.run();
        assertThat(shop.report()).isNull();
        assertThat(session.session()).isEmpty();
        synod.otherLeads("reports").close();
        start.run();
        synod.advance(Duration.ofSeconds(1));

        assertThat(shop.report()).isEqualTo("reported");
        assertThat(shop.pay(null)).isGreaterThan(before);
        synod.advance(Duration.ofMinutes(1));
        assertThat(session.state()).isEqualTo(SynodSession.State.SAFE);
    }
}
