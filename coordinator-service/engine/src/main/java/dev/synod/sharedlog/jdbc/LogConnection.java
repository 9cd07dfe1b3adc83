package dev.synod.sharedlog.jdbc;

import dev.synod.api.internal.sql.SchemaName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A connection to a primary, in auto-commit, that waits for no answer without a limit.
 *
 * @param prefix what comes before the name of each of Synod's tables and functions: the schema and a dot, or nothing
 */
record LogConnection(Connection jdbc, LogDialect dialect, String append, String prefix) {

    /** Reads one row of an answer. */
    interface RowReader<T> {

        T read(ResultSet row) throws SQLException;
    }

    /** JDBC has no limit for one attempt to connect, so that has a thread of its own. */
    static LogConnection open(LogDatabase database, Duration limit) throws SQLException {
        var opened = new CompletableFuture<LogConnection>();
        Thread.ofPlatform().daemon().name("synod-connect").start(() -> {
            try {
                var connection = prepared(database.connector().open(), database);
                if (!opened.complete(connection)) {
                    connection.close();
                }
            } catch (SQLException | RuntimeException failed) {
                opened.completeExceptionally(failed);
            }
        });
        try {
            return opened.orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS).join();
        } catch (CompletionException failed) {
            switch (failed.getCause()) {
                case SQLException refused -> throw refused;
                case UnusableDatabaseException unusable -> throw unusable;
                case TimeoutException silent ->
                        throw new SQLTimeoutException("no connection within " + limit.toMillis() + " ms", silent);
                case null, default -> throw new SQLException(failed.getMessage(), failed);
            }
        }
    }

    private static LogConnection prepared(Connection jdbc, LogDatabase database) throws SQLException {
        try {
            var dialect = LogDialect.of(jdbc);
            jdbc.setNetworkTimeout(Runnable::run, (int) database.timeout().toMillis());
            jdbc.setAutoCommit(true);
            var append = dialect.prepare(jdbc);
            var prefix = database.schema().isEmpty() ? "" : new SchemaName(database.schema().get()).inSql(jdbc) + ".";
            var connection = new LogConnection(jdbc, dialect, append, prefix);
            if (connection.query(dialect.isReadOnly, row -> row.getBoolean(1)).getFirst()) {
                throw UnusableDatabaseException.ofStandby(null);
            }
            return connection;
        } catch (SQLException | RuntimeException failed) {
            jdbc.close();
            throw failed;
        }
    }

    /** Sets how long the database may be silent. */
    void limit(Duration silence) throws SQLException {
        jdbc.setNetworkTimeout(Runnable::run, (int) silence.toMillis());
    }

    void execute(String sql, Object... parameters) throws SQLException {
        try (var statement = jdbc.prepareStatement(qualify(sql))) {
            bind(statement, parameters).execute();
        }
    }

    <T> List<T> query(String sql, RowReader<T> reader, Object... parameters) throws SQLException {
        try (var statement = jdbc.prepareStatement(qualify(sql));
                var answer = bind(statement, parameters).executeQuery()) {
            var rows = new ArrayList<T>();
            while (answer.next()) {
                rows.add(reader.read(answer));
            }
            return rows;
        }
    }

    private String qualify(String sql) {
        return sql.replace(" synod_", " " + prefix + "synod_");
    }

    private static PreparedStatement bind(PreparedStatement statement, Object... parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
        return statement;
    }

    void close() {
        try (jdbc) {
            dialect.release(jdbc);
        } catch (SQLException broken) {
            // It has no transaction, so nothing is lost with it.
        }
    }
}
