package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.Elections;
import dev.synod.spring.LeaderOnly;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/** A SmartLifecycle bean with @LeaderOnly runs at the leader only, and has stopped when another process leads. */
@SynodTest
@SpringBootTest(classes = {LedLifecycleTest.ByClass.class, LedLifecycleTest.ByMethod.class})
@Timeout(60)
class LedLifecycleTest {

    private static final Duration MOMENT = Duration.ofMillis(1);

    @Autowired
    private ByClass consumer;

    @Autowired
    private ByMethod early;

    @BeforeEach
    void bothRun(SynodControl synod) {
        synod.advance(Duration.ofSeconds(10));
        assertThat(consumer.isRunning()).isTrue();
        assertThat(early.isRunning()).isTrue();
    }

    @Test
    void itStopsWhenTheLeadIsLostAndStartsWithTheNext(SynodControl synod) {
        var other = synod.otherLeads("payments");
        synod.advance(MOMENT);
        assertThat(consumer.isRunning()).isFalse();

        consumer.start(); // as Spring does at each instance
        synod.advance(Duration.ofMinutes(1));
        assertThat(consumer.isRunning()).isFalse();

        other.close();
        synod.advance(MOMENT);

        assertThat(consumer.isRunning()).isTrue();
    }

    @Test
    void theLeadIsHandedOverOnlyWhenItHasStopped(SynodControl synod, @Autowired Elections elections) {
        var stopping = consumer.stopsLate();

        elections.stand("payments").withdraw();
        synod.advance(Duration.ofMinutes(1));
        assertThat(stopping.getNumberOfDependents()).as("asked to stop").isOne();
        assertThat(synod.client().election("payments", 0, Duration.ZERO).leader()).isPresent();

        stopping.complete(true);
        synod.advance(Duration.ofSeconds(1));
        assertThat(synod.client().election("payments", 0, Duration.ZERO).leader()).isEmpty();
        elections.stand("payments").standAgain();
    }

    @Test
    void aShutdownStopsItInAnyPhaseAndHandsOver(SynodControl synod, @Autowired ConfigurableApplicationContext context) {
        context.stop();
        try {
            assertThat(consumer.isRunning()).isFalse();
            assertThat(early.isRunning()).isFalse();
            assertThat(synod.client().election("imports", 0, Duration.ZERO).leader()).isEmpty();
        } finally {
            context.start();
        }
    }

    @Test
    void aStartThatFailsIsRepeatedAndAStopByTheApplicationLasts(SynodControl synod) {
        consumer.stop();
        synod.advance(Duration.ofMinutes(1));
        assertThat(consumer.isRunning()).isFalse();

        consumer.failures().set(2);
        consumer.start();
        synod.advance(Duration.ofSeconds(6));
        assertThat(consumer.isRunning()).isFalse();

        synod.advance(Duration.ofSeconds(6));
        assertThat(consumer.isRunning()).isTrue();
    }

    abstract static class Consumer implements SmartLifecycle {

        private final AtomicInteger failures = new AtomicInteger();
        private volatile CompletableFuture<Boolean> stopping = CompletableFuture.completedFuture(true);
        private volatile boolean isRunning;

        public AtomicInteger failures() {
            return failures;
        }

        public CompletableFuture<Boolean> stopsLate() {
            stopping = new CompletableFuture<>();
            return stopping;
        }

        @Override
        public void start() {
            if (failures.getAndDecrement() > 0) {
                throw new IllegalStateException("the broker is away");
            }
            isRunning = true;
        }

        @Override
        public void stop() {
            isRunning = false;
        }

        @Override
        public void stop(Runnable stopped) {
            var unused = stopping.thenRun(() -> {
                stop();
                stopped.run();
            });
        }

        @Override
        public boolean isRunning() {
            return isRunning;
        }
    }

    @LeaderOnly("payments")
    static class ByClass extends Consumer {}

    /** Spring would stop it only after the hand-over. */
    static class ByMethod extends Consumer {

        @Override
        @LeaderOnly("imports")
        public void start() {
            super.start();
        }

        @Override
        public int getPhase() {
            return 0;
        }
    }
}
