package dev.synod.spring.fence;

import dev.synod.spring.internal.jdbc.Product;
import dev.synod.spring.internal.jdbc.RowWaitWarning;
import dev.synod.spring.jdbc.TableSchema;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.support.SQLStateSQLExceptionTranslator;

/** The row of one name in the table {@code synod_fence}, on one connection, and the token to compare with it. */
final class GuardRow {

    private static final SQLStateSQLExceptionTranslator TRANSLATOR = new SQLStateSQLExceptionTranslator();

    /** MariaDB's error code for a row that has changed since the transaction's snapshot. */
    private static final int RECORD_HAS_CHANGED = 1020;

    /** The error code of MySQL and MariaDB. Its SQL state is the one that PostgreSQL has for a changed row. */
    private static final int DEADLOCK = 1213;

    static final String READ_ONLY_TRANSACTION = "25006";
    private static final String NOT_SERIALIZABLE = "40001";

    /**
     * Returns the row with this token or a larger one. Returns none if another transaction has just stored such a
     * token, or if this one is not above the floor.
     */
    private static final String UPSERT = """
            with found as (select token, raised_at from {table} where name = ? and token >= ?),
            stored as (
                insert into {table} as f (name, token, raised_at)
                select ?, ?, current_timestamp where not exists (select from found)
                and not exists (select from {table} where name = '{floor}' and token >= ?)
                on conflict (name) do update set token = excluded.token, raised_at = excluded.raised_at
                where f.token < excluded.token
                returning token, raised_at)
            select token, raised_at, current_setting('transaction_isolation'), {only}{sync}
            from (table found union all table stored) as f""";

    /** Whether no other schema of the database has a table of this name, so that no search path finds another. */
    private static final String NO_SECOND_TABLE =
            "not exists (select from pg_catalog.pg_class where relname = '" + FenceGuard.TABLE + "' offset 1)";

    /** The last argument ends the setting with the statement's transaction. */
    private static final String UNSYNCED = ", set_config('synchronous_commit', 'off', true)";

    private final Connection connection;
    private final String table;
    private final boolean isQualified;
    private final String name;
    private final long token;
    private final LiveTokens live;

    private Optional<IdleLimit> idleLimit = Optional.empty();

    GuardRow(Connection connection, TableSchema schema, String name, long token, LiveTokens live) {
        if (token < 1) {
            throw new IllegalArgumentException("a fencing token must be at least 1, not " + token);
        }
        this.connection = connection;
        this.table = schema.qualify(FenceGuard.TABLE);
        this.isQualified = schema.name().isPresent();
        this.name = name;
        this.token = token;
        this.live = live;
    }

    /** Lets the checks that follow set this limit, in their own statements. Only PostgreSQL has one. */
    void limitWithCheck(IdleLimit limit) {
        inDatabase(() -> idleLimit = Dialect.of(connection) == Dialect.POSTGRESQL ? Optional.of(limit) : idleLimit);
    }

    /** Sets the limit by a statement of its own. */
    void limit(IdleLimit limit) {
        inDatabase(() -> {
            if (Dialect.of(connection) == Dialect.POSTGRESQL) {
                try (var statement = connection.createStatement()) {
                    statement.execute("select " + limit.sql());
                }
            }
        });
    }

    /** Reads these columns, and keeps other transactions from changing the row until this transaction ends. */
    private String locking(String columns) throws SQLException {
        return "select " + columns + idleLimit.map(limit -> ", " + limit.sql()).orElse("") + " from " + table
                + " where name = ?" + Dialect.of(connection).lock;
    }

    /**
     * Stores the token if the row has a smaller one or is missing. The row stays locked until the transaction ends.
     *
     * @return whether the row may have been missing: then call {@link #requireNoneRemoved} before the commit
     */
    boolean raise() {
        var warning = RowWaitWarning.schedule(table, name);
        try {
            return store();
        } catch (SQLException failed) {
            throw translated(failed);
        } finally {
            warning.cancel();
        }
    }

    /**
     * Requires that no row of this name with a larger token was removed before this transaction created it.
     *
     * @throws StaleFencingTokenException if one may have been, and the token's lease is over
     */
    void requireNoneRemoved() {
        inDatabase(() -> requireAbove(Dialect.of(connection).look(table)));
    }

    private void requireAbove(String readFloor) throws SQLException {
        long floor = read(readFloor, OldRows.FLOOR).orElse(0);
        if (token <= floor && !live.isLive(name, token, floor)) {
            throw new StaleFencingTokenException(name, token, OptionalLong.empty());
        }
    }

    /**
     * Stores the token in PostgreSQL by one statement, on a connection in auto-commit mode. So no pause of this process
     * keeps the row locked. It does not lock a row that has the token already.
     *
     * @return empty in other databases, and if another transaction got in its way: then call {@link #raise}
     */
    Optional<Raise> raiseAtOnce(Raise.Sync sync) {
        try {
            return Dialect.of(connection) == Dialect.POSTGRESQL ? upsert(sync) : Optional.empty();
        } catch (SQLException failed) {
            if (NOT_SERIALIZABLE.equals(failed.getSQLState())) {
                return Optional.empty();
            }
            throw translated(failed);
        }
    }

    private Optional<Raise> upsert(Raise.Sync sync) throws SQLException {
        var warning = RowWaitWarning.schedule(table, name);
        var sql = UPSERT.replace("{table}", table)
                .replace("{floor}", OldRows.FLOOR)
                .replace("{only}", isQualified ? "true" : NO_SECOND_TABLE)
                .replace("{sync}", sync == Raise.Sync.AT_ONCE ? "" : UNSYNCED);
        try (var statement = connection.prepareStatement(sql)) {
            statement.setString(1, name);
            statement.setLong(2, token);
            statement.setString(3, name);
            statement.setLong(4, token);
            statement.setLong(5, token);
            RowWait.limitForKey(statement);
            try (var answer = statement.executeQuery()) {
                if (!answer.next()) {
                    return Optional.empty();
                }
                require(OptionalLong.of(answer.getLong(1)));
                int isolation = switch (answer.getString(3)) {
                    case "serializable" -> Connection.TRANSACTION_SERIALIZABLE;
                    case "repeatable read" -> Connection.TRANSACTION_REPEATABLE_READ;
                    default -> Connection.TRANSACTION_READ_COMMITTED;
                };
                var at = answer.getObject(2, OffsetDateTime.class);
                return Optional.of(new Raise(key(), at, isolation, answer.getBoolean(4)));
            }
        } finally {
            warning.cancel();
        }
    }

    /** Locks the row, and returns whether it is the one that a raise has left. */
    private boolean isAsLeftBy(Raise raise) {
        try (var statement = connection.prepareStatement(locking("token, raised_at"))) {
            statement.setString(1, name);
            try (var answer = statement.executeQuery()) {
                if (!answer.next()) {
                    return false;
                }
                require(OptionalLong.of(answer.getLong(1)));
                return answer.getLong(1) == token && raise.at().isEqual(answer.getObject(2, OffsetDateTime.class));
            }
        } catch (SQLException failed) {
            throw translated(failed);
        }
    }

    /**
     * Call this first in a transaction. With SERIALIZABLE, PostgreSQL also sees conflicts with other rows, and with
     * REPEATABLE READ, it would show an old floor after a pause.
     */
    void avoidConflicts() {
        inDatabase(() -> {
            if (Dialect.of(connection) == Dialect.POSTGRESQL) {
                try (var statement = connection.createStatement()) {
                    statement.execute("set transaction isolation level read committed");
                }
            }
        });
    }

    /** @throws ConcurrencyFailureException if the database finds a conflict only now */
    void commit() {
        inDatabase(connection::commit);
    }

    private boolean store() throws SQLException {
        var dialect = Dialect.of(connection);
        boolean wasMissing;
        if (dialect == Dialect.MYSQL) {
            wasMissing = write(dialect.insert(table), false) == 1; // an update counts as 2
        } else {
            if (write(dialect.raise(table), true) == 1) {
                return false; // the row has this token, and is locked
            }
            var found = read(dialect.look(table));
            wasMissing = found.isEmpty();
            if (wasMissing) {
                insert(dialect);
            }
            if (found.orElse(0) < token) {
                // Another transaction has inserted the row in the meantime, perhaps with a smaller token.
                write(dialect.raise(table), true);
            }
        }
        require(read(locking("token")));
        return wasMissing;
    }

    /** Requires that the row has no larger token until this transaction ends. Replaces a smaller one. */
    void check() {
        inDatabase(() -> {
            var current = read(locking("token"));
            if (current.isPresent() && current.getAsLong() >= token) {
                require(current);
            } else if (raise()) {
                requireAbove(locking("token")); // the transaction's snapshot may be older than the floor
            }
        });
    }

    /**
     * As {@link #check}, in a transaction that has already seen this token in the row. If the row has changed since the
     * transaction's snapshot, REPEATABLE READ reports an error. The row only changes when a larger token is stored, so
     * the error means that this token is stale.
     *
     * @param isolation the result of {@link #isolation}, read earlier: PostgreSQL does not answer in a failed
     *     transaction
     */
    void confirm(int isolation) {
        staleIfChanged(isolation, this::check);
    }

    /**
     * As {@link #confirm(int)}, in a transaction that has not looked at the row. If the row is not the one that the
     * raise has left, an older holder may have committed since this transaction's first read.
     *
     * @throws CannotAcquireLockException if so
     */
    void confirm(int isolation, Raise raise) {
        staleIfChanged(isolation, () -> {
            if (!isAsLeftBy(raise)) {
                throw new CannotAcquireLockException("the guard row of " + name + " has lost the token " + token
                        + ", for example in a crash of the database: repeat this transaction");
            }
        });
    }

    private void staleIfChanged(int isolation, Runnable check) {
        try {
            check.run();
        } catch (ConcurrencyFailureException changed) {
            if (changed.getCause() instanceof SQLException cause && isNoLongerAsSeen(cause, isolation)) {
                var stale = new StaleFencingTokenException(name, token, OptionalLong.empty());
                stale.initCause(changed);
                throw stale;
            }
            throw changed;
        }
    }

    /**
     * Whether its database is a node of Galera or of Group Replication. A group with one primary counts too, since it
     * can get more while it runs. Costs a query.
     */
    boolean isInGroup() {
        try (var statement = connection.createStatement();
                var answer = statement.executeQuery("show variables where (variable_name = 'wsrep_on' and value = 'ON')"
                        + " or (variable_name = 'group_replication_group_name' and value <> '')")) {
            return answer.next();
        } catch (SQLException failed) {
            throw translated(failed);
        }
    }

    /** Writes the row if it has this token. It always gets another value, or MySQL would leave the write out. */
    void rewrite() {
        inDatabase(() -> write("update " + table + " set raised_at = if(raised_at = current_timestamp,"
                + " current_timestamp - interval 1 second, current_timestamp) where token = ? and name = ?", false));
    }

    /** Reads the token in the row as this transaction sees it, without waiting for locks. */
    OptionalLong look() {
        var seen = new AtomicReference<>(OptionalLong.empty());
        inDatabase(() -> seen.set(read(Dialect.of(connection).look(table))));
        if (seen.get().isPresent()) {
            require(seen.get());
        }
        return seen.get();
    }

    private void require(OptionalLong current) {
        if (current.isEmpty()) {
            throw new CannotAcquireLockException(
                    "another transaction has created or deleted the guard row of " + name + ": repeat this one");
        }
        if (current.getAsLong() > token) {
            throw new StaleFencingTokenException(name, token, current);
        }
    }

    private void insert(Dialect dialect) throws SQLException {
        try {
            write(dialect.insert(table), false);
        } catch (SQLException failed) {
            // Another transaction has inserted the row: continue.
            if (!(TRANSLATOR.translate("guard", null, failed) instanceof DuplicateKeyException)) {
                throw failed;
            }
        }
    }

    private int write(String sql, boolean onlyIfLarger) throws SQLException {
        try (var statement = connection.prepareStatement(sql)) {
            statement.setLong(1, token);
            statement.setString(2, name);
            if (onlyIfLarger) {
                statement.setLong(3, token);
            }
            RowWait.limitForKey(statement);
            return statement.executeUpdate();
        }
    }

    private OptionalLong read(String sql) throws SQLException {
        return read(sql, name);
    }

    private OptionalLong read(String sql, String row) throws SQLException {
        try (var statement = connection.prepareStatement(sql)) {
            statement.setString(1, row);
            try (var answer = statement.executeQuery()) {
                return answer.next() ? OptionalLong.of(answer.getLong(1)) : OptionalLong.empty();
            }
        }
    }

    private void inDatabase(Access access) {
        try {
            access.run();
        } catch (SQLException failed) {
            throw translated(failed);
        }
    }

    private DataAccessException translated(SQLException failed) {
        if (RowWait.hasEndedForKey(failed)) {
            return new GuardRowLockedException("the guard row of " + name, failed);
        }
        var translated = TRANSLATOR.translate("guard row", null, failed);
        if (translated instanceof BadSqlGrammarException) {
            return new InvalidDataAccessResourceUsageException(
                    "the table " + table + " is missing or has other columns: set"
                            + " synod.client.fence.initialize=always, or create it with"
                            + " dev/synod/spring/fence/schema-*.sql. If it exists, grant SELECT, INSERT and UPDATE",
                    failed);
        }
        if (READ_ONLY_TRANSACTION.equals(failed.getSQLState())) {
            return new InvalidDataAccessApiUsageException(
                    "the guard row of " + name + " cannot be updated or locked in a read-only transaction, and a"
                            + " standby may have an old token. Remove readOnly from the transaction, and use the"
                            + " primary database",
                    failed);
        }
        if (failed.getErrorCode() == RECORD_HAS_CHANGED) {
            return new CannotAcquireLockException("the guard row of " + name + " has changed", failed);
        }
        return translated == null ? new UncategorizedSQLException("guard row", null, failed) : translated;
    }

    /**
     * Whether the error means that the row has changed. With SERIALIZABLE, it may have other causes, and the
     * transaction should be repeated.
     */
    private static boolean isNoLongerAsSeen(SQLException failed, int isolation) {
        return isolation == Connection.TRANSACTION_REPEATABLE_READ
                && failed.getErrorCode() != DEADLOCK
                && (NOT_SERIALIZABLE.equals(failed.getSQLState()) || failed.getErrorCode() == RECORD_HAS_CHANGED);
    }

    /** The isolation of the transaction. */
    int isolation() {
        var isolation = new AtomicInteger();
        inDatabase(() -> isolation.set(connection.getTransactionIsolation()));
        return isolation.get();
    }

    boolean isReadOnly() {
        try {
            return connection.isReadOnly();
        } catch (SQLException failed) {
            throw translated(failed);
        }
    }

    /** Identifies this token in this row, if the database is MySQL or MariaDB. */
    Optional<StoredTokens.Key> keyInMySql() {
        try {
            return Dialect.of(connection) == Dialect.MYSQL ? Optional.of(key()) : Optional.empty();
        } catch (SQLException failed) {
            throw translated(failed);
        }
    }

    /** Identifies the database, the name and the token. PostgreSQL's driver asks at most once for each connection. */
    StoredTokens.Key key() {
        try {
            return new StoredTokens.Key(connection.getMetaData().getURL(), connection.getCatalog(), name, token);
        } catch (SQLException failed) {
            throw translated(failed);
        }
    }

    private interface Access {
        void run() throws SQLException;
    }

    /** The SQL that differs between databases. */
    enum Dialect {
        POSTGRESQL(" for share", " on conflict (name) do nothing"),
        /** H2 has no shared row locks. A second insert of the same row fails, but the transaction continues. */
        H2(" for update", ""),
        /**
         * Also MariaDB. Its insert also replaces a smaller token. An update before it would lock the gap around a
         * missing row, and so block other names.
         */
        MYSQL(" lock in share mode", " on duplicate key update"
                + " raised_at = if(token < values(token), current_timestamp, raised_at),"
                + " token = greatest(token, values(token))");

        private final String lock;
        private final String conflict;

        Dialect(String lock, String conflict) {
            this.lock = lock;
            this.conflict = conflict;
        }

        static Dialect of(Connection connection) throws SQLException {
            return switch (Product.of(connection)) {
                case POSTGRESQL -> POSTGRESQL;
                case H2 -> H2;
                case MYSQL, MARIADB -> MYSQL;
                case OTHER ->
                    throw new IllegalStateException("@Fenced does not support the database "
                            + connection.getMetaData().getDatabaseProductName()
                            + ": use PostgreSQL, H2, MySQL or MariaDB");
            };
        }

        /**
         * Stores the token in an existing row with a smaller one. Does not lock a row with the same token, so holders
         * of one token do not wait for each other.
         */
        String raise(String table) {
            return "update " + table + " set token = ?, raised_at = current_timestamp where name = ? and token < ?";
        }

        /** Inserts the row of a name, if it does not exist. */
        String insert(String table) {
            return "insert into " + table + " (token, name, raised_at) values (?, ?, current_timestamp)" + conflict;
        }

        /** Reads the row's token without a lock. */
        String look(String table) {
            return "select token from " + table + " where name = ?";
        }
    }
}
