package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.OutcomeRequest;
import dev.synod.client.Events;
import dev.synod.client.LockUnavailableException;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Jobs;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Otherwise;
import dev.synod.spring.aop.CurrentLease;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Does a real cluster know what an application's jobs did, and keep them apart? */
@SynodTest
@SpringBootTest(
        classes = JobsTest.Application.class, properties = "spring.datasource.generate-unique-name=true")
@Timeout(60)
class JobsTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Autowired
    private Work work;

    @Autowired
    private Jobs jobs;

    @Autowired
    private Events events;

    @BeforeEach
    void forget() {
        work.calls().clear();
    }

    @Test
    void aRunWhoseLockAnotherHasIsRecordedAsSkipped(SynodControl synod) {
        try (var theirs = synod.otherTakesLock("ledger")) {
            assertThat(theirs.fencingToken()).isPositive();
            synod.advance(MINUTE);
            assertThat(work.calls()).doesNotContain("books");
            assertThat(lastRunOf("books"))
                    .containsEntry("state", "skipped")
                    .containsEntry("detail", "the lock ledger was not free within 0 ms");
        }

        synod.advance(MINUTE);
        assertThat(work.calls()).contains("books");
        assertThat(lastRunOf("books")).containsEntry("state", "succeeded");
    }

    @Test
    void aRunBeginsOnlyAfterTheLastOneUnlessTheyMayOverlap(SynodControl synod) {
        var minute = synod.clock().instant().truncatedTo(ChronoUnit.MINUTES);
        try (var theirs = synod.otherRuns("plain", minute.plusSeconds(1));
                var others = synod.otherRuns("overlapping", minute.plusSeconds(1))) {
            assertThat(theirs.fencingToken()).isLessThan(others.fencingToken());
            synod.advance(MINUTE.multipliedBy(2));

            assertThat(work.calls()).contains("overlapping").doesNotContain("plain");
            assertThatThrownBy(() -> jobs.runNow("plain")).isInstanceOf(LockUnavailableException.class);
        }

        synod.advance(MINUTE);
        assertThat(work.calls()).contains("plain");
    }

    @Test
    void aJobRunsNowAsOftenAsItIsAskedTo(SynodControl synod) {
        for (int run = 0; run < 3; run++) {
            synod.advance(Duration.ofMillis(1));
            jobs.runNow("plain");
        }

        assertThat(work.calls()).containsExactly("plain", "plain", "plain");
        assertThat(lastRunOf("plain")).containsEntry("firing", synod.clock().instant().toString());
    }

    @Test
    void aTestFiresAJobAtOnceAndGetsItsException(SynodControl synod) {
        var before = synod.clock().instant();

        synod.fire("plain");
        synod.fire("plain");

        assertThat(work.calls()).containsExactly("plain", "plain");
        assertThat(synod.clock().instant()).isEqualTo(before.plusMillis(2));
        assertThatThrownBy(() -> synod.fire("broken")).isInstanceOf(IllegalStateException.class).hasMessage("plain");
        assertThatThrownBy(() -> synod.fire("plane")).hasMessageContaining("has no job plane. Its jobs are [books");
    }

    @Test
    void whatRunsOnceIsDoneByAnotherIfItsProcessDied(SynodControl synod) {
        try (var theirs = synod.otherRuns("seed", Instant.EPOCH)) {
            assertThat(theirs.fencingToken()).isPositive();
        }

        assertThat(jobs.once("seed", () -> work.called("seed"))).isTrue();
        assertThat(jobs.once("seed", () -> work.called("again"))).isFalse();
        assertThat(work.calls()).containsExactly("seed");
    }

    @Test
    void aTaskThatHasThrownRunsAtTheNextCall() {
        assertThatThrownBy(() -> jobs.once("import", () -> {
                    throw new IllegalStateException("no file");
                }))
                .hasMessage("no file");

        assertThat(jobs.once("import", () -> work.called("import"))).isTrue();
        assertThat(jobs.once("import", () -> work.called("again"))).isFalse();
        assertThat(work.calls()).containsExactly("import");
    }

    @Test
    void aTaskThatCannotRunIsNotTakenForDone(SynodControl synod) {
        try (var theirs = synod.otherRuns("ended", Instant.EPOCH)) {
            var byOperator = new OutcomeRequest(
                    Optional.of(theirs.fencingToken()), Optional.of("failed"), Optional.empty());
            synod.client().finish("ended", Instant.EPOCH, byOperator);
        }

        assertThatThrownBy(() -> jobs.once("ended", () -> work.called("ended")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("give the task another name");
    }

    /** The cluster stores a thousand jobs, and deletes the oldest for a new one. */
    @Test
    void aTaskWhoseJobWasDeletedIsDoneOnlyIfItHadSucceeded(SynodControl synod) {
        assertThat(jobs.once("done", () -> {})).isTrue();
        synod.otherRuns("undone", Instant.EPOCH).close();
        for (int tenant = 0; tenant < 1_000; tenant++) {
            assertThat(jobs.once("init-" + tenant, () -> {})).isTrue();
        }
        assertThat(synod.client().run("done", Instant.EPOCH)).isEmpty();

        assertThat(jobs.once("done", () -> work.called("again"))).isFalse();
        assertThatThrownBy(() -> jobs.once("undone", () -> work.called("undone")))
                .hasMessageContaining("deleted before it succeeded");
    }

    /** The cluster refuses such a text. The run would stay open, and no process could begin the next one. */
    @Test
    void aRunEndsIfItsFailureHasHalfACharacter(SynodControl synod) {
        var smile = Character.toString(0x1F600);
        // Of the long ones, one is cut in the middle of a character.
        for (var message : List.of(smile.repeat(600), "x" + smile.repeat(600), "bad name " + smile.charAt(0))) {
            synod.advance(Duration.ofMillis(1));
            work.calls().add(message);

            assertThatThrownBy(() -> jobs.runNow("broken")).hasMessage(message);

            assertThat(lastRunOf("broken")).containsEntry("state", "failed");
        }
    }

    /** Kotlin's internal functions have such names, and other languages have other letters. */
    @Test
    void aJobRunsIfItsMethodHasCharactersThatNamesMustNotHave(SynodControl synod) {
        synod.advance(MINUTE);

        assertThat(work.calls()).contains("internal");
    }

    /** An exception may build its message from a lazy entity, whose session is closed by then. */
    @Test
    void aRunEndsIfItsFailureCannotTellItsMessage() {
        assertThatThrownBy(() -> jobs.runNow("mute")).isInstanceOf(MuteException.class);

        assertThat(lastRunOf("mute"))
                .containsEntry("state", "failed")
                .containsEntry("detail", MuteException.class.getName());
    }

    @SuppressWarnings("unchecked")
    private Map<String, Object> lastRunOf(String job) {
        return events.after("synod.runs", 0, Duration.ZERO).stream()
                .filter(event -> event.key().equals(Optional.of(job)))
                .reduce((first, second) -> second)
                .map(event -> (Map<String, Object>) event.data())
                .orElseThrow();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableScheduling
    static class Application {

        @Bean
        Work work() {
            return new Work(new CopyOnWriteArrayList<>());
        }
    }

    static class Work {

        private final List<String> calls;

        Work(List<String> calls) {
            this.calls = calls;
        }

        public List<String> calls() {
            return calls;
        }

        public void called(String what) {
            assertThat(CurrentLease.current()).isPresent();
            calls.add(what);
        }

        @OncePerCluster("books")
        @Scheduled(cron = "0 * * * * *", zone = "UTC")
        @DistributedLock(name = "ledger", waitAtMost = "0s", otherwise = Otherwise.SKIP)
        public void books() {
            called("books");
        }

        @OncePerCluster("plain")
        @Scheduled(cron = "0 * * * * *", zone = "UTC")
        public void plain() {
            called("plain");
        }

        @OncePerCluster(value = "overlapping", overlap = true)
        @Scheduled(cron = "0 * * * * *", zone = "UTC")
        public void overlapping() {
            called("overlapping");
        }

        @OncePerCluster("broken")
        @Scheduled(cron = Scheduled.CRON_DISABLED)
        public void broken() {
            throw new IllegalStateException(calls.get(calls.size() - 1));
        }

        @OncePerCluster
        @Scheduled(cron = "0 * * * * *", zone = "UTC")
        public void send$shop() {
            called("internal");
        }

        @OncePerCluster("mute")
        @Scheduled(cron = Scheduled.CRON_DISABLED)
        public void mute() {
            throw new MuteException();
        }
    }

    static final class MuteException extends RuntimeException {

        private static final long serialVersionUID = 1;

        @Override
        public String getMessage() {
            throw new IllegalStateException("no session");
        }
    }
}
