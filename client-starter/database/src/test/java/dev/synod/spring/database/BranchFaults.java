package dev.synod.spring.database;

import static dev.synod.spring.database.Databases.number;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.database.Branch.Audit;
import dev.synod.spring.database.Branch.Teller;
import dev.synod.testreport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.springframework.jdbc.core.JdbcTemplate;

/** Kills and pauses three processes on one PostgreSQL while they credit an account, and then reads their books. */
final class BranchFaults {

    private final String url = Databases.postgres();
    private final JdbcTemplate books = Branch.books(url);
    private final List<BranchProcess> branches = new ArrayList<>();
    private final long seed = Long.getLong("endure.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final Path logs;
    private int started;

    private BranchFaults(Path logs) {
        this.logs = logs;
    }

    /** Of each five faults, one is a kill. Two are pauses longer than the TTL, and two are shorter ones. */
    static void run(String name, int faults) throws IOException {
        var run = new BranchFaults(Files.createDirectories(Path.of("target", "branches", name)));
        try {
            run.disturb(faults);
        } finally {
            run.branches.forEach(BranchProcess::close);
        }
        run.judge(faults);
    }

    private BranchProcess start() throws IOException {
        return new BranchProcess(url, "busy", logs.resolve(++started + ".log"));
    }

    private void disturb(int faults) throws IOException {
        while (branches.size() < 3) {
            branches.add(start());
        }
        for (var branch : branches) {
            branch.ask("ready");
        }
        int newest = 0;
        for (int fault = 0; fault < faults; fault++) {
            awaitWork();
            if (fault % 5 == 0) {
                branches.get(newest).ask("ready");
                newest = random.nextInt(3);
                branches.get(newest).close();
                branches.set(newest, start());
            } else {
                long ttl = BranchProcess.TTL.toMillis();
                var paused = branches.get((newest + 1 + random.nextInt(2)) % 3);
                paused.signal("STOP");
                pass(Duration.ofMillis((fault % 5 <= 2 ? ttl : 0) + random.nextLong(ttl / 2)));
                paused.signal("CONT");
            }
        }
        awaitWork();
    }

    /** For the length of a fault, or of a measurement. */
    static void pass(Duration time) {
        new CompletableFuture<Boolean>().completeOnTimeout(true, time.toMillis(), TimeUnit.MILLISECONDS).join();
    }

    private void awaitWork() {
        long credits = number(books, "select cents from account");
        long reports = number(books, "select count(*) from report");
        Await.eventually("work goes on, with the seed " + seed, () ->
                number(books, "select cents from account") > credits
                        && number(books, "select count(*) from report") > reports);
    }

    private void judge(int faults) {
        // A last instance sends what the killed ones have left in the outbox, and hears it.
        var last = Branch.start(url, List.of(Teller.class, Audit.class), "synod.client.listener.cursor=database");
        try (last) {
            long all = last.bean(Teller.class).credit().balance();
            Await.eventually("all are heard", () -> number(books, "select count(*) from heard") >= all);
        }
        long balance = number(books, "select cents from account");
        var each = LongStream.rangeClosed(1, balance).boxed().toList();
        var firings = books.queryForList("select firing from report order by firing", Long.class);
        System.out.printf(
                "%d faults (%d kills), seed %d: %d credits; %d of %d firings ran; %d rows, of which %d are left%n",
                faults,
                started - 3,
                seed,
                balance,
                firings.size(),
                (firings.getLast() - firings.getFirst()) / Branch.Reports.RATE + 1,
                number(books, "select max(n) from synod_log"),
                number(books, "select count(*) from synod_log"));
        assertThat(books.queryForList("select balance from credit order by balance", Long.class)).isEqualTo(each);
        assertThat(books.queryForList("select token from credit order by balance", Long.class))
                .isSorted()
                .doesNotHaveDuplicates();
        assertThat(books.queryForList("select balance from heard order by balance", Long.class)).isEqualTo(each);
        assertThat(firings).doesNotHaveDuplicates();
    }
}
