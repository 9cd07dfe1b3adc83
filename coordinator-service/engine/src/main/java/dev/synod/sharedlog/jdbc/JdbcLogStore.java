package dev.synod.sharedlog.jdbc;

import dev.synod.sharedlog.LogStore;
import dev.synod.sharedlog.LogStoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The log in the tables {@code synod_head}, {@code synod_log} and {@code synod_snapshot}. It connects when it must. */
public final class JdbcLogStore implements LogStore {

    private static final byte[] NO_ENTRIES = {};

    /** How long the database may be silent while it handles a snapshot, deletes rows or creates tables. */
    private static final Duration OF_BULK = Duration.ofSeconds(30);

    /** After each attempt to connect that took too long, the next has more time: up to this many timeouts. */
    private static final int MOST_TIMEOUTS = 4;

    /** Another writer was first: a duplicate key, a deadlock, or a failure to serialize. */
    private static final Set<String> CONFLICTS = Set.of("23505", "23000", "40001", "40P01");

    private static final int MOST_ATTEMPTS = 20;

    private final LogDatabase database;
    private @Nullable LogConnection connection;
    private int timeoutsToConnect = 1;

    public JdbcLogStore(LogDatabase database) {
        this.database = database;
    }

    private interface Call<T> {

        T on(LogConnection connection) throws SQLException;
    }

    @Override
    public List<Row> read(long from, int limit) {
        return call(it -> {
            var rows = rows(it, from, limit);
            if (from > 0 || !rows.isEmpty()) {
                return rows;
            }
            refill(it);
            return rows(it, from, limit);
        });
    }

    /** Gives emptied tables the rows of new ones. A cleaner empties them one after the other, in any order. */
    private static void refill(LogConnection connection) throws SQLException {
        for (var statement : connection.dialect().refill()) {
            untilNoConflict(connection, statement);
        }
    }

    private static List<Row> rows(LogConnection connection, long from, int limit) throws SQLException {
        return connection.query(
                "select n, mark, at, seen, digest, case when n > ? then entries end from synod_log"
                        + " where n >= ? order by n " + connection.dialect().first("?"),
                row -> new Row(
                        id(row),
                        row.getLong(3),
                        row.getLong(4),
                        row.getLong(5),
                        Objects.requireNonNullElse(row.getBytes(6), NO_ENTRIES)),
                from,
                from,
                limit);
    }

    private static RowId id(ResultSet row) throws SQLException {
        return new RowId(row.getLong(1), row.getLong(2));
    }

    @Override
    public List<Row> append(NewRow row, int limit) {
        var connected = call(it -> it);
        try {
            insert(connected, row);
        } catch (SQLException failed) {
            boolean wasRefused = isConflict(failed) || UnusableDatabaseException.of(failed).isPresent();
            throw failure(failed, !wasRefused);
        }
        try {
            var rows = rows(connected, row.seen().number(), limit);
            if (rows.size() < limit && rows.stream().noneMatch(found -> found.id().mark() == row.mark())) {
                refill(connected); // without the row of synod_head, H2 and MySQL append nothing
            }
            return rows;
        } catch (SQLException failed) {
            throw failure(failed, true);
        }
    }

    private static void insert(LogConnection connection, NewRow row) throws SQLException {
        var seen = row.seen();
        untilNoConflict(
                connection, connection.append(), row.mark(), row.digest(), row.entries(), seen.number(), seen.mark());
    }

    private static void untilNoConflict(LogConnection connection, String sql, Object... values) throws SQLException {
        for (int attempt = 1; ; attempt++) {
            try {
                connection.execute(sql, values);
                return;
            } catch (SQLException failed) {
                if (!isConflict(failed) || attempt == MOST_ATTEMPTS) {
                    throw failed;
                }
            }
        }
    }

    private static boolean isConflict(SQLException failure) {
        return CONFLICTS.contains(String.valueOf(failure.getSQLState()));
    }

    @Override
    public Optional<StoredSnapshot> newestSnapshot() {
        return inBulk(it -> it.query(
                        "select n, mark, state from synod_snapshot order by n desc " + it.dialect().first("1"),
                        row -> new StoredSnapshot(id(row), row.getBytes(3)))
                .stream()
                .findFirst());
    }

    @Override
    public void store(StoredSnapshot snapshot) {
        inBulk(it -> insert(it, snapshot));
    }

    private static boolean insert(LogConnection connection, StoredSnapshot snapshot) throws SQLException {
        untilNoConflict(
                connection,
                "insert into synod_snapshot (n, mark, state) select l.n, l.mark, ? from synod_log l"
                        + " left join synod_snapshot s on s.n = l.n where l.n = ? and l.mark = ? and s.n is null",
                snapshot.state(),
                snapshot.through().number(),
                snapshot.through().mark());
        return true;
    }

    @Override
    public void truncate(Duration kept) {
        inBulk(it -> {
            var newest = it.query(
                    "select n from synod_snapshot order by n desc " + it.dialect().first("2"), row -> row.getLong(1));
            if (newest.size() < 2) {
                return false;
            }
            long before = newest.getLast();
            // The database's clock may have gone back, and the rows that stay must have no gap.
            var young = it.query(
                    "select n from synod_log where n < ? and at > " + it.dialect().now + " - ? order by n "
                            + it.dialect().first("1"),
                    row -> row.getLong(1),
                    before,
                    kept.toNanos() / 1_000);
            return delete(it, before, young.isEmpty() ? before : young.getFirst());
        });
    }

    private static boolean delete(LogConnection connection, long snapshotsBelow, long rowsBelow) throws SQLException {
        untilNoConflict(connection, "delete from synod_snapshot where n < ?", snapshotsBelow);
        untilNoConflict(connection, "delete from synod_log where n < ?", rowsBelow);
        return true;
    }

    /**
     * Tries each statement, without an effect.
     *
     * @throws UnusableDatabaseException if the database answers, and a statement fails
     * @throws LogStoreException in an outage
     */
    public void check() {
        var none = new RowId(-1, 0);
        try {
            call(it -> {
                rows(it, 0, 1);
                insert(it, new NewRow(0, none, 0, NO_ENTRIES));
                insert(it, new StoredSnapshot(none, NO_ENTRIES));
                return delete(it, 0, 0);
            });
        } catch (LogStoreException failed) {
            throw switch (failed.getCause()) {
                case UnusableDatabaseException unusable -> unusable;
                case SQLException answer when !Outages.includes(answer) -> UnusableDatabaseException.ofOther(answer);
                case null, default -> failed;
            };
        }
    }

    /**
     * Creates what is missing, and changes no row. Several processes may do that at once.
     *
     * @throws LogStoreException if that fails
     */
    public void createTables() {
        inBulk(it -> {
            for (var statement : script(it.dialect()).split("(?m);\\s*(^$|\\z)", -1)) {
                if (!statement.isBlank()) {
                    create(it, statement);
                }
            }
            return true;
        });
    }

    /** "If not exists" and "or replace" fail if another process does the same at that time. */
    private static void create(LogConnection connection, String statement) throws SQLException {
        for (int attempt = 1; ; attempt++) {
            try {
                connection.execute(statement);
                return;
            } catch (SQLException failed) {
                if (attempt == MOST_ATTEMPTS || connection.jdbc().isClosed()) {
                    throw failed;
                }
            }
        }
    }

    private static String script(LogDialect dialect) {
        try (var bytes = Objects.requireNonNull(JdbcLogStore.class.getResourceAsStream(dialect.script))) {
            return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private <T> T inBulk(Call<T> call) {
        return call(it -> {
            it.limit(OF_BULK);
            T result = call.on(it);
            it.limit(database.timeout());
            return result;
        });
    }

    /** For a call that appends nothing. */
    private <T> T call(Call<T> call) {
        try {
            return call.on(connected());
        } catch (SQLException failed) {
            throw failure(failed, false);
        } catch (UnusableDatabaseException unusable) {
            throw LogStoreException.withoutEffect(sentence(unusable), unusable);
        }
    }

    private LogConnection connected() throws SQLException {
        var open = connection;
        if (open == null) {
            int timeouts = timeoutsToConnect;
            timeoutsToConnect = 1;
            try {
                open = LogConnection.open(database, database.timeout().multipliedBy(timeouts));
            } catch (SQLTimeoutException slow) {
                timeoutsToConnect = Math.min(2 * timeouts, MOST_TIMEOUTS);
                throw slow;
            }
            connection = open;
        }
        return open;
    }

    /** The next call connects again, and so finds a new primary. */
    private LogStoreException failure(SQLException failed, boolean mayHaveAppended) {
        close();
        var unusable = UnusableDatabaseException.of(failed);
        var message = unusable.map(JdbcLogStore::sentence)
                .orElseGet(() -> "the database fails (" + UnusableDatabaseException.said(failed) + ")");
        Throwable cause = unusable.isPresent() ? unusable.get() : failed;
        return mayHaveAppended
                ? LogStoreException.unknownOutcome(message, cause)
                : LogStoreException.withoutEffect(message, cause);
    }

    /** Without a full stop: callers put it into sentences of their own. */
    private static String sentence(UnusableDatabaseException unusable) {
        return unusable.getMessage() + ". " + unusable.remedy().substring(0, unusable.remedy().length() - 1);
    }

    @Override
    public void close() {
        Optional.ofNullable(connection).ifPresent(LogConnection::close);
        connection = null;
    }
}
