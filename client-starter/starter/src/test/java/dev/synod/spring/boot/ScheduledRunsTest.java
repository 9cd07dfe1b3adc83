package dev.synod.spring.boot;

import static dev.synod.spring.boot.IdleScheduling.plainCall;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.client.LockUnavailableException;
import dev.synod.client.SynodException;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Jobs;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Otherwise;
import dev.synod.spring.aop.CurrentLease;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;
import reactor.core.publisher.Mono;

/** Is it recorded, or said, if a job did nothing? Does it run if the application asks for it? */
@ExtendWith(OutputCaptureExtension.class)
@Timeout(60)
class ScheduledRunsTest {

    private final Logger log = (Logger) LoggerFactory.getLogger(Jobs.class.getPackageName());
    private final FakeCluster cluster = new FakeCluster();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private Instant now = Instant.parse("2026-03-10T12:00:00Z");

    @BeforeEach
    void tellAll() {
        log.setLevel(Level.INFO);
    }

    @AfterEach
    void tellLess() {
        log.setLevel(null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"books", "future", "optional", "mono"})
    void aRunWhoseLockIsNotFreeIsSkippedAndNotSucceeded(String job) {
        with((work, jobs) -> {
            cluster.tryAcquire("books", Duration.ZERO);

            assertThatThrownBy(() -> jobs.runNow(job))
                    .isInstanceOf(LockUnavailableException.class)
                    .hasMessageContaining("the lock books was not free");

            assertThat(calls).isEmpty();
            assertThat(cluster.story)
                    .contains("skipped " + job + ": the lock books was not free within 0 ms")
                    .doesNotContain("succeeded " + job);

            cluster.holdOf("books").close();
            now = now.plusSeconds(1);
            jobs.runNow(job);
            assertThat(calls).containsExactly(job + " under books");
            assertThat(cluster.story).endsWith("succeeded " + job);
        });
    }

    /** The lock of another bean's method is a matter of the job's own work. */
    @Test
    void aRunThatCallsASkippedMethodHasSucceeded() {
        with((work, jobs) -> {
            cluster.tryAcquire("books", Duration.ZERO);
            jobs.runNow("callsOther");
            assertThat(cluster.story).contains("succeeded callsOther");
        });
    }

    @Test
    void aJobThatMayNotOverlapLeavesOutTheFiringsOfALongRun() {
        with((work, jobs) -> {
            cluster.working.addAll(List.of("plain", "overlapping"));

            plainCall(work::plain);
            assertThatThrownBy(() -> jobs.runNow("plain"))
                    .isInstanceOf(LockUnavailableException.class)
                    .hasMessageContaining("another run of it is at work");
            plainCall(work::overlapping);
            assertThat(calls).containsExactly("overlapping under overlapping");

            cluster.working.clear();
            now = now.plusSeconds(3_600);
            plainCall(work::plain);
            assertThat(calls).contains("plain under plain");
        });
    }

    @Test
    void aPausedJobIsToldOnceForEachPause(CapturedOutput output) {
        with((work, jobs) -> {
            cluster.obstacle = Optional.of(paused("the printer is on fire"));
            for (int firing = 0; firing < 3; firing++) {
                plainCall(work::plain);
                now = now.plusSeconds(3_600);
            }
            assertThat(output.toString().split("the printer is on fire", -1)).hasSize(2);
            assertThatThrownBy(() -> jobs.runNow("plain"))
                    .isInstanceOf(SynodException.Refused.class)
                    .hasMessageContaining("on fire");

            cluster.obstacle = Optional.empty();
            plainCall(work::plain);
            assertThat(calls).hasSize(1);
            cluster.obstacle = Optional.of(paused("the printer is on fire"));
            now = now.plusSeconds(3_600);
            plainCall(work::plain);
            assertThat(output.toString().split("the printer is on fire", -1)).hasSize(3);
        });
    }

    @Test
    void aSynodThatIsAwayCostsOneLineAndNoStackTrace(CapturedOutput output) {
        with((work, jobs) -> {
            cluster.obstacle = Optional.of(new SynodException.Unavailable("nobody answers"));
            for (int firing = 0; firing < 3; firing++) {
                plainCall(work::plain);
                now = now.plusSeconds(3_600);
            }
            assertThat(output.toString().split("nobody answers", -1)).hasSize(2);
            assertThat(output).doesNotContain("\tat dev.synod");
            assertThatThrownBy(() -> jobs.runNow("plain")).isInstanceOf(SynodException.Unavailable.class);
        });
    }

    @Test
    void aCallByHandThatDoesNothingSaysHowToRunTheJob(CapturedOutput output) {
        with((work, jobs) -> {
            now = now.plusSeconds(1_200);
            plainCall(work::plain);
            assertThat(output).doesNotContain("did nothing");
            plainCall(work::plain);
            plainCall(work::plain);
            assertThat(calls).hasSize(1);
            assertThat(output.toString().split("did nothing", -1)).hasSize(2);
            assertThat(output).contains("call runNow(\"plain\") of the bean Jobs");

            now = now.plusSeconds(1);
            jobs.runNow("plain");
            now = now.plusSeconds(1);
            jobs.runNow("plain");
            assertThat(calls).hasSize(3);
        });
    }

    @Test
    void eachCallOfATestRunsTheJobOrSaysWhyNot() {
        with((work, jobs) -> {
            work.plain();
            work.plain();
            assertThat(calls).hasSize(2);

            now = now.plusSeconds(1);
            cluster.tryAcquire("books", Duration.ZERO);
            assertThatThrownBy(work::books).hasMessageContaining("the lock books was not free");
            cluster.working.add("plain");
            assertThatThrownBy(work::plain).hasMessageContaining("another run of it is at work");
        });
    }

    @Test
    void aFiringThatAnotherProcessHadIsAskedForOnce() {
        with((work, jobs) -> {
            cluster.claim("plain", now, 1);
            cluster.obstacle = Optional.empty();
            plainCall(work::plain);
            cluster.obstacle = Optional.of(new SynodException.Unavailable("it was asked again"));
            plainCall(work::plain);
            assertThat(cluster.story).containsExactly("claimed plain");
        });
    }

    @Test
    void runNowWaitsForTheWorkAndPassesItsFailureOn() {
        with((work, jobs) -> {
            assertThatThrownBy(() -> jobs.runNow("broken")).hasMessage("broken");
            now = now.plusSeconds(1);
            assertThatThrownBy(() -> jobs.runNow("brokenLater")).hasMessage("broken later");
            assertThat(cluster.story)
                    .contains("failed broken: java.lang.IllegalStateException: broken")
                    .contains("failed brokenLater: java.lang.IllegalStateException: broken later");
            assertThatThrownBy(() -> jobs.runNow("brokn"))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("has no job brokn")
                    .hasMessageContaining("broken, brokenLater");
        });
    }

    @Test
    void runNowSaysIfAnotherAnnotationSkipsTheCall() {
        with((work, jobs) -> {
            assertThatThrownBy(() -> jobs.runNow("led")).hasMessageContaining("another annotation of the method");
            assertThat(cluster.story).doesNotContain("claimed led");
        });
    }

    @Test
    void anAsynchronousJobRunsInItsOwnThread() {
        with((work, jobs) -> {
            jobs.runNow("async");
            AnnotationsTest.await(() -> cluster.story.contains("succeeded async"));
            assertThat(cluster.runs).containsOnlyKeys(now);
        });
    }

    @Test
    void onceReportsASuccessButNoFailure() {
        with((work, jobs) -> {
            assertThat(jobs.once("seed", () -> calls.add(CurrentLease.current().orElseThrow().name()))).isTrue();
            assertThat(calls).containsExactly("seed");
            assertThat(cluster.story).containsExactly("claimed seed", "succeeded seed");

            cluster.runs.clear();
            assertThatThrownBy(() -> jobs.once("broken-seed", () -> {
                        throw new IllegalStateException("no table");
                    }))
                    .hasMessage("no table");
            assertThat(cluster.story).endsWith("claimed broken-seed"); // it has no outcome
        });
    }

    @Test
    void aRunIsKnownToItsThread() {
        with((work, jobs) -> {
            assertThat(jobs.once("seed", () -> {
                        calls.add(CurrentLease.run().name());
                        assertThat(CurrentLease.run().fencingToken()).isEqualTo(CurrentLease.fencingToken());
                    }))
                    .isTrue();
            assertThat(calls).containsExactly("seed");
        });
        assertThatThrownBy(CurrentLease::run)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("no run")
                .hasMessageContaining("@OncePerCluster");
        assertThatThrownBy(CurrentLease::fencingToken)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("no lock, lead or run")
                .hasMessageContaining("@DistributedLock");
    }

    private static RuntimeException paused(String reason) {
        return new SynodException.Refused(
                ProblemType.JOB_PAUSED,
                Problem.of(ProblemType.JOB_PAUSED, "anna has paused the job: " + reason, Map.of()));
    }

    private void with(BiConsumer<Work, Jobs> test) {
        InstantSource clock = () -> now;
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
                .withUserConfiguration(Asynchronous.class)
                .withBean(FakeCluster.class, () -> cluster)
                .withBean(SynodAutoConfiguration.CLOCK, Clock.class, () -> clock.withZone(ZoneOffset.UTC))
                .withBean(Books.class)
                .withBean(Work.class, () -> new Work(calls, new Books[1]))
                .withPropertyValues(SynodAutoConfigurationTest.NOBODY)
                .run(context -> {
                    context.getBean(Work.class).use(context.getBean(Books.class));
                    test.accept(context.getBean(Work.class), context.getBean(Jobs.class));
                });
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAsync
    static class Asynchronous {}

    static class Books {

        @DistributedLock(name = "books", waitAtMost = "0s", otherwise = Otherwise.SKIP)
        public void close() {}
    }

    static class Work {

        private final List<String> calls;
        private final @Nullable Books[] books;

        Work(List<String> calls, @Nullable Books[] books) {
            this.calls = calls;
            this.books = books;
        }

        public void use(Books used) {
            books[0] = used;
        }

        private void called(String method) {
            calls.add(method + " under " + CurrentLease.current().orElseThrow().name());
        }

        @OncePerCluster("books")
        @Scheduled(cron = "0 0 * * * *")
        @DistributedLock(name = "books", waitAtMost = "0s", otherwise = Otherwise.SKIP)
        public void books() {
            called("books");
        }

        @OncePerCluster("future")
        @Scheduled(cron = "0 0 * * * *")
        @DistributedLock(name = "books", waitAtMost = "0s", otherwise = Otherwise.SKIP)
        public CompletableFuture<String> future() {
            called("future");
            return CompletableFuture.completedFuture("done");
        }

        @OncePerCluster("optional")
        @Scheduled(cron = "0 0 * * * *")
        @DistributedLock(name = "books", waitAtMost = "0s", otherwise = Otherwise.SKIP)
        public Optional<String> optional() {
            called("optional");
            return Optional.of("done");
        }

        @OncePerCluster("mono")
        @Scheduled(cron = "0 0 * * * *")
        @DistributedLock(name = "books", waitAtMost = "0s", otherwise = Otherwise.SKIP)
        public Mono<String> mono() {
            called("mono");
            return Mono.just("done");
        }

        @OncePerCluster("callsOther")
        @Scheduled(cron = "0 0 * * * *")
        public void callsOther() {
            Optional.ofNullable(books[0]).orElseThrow().close();
        }

        @OncePerCluster("plain")
        @Scheduled(cron = "0 0 * * * *")
        public void plain() {
            called("plain");
        }

        @OncePerCluster(value = "overlapping", overlap = true)
        @Scheduled(cron = "0 0 * * * *")
        public void overlapping() {
            called("overlapping");
        }

        @OncePerCluster("broken")
        @Scheduled(fixedRate = 3_600_000)
        public void broken() {
            throw new IllegalStateException("broken");
        }

        @OncePerCluster("brokenLater")
        @Scheduled(fixedRate = 3_600_000)
        public CompletableFuture<String> brokenLater() {
            return CompletableFuture.failedFuture(new IllegalStateException("broken later"));
        }

        @OncePerCluster("led")
        @Scheduled(cron = "0 0 * * * *")
        @LeaderOnly("reports")
        public void led() {
            called("led");
        }

        @Async
        @OncePerCluster("async")
        @Scheduled(cron = "0 0 * * * *")
        public void async() {
            called("async");
        }
    }
}
