package dev.synod.spring.database;

import static dev.synod.spring.database.Databases.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.LockUnavailableException;
import dev.synod.client.SynodClient;
import dev.synod.client.internal.SynodClientContract;
import dev.synod.spring.Jobs;
import dev.synod.spring.database.Branch.Audit;
import dev.synod.spring.database.Branch.Reports;
import dev.synod.spring.database.Branch.Teller;
import dev.synod.testreport.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.jdbc.core.JdbcTemplate;

/** What two instances get that have only the starter and an empty database: a client, each annotation, the bridges. */
@Timeout(180)
abstract class DatabaseModeContract extends SynodClientContract {

    /** For each subclass, since several may run at once. */
    private static final Map<Class<?>, Bank> RUNNING = new ConcurrentHashMap<>();

    private record Bank(JdbcTemplate books, Branch one, Branch other) {}

    /** Each subclass calls this before its tests. */
    static void open(TestInfo test, String url) {
        var books = Branch.books(url);
        RUNNING.put(test.getTestClass().orElseThrow(), new Bank(books, branch(url), branch(url)));
    }

    private static Branch branch(String url) {
        return Branch.start(
                url, List.of(Teller.class, Reports.class, Audit.class), "synod.client.listener.cursor=database");
    }

    private Bank bank() {
        return Objects.requireNonNull(RUNNING.get(getClass()));
    }

    @AfterAll
    static void closeBranches(TestInfo test) {
        Optional.ofNullable(RUNNING.remove(test.getTestClass().orElseThrow())).ifPresent(bank -> {
            bank.one().close();
            bank.other().close();
        });
    }

    @Override
    protected SynodClient client() {
        return bank().one().bean(SynodClient.class);
    }

    @Test
    void creditsUnderALockLoseNoUpdateAndEachIsHeardOnce() {
        var bank = bank();
        try (var threads = Executors.newFixedThreadPool(4)) {
            LongStream.range(0, 40)
                    .mapToObj(n -> (n % 2 == 0 ? bank.one() : bank.other()).bean(Teller.class))
                    .map(teller -> CompletableFuture.supplyAsync(teller::credit, threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }

        assertThat(number(bank.books(), "select cents from account")).isEqualTo(40);
        assertThat(bank.books().queryForList("select token from credit order by balance", Long.class))
                .isSorted()
                .doesNotHaveDuplicates();
        Await.eventually("all are heard", () -> number(bank.books(), "select count(*) from heard") >= 40);
        assertThat(bank.books().queryForList("select balance from heard order by balance", Long.class))
                .isEqualTo(LongStream.rangeClosed(1, 40).boxed().toList());
    }

    @Test
    void eachFiringRunsOnce() {
        var books = bank().books();
        long before = number(books, "select count(*) from report");

        Await.eventually("firings run", () -> number(books, "select count(*) from report") > before + 3);

        assertThat(books.queryForList("select firing from report", Long.class)).doesNotHaveDuplicates();
    }

    @Test
    void oneInstanceLeads() {
        var tellers = Stream.of(bank().one(), bank().other()).map(branch -> branch.bean(Teller.class)).toList();

        Await.eventually("one leads", () -> tellers.stream().anyMatch(teller -> teller.term() != null));

        assertThat(tellers).filteredOn(teller -> teller.term() != null).hasSize(1);
    }

    @Test
    void aLimitCountsTheCallsOfAllInstances() {
        var theirs = bank().other().bean(Teller.class);

        bank().one().bean(Teller.class).serve(() -> assertThatThrownBy(() -> theirs.serve(() -> {}))
                .isInstanceOf(LockUnavailableException.class));
    }

    @Test
    void aTaskRunsOnceForAllInstances() {
        assertThat(bank().one().bean(Jobs.class).once("migration", () -> {})).isTrue();
        assertThat(bank().other().bean(Jobs.class).once("migration", () -> {})).isFalse();
    }

    @Test
    void theBridgesExcludeTheOtherInstance() {
        var job = new LockConfiguration(Instant.now(), "export", Duration.ofMinutes(5), Duration.ZERO);
        var taken = bank().one().bean(LockProvider.class).lock(job).orElseThrow();
        assertThat(bank().other().bean(LockProvider.class).lock(job)).isEmpty();
        taken.unlock();

        var lock = bank().one().bean(LockRegistry.class).obtain("inbox");
        lock.lock();
        try {
            assertThat(bank().other().bean(LockRegistry.class).obtain("inbox").tryLock()).isFalse();
        } finally {
            lock.unlock();
        }
    }
}
