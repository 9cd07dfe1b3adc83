package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.Elections.Candidacy;
import dev.synod.client.Lease;
import dev.synod.client.SessionSettings;
import dev.synod.client.internal.SessionElections;
import dev.synod.client.internal.SessionKeeper;
import dev.synod.embedded.EmbeddedCluster;
import dev.synod.embedded.EmbeddedSynodClient;
import dev.synod.embedded.VirtualTimers;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two processes of one name, as where a pod is started again while the cluster still counts on the one before it. */
@Timeout(60)
class NamesakesTest {

    private static final Duration TTL = Duration.ofSeconds(10);
    private static final Duration STEP = Duration.ofMillis(50);

    private final VirtualTimers timers = new VirtualTimers();
    private final EmbeddedCluster cluster = EmbeddedCluster.on(timers);

    @AfterEach
    void close() {
        cluster.close();
    }

    /** A process, its session and its part in the election. */
    private record Pod(EmbeddedSynodClient client, SessionKeeper session, Candidacy reports) {

        boolean leads() {
            return reports.leadership().isPresent();
        }

        long token() {
            return reports.leadership().map(Lease::fencingToken).orElseThrow();
        }
    }

    private Pod start() {
        var client = cluster.connect();
        var session = new SessionKeeper(client, timers, timers.executor(), SessionSettings.of("pod-0", TTL));
        session.start();
        var reports = new SessionElections(client, session, timers, timers.executor(), "pod-0").stand("reports");
        timers.advance(STEP);
        return new Pod(client, session, reports);
    }

    /** A process with the name of the one before it does not take itself for that one. */
    @Test
    void whoIsStartedAgainAfterACrashLeadsWhenTheSessionBeforeItHasEnded() {
        var first = start();
        assertThat(first.leads()).isTrue();
        long token = first.token();

        first.client().cutOff();
        var second = start();
        var waited = Duration.ZERO;
        while (!second.leads() && waited.compareTo(TTL.multipliedBy(2)) < 0) {
            timers.advance(STEP);
            waited = waited.plus(STEP);
            assertThat(first.leads() && second.leads()).as("both lead after " + waited).isFalse();
        }

        assertThat(waited).isBetween(TTL.minusSeconds(4), TTL.plusSeconds(1));
        assertThat(second.token()).isGreaterThan(token);
    }

    @Test
    void whoEndsInOrderIsSucceededAtOnce() {
        var first = start();
        var second = start();
        assertThat(second.leads()).isFalse();

        first.session().close();
        timers.advance(STEP);

        assertThat(first.leads()).isFalse();
        assertThat(second.leads()).isTrue();
    }
}
