package dev.synod.spring.fence;

import dev.synod.spring.internal.jdbc.Table;
import dev.synod.spring.internal.transaction.CallerScope;
import dev.synod.spring.internal.transaction.JdbcTransactions;
import dev.synod.spring.internal.transaction.ListenerPhase;
import dev.synod.spring.jdbc.TableSchema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Checks fencing tokens against the guard rows of one database. A new holder calls {@link #raise} before it reads, and
 * {@link #guard} or {@link #check} before it commits.
 *
 * <p>{@link OldRows} removes rows that nobody has raised for a day. An old token then creates its row again only if its
 * lock, lead or run is still held.
 */
public final class FenceGuard {

    /** The table of the guard rows. */
    public static final String TABLE = "synod_fence";

    private static final int ATTEMPTS = 5;

    private static final boolean HAS_JPA = Stream.of(
                    "jakarta.persistence.EntityManager", "org.springframework.orm.jpa.EntityManagerHolder")
            .allMatch(type -> ClassUtils.isPresent(type, FenceGuard.class.getClassLoader()));

    private final DataSource dataSource;
    private final TableSchema schema;
    private final Table table;
    private final FiringRows firings;
    private final StoredTokens stored = new StoredTokens();

    /** By the URL of each MySQL or MariaDB. A routing DataSource has several. */
    private final Map<String, Boolean> isGroup = new ConcurrentHashMap<>();

    private volatile LiveTokens live = LiveTokens.OF_THREAD;
    private volatile boolean isUsed;

    public FenceGuard(DataSource dataSource) {
        this(dataSource, TableSchema.DEFAULT);
    }

    public FenceGuard(DataSource dataSource, TableSchema schema) {
        this.schema = schema;
        table = new Table(dataSource, schema, TABLE);
        this.dataSource = table.dataSource();
        firings = new FiringRows(this.dataSource, schema);
    }

    /**
     * Stores a token in its guard row: from now on, no transaction with a smaller token commits. Uses a short
     * transaction of its own, so call it before the transaction of the work begins. Waits for transactions that are
     * about to commit. It borrows the connection of an idle entity manager, unless that is read-only.
     *
     * @throws StaleFencingTokenException if the row has a larger token
     * @throws IllegalStateException if a transaction of this thread has locked the row against this token
     */
    public void raise(String name, long fencingToken) {
        raise(name, fencingToken, Raise.Sync.AT_ONCE);
    }

    /** Returns the row if a later {@link #guard} can rely on it, instead of reading it again. */
    Optional<Raise> raise(String name, long fencingToken, Raise.Sync sync) {
        var left = new AtomicReference<Optional<Raise>>(Optional.empty());
        Consumer<Connection> raise = connection -> left.set(raise(connection, name, fencingToken, sync));
        JpaConnection.Lender open = HAS_JPA ? JpaConnection.lender(this::isIn) : work -> false;
        CallerScope.outside(() -> {
            LockedRow.requireNotSuspended(dataSource, name, fencingToken);
            if (!open.lend(raise)) {
                onNewConnection(name, raise);
            }
        });
        return left.get();
    }

    private void onNewConnection(String name, Consumer<Connection> raise) {
        try (var connection = dataSource.getConnection()) {
            raise.accept(connection);
        } catch (SQLException failed) {
            throw notUpdated(name, failed);
        }
    }

    private Optional<Raise> raise(Connection connection, String name, long fencingToken, Raise.Sync sync) {
        try {
            var before = connection.getAutoCommit();
            connection.setAutoCommit(true);
            try {
                var row = row(connection, name, fencingToken);
                var left = row.raiseAtOnce(sync);
                if (left.isEmpty() && !isStored(row, fencingToken)) {
                    raise(connection, row);
                }
                stored.add(row);
                return left;
            } finally {
                connection.setAutoCommit(before);
            }
        } catch (SQLException failed) {
            throw notUpdated(name, failed);
        }
    }

    private static boolean isStored(GuardRow row, long fencingToken) {
        try {
            return row.look().orElse(0) == fencingToken;
        } catch (ConcurrencyFailureException notSerializable) {
            return false;
        }
    }

    private static DataAccessResourceFailureException notUpdated(String name, SQLException failed) {
        return new DataAccessResourceFailureException("the guard row of " + name + " cannot be updated", failed);
    }

    /** Works with any isolation level. Tries again if other transactions update the same row. */
    private static void raise(Connection connection, GuardRow row) throws SQLException {
        connection.setAutoCommit(false);
        for (int attempt = 1; ; attempt++) {
            try {
                row.avoidConflicts();
                if (row.raise()) {
                    row.requireNoneRemoved();
                }
                row.commit();
                return;
            } catch (ConcurrencyFailureException failed) {
                connection.rollback();
                if (attempt == ATTEMPTS) {
                    throw failed;
                }
            } catch (RuntimeException failed) {
                connection.rollback();
                throw failed;
            }
        }
    }

    /**
     * Checks a token without Spring's transactions. Call it in the transaction of the work, just before the commit.
     * Call {@link #raise} before that transaction: in MySQL and MariaDB, a missing row blocks other new names.
     *
     * @throws StaleFencingTokenException if the row has a larger token: roll back
     * @throws ConcurrencyFailureException if the database cannot tell: roll back, and start again with {@link #raise}
     */
    public void check(Connection connection, String name, long fencingToken) {
        requireTransaction(connection);
        var row = row(connection, name, fencingToken);
        rewriteInGroup(row);
        row.check();
    }

    /**
     * Galera and Group Replication compare only writes between their nodes. A shared lock on node 1 does not see a
     * larger token that node 2 has stored and node 1 has yet to apply. A write does: the commit then fails. Returns
     * whether it has written.
     */
    private boolean rewriteInGroup(GuardRow row) {
        boolean isNeeded = row.keyInMySql()
                .filter(key -> isGroup.computeIfAbsent(String.valueOf(key.url()), url -> row.isInGroup()))
                .isPresent();
        if (isNeeded) {
            row.rewrite();
        }
        return isNeeded;
    }

    /**
     * Checks a token in a Spring transaction: now, and again just before the commit. If the row does not have the token
     * yet, it is stored in this transaction. The next holder then waits until the transaction ends. It also waits if
     * this is called when the commit has begun, or beside a transaction of another kind or database. Spring may
     * make no later check then, so this one locks the row.
     *
     * <p>In MySQL and MariaDB, a token counts as new unless this object remembers it. So call {@link #raise} on it
     * first, or use READ COMMITTED: otherwise threads with one token can deadlock.
     *
     * @throws StaleFencingTokenException if the row has a larger token; also thrown by the commit
     * @throws IllegalStateException if a suspended transaction of this thread has locked the row against this token
     */
    public void guard(String name, long fencingToken) {
        guard(name, fencingToken, new Beginning(boundConnection(), Map.of()), Optional.empty());
    }

    /**
     * What was before a method's transaction.
     *
     * @param ofCaller the {@link #boundConnection} from before the method could begin a transaction of its own
     * @param unsynced the rows that it has raised just before it began a writing transaction, by name
     */
    record Beginning(@Nullable Object ofCaller, Map<String, Raise> unsynced) {

        /**
         * The method's raise of this very row. An application may choose a tenant's database or schema only for the
         * transaction. Other holders check the row there, so a raise in another database does not count.
         */
        Optional<Raise> raiseOf(String name, GuardRow row) {
            return Optional.ofNullable(unsynced.get(name)).filter(raise -> raise.key().equals(row.key()));
        }
    }

    /**
     * As {@link #guard(String, long)}, for a method.
     *
     * @param limit for the time between the last check and the commit
     */
    void guard(String name, long fencingToken, Beginning beginning, Optional<IdleLimit> limit) {
        var transaction = requireSpringTransaction(name);
        LockedRow.requireNotSuspended(dataSource, name, fencingToken);
        inTransaction(connection -> {
            var row = row(connection, name, fencingToken);
            boolean hasJoined = transaction.equals(beginning.ofCaller());
            var raise = hasJoined ? Optional.<Raise>empty() : beginning.raiseOf(name, row);
            var reliableRaise = raise.filter(Raise::isInOnlyTable);
            int isolation = raise.map(FenceGuard::isolationAfter).orElseGet(row::isolation);
            var lastCheck = new BeforeCommit(this, name, fencingToken, isolation, reliableRaise, limit);
            var phase = hasJoined ? phaseOfCaller(lastCheck) : Phase.WORKING; // saves the walk of the stack

            if (reliableRaise.isEmpty()
                    && (stored.mustStoreFirst(row, isolation) || row.look().orElse(0) < fencingToken)) {
                storeInTransaction(name, row, phase, hasJoined);
            }
            switch (phase) {
                case WORKING -> TransactionSynchronizationManager.registerSynchronization(lastCheck);
                case COMMITTING -> {
                    TransactionSynchronizationManager.registerSynchronization(lastCheck);
                    lastCheck.check(TransactionSynchronizationManager.isCurrentTransactionReadOnly(), true);
                }
                case BESIDE_ANOTHER -> checkEarly(row, lastCheck.withoutLimit(), transaction);
            }
        });
    }

    /** Where the transaction is when a token is guarded. That decides when the token is checked for the last time. */
    private enum Phase {

        /** Spring will call the check just before the commit. */
        WORKING,

        /** The commit has begun, and Spring may not call the check. So it is also made at once. */
        COMMITTING,

        /** Spring may call the check at the commit of another transaction. So it is made at once, and repeated. */
        BESIDE_ANOTHER
    }

    private static Phase phaseOfCaller(BeforeCommit lastCheck) {
        if (mayGoToAnotherTransaction(lastCheck)) {
            return Phase.BESIDE_ANOTHER;
        }
        return ListenerPhase.hasCommitBegun() ? Phase.COMMITTING : Phase.WORKING;
    }

    private ConnectionHolder requireSpringTransaction(String name) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()) {
            throw new IllegalStateException("the fencing token of " + name + " can only be checked in a transaction:"
                    + " put @Transactional on the method, or call it in a TransactionTemplate. Its transaction"
                    + " manager must be that of the database, and not Kafka's");
        }
        if (!(boundConnection() instanceof ConnectionHolder transaction)) {
            throw new IllegalStateException("the guard row of " + name + " is in another DataSource than the current"
                    + " transaction: define a FenceGuard bean for the DataSource of the transaction manager. JTA is"
                    + " not supported");
        }
        return transaction;
    }

    /** Writes the token in the transaction of the work, which keeps the row locked until it ends. */
    private void storeInTransaction(String name, GuardRow row, Phase phase, boolean hasJoined) {
        if (row.raise()) {
            requireNoneRemoved(row, phase != Phase.WORKING);
        }
        LockedRow.note(dataSource, name);
        // Beside another transaction, and after a completion, the commit that Spring reports may be another one's.
        row.keyInMySql()
                .filter(key -> phase != Phase.BESIDE_ANOTHER && !(hasJoined && ListenerPhase.isAfterCompletion()))
                .ifPresent(stored::addAfterCommit);
    }

    /**
     * In MySQL and MariaDB, a read would fix the snapshot before the transaction has waited for its other rows. So
     * there it happens at the commit, if Spring calls a listener then.
     */
    private static void requireNoneRemoved(GuardRow row, boolean isLastChance) {
        if (isLastChance || row.keyInMySql().isEmpty()) {
            row.requireNoneRemoved();
            return;
        }
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                row.requireNoneRemoved();
            }
        });
    }

    /** To ask the connection would cost a round trip. */
    private static int isolationAfter(Raise raise) {
        return Objects.requireNonNullElse(
                TransactionSynchronizationManager.getCurrentTransactionIsolationLevel(), raise.isolation());
    }

    private void checkEarly(GuardRow row, BeforeCommit check, ConnectionHolder transaction) {
        if (!row.isReadOnly()) {
            check.beforeCommit(false);
            TransactionSynchronizationManager.registerSynchronization(
                    new RepeatedCheck(check, row.keyInMySql().isPresent(), () -> setRollbackOnly(transaction)));
        }
    }

    /** The transaction managers for JDBC and for JPA read different flags. */
    private void setRollbackOnly(ConnectionHolder transaction) {
        transaction.setRollbackOnly();
        if (HAS_JPA) {
            JpaConnection.setRollbackOnly(this::isIn);
        }
    }

    /** False if a method that began the current transaction has added the same check. */
    private static boolean mayGoToAnotherTransaction(BeforeCommit lastCheck) {
        return JdbcTransactions.isBesideAnother()
                && !TransactionSynchronizationManager.getSynchronizations().contains(lastCheck);
    }

    /** What Spring has bound to this thread for the database. Each transaction has another object. */
    @Nullable Object boundConnection() {
        return TransactionSynchronizationManager.getResource(dataSource);
    }

    /** Whether a call would join a transaction in its database. */
    boolean hasTransaction() {
        return TransactionSynchronizationManager.isActualTransactionActive() && JdbcTransactions.isActiveIn(dataSource);
    }

    /** Whether its guard rows are in this database. */
    boolean isIn(DataSource database) {
        return new FenceGuard(database).dataSource.equals(dataSource);
    }

    /**
     * Its table. Not for applications.
     *
     * @hidden
     */
    public Table table() {
        return table;
    }

    private GuardRow row(Connection connection, String name, long fencingToken) {
        isUsed = true;
        return new GuardRow(connection, schema, name, fencingToken, live);
    }

    /** Whether it has checked a token. */
    boolean isUsed() {
        return isUsed;
    }

    /** Lets the cluster decide about old tokens. An application may have created this object without knowing it. */
    void confirmBy(LiveTokens cluster) {
        live = cluster;
    }

    FiringRows firings() {
        return firings;
    }

    private void inTransaction(Consumer<Connection> work) {
        var connection = DataSourceUtils.getConnection(dataSource);
        try {
            requireTransaction(connection);
            work.accept(connection);
        } finally {
            DataSourceUtils.releaseConnection(connection, dataSource);
        }
    }

    private static void requireTransaction(Connection connection) {
        try {
            if (connection.getAutoCommit()) {
                throw new IllegalStateException("the connection is in auto-commit mode, but the guard row must be"
                        + " checked in the transaction of the work: call setAutoCommit(false) before the work");
            }
        } catch (SQLException failed) {
            throw new DataAccessResourceFailureException("the connection does not answer", failed);
        }
    }

    /**
     * Checks the token just before the commit, after other synchronizations, which may still write. The check locks the
     * row, so it also covers what is flushed later. Spring keeps only the first of equal checks.
     *
     * @param raise present if the transaction has not looked at the row
     */
    private record BeforeCommit(
            FenceGuard guard,
            String name,
            long fencingToken,
            int isolation,
            Optional<Raise> raise,
            Optional<IdleLimit> limit)
            implements TransactionSynchronization {

        /** For a check that may come long before the commit. */
        BeforeCommit withoutLimit() {
            return new BeforeCommit(guard, name, fencingToken, isolation, raise, Optional.empty());
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            check(readOnly, limit.isPresent() && IdleLimit.isFollowedByApplication(this));
        }

        /** @param isFollowed whether code of the application runs between this check and the commit */
        void check(boolean readOnly, boolean isFollowed) {
            if (readOnly) {
                return; // it needs no check, and must not lock rows
            }
            withRow(row -> {
                if (guard.rewriteInGroup(row)) {
                    LockedRow.note(guard.dataSource, name);
                }
                limit.filter(any -> !isFollowed).ifPresent(row::limitWithCheck);
                raise.ifPresentOrElse(left -> row.confirm(isolation, left), () -> row.confirm(isolation));
            });
            LockedRow.noteCheck(guard.dataSource, name, fencingToken);
            limit.filter(any -> isFollowed)
                    .ifPresent(late -> IdleLimit.afterListeners(() -> withRow(row -> row.limit(late))));
        }

        private void withRow(Consumer<GuardRow> work) {
            guard.inTransaction(connection -> work.accept(guard.row(connection, name, fencingToken)));
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof BeforeCommit that
                    && guard.equals(that.guard)
                    && name.equals(that.name)
                    && fencingToken == that.fencingToken;
        }

        @Override
        public int hashCode() {
            return Objects.hash(guard, name, fencingToken);
        }
    }
}
