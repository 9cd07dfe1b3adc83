package dev.synod.spring.boot;

import static dev.synod.spring.boot.IdleScheduling.plainCall;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spring.Jobs;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.TaskExecutor;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;

/** With {@code @Async}, another thread claims the run. Does each call get the firing that it was made for? */
@Timeout(60)
class AsyncJobsTest {

    private static final Instant FIRING = Instant.parse("2026-03-10T12:00:00Z");
    private static final Instant NOW = FIRING.plusSeconds(1);

    private final FakeCluster cluster = new FakeCluster();
    private final Pool pool = new Pool();

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
            .withUserConfiguration(Asynchronous.class)
            .withBean(FakeCluster.class, () -> cluster)
            .withBean(Pool.class, () -> pool)
            .withBean(SynodAutoConfiguration.CLOCK, Clock.class, () -> Clock.fixed(NOW, ZoneOffset.UTC))
            .withPropertyValues(SynodAutoConfigurationTest.NOBODY);

    @Test
    void aRunThatTheExecutorRejectsDoesNotReplaceTheNextFiring() {
        application.withBean(Hourly.class).run(context -> {
            pool.isFull = true;
            assertThatThrownBy(() -> context.getBean(Jobs.class).runNow("hourly"))
                    .isInstanceOf(RejectedExecutionException.class);
            pool.isFull = false;

            plainCall(context.getBean(Hourly.class)::run);
            pool.runAll();

            assertThat(cluster.runs).containsOnlyKeys(FIRING);
        });
    }

    @Test
    void aRunThatIsSkippedWithoutTheLeadDoesNotReplaceTheNextFiring() {
        application.withUserConfiguration(IdleScheduling.class).withBean(Led.class).run(context -> {
            context.getBean(Jobs.class).runNow("led");
            pool.runAll();
            assertThat(cluster.runs).isEmpty();
            cluster.candidacyIn("reports").grant();

            plainCall(context.getBean(Led.class)::run);
            pool.runAll();
            assertThat(cluster.runs).containsOnlyKeys(FIRING);

            context.getBean(Jobs.class).runNow("led");
            pool.runAll();
            assertThat(cluster.runs).containsOnlyKeys(FIRING, NOW);
        });
    }

    @Test
    void eachCallOfATestRunsTheJob() {
        application.withBean(Hourly.class).run(context -> {
            context.getBean(Hourly.class).run();
            context.getBean(Hourly.class).run();
            pool.runAll();

            assertThat(cluster.runs).containsOnlyKeys(NOW, NOW.plusMillis(1));
        });
    }

    @Test
    void anInheritedJobOfAnAsyncClassRunsWhenAskedFor() {
        application.withBean(Inheriting.class).run(context -> {
            context.getBean(Jobs.class).runNow("inherited");
            pool.runAll();

            assertThat(cluster.runs).containsOnlyKeys(NOW);
        });
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAsync(proxyTargetClass = true)
    static class Asynchronous {}

    /** Runs its tasks when the test says so. */
    static final class Pool implements TaskExecutor {

        private final Queue<Runnable> tasks = new ArrayDeque<>();
        private boolean isFull;

        @Override
        public void execute(Runnable task) {
            if (isFull) {
                throw new RejectedExecutionException("the queue is full");
            }
            tasks.add(task);
        }

        void runAll() {
            for (var task = tasks.poll(); task != null; task = tasks.poll()) {
                plainCall(task);
            }
        }
    }

    static class Hourly {

        @Async
        @OncePerCluster("hourly")
        @Scheduled(cron = "0 0 * * * *", zone = "UTC")
        public void run() {}
    }

    static class Led {

        @Async
        @LeaderOnly("reports")
        @OncePerCluster("led")
        @Scheduled(cron = "0 0 * * * *", zone = "UTC")
        public void run() {}
    }

    static class Inherited {

        @OncePerCluster("inherited")
        @Scheduled(cron = "0 0 * * * *", zone = "UTC")
        public void run() {}
    }

    @Async
    static class Inheriting extends Inherited {}
}
