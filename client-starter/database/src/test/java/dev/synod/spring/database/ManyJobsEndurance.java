package dev.synod.spring.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.JobDefinition;
import dev.synod.spring.Jobs;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.testreport.Jvm;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Measures how late the runs of 500 jobs begin, and how many threads their instances have. Two processes share a
 * PostgreSQL that syncs each commit. Each run inserts a row.
 */
class ManyJobsEndurance {

    private static final int JOBS = 500;
    private static final Duration WARM_UP = Duration.ofSeconds(60);
    private static final Duration MEASURED = Duration.ofSeconds(60);

    /** The jobs' times are spread over the seconds of the period. With 0, they fire once a year. */
    @ParameterizedTest
    @ValueSource(ints = {0, 60, 10})
    void measure(int period, @TempDir Path directory) throws IOException {
        try (var database = new OwnPostgres(directory).start()) {
            var jdbc = Databases.jdbc(database.url());
            jdbc.execute("create table begun (job text, firing bigint, late bigint)");
            jdbc.execute("create table threads (at bigint, number int)");
            var instances = List.of(start(database, period, directory), start(database, period, directory));
            try {
                long from = System.currentTimeMillis() + (period == 0 ? 0 : WARM_UP.toMillis());
                long until = from + MEASURED.toMillis();
                BranchFaults.pass(Duration.ofMillis(until - System.currentTimeMillis()).plusSeconds(5));
                var late = jdbc.queryForList(
                        "select late from begun where firing >= ? and firing < ? order by 1", Long.class, from, until);
                var threads = jdbc.queryForObject("select max(number) from threads where at >= ?", int.class, from);

                System.out.printf("period %d s: at most %d threads in an instance%n", period, threads);
                assertThat(late).hasSize(period == 0 ? 0 : JOBS * (int) MEASURED.toSeconds() / period);
                if (period > 0) {
                    System.out.printf("%d runs began late by: median %d ms, p99 %d ms, most %d ms%n",
                            late.size(), late.get(late.size() / 2), late.get(late.size() * 99 / 100), late.getLast());
                }
            } finally {
                instances.forEach(instance -> instance.destroyForcibly().onExit().join());
            }
        }
    }

    private static Process start(OwnPostgres database, int period, Path directory) throws IOException {
        return Jvm.with("-XX:+UseSerialGC", "-Xmx300m")
                .running(ManyJobsEndurance.class, database.url(), "period=" + period)
                .redirectErrorStream(true)
                .redirectOutput(Files.createTempFile(directory, "instance", ".log").toFile())
                .start();
    }

    /** Declares the jobs, and notes its threads each second. */
    @EnableScheduling
    static class Worker {

        private final JdbcTemplate jdbc;

        Worker(JdbcTemplate jdbc, Jobs jobs, @Value("${period}") int period) {
            this.jdbc = jdbc;
            for (int job = 0; job < JOBS; job++) {
                var cron = period == 0 ? "0 0 0 29 2 *" : job % period + "/" + period + " * * * * *";
                jobs.schedule(JobDefinition.cron("job-" + job, cron, ZoneOffset.UTC), () -> note(jdbc));
            }
        }

        private static void note(JdbcTemplate jdbc) {
            long firing = CurrentLease.run().firing().toEpochMilli();
            long late = System.currentTimeMillis() - firing;
            jdbc.update("insert into begun values (?, ?, ?)", CurrentLease.run().name(), firing, late);
        }

        @Scheduled(fixedRate = 1_000)
        void countThreads() {
            int threads = ManagementFactory.getThreadMXBean().getThreadCount();
            jdbc.update("insert into threads values (?, ?)", System.currentTimeMillis(), threads);
        }
    }

    /** The URL of the database, and a setting. */
    public static void main(String[] arguments) throws IOException {
        Branch.start(arguments[0], List.of(Worker.class), arguments[1]);
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0); // the test has gone
    }
}
