package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.SynodException;
import dev.synod.client.internal.Timers;
import dev.synod.spring.adapter.SynodLockProvider;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.test.housekeeping.Housekeeping;
import dev.synod.test.housekeeping.Warehouse;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock.InterceptMode;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The application of docs/migrating.md runs as it did with ShedLock's own providers, with each attribute. */
@Timeout(60)
class FromShedLockTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final List<String> runs = new CopyOnWriteArrayList<>();

    /** The work of a running job, which has ended if it is complete. */
    private CompletableFuture<Void> work = CompletableFuture.completedFuture(null);

    private interface Trial {
        void run(SynodControl synod);
    }

    private void with(Class<?> application, Trial trial) {
        new ApplicationContextRunner()
                .withUserConfiguration(SynodTestConfiguration.class, application)
                .withUserConfiguration(Recorded.class)
                .withBean(FromShedLockTest.class, () -> this)
                .withPropertyValues("spring.datasource.generate-unique-name=true")
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    assertThat(context.getBean(LockProvider.class)).isInstanceOf(SynodLockProvider.class);
                    var synod = context.getBean(SynodControl.class);
                    synod.advance(Duration.ofSeconds(1));
                    trial.run(synod);
                });
    }

    private static boolean isFree(SynodControl synod, String lock) {
        try (var theirs = synod.otherTakesLock(lock)) {
            return theirs.fencingToken() > 0;
        } catch (SynodException.Refused held) {
            return false;
        }
    }

    /** Advances the time to this second of the next minute. */
    private static void advanceTo(SynodControl synod, int second) {
        var now = synod.clock().instant();
        var next = now.truncatedTo(ChronoUnit.MINUTES).plus(MINUTE).plusSeconds(second);
        synod.advance(Duration.between(now, next).plusMillis(1));
    }

    @Test
    void aJobKeepsItsLockForAtLeastAsLongAsItsAnnotationSays() {
        with(Housekeeping.class, synod -> {
            advanceTo(synod, 0);
            assertThat(runs).contains("countStock");
            assertKept(synod, "shedlock.stocktaking", Duration.ofSeconds(30));
        });
    }

    @Test
    void aJobLosesItsLockAfterTheLongestTimeOfItsAnnotation() {
        with(Housekeeping.class, synod -> {
            work = new CompletableFuture<>();
            advanceTo(synod, 0);
            assertThat(runs).contains("countStock");
            assertKept(synod, "shedlock.stocktaking", MINUTE.multipliedBy(2));
            work.complete(null);
        });
    }

    @Test
    void withoutTimesOfItsOwnAJobHasThoseOfTheApplication() {
        with(Housekeeping.class, synod -> {
            advanceTo(synod, 20);
            assertThat(runs).contains("loadPrices");
            assertKept(synod, "shedlock.prices-eu", Duration.ofSeconds(10));

            advanceTo(synod, 19);
            work = new CompletableFuture<>();
            synod.advance(Duration.ofSeconds(1));
            assertKept(synod, "shedlock.prices-eu", MINUTE);
            work.complete(null);
        });
    }

    private static void assertKept(SynodControl synod, String lock, Duration time) {
        var second = Duration.ofSeconds(1);
        assertThat(isFree(synod, lock)).as("at the start").isFalse();
        synod.advance(time.minus(second));
        assertThat(isFree(synod, lock)).as("shortly before %s", time).isFalse();
        synod.advance(second);
        assertThat(isFree(synod, lock)).as("after %s", time).isTrue();
    }

    @Test
    void aJobIsSkippedWhileAnotherInstanceRunsIt() {
        with(Housekeeping.class, synod -> {
            try (var theirs = synod.otherTakesLock("shedlock.stocktaking")) {
                assertThat(theirs.fencingToken()).isPositive();
                advanceTo(synod, 0);
                assertThat(runs).doesNotContain("countStock");
            }
            advanceTo(synod, 0);
            assertThat(runs).contains("countStock");
        });
    }

    @Test
    void theJobThatHasMovedToSynodsAnnotationsRunsOncePerFiring() {
        with(Housekeeping.class, synod -> {
            advanceTo(synod, 40);
            var before = runs.stream().filter("writeInvoices"::equals).count();
            synod.advance(MINUTE);
            assertThat(runs.stream().filter("writeInvoices"::equals)).hasSize((int) before + 1);
        });
    }

    @ParameterizedTest
    @ValueSource(classes = {AtTheMethod.class, AtTheScheduler.class})
    void eachWayToInterceptJobsLocks(Class<?> application) {
        with(application, synod -> {
            try (var theirs = synod.otherTakesLock("shedlock.intercepted")) {
                assertThat(theirs.fencingToken()).isPositive();
                synod.advance(MINUTE);
                assertThat(runs).isEmpty();
            }
            work = new CompletableFuture<>();
            synod.advance(MINUTE);
            assertThat(runs).containsExactly("countStock");
            assertThat(isFree(synod, "shedlock.intercepted")).isFalse();
            work.complete(null);
        });
    }

    /** Remembers what has run. */
    static final class Recorded implements Warehouse {

        private final FromShedLockTest test;
        private final Timers timers;

        Recorded(FromShedLockTest test, Timers timers) {
            this.test = test;
            this.timers = timers;
        }

        @Override
        public void countStock() {
            run("countStock");
        }

        @Override
        public void loadPrices() {
            run("loadPrices");
        }

        @Override
        public void writeInvoices() {
            run("writeInvoices");
        }

        private void run(String job) {
            test.runs.add(job);
            timers.await(test.work);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableScheduling
    @EnableSchedulerLock(
            defaultLockAtMostFor = "PT10M",
            interceptMode = InterceptMode.PROXY_METHOD,
            proxyTargetClass = true,
            order = SynodAdvisors.ORDER)
    static class AtTheMethod {

        @Bean
        Intercepted intercepted(Warehouse warehouse) {
            return new Intercepted(warehouse);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableScheduling
    @EnableSchedulerLock(defaultLockAtMostFor = "PT10M", interceptMode = InterceptMode.PROXY_SCHEDULER)
    @SuppressWarnings("removal") // applications still have it
    static class AtTheScheduler {

        @Bean
        Intercepted intercepted(Warehouse warehouse) {
            return new Intercepted(warehouse);
        }
    }

    static class Intercepted {

        private final Warehouse warehouse;

        Intercepted(Warehouse warehouse) {
            this.warehouse = warehouse;
        }

        @Scheduled(cron = "0 * * * * *")
        @SchedulerLock(name = "intercepted")
        public void run() {
            warehouse.countStock();
        }
    }
}
