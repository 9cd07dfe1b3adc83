package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.adapter.SynodLockProviderSupplier;
import dev.synod.spring.boot.SessionWork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import net.javacrumbs.shedlock.support.KeepAliveLockProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Does {@code @SchedulerLock} use the application's provider, which may wrap the starter's? */
@Timeout(60)
class OwnLockProviderTest {

    private final List<String> heard = new ArrayList<>();
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withUserConfiguration(SynodTestConfiguration.class, Application.class, Job.class);

    @Test
    void aProviderOfAnotherStoreIsStillUsed() {
        LockProvider own = configuration -> Optional.of(() -> heard.add("unlocked"));

        runner.withBean("database", LockProvider.class, () -> own)
                .run(context -> context.getBean(Job.class).run(() -> heard.add("ran")));

        assertThat(heard).containsExactly("ran", "unlocked");
    }

    @Test
    void aShutdownWaitsForAJobOfTheWrappedProvider() {
        runner.withUserConfiguration(KeptAlive.class).run(context -> {
            context.getBean(SynodControl.class).advance(Duration.ofSeconds(1));
            var work = context.getBean("synodAdapterWork", SessionWork.class);

            context.getBean(Job.class).run(() -> {
                assertThat(context.getBean(ScheduledThreadPoolExecutor.class).getQueue()).hasSize(1);
                heard.add(work.awaitEnd(Duration.ZERO) ? "ignored" : "awaited");
            });

            assertThat(heard).containsExactly("awaited");
            assertThat(work.awaitEnd(Duration.ZERO)).isTrue();
        });
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 1"})
    void aSettingLetsALockEndWithItsSession(boolean endsWithSession, int runs) {
        runner.withPropertyValues("synod.client.bridge.shed-lock-ends-with-session=" + endsWithSession).run(context -> {
            var synod = context.getBean(SynodControl.class);
            synod.advance(Duration.ofSeconds(1));

            context.getBean(Job.class).run(() -> {
                heard.add("first");
                synod.expireSession();
                CompletableFuture.runAsync(() -> context.getBean(Job.class).run(() -> heard.add("second"))).join();
            });

            assertThat(heard).hasSize(runs);
        });
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableSchedulerLock(defaultLockAtMostFor = "10m")
    static class Application {}

    @Configuration(proxyBeanMethods = false)
    static class KeptAlive {

        @Bean
        ScheduledThreadPoolExecutor extensions() {
            return new ScheduledThreadPoolExecutor(1);
        }

        @Bean
        LockProvider lockProvider(SynodLockProviderSupplier synod, ScheduledThreadPoolExecutor extensions) {
            return new KeepAliveLockProvider(synod.get(), extensions);
        }
    }

    static class Job {

        @SchedulerLock(name = "job")
        public void run(Runnable work) {
            work.run();
        }
    }
}
