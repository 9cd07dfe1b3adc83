package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.SynodSession;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.CurrentLease;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Can a test afford to wait for a nightly job? Prints what each day has cost. */
@SynodTest
@SpringBootTest(classes = VirtualDayTest.Application.class, properties = "spring.datasource.generate-unique-name=true")
@Timeout(120)
class VirtualDayTest {

    /** How often in a day an instance asks Synod for the due runs of a job. */
    private static final int POLLS = 2_880;

    @Test
    void daysPassWithoutAThreadForEachTask(
            SynodControl synod, @Autowired Night night, @Autowired SynodSession session) {
        var first = session.session();
        for (int day = 1; day <= 3; day++) {
            long threads = ManagementFactory.getThreadMXBean().getTotalStartedThreadCount();
            long begun = System.nanoTime();
            var used = cpu();

            synod.advance(Duration.ofDays(1));

            threads = ManagementFactory.getThreadMXBean().getTotalStartedThreadCount() - threads;
            System.out.printf("day %d: %d ms, %d ms of CPU, %d threads%n",
                    day, (System.nanoTime() - begun) / 1_000_000, cpu().minus(used).toMillis(), threads);
            assertThat(threads).isLessThan(POLLS);
            assertThat(night.firings()).hasSize(day).doesNotHaveDuplicates();
        }
        assertThat(session.session()).isPresent().isEqualTo(first);
    }

    private static Duration cpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableScheduling
    @Import(Night.class)
    static class Application {}

    static class Night {

        private final List<Instant> firings = new CopyOnWriteArrayList<>();

        public List<Instant> firings() {
            return firings;
        }

        @Scheduled(cron = "0 0 2 * * *", zone = "UTC")
        @OncePerCluster("night")
        public void run() {
            firings.add(CurrentLease.run().firing());
        }
    }
}
