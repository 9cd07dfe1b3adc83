package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.LeaseLostException;
import dev.synod.client.LockOptions.Mode;
import dev.synod.client.Locks;
import dev.synod.spring.ClusterConcurrencyLimit;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Jobs;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.adapter.ThreadLocks;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Does a transaction without a fence roll back if its lock, lead or run is known to be lost? */
@SynodTest
@SpringBootTest(
        classes = LostLeaseCommitsTest.Application.class, properties = "spring.datasource.generate-unique-name=true")
@Timeout(60)
class LostLeaseCommitsTest {

    @Autowired
    private Books books;

    @Autowired
    private JdbcTemplate jdbc;

    @Autowired
    private TransactionTemplate transaction;

    @Autowired
    private Locks locks;

    @Autowired
    private SynodControl synod;

    @BeforeEach
    void begin() {
        jdbc.execute("drop table if exists entry; create table entry (text varchar(40))");
        synod.advance(Duration.ofSeconds(5));
    }

    static Stream<Named<BiConsumer<Books, Runnable>>> leases() {
        return Stream.of(
                Named.of("a lock", Books::locked),
                Named.of("a shared lock", Books::shared),
                Named.of("a lead", Books::led),
                Named.of("a lock in code", Books::lockedInCode));
    }

    @ParameterizedTest
    @MethodSource("leases")
    void aTransactionInsideTheCallIsRolledBack(BiConsumer<Books, Runnable> under) {
        under.accept(books, () -> write("in time", () -> {}));

        assertRolledBack(() -> under.accept(books, () -> write("late", synod::expireSession)));
        assertThat(entries()).containsExactly("in time");
    }

    @ParameterizedTest
    @MethodSource("leases")
    void theTransactionOfTheCallerIsRolledBack(BiConsumer<Books, Runnable> under) {
        write("in time", () -> under.accept(books, () -> {}));

        assertRolledBack(() -> write("late", () -> {
            under.accept(books, () -> {});
            synod.expireSession();
        }));
        assertThat(entries()).containsExactly("in time");
    }

    @Test
    void aTransactionThatBeginsAfterTheLossMayOnlyRead() {
        books.locked(() -> {
            synod.expireSession();

            assertRolledBack(() -> write("late", () -> {}));
            assertThat(books.read()).isEmpty();
        });
    }

    @Test
    void aNewLockInsideALostLeadDoesNotHelp() {
        assertRolledBack(() -> books.led(() -> {
            synod.otherLeads("keeper");
            books.locked(() -> write("late", () -> {}));
        }));

        assertThat(entries()).isEmpty();
    }

    @Test
    void aRunThatIsLostIsRepeatedAndOnlyThatCommits(@Autowired Jobs jobs) {
        books.inJob(() -> write("late", () -> {
            books.inJob(() -> write("repeated", () -> {}));
            synod.expireSession();
        }));

        assertRolledBack(() -> jobs.runNow("close"));
        synod.advance(Duration.ofSeconds(5));

        assertThat(entries()).containsExactly("repeated");
    }

    @Test
    void aLockIsLostAtTheEndOfItsTimeToLive(@Autowired ThreadLocks threads) throws InterruptedException {
        assertThat(threads.lock("brief").tryLock(Duration.ZERO, Duration.ofSeconds(1))).isTrue();

        assertRolledBack(() -> write("late", () -> synod.advance(Duration.ofSeconds(2))));
        assertThatThrownBy(threads.lock("brief")::unlock).hasMessageContaining("was lost");
    }

    /** The thread may have handed it to another one long ago. */
    @Test
    void aLockInCodeThatWasLostOrReleasedEarlierDoesNotCount() {
        locks.acquire("released", Duration.ZERO).close();
        try (var lost = locks.acquire("lost", Duration.ZERO)) {
            synod.expireSession();

            write(lost.name(), () -> {});
        }

        assertThat(entries()).containsExactly("lost");
    }

    @Test
    void permitsAndShedLocksLocksDoNotCount(@Autowired LockProvider provider) {
        var shedLock = new LockConfiguration(Instant.now(), "cleanup", Duration.ofSeconds(1), Duration.ZERO);

        books.limited(() -> write("permit", synod::expireSession));
        synod.advance(Duration.ofSeconds(5));
        write("ShedLock", () -> {
            var lock = provider.lock(shedLock).orElseThrow();
            synod.advance(Duration.ofSeconds(2));
            synod.expireSession();
            lock.unlock();
        });

        assertThat(entries()).containsExactly("permit", "ShedLock");
    }

    private void write(String text, Runnable beforeCommit) {
        transaction.executeWithoutResult(status -> {
            jdbc.update("insert into entry values (?)", text);
            beforeCommit.run();
        });
    }

    private static void assertRolledBack(Runnable call) {
        assertThatThrownBy(call::run).isInstanceOf(LeaseLostException.class);
    }

    private List<String> entries() {
        return books.read();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(Books.class)
    static class Application {}

    static class Books {

        private final JdbcTemplate jdbc;
        private final Locks locks;
        private volatile Runnable ofJob = () -> {};

        Books(JdbcTemplate jdbc, Locks locks) {
            this.jdbc = jdbc;
            this.locks = locks;
        }

        @DistributedLock("books")
        public void locked(Runnable work) {
            work.run();
        }

        @DistributedLock(name = "books", mode = Mode.SHARED)
        public void shared(Runnable work) {
            work.run();
        }

        @LeaderOnly("keeper")
        public void led(Runnable work) {
            work.run();
        }

        public void lockedInCode(Runnable work) {
            try (var lock = locks.acquire("books", Duration.ZERO)) {
                lock.requireValid();
                work.run();
            }
        }

        @ClusterConcurrencyLimit(name = "exports", limit = 2)
        public void limited(Runnable work) {
            work.run();
        }

        public void inJob(Runnable work) {
            ofJob = work;
        }

        @Scheduled(cron = Scheduled.CRON_DISABLED)
        @OncePerCluster("close")
        public void close() {
            ofJob.run();
        }

        @Transactional(readOnly = true)
        public List<String> read() {
            return jdbc.query("select text from entry", (row, number) -> row.getString(1));
        }
    }
}
