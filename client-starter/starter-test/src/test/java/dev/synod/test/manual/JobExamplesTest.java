package dev.synod.test.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.Run;
import dev.synod.client.internal.Timers;
import dev.synod.spring.JobDefinition;
import dev.synod.spring.Jobs;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.test.SynodControl;
import dev.synod.test.SynodTest;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The manual's job in code, and its job with a timeout. */
@SynodTest
@SpringBootTest(classes = JobExamplesTest.Rates.class, properties = "spring.datasource.generate-unique-name=true")
@Timeout(60)
class JobExamplesTest {

    private final List<Instant> settled = new CopyOnWriteArrayList<>();

    @Test
    void aJobInCodeRunsAtItsFiring(SynodControl synod, @Autowired Jobs jobs) {
        var cron = "0 * * * * *";
        var next = synod.clock().instant().truncatedTo(ChronoUnit.MINUTES).plusSeconds(60);

        var nightly = JobDefinition.cron("settlement", cron, ZoneOffset.UTC).catchUp("3d").retries(5);
        jobs.schedule(nightly, () -> settle(CurrentLease.run().firing()));
        synod.advance(Duration.ofMinutes(1));

        assertThat(settled).containsExactly(next);
    }

    private void settle(Instant firing) {
        settled.add(firing);
    }

    @Test
    void aRunThatHeedsTheInterruptFailsAtItsTimeout(SynodControl synod) {
        var firing = synod.clock().instant().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(1));

        synod.advance(Duration.between(synod.clock().instant(), firing).plusMinutes(10));

        var run = synod.client().run("rates", firing).orElseThrow();
        assertThat(run.state()).isEqualTo(Run.State.failed);
        assertThat(run.detail()).get().asString().contains("its timeout of 10m is over");
    }

    @EnableAutoConfiguration
    @EnableScheduling
    static class Rates {

        private final Timers timers;

        Rates(Timers timers) {
            this.timers = timers;
        }

        @Scheduled(cron = "0 0 * * * *")
        @OncePerCluster(value = "rates", timeout = "10m")
        public void importRates() {
            timers.await(new CompletableFuture<>()); // the bank does not answer
        }
    }
}
