package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.Run;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.Jobs;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.internal.lease.ThreadLeases;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Does the transaction of a job commit once for each firing, although its run is repeated? */
@SynodTest
@SpringBootTest(
        classes = FiringCommitsOnceTest.Application.class, properties = "spring.datasource.generate-unique-name=true")
@Timeout(60)
class FiringCommitsOnceTest {

    @Autowired
    private Work work;

    @Autowired
    private Jobs jobs;

    @Autowired
    private JdbcTemplate jdbc;

    @Autowired
    private SynodControl synod;

    @BeforeEach
    void begin() {
        jdbc.execute("drop table if exists settled; create table settled (firing varchar(40))");
        work.atTheEnd(() -> {});
        synod.advance(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"settle", "settleLocked", "unfenced"})
    void aRunWhoseReportIsLostSucceedsWithoutRunningAgain(String job) {
        var firing = commitWithoutReport(job);

        synod.expireSession();

        assertThat(synod.client().run(job, firing).orElseThrow())
                .returns(Run.State.succeeded, Run::state)
                .returns(2, Run::attempt);
        assertThat(firings("settled")).containsExactly(firing);
        assertThat(firings("synod_firing")).isEmpty();
    }

    @Test
    void theRowOfANewerFiringDoesNotStopTheRepetitionOfAnOlderOne() {
        var newer = commitWithoutReport("settle");
        var older = newer.minusMillis(1);
        synod.advance(Duration.ofSeconds(15));

        try (var repetition = synod.otherRuns("settle", newer)) {
            assertThat(repetition.fencingToken()).isPositive();
            synod.otherRuns("settle", older).close();
            synod.reconnect();
            synod.advance(Duration.ofSeconds(10));

            assertThat(firings("synod_firing")).containsExactly(newer);
            assertThat(firings("settled")).containsExactlyInAnyOrder(older, newer);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"settle", "unfenced"})
    void aRunThatIsReportedOrRolledBackLeavesNoRow(String job) {
        jobs.runNow(job);
        synod.advance(Duration.ofSeconds(1));
        work.atTheEnd(() -> {
            throw new IllegalStateException("the bank is closed");
        });
        assertThatThrownBy(() -> jobs.runNow(job)).hasMessage("the bank is closed");

        assertThat(firings("settled")).hasSize(1);
        assertThat(firings("synod_firing")).isEmpty();
    }

    @Test
    void aRunThatFailsAfterItsCommitIsRepeatedWithoutASecondOne() {
        var firing = synod.clock().instant();
        work.atTheEnd(() -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                throw new IllegalStateException("no mail");
            }
        }));
        assertThatThrownBy(() -> jobs.runNow("settle")).hasMessage("no mail");
        work.atTheEnd(() -> {});

        jobs.runAgain("settle", firing);

        assertThat(synod.client().run("settle", firing).map(Run::state)).contains(Run.State.succeeded);
        assertThat(firings("settled")).containsExactly(firing);
        assertThat(firings("synod_firing")).isEmpty();
    }

    /** The row of the success has stayed, as if its instance had died before it could delete it. */
    @Test
    void aForcedRepetitionCommitsOnceMoreAlsoIfItsReportIsLost() {
        var firing = synod.clock().instant();
        jobs.runNow("settle");
        jdbc.update("insert into synod_firing (job, firing) values ('settle', ?)", firing.toString());
        work.atTheEnd(synod::cutOff);
        jobs.forceAgain("settle", firing);
        work.atTheEnd(() -> {});

        synod.expireSession();

        assertThat(synod.client().run("settle", firing).orElseThrow())
                .returns(Run.State.succeeded, Run::state)
                .returns(3, Run::attempt);
        assertThat(firings("settled")).containsExactly(firing, firing);
        assertThat(jdbc.update("delete from synod_firing")).isEqualTo(1);
    }

    /** Spring also commits after a checked exception. The row would let the repetition succeed without its work. */
    @Test
    void withoutAFenceAFailureThatCommitsIsNotTakenForDone() {
        var firing = synod.clock().instant();
        work.atTheEnd(() -> {
            throw new UnsupportedOperationException("half done");
        });
        assertThatThrownBy(() -> jobs.runNow("unfenced")).hasMessage("half done");
        work.atTheEnd(() -> {});

        jobs.runAgain("unfenced", firing);

        assertThat(firings("settled")).containsExactly(firing, firing);
    }

    private Instant commitWithoutReport(String job) {
        var firing = synod.clock().instant();
        work.atTheEnd(synod::cutOff);
        jobs.runNow(job);
        work.atTheEnd(() -> {});
        assertThat(firings("synod_firing")).containsExactly(firing);
        return firing;
    }

    private List<Instant> firings(String table) {
        return jdbc.query("select firing from " + table, (row, number) -> Instant.parse(row.getString(1)));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(Work.class)
    static class Application {}

    static class Work {

        private final JdbcTemplate jdbc;
        private volatile Runnable atTheEnd = () -> {};

        Work(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        public void atTheEnd(Runnable action) {
            atTheEnd = action;
        }

        @Scheduled(cron = Scheduled.CRON_DISABLED)
        @OncePerCluster(value = "settle", overlap = true)
        @Transactional
        @Fenced
        public void settle() {
            write();
        }

        @Scheduled(cron = Scheduled.CRON_DISABLED)
        @OncePerCluster("settleLocked")
        @DistributedLock(name = "ledger")
        @Transactional
        @Fenced
        public void settleLocked() {
            write();
        }

        @Scheduled(cron = Scheduled.CRON_DISABLED)
        @OncePerCluster("unfenced")
        @Transactional(noRollbackFor = UnsupportedOperationException.class)
        public void unfenced() {
            write();
        }

        private void write() {
            var firing = ThreadLeases.innermost(ClaimedRun.class).orElseThrow().firing();
            jdbc.update("insert into settled values (?)", firing.toString());
            atTheEnd.run();
        }
    }
}
