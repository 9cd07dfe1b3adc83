package dev.synod.test;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.SynodClient;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Partitioned;
import dev.synod.spring.aop.CurrentLease;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.task.SimpleAsyncTaskSchedulerCustomizer;
import org.springframework.boot.task.ThreadPoolTaskSchedulerCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.util.ErrorHandler;
import reactor.core.publisher.Mono;

/**
 * In real time and with Spring's own schedulers: do calls keep what those give, but without waiting for their threads?
 */
@Timeout(120)
class SpringSchedulerTest {

    private static final ThreadLocal<String> DECORATED = new ThreadLocal<>();
    private static final InheritableThreadLocal<String> TENANT = new InheritableThreadLocal<>();

    /** What has happened in the application, and what it waits for. */
    static final class Story {

        private final Map<String, CountDownLatch> events = new ConcurrentHashMap<>();
        private final CountDownLatch end = new CountDownLatch(1);

        private CountDownLatch of(String event) {
            return events.computeIfAbsent(event, first -> new CountDownLatch(3));
        }

        void note(String event) {
            of(event).countDown();
        }

        void awaitThree(String... all) throws InterruptedException {
            for (var event : all) {
                assertThat(of(event).await(30, SECONDS)).as("%s, among %s", event, events.keySet()).isTrue();
            }
        }

        void block() throws InterruptedException {
            end.await();
        }
    }

    private interface Check {
        void of(Story story, ConfigurableApplicationContext application) throws Exception;
    }

    private static void with(Class<?> work, Check check, String... settings) throws Exception {
        var story = new Story();
        var application = new SpringApplicationBuilder(Application.class, work)
                .web(WebApplicationType.NONE)
                .initializers(context -> context.getBeanFactory().registerSingleton("story", story))
                .properties("synod.client.mode=embedded", "spring.datasource.generate-unique-name=true")
                .properties(settings)
                .run();
        try {
            check.of(story, application);
        } finally {
            story.end.countDown();
            application.close();
        }
    }

    @Test
    void callsGoOnWhileSpringsOnlyThreadAndAJobAreBlocked() throws Exception {
        with(Blocked.class, (story, application) -> story.awaitThree("job", "poller", "north", "south"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallHasTheDecoratorErrorHandlerAndObservationButNoTenantOfAnotherThread(boolean isVirtual) throws Exception {
        TENANT.set("acme");
        try {
            with(
                    Failing.class,
                    (story, application) -> story.awaitThree(
                            "decorated true, tenant null, virtual " + isVirtual,
                            "handled the bank is down",
                            "observed settle",
                            "observed publish",
                            "handled the feed is down"),
                    "spring.threads.virtual.enabled=" + isVirtual);
        } finally {
            TENANT.remove();
        }
    }

    /** With a limit of one, the call that ends must not wait for the next one's turn. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noCallFindsTheTenantOfAnother(boolean isVirtual) throws Exception {
        with(
                Forgetful.class,
                (story, application) -> {
                    story.awaitThree("north finds null", "south finds null");

                    assertThat(story.events).hasSize(2);
                },
                "spring.threads.virtual.enabled=" + isVirtual,
                "spring.task.scheduling.simple.concurrency-limit=1");
    }

    @Test
    void runsThatWaitInTheirOwnSchedulerKeepNoOtherJobWaiting() throws Exception {
        with(Queued.class, (story, application) -> story.awaitThree("free"), "synod.client.scheduling.concurrency=1");
    }

    @Test
    void aMethodThatNamesItsSchedulerRunsThere() throws Exception {
        with(Named.class, (story, application) -> story.awaitThree("reports-1"));
    }

    @Test
    void noMethodOrKeyRunsBesideItselfWithVirtualThreads() throws Exception {
        with(
                Slow.class,
                (story, application) -> {
                    story.awaitThree("overlapping", "later");

                    assertThat(application.getBean(Slow.class).begun())
                            .containsExactlyInAnyOrder("job", "poller", "key");
                },
                "spring.threads.virtual.enabled=true");
    }

    @Test
    void springListsTheTasksAndCancelsThem() throws Exception {
        with(Named.class, (story, application) -> {
            story.awaitThree("reports-1");
            var tasks = application.getBean(ScheduledTaskHolder.class).getScheduledTasks();
            assertThat(tasks).singleElement().satisfies(task -> assertThat(
                            task.getTask().getLastExecutionOutcome().executionTime())
                    .isNotNull());

            tasks.forEach(ScheduledTask::cancel);

            assertThat(application.getBean(SynodClient.class).election("boss", 0, Duration.ZERO).leader())
                    .satisfiesAnyOf(
                            leader -> assertThat(leader).isEmpty(),
                            leader -> assertThat(application.getBean(SynodClient.class)
                                            .election("boss", leader.orElseThrow().term().orElseThrow(), ofSeconds(30))
                                            .leader())
                                    .isEmpty());
        });
    }

    @Test
    void theSchedulerKeepsTheJvmAliveAlthoughItMakesNoCall() throws Exception {
        with(Failing.class, (story, application) -> assertThat(
                        application.getBean(ThreadPoolTaskScheduler.class).getPoolSize())
                .isOne());
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableScheduling
    static class Application {}

    static class Blocked {

        private final Story story;

        Blocked(Story story) {
            this.story = story;
        }

        @Scheduled(fixedDelay = 1)
        public void ofSpring() throws InterruptedException {
            story.block();
        }

        @Scheduled(fixedRate = 20)
        @OncePerCluster("long")
        public void longJob() throws InterruptedException {
            story.block();
        }

        @Scheduled(fixedRate = 20, initialDelay = 50)
        @OncePerCluster("job")
        public void job() {
            story.note("job");
        }

        @Scheduled(fixedDelay = 20, initialDelay = 50)
        @LeaderOnly("boss")
        public void poll() {
            story.note("poller");
        }

        @Scheduled(fixedDelay = 20, initialDelay = 50)
        @Partitioned(name = "tenants", keys = {"broken", "north", "south"})
        public void importOrders() {
            if (CurrentLease.partition().key().equals("broken")) {
                throw new NoClassDefFoundError("the plugin of this tenant");
            }
            story.note(CurrentLease.partition().key());
        }
    }

    @Import(Failing.Customizers.class)
    static class Failing {

        private final Story story;

        Failing(Story story) {
            this.story = story;
        }

        @Scheduled(fixedRate = 50)
        @OncePerCluster("settle")
        public void settle() {
            story.note("decorated " + (DECORATED.get() != null) + ", tenant " + TENANT.get() + ", virtual "
                    + Thread.currentThread().toString().startsWith("VirtualThread"));
            throw new IllegalStateException("the bank is down");
        }

        @Scheduled(fixedRate = 50)
        @OncePerCluster("publish")
        public Mono<Void> publish() {
            return Mono.error(new IllegalStateException("the feed is down"));
        }

        static class Customizers {

            @Bean
            ErrorHandler errors(Story story) {
                return failure -> story.note("handled " + failure.getMessage());
            }

            @Bean
            ThreadPoolTaskSchedulerCustomizer ofPool(ErrorHandler errors) {
                return scheduler -> scheduler.setErrorHandler(errors);
            }

            @Bean
            SimpleAsyncTaskSchedulerCustomizer ofVirtualThreads(ErrorHandler errors) {
                return scheduler -> scheduler.setErrorHandler(errors);
            }

            @Bean
            TaskDecorator decorator() {
                return task -> () -> {
                    DECORATED.set("yes");
                    try {
                        task.run();
                    } finally {
                        DECORATED.remove();
                    }
                };
            }

            @Bean
            ObservationRegistry observations(Story story) {
                var registry = ObservationRegistry.create();
                registry.observationConfig().observationHandler(context -> {
                    if (context instanceof ScheduledTaskObservationContext call) {
                        story.note("observed " + call.getMethod().getName());
                    }
                    return false;
                });
                return registry;
            }

            @Bean
            SchedulingConfigurer observing(ObservationRegistry observations) {
                return registrar -> registrar.setObservationRegistry(observations);
            }
        }
    }

    @Import(Named.Schedulers.class)
    static class Named {

        private final Story story;

        Named(Story story) {
            this.story = story;
        }

        @Scheduled(fixedDelay = 20, scheduler = "reports")
        @LeaderOnly("boss")
        public void report() {
            story.note(Thread.currentThread().getName());
        }

        static class Schedulers {

            @Bean
            ThreadPoolTaskScheduler taskScheduler() {
                return new ThreadPoolTaskScheduler();
            }

            @Bean
            ThreadPoolTaskScheduler reports() {
                return new ThreadPoolTaskScheduler();
            }
        }
    }

    static class Forgetful {

        private final Story story;

        Forgetful(Story story) {
            this.story = story;
        }

        @Scheduled(fixedDelay = 20)
        @Partitioned(name = "tenants", keys = {"north", "south"})
        public void importOrders() {
            story.note(CurrentLease.partition().key() + " finds " + TENANT.get());
            TENANT.set(CurrentLease.partition().key());
        }
    }

    @Import(Named.Schedulers.class)
    static class Queued {

        private final Story story;

        Queued(Story story) {
            this.story = story;
        }

        @Scheduled(fixedRate = 1_000, scheduler = "reports")
        @OncePerCluster("long")
        public void longJob() throws InterruptedException {
            story.block();
        }

        @Scheduled(fixedRate = 20, initialDelay = 50)
        @OncePerCluster("free")
        public void free() {
            story.note("free");
        }
    }

    static class Slow {

        private final Story story;
        private final List<String> begun = new CopyOnWriteArrayList<>();

        Slow(Story story) {
            this.story = story;
        }

        public List<String> begun() {
            return begun;
        }

        private void work(String what) throws InterruptedException {
            begun.add(what);
            story.block();
        }

        @Scheduled(fixedRate = 10)
        @OncePerCluster("job")
        public void job() throws InterruptedException {
            work("job");
        }

        @Scheduled(fixedRate = 10)
        @LeaderOnly("boss")
        public void poll() throws InterruptedException {
            work("poller");
        }

        @Scheduled(fixedRate = 10)
        @Partitioned(name = "tenants", keys = "north")
        public void importOrders() throws InterruptedException {
            work("key");
        }

        /** Shows that the others have been due again. */
        @Scheduled(fixedDelay = 50)
        public void later() {
            if (begun.size() >= 3) {
                story.note("later");
            }
        }

        @Scheduled(fixedRate = 500)
        @OncePerCluster(value = "overlapping", overlap = true)
        public void overlapping() throws InterruptedException {
            story.note("overlapping");
            story.block();
        }
    }
}
