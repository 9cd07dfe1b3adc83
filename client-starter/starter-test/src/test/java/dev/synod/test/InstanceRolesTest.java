package dev.synod.test;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.StartRunRequest;
import dev.synod.client.internal.Timers;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Partitioned;
import dev.synod.spring.aop.CurrentLease;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/**
 * One jar has a web role and a worker role. Does the work go to the instances that schedule it, whichever comes first?
 */
@Timeout(120)
class InstanceRolesTest {

    private static final String REPORT = "boss.dev.synod.test.InstanceRolesTest.Work.report";
    private static final List<String> CALLS = new CopyOnWriteArrayList<>();

    private final Town town = new Town();

    @BeforeEach
    void forget() {
        CALLS.clear();
    }

    @AfterEach
    void close() {
        town.close();
    }

    /** The web role has no {@code @EnableScheduling}, or sets the schedules to {@code -}. */
    private Town.Instance startWeb(boolean isTurnedOff) {
        return isTurnedOff ? town.starts("web", Scheduling.class, "cron=-") : town.starts("web", Web.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWorkerDoesAllScheduledWorkAlthoughTheWebInstanceWasFirst(boolean isTurnedOff) {
        startWeb(isTurnedOff);
        town.advance(ofSeconds(20));
        town.starts("worker", Scheduling.class);

        town.advance(ofSeconds(50));

        assertThat(CALLS).containsExactlyInAnyOrder(
                "report worker", "both worker", "settle worker", "north worker", "south worker");
    }

    @Test
    void anInstanceThatDoesNotScheduleMakesNothingUp() {
        town.starts("worker", Scheduling.class).close();
        startWeb(false);

        town.advance(ofSeconds(150));
        assertThat(CALLS).isEmpty();

        town.starts("next", Scheduling.class);
        town.advance(ofSeconds(5));
        assertThat(CALLS).filteredOn(call -> call.startsWith("settle")).containsExactly("settle next", "settle next");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRequestedRunBeginsInEachInstanceWithTheBean(boolean isTurnedOff) {
        startWeb(isTurnedOff);

        for (var job : List.of("settle", "both", REPORT)) {
            town.operator().requestRun(job, StartRunRequest.now());
            town.advance(ofSeconds(1));
        }

        assertThat(CALLS).containsExactly("settle web", "both web", "report web");
        assertThat(town.operator().election("boss", 0, Duration.ZERO).candidates()).isEmpty();
    }

    @Test
    void aPlainCallTakesPartOnlyWhileItRuns() {
        var work = startWeb(false).bean(Work.class);

        town.timers().executor().execute(() -> {
            work.report();
            work.report();
            work.importOrders();
        });
        town.advance(ofSeconds(15));
        assertThat(CALLS).containsExactly("report web", "report web", "north web", "south web");

        CALLS.clear();
        town.starts("worker", Scheduling.class);
        town.advance(ofSeconds(50));
        assertThat(CALLS).contains("report worker", "north worker", "south worker");
    }

    @Test
    void aWebInstanceThatSchedulesOnlyAPollerLeadsUntilTheWorkerComes() {
        town.starts("web", WithPoller.class, "cron=-");
        town.advance(ofSeconds(5));
        assertThat(CALLS).containsExactly("poll web");

        town.starts("worker", WithPoller.class);
        town.advance(ofSeconds(60));

        assertThat(CALLS).contains("report worker", "poll worker");
    }

    @Test
    void anOutageOfTheWorkersBesideAWebInstanceWithoutTheScheduleIsMadeUp() {
        startWeb(true);
        town.advance(ofSeconds(1));
        var worker = town.starts("worker", Scheduling.class);
        town.advance(ofSeconds(70));
        worker.close();
        town.advance(ofMinutes(3));

        town.starts("next", Scheduling.class);

        assertThat(CALLS).filteredOn("settle next"::equals).hasSize(3);
    }

    @Test
    void theFiringsOfADeploymentThatTurnsTheScheduleOffAreNotMadeUp() {
        var before = town.starts("before", Scheduling.class);
        town.advance(ofSeconds(70));
        var off = startWeb(true);
        town.advance(ofSeconds(5));
        before.close();
        town.advance(ofMinutes(3));

        town.starts("next", Scheduling.class);
        off.close();
        town.advance(ofSeconds(5));

        assertThat(CALLS).doesNotContain("settle next", "both next", "report next");
    }

    @Test
    void aTaskThatAnAgentHasWrappedIsRunAsAnyOther() {
        town.starts("a", Traced.class).close();
        town.advance(ofSeconds(150));

        town.starts("b", Traced.class);

        assertThat(CALLS).filteredOn("settle b"::equals).hasSize(2);
    }

    @Test
    void anElectionWithoutAScheduledMethodHasAllInstances() {
        startWeb(false);

        assertThat(town.operator().election("plain", 0, Duration.ZERO).leader()).isPresent();
    }

    @Import(Work.class)
    static class Web {}

    @Import({Work.class, Town.VirtualScheduling.class})
    static class Scheduling {}

    @Import(Scheduling.class)
    static class WithPoller {

        private final String process;

        WithPoller(@Value("${synod.client.process}") String process) {
            this.process = process;
        }

        @Scheduled(fixedDelay = 20_000)
        @LeaderOnly("boss")
        public void poll() {
            CALLS.add("poll " + process);
        }
    }

    /** Wraps each task, as the agents of OpenTelemetry and Datadog do. */
    @Import(Work.class)
    static class Traced {

        @Bean
        static ScheduledAnnotationBeanPostProcessor scheduling() {
            return new ScheduledAnnotationBeanPostProcessor() {
                @Override
                protected Runnable createRunnable(Object target, Method method, @Nullable String qualifier) {
                    var call = super.createRunnable(target, method, qualifier);
                    return () -> call.run();
                }
            };
        }

        @Bean
        TaskScheduler taskScheduler(Timers timers, Clock clock) {
            return new VirtualScheduler(timers, clock);
        }
    }

    static class Work {

        private static final String CRON = "${cron:0 * * * * *}";

        private final String process;

        Work(@Value("${synod.client.process}") String process) {
            this.process = process;
        }

        @Scheduled(cron = CRON)
        @LeaderOnly("boss")
        public void report() {
            CALLS.add("report " + process);
        }

        @Scheduled(cron = CRON)
        @LeaderOnly("boss")
        @OncePerCluster("both")
        public void both() {
            CALLS.add("both " + process);
        }

        @Scheduled(cron = CRON)
        @OncePerCluster(value = "settle", catchUp = "1d")
        public void settle() {
            CALLS.add("settle " + process);
        }

        @Scheduled(cron = CRON)
        @Partitioned(name = "tenants", keys = {"north", "south"})
        public void importOrders() {
            CALLS.add(CurrentLease.partition().key() + " " + process);
        }

        @LeaderOnly("plain")
        public void plain() {}
    }
}
