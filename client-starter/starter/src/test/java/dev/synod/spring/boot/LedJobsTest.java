package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.Runs.ClaimOptions;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.CurrentLease;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.annotation.Scheduled;
import reactor.core.publisher.Mono;

/** A job with a fixed rate counts its calls, but does not see those that {@code @LeaderOnly} skips. */
@Timeout(60)
class LedJobsTest {

    private static final Duration RATE = Duration.ofSeconds(10);

    private final FakeCluster cluster = new FakeCluster();
    private Instant now = Instant.parse("2026-03-10T12:00:00Z");
    private final InstantSource clock = () -> now;

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
            .withBean(FakeCluster.class, () -> cluster)
            .withBean(SynodAutoConfiguration.CLOCK, Clock.class, () -> clock.withZone(ZoneOffset.UTC))
            .withBean(Led.class)
            .withPropertyValues(SynodAutoConfigurationTest.NOBODY);

    @Test
    void aProcessThatLeadsAgainRunsTheCurrentFiring() {
        application.run(context -> assertRunsCurrentFiringAfterOtherLeader("led", context.getBean(Led.class)::run));
    }

    /** A publisher claims its run in another thread. Spring calls the method once, and subscribes for each firing. */
    @Test
    void aProcessThatLeadsAgainRunsTheCurrentFiringOfAPublisher() {
        application.run(context -> {
            var job = context.getBean(Led.class).publish();
            assertRunsCurrentFiringAfterOtherLeader("published", job::blockOptional);
        });
    }

    /** @param call returns the firing that it has run */
    private void assertRunsCurrentFiringAfterOtherLeader(String job, Supplier<Optional<Instant>> call) {
        assertThat(call.get()).isEmpty();
        cluster.candidacyIn("reports").grant();
        assertThat(call.get()).contains(now);

        cluster.candidacyIn("reports").lose();
        for (int ofOther = 0; ofOther < 3; ofOther++) {
            now = now.plus(RATE);
            assertThat(cluster.claim(new ClaimOptions(job, now, 3, false))).isPresent();
            assertThat(call.get()).isEmpty();
        }
        cluster.candidacyIn("reports").grant();

        now = now.plus(RATE);
        assertThat(call.get()).contains(now);
    }

    @Test
    void aLeaderMakesUpForALateCall() {
        application.run(context -> {
            var job = context.getBean(Led.class);
            assertThat(job.run()).isEmpty();
            cluster.candidacyIn("reports").grant();
            assertThat(job.run()).contains(now);

            now = now.plus(RATE.multipliedBy(2));

            assertThat(job.run()).contains(now.minus(RATE));
            assertThat(job.run()).contains(now);
        });
    }

    static class Led {

        @LeaderOnly("reports")
        @OncePerCluster("led")
        @Scheduled(fixedRate = 10_000)
        public Optional<Instant> run() {
            return Optional.of(CurrentLease.run().firing());
        }

        @LeaderOnly("reports")
        @OncePerCluster("published")
        @Scheduled(fixedRate = 10_000)
        public Mono<Instant> publish() {
            return Mono.just(CurrentLease.run().firing());
        }
    }
}
