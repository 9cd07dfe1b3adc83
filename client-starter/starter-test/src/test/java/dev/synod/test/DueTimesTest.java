package dev.synod.test;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.Firing;
import dev.synod.api.StartRunRequest;
import dev.synod.client.internal.Timers;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.CurrentLease;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.Scheduled;

/** When is a method called after a call that took long, and after a time under another leader? */
@Timeout(120)
class DueTimesTest {

    private static final Instant MIDNIGHT = Instant.parse("2026-01-01T00:00:00Z");

    /** For each method, the seconds at which its calls began, or their firings. */
    private static final Map<String, List<Long>> SECONDS = new ConcurrentHashMap<>();

    private final Town town = new Town();

    @BeforeEach
    void forget() {
        SECONDS.clear();
    }

    @AfterEach
    void close() {
        town.close();
    }

    private static List<Long> note(String method, Instant time) {
        var seconds = SECONDS.computeIfAbsent(method, first -> new CopyOnWriteArrayList<>());
        seconds.add(Duration.between(MIDNIGHT, time).plusMillis(500).toSeconds());
        return seconds;
    }

    /** The second call of each method takes 25 s. */
    @Test
    void aRateCatchesUpACronLeavesOutAndADelayCountsFromTheEnd() {
        town.starts("a", Slow.class);

        town.advance(ofSeconds(59));

        assertThat(SECONDS.get("rate")).containsExactly(0L, 10L, 20L, 30L, 40L, 50L);
        assertThat(SECONDS.get("cron")).containsExactly(10L, 20L, 50L);
        assertThat(SECONDS.get("delay")).containsExactly(0L, 10L, 45L, 55L);
        assertThat(town.operator().firings("cron", Optional.empty(), 10).firings())
                .filteredOn(firing -> firing.state() == Firing.State.missed)
                .extracting(Firing::cause)
                .containsExactly(Optional.of(Firing.Cause.still_running), Optional.of(Firing.Cause.still_running));
    }

    @Test
    void anInstanceThatLeadsAgainGoesOnWithTheCurrentFiring() {
        var first = town.starts("a", Led.class);
        var second = town.starts("b", Led.class);
        town.advance(ofSeconds(15));
        first.restart();
        town.advance(ofSeconds(30));
        second.close();

        town.advance(ofSeconds(10));

        assertThat(SECONDS.get("led")).containsExactly(0L, 10L, 20L, 30L, 40L, 50L);
    }

    @Test
    void aRetryOfARunByHandBeginsAlthoughTheScheduleIsOff() {
        town.starts("a", TurnedOff.class);

        town.operator().requestRun("manual", StartRunRequest.now());
        town.advance(ofMinutes(1));

        assertThat(SECONDS.get("manual")).containsExactly(0L, 10L);
    }

    @Import(Town.VirtualScheduling.class)
    static class Slow {

        private final Timers timers;
        private final Clock clock;

        Slow(Timers timers, Clock clock) {
            this.timers = timers;
            this.clock = clock;
        }

        private void work(String method, Instant time) {
            if (note(method, time).size() == 2) {
                var over = new CompletableFuture<Boolean>();
                timers.await(over, ofSeconds(25), () -> over.complete(true));
            }
        }

        @Scheduled(fixedRate = 10_000)
        @OncePerCluster("rate")
        public void rate() {
            work("rate", CurrentLease.run().firing());
        }

        @Scheduled(cron = "*/10 * * * * *")
        @OncePerCluster("cron")
        public void cron() {
            work("cron", CurrentLease.run().firing());
        }

        @Scheduled(fixedDelay = 10_000)
        @LeaderOnly("boss")
        public void delay() {
            work("delay", clock.instant());
        }
    }

    @Import(Town.VirtualScheduling.class)
    static class Led {

        @Scheduled(fixedRate = 10_000)
        @LeaderOnly("boss")
        @OncePerCluster("led")
        public void run() {
            note("led", CurrentLease.run().firing());
        }
    }

    @Import(Town.VirtualScheduling.class)
    static class TurnedOff {

        private final Clock clock;

        TurnedOff(Clock clock) {
            this.clock = clock;
        }

        @Scheduled(cron = Scheduled.CRON_DISABLED)
        @OncePerCluster(value = "manual", retries = 1)
        public void run() {
            note("manual", clock.instant());
            throw new IllegalStateException("the bank is down");
        }
    }
}
