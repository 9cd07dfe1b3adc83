package dev.synod.test;

import static dev.synod.spring.adapter.SynodLockProvider.Lifetime.OF_THE_SESSION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.adapter.SynodLockProvider;
import dev.synod.spring.adapter.ThreadLocks;
import dev.synod.spring.internal.transaction.TransactionalLocks;
import java.time.Duration;
import java.time.Instant;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/** A shutdown closes the session when no lock is counted. Is a lock counted until its work has committed? */
@SynodTest
@Timeout(60)
@SuppressWarnings("LockNotBeforeTry") // what becomes of a lock between its steps is what is tested
class UnlockedInTransactionTest {

    private final TransactionTemplate transaction =
            new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));

    private final SynodControl synod;
    private final Bridged process;
    private final ThreadLocks threads;
    private final SynodLockProvider provider;

    UnlockedInTransactionTest(SynodControl synod) {
        this.synod = synod;
        process = Bridged.begin(synod);
        var locks = TransactionalLocks.of(process.locks());
        threads = new ThreadLocks(locks, synod.timers(), synod.executor());
        provider = new SynodLockProvider(locks, synod.timers(), synod.executor(), "shedlock.");
    }

    private SimpleLock cleanup() {
        return provider.lock(new LockConfiguration(Instant.now(), "cleanup", Bridged.MINUTE, Duration.ZERO))
                .orElseThrow();
    }

    @Test
    void aLockIsCountedUntilTheTransactionHasEnded() {
        transaction.executeWithoutResult(status -> {
            var ledger = threads.lock("ledger");
            ledger.lock();
            ledger.unlock();
            cleanup().unlock();

            assertThat(threads.held()).isEqualTo(1);
            assertThat(provider.held()).isEqualTo(1);
        });

        assertThat(threads.held()).isZero();
        assertThat(provider.held()).isZero();
    }

    @Test
    void aLockThatWasLostBeforeIsNotCounted() {
        transaction.executeWithoutResult(status -> {
            var cleanup = cleanup();
            synod.advance(Bridged.MINUTE);

            cleanup.unlock();

            assertThat(provider.held()).isZero();
        });
    }

    @Test
    void aLockWithAShortestTimeIsKeptUntilTheCommitAndNotGrantedAgain() {
        var configuration = new LockConfiguration(Instant.now(), "cleanup", Bridged.MINUTE, Duration.ofSeconds(1));
        transaction.executeWithoutResult(status -> {
            provider.lock(configuration).orElseThrow().unlock();
            assertThat(provider.lock(configuration)).isEmpty();

            synod.advance(Bridged.TTL);

            assertThat(process.isFree("shedlock.cleanup")).isFalse();
        });

        assertThat(process.isFree("shedlock.cleanup")).isTrue();
    }

    @Test
    void aLockThatItsTransactionTakesAgainGetsItsWholeTime() {
        transaction.executeWithoutResult(status -> {
            cleanup().unlock();
            synod.advance(Bridged.TTL);

            var again = cleanup();
            synod.advance(Bridged.MINUTE.minusSeconds(1));

            assertThat(process.isFree("shedlock.cleanup")).isFalse();
            again.unlock();
        });

        assertThat(provider.held()).isZero();
        assertThat(process.isFree("shedlock.cleanup")).isTrue();
    }

    @Test
    void aLockOfTheSessionWithAShortestTimeIsKeptUntilALateCommit() {
        var ofSession = new SynodLockProvider(
                TransactionalLocks.of(process.locks()), synod.timers(), synod.executor(), "shedlock.", OF_THE_SESSION);
        var second = Duration.ofSeconds(1);
        var configuration = new LockConfiguration(Instant.now(), "cleanup", Bridged.MINUTE, second);
        transaction.executeWithoutResult(status -> {
            ofSession.lock(configuration).orElseThrow().unlock();

            synod.advance(Bridged.MINUTE.plus(second));

            assertThat(process.isFree("shedlock.cleanup")).isFalse();
        });

        synod.advance(second);
        assertThat(process.isFree("shedlock.cleanup")).isTrue();
    }
}
