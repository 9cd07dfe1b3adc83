package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.CurrentLease;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A cron expression without a zone means the JVM's zone, in a test as in production. */
@Timeout(60)
class CronZoneTest {

    @Test
    void aJobRunsAtItsTimeInTheZoneOfTheJvm() {
        var zone = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
        try (var context = new SpringApplicationBuilder(SynodTestConfiguration.class, Nightly.class).run()) {
            context.getBean(SynodControl.class).advance(Duration.ofMinutes(2));

            assertThat(context.getBean(Nightly.class).firings()).containsExactly(Instant.parse("2026-01-01T00:01:00Z"));
        } finally {
            TimeZone.setDefault(zone);
        }
    }

    @EnableAutoConfiguration
    @EnableScheduling
    static class Nightly {

        private final List<Instant> firings = new CopyOnWriteArrayList<>();

        @OncePerCluster("nightly")
        @Scheduled(cron = "0 1 1 * * *")
        public void run() {
            firings.add(CurrentLease.run().firing());
        }

        public List<Instant> firings() {
            return firings;
        }
    }
}
