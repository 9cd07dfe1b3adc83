package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.Partition;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.internal.jdbc.TableInitializer;
import dev.synod.spring.jdbc.TableSchema;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** What guard rows do in every database. */
abstract class GuardRowContract {

    private final String name = "payout-" + UUID.randomUUID();
    private final DataSource database = database();
    private final FenceGuard guard = new FenceGuard(database);

    abstract DataSource database();

    @BeforeEach
    void createTable() {
        new TableInitializer(database, DatabaseInitializationMode.ALWAYS, "fence").initializeDatabase();
    }

    @Test
    void theTableIsCreatedOnlyOnce() {
        assertThat(new TableInitializer(database, DatabaseInitializationMode.ALWAYS, "fence").initializeDatabase())
                .isTrue();
    }

    @Test
    void aSmallerTokenThanTheRaisedIsRefusedAndThatOneIsNamed() {
        guard.raise(name, 7);

        assertThatThrownBy(() -> guard.raise(name, 6))
                .isInstanceOfSatisfying(StaleFencingTokenException.class, stale -> {
                    assertThat(stale.currentFencingToken()).isEqualTo(OptionalLong.of(7));
                    assertThat(stale).hasMessage("the fencing token 6 of " + name + " is stale: the current one is 7");
                });
        assertThat(token()).isEqualTo(7);
    }

    @Test
    void afterItsRowIsRemovedAStaleTokenIsRefusedOnEachPath() throws SQLException {
        var transaction = new TransactionTemplate(new JdbcTransactionManager(database));
        try (var late = transaction(Connection.TRANSACTION_READ_COMMITTED)) {
            guard.raise(name, 8);
            removeOldRows();

            assertThatThrownBy(() -> guard.raise(name, 7)).isInstanceOf(StaleFencingTokenException.class);
            assertThatThrownBy(() -> transaction.executeWithoutResult(status -> guard.guard(name, 7)))
                    .isInstanceOf(StaleFencingTokenException.class);
            assertThatThrownBy(() -> guard.check(late, name, 7)).isInstanceOf(StaleFencingTokenException.class);
            late.rollback();
        }
        assertThat(rows()).isZero();
        guard.raise(name, 9);
        assertThat(token()).isEqualTo(9);
    }

    @Test
    void aLiveLeaseCreatesItsRowAgainHoweverOldItsTokenIs() {
        guard.raise(name, 7);
        removeOldRows();

        CurrentLease.with(new FencedApplicationTest.Scripted(name, 7, true), () -> {
            guard.raise(name, 7);
            return true;
        });

        assertThat(token()).isEqualTo(7);
    }

    @Test
    void youngRowsAndThoseOfALiveLeaseStay() {
        var jdbc = new JdbcTemplate(database);
        var old = IntStream.range(0, 600).mapToObj(order -> "(5, '" + name + "-" + order + "')").toList();
        jdbc.update("insert into synod_fence (token, name) values " + String.join(", ", old));
        guard.raise(name + "-live", 4);
        age();
        guard.raise(name, 5);

        sweep(List.of(4L));

        assertThat(jdbc.queryForList("select name from synod_fence where name like ?", String.class, name + "%"))
                .containsExactlyInAnyOrder(name, name + "-live");
    }

    /** Other tests use small tokens in the same table. */
    @AfterEach
    void removeTheFloor() {
        createTable();
        new JdbcTemplate(database).update("delete from synod_fence where name like '#%'");
    }

    private void removeOldRows() {
        age();
        sweep(List.of());
        assertThat(rows()).isZero();
    }

    private void age() {
        new JdbcTemplate(database)
                .update("update synod_fence set raised_at = raised_at - interval '2' day where name like ?",
                        name + "%");
    }

    private void sweep(List<Long> live) {
        var rows = new OldRows(guard.table());
        rows.keep(live);
        for (var after = Optional.of(""); after.isPresent(); ) {
            after = rows.removeAfter(after.get());
        }
    }

    private int rows() {
        return new JdbcTemplate(database).queryForList("select name from synod_fence where name = ?", name).size();
    }

    @Test
    void namesThatDifferInCaseHaveRowsOfTheirOwn() {
        guard.raise(name.toUpperCase(Locale.ROOT), 8);
        guard.raise(name, 7);

        assertThat(token()).isEqualTo(7);
    }

    @Test
    void theSameTokenAndALargerOnePass() {
        guard.raise(name, 7);
        guard.raise(name, 7);
        guard.raise(name, 8);

        assertThat(token()).isEqualTo(8);
    }

    @ParameterizedTest
    @ValueSource(ints = {Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_REPEATABLE_READ})
    void whoReadLongAgoIsRefusedWhenItChecksLate(int isolation) throws SQLException {
        guard.raise(name, 1);
        try (var late = transaction(isolation)) {
            assertThat(row(late, name, 1).look()).isEqualTo(OptionalLong.of(1));

            guard.raise(name, 2);

            assertThatThrownBy(() -> row(late, name, 1).confirm(isolation))
                    .isInstanceOf(StaleFencingTokenException.class);
            late.rollback();
        }
    }

    @Test
    void byHandTheCheckAloneIsEnoughForTheFirstRowToo() throws SQLException {
        try (var work = transaction(Connection.TRANSACTION_READ_COMMITTED)) {
            guard.check(work, name, 3);
            work.commit();
        }
        assertThat(token()).isEqualTo(3);
        try (var work = transaction(Connection.TRANSACTION_READ_COMMITTED)) {
            assertThatThrownBy(() -> guard.check(work, name, 2)).isInstanceOf(StaleFencingTokenException.class);
            work.rollback();
        }
    }

    /** Node 1's holder has checked and not committed: the next one must not read before it has. */
    @Test
    void whoRaisesWaitsForThoseWhoAreAboutToCommit() throws Exception {
        guard.raise(name, 1);
        try (var first = transaction(Connection.TRANSACTION_READ_COMMITTED)) {
            row(first, name, 1).confirm(Connection.TRANSACTION_READ_COMMITTED);
            try (var impatient = transaction(Connection.TRANSACTION_READ_COMMITTED)) {
                soonTired(impatient);
                assertThatThrownBy(() -> row(impatient, name, 2).raise())
                        .isInstanceOf(DataAccessException.class)
                        .isNotInstanceOf(StaleFencingTokenException.class);
                impatient.rollback();
            }
            first.commit();
        }
        guard.raise(name, 2);
        assertThat(token()).isEqualTo(2);
    }

    @Test
    void theOwnerOfAKeyDoesNotWaitLongForAPausedOne() throws SQLException {
        guard.raise(name, 1);
        var key = (Partition) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Partition.class}, (proxy, method, arguments) -> name);
        try (var paused = transaction(Connection.TRANSACTION_READ_COMMITTED)) {
            row(paused, name, 1).confirm(Connection.TRANSACTION_READ_COMMITTED);

            var next = CompletableFuture.runAsync(() -> CurrentLease.with(key, () -> {
                new FenceGuard(withUsualWaits()).raise(name, 2);
                return true;
            }));

            assertThat(next)
                    .failsWithin(30, TimeUnit.SECONDS)
                    .withThrowableThat()
                    .withCauseInstanceOf(GuardRowLockedException.class);
            paused.rollback();
        }
        assertThat(token()).isEqualTo(1);
    }

    /** InnoDB locks the gap between two names if a statement looks for a row that is missing. */
    @Test
    void aNewRowDoesNotBlockItsNeighbour() throws SQLException {
        try (var first = transaction(Connection.TRANSACTION_REPEATABLE_READ);
                var second = transaction(Connection.TRANSACTION_REPEATABLE_READ)) {
            soonTired(second);
            row(first, name + "-2", 1).raise();
            row(second, name, 2).raise();
            second.commit();
        }

        assertThat(token()).isEqualTo(2);
    }

    @Test
    void ofManyWhoRaiseTheFirstRowAtOnceTheLargestWins() {
        var tokens = IntStream.rangeClosed(1, 8).boxed().toList();

        var all = tokens.stream()
                .map(token -> CompletableFuture.runAsync(() -> raiseUnlessStale(token)))
                .toList();

        assertThat(all).allSatisfy(one -> assertThat(one).succeedsWithin(20, TimeUnit.SECONDS));
        assertThat(token()).isEqualTo(8);
    }

    @Test
    void whoFoundNoRowRaisesTheOneThatAnotherInsertedMeanwhile() throws SQLException {
        try (var late = transaction(Connection.TRANSACTION_READ_COMMITTED)) {
            row(beforeItsInsert(late, () -> guard.raise(name, 1)), name, 2).raise();
            late.commit();
        }

        assertThat(token()).isEqualTo(2);
    }

    /** After how many statements a transaction knows that it must insert the row. */
    int statementsBeforeInsert() {
        return 1;
    }

    /** The same connection, which does {@code other} after those statements. */
    private Connection beforeItsInsert(Connection connection, Runnable other) {
        var left = new AtomicInteger(statementsBeforeInsert());
        return (Connection) Proxy.newProxyInstance(
                GuardRowContract.class.getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, asked) -> {
                    if (method.getName().equals("prepareStatement") && left.getAndDecrement() == 0) {
                        other.run();
                    }
                    return method.invoke(connection, asked);
                });
    }

    private void raiseUnlessStale(long token) {
        for (int attempt = 0; attempt < 50; attempt++) {
            try {
                guard.raise(name, token);
                return;
            } catch (StaleFencingTokenException expected) {
                return;
            } catch (ConcurrencyFailureException again) {
                // As an application would.
            }
        }
        throw new AssertionError("never raised " + token);
    }

    @Test
    void aConnectionThatCommitsEachStatementIsRefused() throws SQLException {
        try (var connection = database.getConnection()) {
            assertThatThrownBy(() -> guard.check(connection, name, 1)).hasMessageContaining("setAutoCommit(false)");
        }
    }

    @Test
    void aDatabaseWithoutTheTableSaysHowToCreateIt() {
        new JdbcTemplate(database).execute("drop table synod_fence");

        assertThatThrownBy(() -> guard.raise(name, 1))
                .isInstanceOf(InvalidDataAccessResourceUsageException.class)
                .hasMessageContaining("synod.client.fence.initialize=always");
    }

    abstract List<String> soonTired();

    DataSource withUsualWaits() {
        return database;
    }

    private void soonTired(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            for (var sql : soonTired()) {
                statement.execute(sql);
            }
        }
    }

    private Connection transaction(int isolation) throws SQLException {
        var connection = database.getConnection();
        connection.setTransactionIsolation(isolation);
        connection.setAutoCommit(false);
        return connection;
    }

    private long token() {
        return new JdbcTemplate(database)
                .queryForList("select token from synod_fence where name = ?", Long.class, name)
                .get(0);
    }

    private static GuardRow row(Connection connection, String name, long token) {
        return new GuardRow(connection, TableSchema.DEFAULT, name, token, LiveTokens.OF_THREAD);
    }
}
