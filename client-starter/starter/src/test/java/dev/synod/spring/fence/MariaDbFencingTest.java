package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.synod.spring.internal.jdbc.TableInitializer;
import jakarta.persistence.EntityManagerFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** InnoDB reads from a snapshot but updates the newest row, and a connection goes on after a deadlock. */
@ExtendWith(MariaDb.class)
@Timeout(120)
@Tag("long")
class MariaDbFencingTest {

    private final String name = "account-" + UUID.randomUUID();
    private final DataSource database = MariaDb.shared();
    private final JdbcTemplate jdbc = new JdbcTemplate(database);
    private final FenceGuard guard = new FenceGuard(database);
    private final TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(database));
    private final TransactionTemplate other = new TransactionTemplate(new JdbcTransactionManager(MariaDb.shared()));

    @BeforeEach
    void createTables() {
        new TableInitializer(database, DatabaseInitializationMode.ALWAYS, "fence").initializeDatabase();
        jdbc.execute("create table if not exists account (name varchar(100) primary key, balance int)");
        jdbc.update("insert into account values (?, 0)", name);
    }

    /** The earlier holder was paused after it had stored its token in its transaction, or after its last check. */
    @ParameterizedTest(name = "its token was stored before: {0}")
    @ValueSource(booleans = {false, true})
    void aHolderSeesTheCommitForWhichItHasWaited(boolean wasStored) throws SQLException {
        guard.raise(name, wasStored ? 6 : 5);

        depositBehindAPausedHolder();

        assertThat(balance()).isEqualTo(2);
    }

    @ParameterizedTest(name = "around a commit of another database: {0}")
    @ValueSource(booleans = {false, true})
    void aTokenThatWasRolledBackIsStillNew(boolean isAroundOther) throws SQLException {
        transaction.executeWithoutResult(status -> {
            (isAroundOther ? other : transaction).executeWithoutResult(inner -> guard.guard(name, 7));
            status.setRollbackOnly();
        });

        depositBehindAPausedHolder();

        assertThat(balance()).isEqualTo(2);
    }

    private void depositBehindAPausedHolder() throws SQLException {
        try (var paused = database.getConnection()) {
            paused.setAutoCommit(false);
            on(paused).update("update account set balance = 1 where name = ?", name);
            guard.check(paused, name, 6);
            var next = inThread(() -> fenced(7, this::deposit));
            awaitBlockedTransaction();
            paused.commit();
            next.join();
        }
    }

    @ParameterizedTest(name = "in a fenced transaction: {0}")
    @ValueSource(booleans = {false, true})
    void aHolderWhoseTokenWasStoredBeforeDoesNotBlockTheNext(boolean inTransaction) {
        if (inTransaction) {
            transaction.executeWithoutResult(status -> {
                guard.guard(name, 7);
                status.rollbackToSavepoint(status.createSavepoint());
            });
        } else {
            guard.raise(name, 7);
        }

        assertThatThrownBy(() -> fenced(7, this::depositAfterTheNextHolder))
                .isInstanceOf(StaleFencingTokenException.class);
        assertThat(balance()).isZero();
    }

    @Test
    void aReadOnlyTransactionDoesNotLockTheRowOfAnotherProcess() {
        new FenceGuard(database).raise(name, 7);
        transaction.setReadOnly(true);

        fenced(7, () -> assertThat(inThread(() -> guard.raise(name, 8))).succeedsWithin(Duration.ofSeconds(30)));
    }

    @Test
    void aTransactionStoresItsTokenOnlyOnce() {
        fenced(7, () -> {
            var before = jdbc.queryForList("show session status like 'Com_insert'");
            guard.guard(name, 7);
            assertThat(jdbc.queryForList("show session status like 'Com_insert'")).isNotEmpty().isEqualTo(before);
        });
    }

    /** The deadlock ends the lock on the guard row, which is taken at once beside another database. */
    @ParameterizedTest(name = "the other transaction is inside: {0}")
    @ValueSource(booleans = {false, true})
    void aStaleHolderThatHasCaughtADeadlockDoesNotCommit(boolean isOtherInside) {
        other.setReadOnly(true);
        var outer = isOtherInside ? transaction : other;
        var inner = isOtherInside ? other : transaction;

        assertThatThrownBy(() -> outer.executeWithoutResult(first -> inner.executeWithoutResult(second -> {
                    guard.guard(name, 7);
                    assertThatThrownBy(this::loseADeadlock).hasMessageContaining("Deadlock");
                    depositAfterTheNextHolder();
                })))
                .isInstanceOf(StaleFencingTokenException.class);
        assertThat(balance()).isZero();
    }

    @Test
    void aValidHolderThatLosesADeadlockAtItsLastCheckMayTryAgain() throws SQLException {
        guard.raise(name, 7);
        try (var winner = database.getConnection()) {
            winner.setAutoCommit(false);
            IntStream.range(0, 50).forEach(row -> on(winner).update("insert into account values (?, 0)", name + row));
            on(winner).queryForList("select token from synod_fence where name = ? for update", name);
            var waiting = new ArrayList<CompletableFuture<Void>>();

            assertThatThrownBy(() -> fenced(7, () -> {
                        deposit();
                        waiting.add(inThread(() -> on(winner).update("delete from account where name = ?", name)));
                    }))
                    .isInstanceOf(ConcurrencyFailureException.class);
            waiting.forEach(CompletableFuture::join);
        }
    }

    @ParameterizedTest(name = "with JPA: {0}, the other transaction tries to commit: {1}")
    @CsvSource({"false, true", "false, false", "true, true", "true, false"})
    void aCallerCannotCommitByCatchingTheFailureOfTheOtherTransaction(boolean withJpa, boolean triesToCommit) {
        Runnable stale = () -> other.executeWithoutResult(inner -> {
            guard.guard(name, 7);
            assertThatThrownBy(this::loseADeadlock).hasMessageContaining("Deadlock");
            depositAfterTheNextHolder();
            if (!triesToCommit) {
                throw new IllegalArgumentException("undone");
            }
        });
        var failure = triesToCommit ? StaleFencingTokenException.class : IllegalArgumentException.class;

        try (var entities = entityManagers()) {
            var caller = withJpa ? new TransactionTemplate(new JpaTransactionManager(entities)) : transaction;
            assertThatThrownBy(() -> caller.executeWithoutResult(
                            outer -> assertThatThrownBy(stale::run).isInstanceOf(failure)))
                    .isInstanceOf(UnexpectedRollbackException.class);
        }
        assertThat(balance()).isZero();
    }

    @Test
    void aSecondCallFromAListenerOfTheOtherTransactionIsCheckedAgainToo() {
        var listener = new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                guard.guard(name, 7);
                jdbc.execute("rollback"); // as a deadlock does
                depositAfterTheNextHolder();
            }
        };

        assertThatThrownBy(() -> transaction.executeWithoutResult(outer -> other.executeWithoutResult(inner -> {
                    guard.guard(name, 7);
                    TransactionSynchronizationManager.registerSynchronization(listener);
                })))
                .isInstanceOf(UnexpectedRollbackException.class);
        assertThat(balance()).isZero();
    }

    private EntityManagerFactory entityManagers() {
        var factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(database);
        factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        factory.setManagedTypes(PersistenceManagedTypes.of());
        factory.afterPropertiesSet();
        return Objects.requireNonNull(factory.getObject());
    }

    @Test
    void aValidHolderCommitsAfterTheOtherTransactionHasRolledBack() {
        transaction.executeWithoutResult(outer -> other.executeWithoutResult(inner -> {
            fenced(7, this::deposit);
            inner.setRollbackOnly();
        }));

        assertThat(balance()).isOne();
    }

    /** Spring reports a commit to the call's listeners, but makes none. A pool without auto-commit then rolls back. */
    @Test
    void aTokenOfACallThatJoinsAFinishedTransactionIsStillNew() throws SQLException {
        transaction.executeWithoutResult(status -> TransactionSynchronizationManager.registerSynchronization(
                new TransactionSynchronization() {
                    @Override
                    public void afterCompletion(int status) {
                        fenced(7, () -> {});
                        jdbc.execute("rollback");
                    }
                }));

        depositBehindAPausedHolder();

        assertThat(balance()).isEqualTo(2);
    }

    @Test
    void withReadCommittedATokenOfAnotherProcessLocksNoRow() {
        new FenceGuard(database).raise(name, 7);
        transaction.setIsolationLevel(TransactionDefinition.ISOLATION_READ_COMMITTED);

        fenced(7, this::depositInANewTransaction);

        assertThat(balance()).isOne();
    }

    @Test
    void theListenersOfACommitFindItsTokenStored() {
        transaction.executeWithoutResult(status -> {
            FencedCommitTest.Step.AFTER_COMMIT.add(() -> fenced(7, this::depositInANewTransaction));
            guard.guard(name, 7);
        });

        assertThat(balance()).isOne();
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
    }

    private void depositInANewTransaction() {
        transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        fenced(7, this::deposit);
    }

    /** InnoDB ends the transaction that has changed fewer rows. */
    private void loseADeadlock() throws SQLException {
        var lock = "select balance from account where name = ? for update";
        try (var winner = database.getConnection()) {
            winner.setAutoCommit(false);
            IntStream.range(0, 50).forEach(row -> on(winner).update("insert into account values (?, 0)", name + row));
            jdbc.queryForList(lock, name);
            var waiting = inThread(() -> on(winner).queryForList(lock, name));
            try {
                jdbc.queryForList(lock, name + 0);
            } finally {
                waiting.join();
            }
        }
    }

    private void fenced(long token, Runnable work) {
        transaction.executeWithoutResult(status -> {
            guard.guard(name, token);
            work.run();
        });
    }

    private void depositAfterTheNextHolder() {
        inThread(() -> guard.raise(name, 8)).join();
        deposit();
    }

    private void deposit() {
        jdbc.update("update account set balance = ? where name = ?", balance() + 1, name);
    }

    private int balance() {
        return jdbc.queryForList("select balance from account where name = ?", Integer.class, name).get(0);
    }

    private void awaitBlockedTransaction() {
        await().atMost(Duration.ofSeconds(30))
                .until(() -> jdbc.queryForList("show engine innodb status").toString().contains("BEEN WAITING"));
    }

    private static JdbcTemplate on(Connection connection) {
        return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
    }

    private static CompletableFuture<Void> inThread(Runnable work) {
        return CompletableFuture.runAsync(work, task -> new Thread(task).start());
    }
}
