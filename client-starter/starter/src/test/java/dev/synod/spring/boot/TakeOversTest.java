package dev.synod.spring.boot;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.VectorClock;
import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.client.SynodException;
import dev.synod.client.Timers;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.AbandonedRuns;
import dev.synod.spring.aop.CurrentLease;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.Scheduled;

/** Is a run that its process left behind run by another, and only where it is one of its jobs, and recent? */
class TakeOversTest {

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

    /** The archive has an event for each second. The last two nightly runs are recent. */
    @Test
    void aStartReadsTheRecentRunsOfAnArchiveButNotAll() {
        told.archived = 5_000_000;

        with(() -> {
            long start = told.firstPoll.orTimeout(30, TimeUnit.SECONDS).join();
            var later = ZonedDateTime.now(ZoneId.systemDefault());
            var oldestRecent = later.minusDays(later.getHour() < 2 ? 2 : 1).with(LocalTime.of(2, 0)).toInstant();
            assertThat(now.minusSeconds(told.archived - start)).isBetween(now.minus(Duration.ofDays(5)), oldestRecent);
        });
    }

    /** After a restore, or in a new cluster. Its events would be ignored until there are as many as before. */
    @Test
    void aTopicThatHasBecomeShorterIsReadAgain() {
        told.archived = 5_000_000;

        with(() -> {
            assertThat(told.firstPoll.orTimeout(30, TimeUnit.SECONDS).join()).isPositive();
            told.archived = 0;

            told.abandoned("nightly", now);

            AnnotationsTest.await(() -> cluster.story.contains("succeeded nightly"));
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

            told.add("run.finished", "nightly", now, 1);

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

            timers.nanos.addAndGet(Duration.ofSeconds(2).toNanos());

            AnnotationsTest.await(() -> cluster.story.contains("succeeded nightly"));
            assertThat(cluster.story).containsExactly("refused nightly", "claimed nightly", "succeeded nightly");
        });
    }

    @Test
    void runsOfOtherApplicationsDoNotPostponeTheNextTry() {
        with(() -> {
            cluster.obstacle = Optional.of(new SynodException.Unavailable("nobody"));
            told.abandoned("nightly", now);
            AnnotationsTest.await(() -> cluster.story.contains("refused nightly"));
            cluster.obstacle = Optional.empty();

            timers.nanos.addAndGet(Duration.ofMillis(600).toNanos());
            told.abandoned("another", now);
            told.add("run.claimed", "another", now, 2); // when this is read, the first has been handled
            AnnotationsTest.await(told.events::isEmpty);
            timers.nanos.addAndGet(Duration.ofMillis(600).toNanos());

            AnnotationsTest.await(() -> cluster.story.contains("succeeded nightly"));
            assertThat(cluster.runs).containsOnlyKeys(now);
        });
    }

    @Test
    void aRunThatWasClaimedAgainOrHasNoAttemptsLeftIsNotTriedAgain() {
        with(() -> {
            cluster.obstacle = Optional.of(new SynodException.Unavailable("nobody"));
            told.abandoned("nightly", now.minusSeconds(60));
            AnnotationsTest.await(() -> cluster.story.contains("refused nightly"));
            cluster.obstacle = Optional.empty();

            told.add("run.claimed", "nightly", now.minusSeconds(60), 2);
            told.add("run.abandoned", "nightly", now.minusSeconds(60), 3);
            told.abandoned("nightly", now);

            AnnotationsTest.await(() -> cluster.story.contains("succeeded nightly"));
            assertThat(cluster.runs).containsOnlyKeys(now);
        });
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void withoutTheRightToReadRunsAProcessWarnsOnceAndAsksEachMinute(CapturedOutput log) {
        told.isForbidden = true;
        with(() -> {
            for (int refusal = 0; refusal < 3; refusal++) {
                AnnotationsTest.await(() -> timers.tasks.containsKey(Duration.ofMinutes(1)));
                told.isForbidden = refusal < 2;
                requireNonNull(timers.tasks.remove(Duration.ofMinutes(1))).run();
            }
            told.abandoned("nightly", now);

            AnnotationsTest.await(() -> cluster.story.contains("succeeded nightly"));
            assertThat(log.getAll()).containsOnlyOnce("topics:read:synod.runs");
        });
    }

    private void with(Runnable test) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
                .withBean(FakeCluster.class, () -> cluster)
                .withBean(Timers.class, () -> timers)
                .withBean(Events.class, () -> told)
                .withBean(Jobs.class, () -> new Jobs(calls, workEnds))
                .withPropertyValues(SynodAutoConfigurationTest.NOBODY)
                .run(context -> {
                    context.getBean(AbandonedRuns.class).start();
                    test.run();
                });
    }

    /** Time passes only if a test says so, and no task is ever due. */
    private static final class StoppedTimers implements Timers {

        private final AtomicLong nanos = new AtomicLong();

        /** The last task for each delay. */
        private final Map<Duration, Runnable> tasks = new ConcurrentHashMap<>();

        @Override
        public long nanos() {
            return nanos.get();
        }

        @Override
        public Timer after(Duration delay, Runnable task) {
            tasks.put(delay, task);
            return () -> {};
        }
    }

    static class Jobs {

        private final List<String> calls;
        private final CompletableFuture<String> workEnds;

        Jobs(List<String> calls, CompletableFuture<String> workEnds) {
            this.calls = calls;
            this.workEnds = workEnds;
        }

        @OncePerCluster("nightly")
        @Scheduled(cron = "0 0 2 * * *")
        public void nightly() {
            calls.add(CurrentLease.current().orElseThrow().name());
            workEnds.join();
        }

        @OncePerCluster("migration")
        @Scheduled(cron = "-")
        public void migrate() {}
    }

    /** What the cluster tells, as JSON gives it. */
    private static final class Told implements Events {

        private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
        private final BlockingQueue<Event> none = new LinkedBlockingQueue<>();
        private final CompletableFuture<Long> firstPoll = new CompletableFuture<>();
        private volatile long archived;
        private volatile long sequence;
        private volatile boolean isForbidden;

        void abandoned(String job, Instant firing) {
            add("run.abandoned", job, firing, 1);
        }

        synchronized void add(String type, String job, Instant firing, int attempt) {
            var run = Map.of("job", job, "firing", firing.toString(), "attempt", attempt, "maxAttempts", 3);
            events.add(event(++sequence, type, job, run));
        }

        private Event event(long sequence, String type, String job, Object run) {
            return new Event(
                    "synod:" + sequence,
                    "synod.runs",
                    sequence,
                    type,
                    Optional.of(job),
                    run,
                    sequence,
                    List.of(),
                    new CausalStamp("synod", new LamportClock(1), VectorClock.EMPTY.tick("synod")),
                    Instant.now().minusSeconds(Math.max(0, archived - sequence)));
        }

        @Override
        public Event publish(String topic, Publication publication) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Event> after(String topic, long after, Duration wait) {
            if (isForbidden) {
                var type = ProblemType.FORBIDDEN;
                throw new SynodException.Refused(type, Problem.of(type, "as the test says", Map.of()));
            }
            if (wait.isZero()) {
                boolean exists = after < Math.max(archived, sequence);
                return exists ? List.of(event(after + 1, "run.finished", "old", Map.of())) : List.of();
            }
            firstPoll.complete(after);
            try {
                var next = (after > sequence ? none : events).poll(50, TimeUnit.MILLISECONDS);
                return Optional.ofNullable(next).stream().toList();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return List.of();
            }
        }
    }
}
