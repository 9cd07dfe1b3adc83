package dev.synod.spring.database;

import static dev.synod.spring.database.Databases.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.SynodSession;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.fence.FenceGuard;
import dev.synod.spring.fence.StaleFencingTokenException;
import dev.synod.testreport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.scheduling.annotation.Scheduled;

/** What becomes of locks and jobs if the database fails? */
@Tag("long")
@Timeout(400)
class DatabaseFailoverTest {

    private static final Duration WAIT = Duration.ofSeconds(60);

    private static final Duration OUTAGE = Duration.ofMinutes(2);

    @Test
    void afterAStandbyIsPromotedTokensGrowAndTheOldHolderIsRejected(@TempDir Path directory) throws IOException {
        try (var primary = new OwnPostgres(directory.resolve("primary")).start();
                var standby = primary.standbyIn(directory.resolve("standby"))) {
            assertThatThrownBy(() -> Branch.start(standby.url(), List.of())).hasStackTraceContaining("is a standby");
            var url = ofEither(primary, standby);
            // So long that only the lost commits can end the old holder's session.
            try (var one = Branch.start(url, List.of(), "synod.client.ttl=1h");
                    var other = Branch.start(url, List.of())) {
                stopReplication(primary, standby);
                var old = one.locks().acquire("account", WAIT);
                one.bean(FenceGuard.class).raise("account", old.fencingToken());

                primary.stop();
                Databases.jdbc(standby.url()).execute("select pg_promote()");

                Await.eventually("the other has it", () -> {
                    try (var next = other.locks().acquire("account", WAIT)) {
                        other.bean(FenceGuard.class).raise("account", next.fencingToken());
                        return true;
                    }
                });
                assertThat(number(Databases.jdbc(standby.url()), "select token from synod_fence"))
                        .isGreaterThan(old.fencingToken());
                Await.eventually("the old holder knows", () -> !old.isValid());
                assertThatThrownBy(() -> one.bean(FenceGuard.class).raise("account", old.fencingToken()))
                        .isInstanceOf(StaleFencingTokenException.class);
                old.close();
                Await.eventually("it locks again", () -> one.locks().tryAcquire("account", WAIT).isPresent());
            }
        }
    }

    @Test
    void firingsWhoseCommitsAreLostRunAgain(@TempDir Path directory) throws IOException {
        try (var primary = new OwnPostgres(directory.resolve("primary")).start();
                var standby = primary.standbyIn(directory.resolve("standby"))) {
            var books = Depot.books(primary.url());
            var runs = "select count(*) from done where job = 'fenced'";
            var branch = Branch.start(ofEither(primary, standby), List.of(Depot.class), "synod.client.process=depot");
            try (branch) {
                Await.eventually("it runs", () -> number(books, runs) > 0);
                stopReplication(primary, standby);
                long replicated = number(books, runs);
                Await.eventually("more have run", () -> number(books, runs) >= replicated + 5);

                primary.stop();
                var promoted = Databases.jdbc(standby.url());
                promoted.execute("select pg_promote()");

                Await.eventually("it goes on", () -> number(promoted, runs) >= replicated + 10);
                Await.eventually("none is missing", () -> Depot.hasNoGap(promoted, "fenced"));
                assertThat(Depot.firings(promoted, "fenced")).doesNotHaveDuplicates();
            }
        }
    }

    private static String ofEither(OwnPostgres primary, OwnPostgres standby) {
        return primary.url().replace(primary.address(), primary.address() + "," + standby.address())
                + "&targetServerType=primary";
    }

    private static void stopReplication(OwnPostgres primary, OwnPostgres standby) {
        var rows = "select max(n) from synod_log";
        long written = number(Databases.jdbc(primary.url()), rows);
        var behind = Databases.jdbc(standby.url());
        Await.eventually("the standby has the sessions", () -> number(behind, rows) >= written);
        behind.execute("alter system set primary_conninfo = ''");
        behind.execute("select pg_reload_conf()");
        Await.eventually("it gets no more", () -> number(behind, "select count(*) from pg_stat_wal_receiver") == 0);
    }

    @Test
    void anApplicationThatStartsBeforeItsDatabaseCreatesTheTablesLater(@TempDir Path directory) throws IOException {
        try (var database = new OwnPostgres(directory);
                var early = Branch.start(database.url(), List.of(), "synod.client.start=lazy")) {
            database.start();

            Await.eventually("it locks", () -> early.locks().tryAcquire("door", Duration.ZERO).isPresent());
            assertThat(Databases.jdbc(database.url()).queryForList("select * from synod_fence")).isEmpty();
        }
    }

    @Test
    void aJobIsNotRunBesideItselfAfterAnOutage(@TempDir Path directory) throws IOException {
        try (var database = new OwnPostgres(directory).start();
                var one = Branch.start(database.url(), List.of(LongJob.class));
                var other = Branch.start(database.url(), List.of(LongJob.class))) {
            var jobs = List.of(one.bean(LongJob.class), other.bean(LongJob.class));
            var sessions = List.of(one.bean(SynodSession.class), other.bean(SynodSession.class));
            Runnable oneHasBegun = () -> assertThat(jobs.getFirst().begun() + jobs.getLast().begun()).isOne();
            try {
                Await.eventually("it runs", () -> jobs.stream().anyMatch(job -> job.begun() > 0));

                database.stop();
                holdsFor(OUTAGE, oneHasBegun);
                assertThat(sessions).allMatch(session -> session.session().isEmpty());
                database.start();

                Await.eventually("both are back", () -> sessions.stream().allMatch(it -> it.session().isPresent()));
                holdsFor(Duration.ofSeconds(15), oneHasBegun); // longer than a TTL
            } finally {
                jobs.forEach(LongJob::finish);
            }
            Await.eventually("the job goes on", () -> jobs.getFirst().begun() + jobs.getLast().begun() > 2);
        }
    }

    private static void holdsFor(Duration time, Runnable check) {
        Awaitility.await()
                .dontCatchUncaughtExceptions()
                .during(time)
                .atMost(time.plusSeconds(20))
                .untilAsserted(check::run);
    }

    static class LongJob {

        private final AtomicInteger begun = new AtomicInteger();
        private final CompletableFuture<Boolean> end = new CompletableFuture<>();

        @Scheduled(fixedRate = 1_000)
        @OncePerCluster("export")
        public void export() {
            begun.incrementAndGet();
            end.join();
        }

        public int begun() {
            return begun.get();
        }

        public void finish() {
            end.complete(true);
        }
    }
}
