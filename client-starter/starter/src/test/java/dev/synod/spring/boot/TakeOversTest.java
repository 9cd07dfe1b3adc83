package dev.synod.spring.boot;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.DueRun;
import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.api.Run;
import dev.synod.client.Runs;
import dev.synod.client.Runs.Claim;
import dev.synod.client.Runs.ClaimOptions;
import dev.synod.client.Runs.ClaimTerms;
import dev.synod.client.Runs.HungCall;
import dev.synod.client.Runs.News;
import dev.synod.client.Runs.Watch;
import dev.synod.client.SynodException;
import dev.synod.client.internal.Timers;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.aop.CurrentLease;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Is a run that its process left behind run by another, and only where it is one of its jobs, and recent? */
class TakeOversTest {

    private static final Duration AGAIN = Duration.ofMillis(500);

    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    private final FakeCluster cluster = new FakeCluster();
    private final Told told = new Told();
    private final StoppedTimers timers = new StoppedTimers();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private CompletableFuture<String> workEnds = CompletableFuture.completedFuture("done");

    @Test
    void anAbandonedRunIsRunHereAndItsOutcomeRecorded() {
        with(() -> {
            told.abandoned("another", now);
            told.abandoned("nightly", now.minus(Duration.ofDays(40)));
            told.abandoned("nightly", now);
            AnnotationsTest.await(() -> cluster.story.contains("succeeded nightly"));
            assertThat(calls).containsExactly("nightly");
            assertThat(cluster.story).containsExactly("claimed nightly", "succeeded nightly");
            assertThat(cluster.runs).containsOnlyKeys(now);
        });
    }

    /** No later firing would do its work. */
    @Test
    void aRunByHandThatHasWorkedForHoursIsRepeated() {
        with(() -> {
            told.abandoned("migration", now.minus(Duration.ofDays(2))); // as after the restore of an old backup
            told.abandoned("migration", now.minus(Duration.ofHours(3)));

            AnnotationsTest.await(() -> cluster.story.contains("succeeded migration"));
            assertThat(cluster.runs).containsOnlyKeys(now.minus(Duration.ofHours(3)));
        });
    }

    @Test
    void longRunsDoNotHoldUpTheOthers() {
        workEnds = new CompletableFuture<>();

        with(() -> {
            try {
                for (int run = 0; run < 40; run++) {
                    told.abandoned("nightly", now.minusSeconds(run));
                }
                AnnotationsTest.await(() -> calls.size() == 40);
            } finally {
                workEnds.complete("done");
            }
        });
    }

    @Test
    void aRunThatAnotherTookIsNotRunHere() {
        with(() -> {
            cluster.claim("nightly", now, 3);
            told.abandoned("nightly", now);
            told.abandoned("nightly", now.minusSeconds(60));
            AnnotationsTest.await(() -> cluster.story.contains("succeeded nightly"));
            assertThat(calls).hasSize(1);
        });
    }

    /** A process that starts again claims the current firing first, for example. */
    @Test
    void aRunThatCouldNotBeTakenOverIsTriedAgainWhenAnotherRunOfItsJobEnds() {
        with(() -> {
            cluster.obstacle = Optional.of(new SynodException.Unavailable("nobody"));
            told.abandoned("nightly", now.minusSeconds(60));
            AnnotationsTest.await(() -> cluster.story.contains("refused nightly"));
            cluster.obstacle = Optional.empty();

            told.change();

            AnnotationsTest.await(() -> cluster.story.contains("succeeded nightly"));
            assertThat(cluster.runs).containsOnlyKeys(now.minusSeconds(60));
        });
    }

    /** As in the only process of an application, which reads of its own run before it has a new session. */
    @Test
    void aRunThatCouldNotBeTakenOverIsTriedAgainAfterAWhile() {
        with(() -> {
            cluster.obstacle = Optional.of(new SynodException.Unavailable("nobody"));
            told.abandoned("nightly", now);
            AnnotationsTest.await(() -> cluster.story.contains("refused nightly"));
            cluster.obstacle = Optional.empty();

            AnnotationsTest.await(() -> timers.tasks.containsKey(AGAIN));
            requireNonNull(timers.tasks.get(AGAIN)).run();

            AnnotationsTest.await(() -> cluster.story.contains("succeeded nightly"));
            assertThat(cluster.story).containsExactly("refused nightly", "claimed nightly", "succeeded nightly");
        });
    }

    @Test
    void withoutTheRightToRunAJobAProcessAsksEachMinute() {
        told.isForbidden = true;
        with(() -> {
            for (int refusal = 0; refusal < 3; refusal++) {
                AnnotationsTest.await(() -> timers.tasks.containsKey(Duration.ofMinutes(1)));
                told.isForbidden = refusal < 2;
                requireNonNull(timers.tasks.remove(Duration.ofMinutes(1))).run();
            }
            told.abandoned("nightly", now);

            AnnotationsTest.await(() -> cluster.story.contains("succeeded nightly"));
        });
    }

    private void with(Runnable test) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
                .withBean(FakeCluster.class, () -> cluster)
                .withBean(Timers.class, () -> timers)
                .withBean(Runs.class, () -> told, bean -> bean.setPrimary(true))
                .withBean(Jobs.class, () -> new Jobs(calls, workEnds))
                .withPropertyValues(SynodAutoConfigurationTest.NOBODY)
                .withPropertyValues("synod.client.scheduling.concurrency=40")
                .run(context -> {
                    context.getBean(SynodAdvisors.class).runner().watch();
                    test.run();
                });
    }

    /** No time passes, and no task is ever due. */
    private static final class StoppedTimers implements Timers {

        /** The last task for each delay. */
        private final Map<Duration, Runnable> tasks = new ConcurrentHashMap<>();

        @Override
        public long nanos() {
            return 0;
        }

        @Override
        public Timer after(Duration delay, Runnable task) {
            tasks.put(delay, task);
            return () -> {};
        }
    }

    @EnableScheduling
    static class Jobs {

        private final List<String> calls;
        private final CompletableFuture<String> workEnds;

        Jobs(List<String> calls, CompletableFuture<String> workEnds) {
            this.calls = calls;
            this.workEnds = workEnds;
        }

        @OncePerCluster(value = "nightly", overlap = true)
        @Scheduled(cron = "0 0 2 * * *")
        public void nightly() {
            calls.add(CurrentLease.current().orElseThrow().name());
            workEnds.join();
        }

        @OncePerCluster("migration")
        @Scheduled(cron = "-")
        public void migrate() {}
    }

    /** The abandoned runs of the cluster. A wait for them ends only by a change, or if the test says so. */
    private final class Told implements Runs {

        private final List<Run> runs = new ArrayList<>();
        private long position = 1;
        private volatile boolean isForbidden;

        synchronized void abandoned(String job, Instant firing) {
            runs.add(new Run(
                    job, firing, Run.State.abandoned, "p", "p@1", 1, 3, 2, 2, firing,
                    Optional.of(position), Optional.of(now), Optional.empty(), Optional.empty()));
            change();
        }

        synchronized void change() {
            position++;
            notifyAll();
        }

        @Override
        public Claim tryClaim(ClaimOptions claim, ClaimTerms terms) {
            return cluster.tryClaim(claim, terms);
        }

        @Override
        public Runnable reportHung(HungCall call) {
            return cluster.reportHung(call);
        }

        @Override
        public Optional<Run> find(String job, Instant firing) {
            return cluster.find(job, firing);
        }

        @Override
        public synchronized List<News> due(List<Watch> jobs, Duration wait) {
            if (isForbidden) {
                var type = ProblemType.FORBIDDEN;
                throw new SynodException.Refused(type, Problem.of(type, "as the test says", Map.of()));
            }
            try {
                while (jobs.stream().allMatch(watch -> watch.position() == position)) {
                    wait();
                }
            } catch (InterruptedException e) {
                throw new SynodException.Unavailable("interrupted", e);
            }
            return jobs.stream()
                    .map(watch -> new News(watch.job().job(), of(watch.job().job()), List.of(), position))
                    .toList();
        }

        private List<DueRun> of(String job) {
            return runs.stream()
                    .filter(run -> run.job().equals(job))
                    .map(run -> new DueRun(run.firing(), DueRun.Kind.abandoned, Optional.empty(), 0, Optional.of(run)))
                    .toList();
        }
    }
}
