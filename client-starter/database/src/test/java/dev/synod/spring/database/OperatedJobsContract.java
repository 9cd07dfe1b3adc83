package dev.synod.spring.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.Firing;
import dev.synod.api.Run;
import dev.synod.api.StartRunRequest;
import dev.synod.client.SynodClient;
import dev.synod.spring.Fenced;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.testreport.Await;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** Two instances make up, retry and repeat firings in real time. All jobs fire each second. */
@Timeout(300)
abstract class OperatedJobsContract {

    private static final String EACH_SECOND = "* * * * * *";

    private String url = "";

    /** Those that choose between the database and a cluster. */
    abstract String[] settings();

    @BeforeEach
    void createTables(@TempDir Path directory) {
        url = Databases.h2(directory);
        jdbc().execute("create table done (n bigint auto_increment, job varchar(20), firing bigint)");
        jdbc().execute("create table outage (firing bigint)");
    }

    @Test
    @SuppressWarnings("try") // the instances work by themselves
    void whileAllInstancesAreDownFiringsAreMissedUnlessTheyAreMadeUp() {
        try (var one = start(Exports.class);
                var other = start(Exports.class)) {
            Await.eventually("both jobs run", () -> !done("all").isEmpty() && !done("none").isEmpty());
        }
        long down = Instant.now().getEpochSecond();
        Await.eventually("three firings pass", () -> Instant.now().getEpochSecond() > down + 3);

        try (var one = start(Exports.class);
                var other = start(Exports.class)) {
            long up = Instant.now().getEpochSecond();
            Await.eventually("all are made up", () -> done("all").contains(up + 1));

            var all = done("all");
            assertThat(all).isEqualTo(LongStream.rangeClosed(all.getFirst(), all.getLast()).boxed().toList());
            for (long second : List.of(down + 1, down + 2, down + 3)) {
                assertThat(all).contains(second);
                assertThat(done("none")).doesNotContain(second);
                Await.eventually("it is missed", () -> firing(one, "none", second).state() == Firing.State.missed);
                assertThat(firing(one, "none", second).cause()).contains(Firing.Cause.no_instance);
            }
        }
    }

    @Test
    void aJobFailsIsRetriedFailsForGoodAndIsRepeated() {
        try (var one = start(Settlements.class);
                var other = start(Settlements.class)) {
            Await.eventually("it runs", () -> !done("settle").isEmpty());
            long failing = Instant.now().getEpochSecond() + 2;
            jdbc().update("insert into outage values (?)", failing);
            Await.eventually("it has failed for good", () -> {
                var firing = firing(one, "settle", failing);
                return firing.state() == Firing.State.failed && firing.waiting().isEmpty();
            });
            assertThat(firing(one, "settle", failing).run().map(Run::attempt)).contains(3);
            assertThat(done("settle")).doesNotContain(failing);

            jdbc().update("delete from outage");
            other.bean(SynodClient.class).requestRun("settle", StartRunRequest.of(Instant.ofEpochSecond(failing)));

            Await.eventually("it succeeds", () -> firing(one, "settle", failing).state() == Firing.State.succeeded);
            assertThat(done("settle")).containsOnlyOnce(failing);
            var earlier = firing(one, "settle", failing).earlier();
            assertThat(earlier).extracting(Run::attempt).containsExactly(1, 2, 3);
            assertThat(earlier).allSatisfy(run -> assertThat(run.detail().orElseThrow()).contains("bank is down"));
        }
    }

    private Branch start(Class<?> jobs) {
        return Branch.start(url, List.of(jobs), settings());
    }

    private JdbcTemplate jdbc() {
        return Databases.jdbc(url);
    }

    private List<Long> done(String job) {
        return jdbc().query("select firing from done where job = ? order by n", (row, number) -> row.getLong(1), job);
    }

    private static Firing firing(Branch branch, String job, long second) {
        var next = Optional.of(Instant.ofEpochSecond(second + 1));
        return branch.bean(SynodClient.class).firings(job, next, 1).firings().stream()
                .filter(firing -> firing.firing().getEpochSecond() == second)
                .findFirst()
                .orElseThrow();
    }

    private static long write(JdbcTemplate jdbc, String job) {
        long firing = CurrentLease.run().firing().getEpochSecond();
        jdbc.update("insert into done (job, firing) values (?, ?)", job, firing);
        return firing;
    }

    static class Exports {

        private final JdbcTemplate jdbc;

        Exports(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @Scheduled(cron = EACH_SECOND)
        @OncePerCluster(value = "all", catchUp = "1h")
        @Transactional
        @Fenced
        public void all() {
            write(jdbc, "all");
        }

        @Scheduled(cron = EACH_SECOND)
        @OncePerCluster("none")
        public void none() {
            write(jdbc, "none");
        }
    }

    static class Settlements {

        private final JdbcTemplate jdbc;

        Settlements(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        /** With {@code catchUp}, the firing of the outage runs also if a busy machine lets the scheduler skip it. */
        @Scheduled(cron = EACH_SECOND)
        @OncePerCluster(value = "settle", catchUp = "1h", retries = 2, retryPause = "200ms")
        @Transactional
        @Fenced
        public void settle() {
            if (jdbc.queryForList("select firing from outage", Long.class).contains(write(jdbc, "settle"))) {
                throw new IllegalStateException("not settled", new ConnectException("bank is down"));
            }
        }
    }
}
