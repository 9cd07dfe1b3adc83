package dev.synod.sharedlog.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What differs between the databases. Each appends in one statement, which locks {@code synod_head} until its commit:
 * so writers take turns, and rows appear in order. Its parameters are the row's mark, digest and entries, then the
 * number and the mark of the row that its writer has seen.
 */
enum LogDialect {

    /**
     * A function, because a plain statement does not see what was committed while it waited for the lock. It updates
     * no counter: each open transaction of the application would keep all versions of that row.
     */
    POSTGRESQL(
            "postgresql",
            "select synod_append(?, ?, ?, ?, ?)",
            "extract(epoch from clock_timestamp()) * 1000000",
            "select current_setting('transaction_read_only') = 'on'"),

    /** The driver repeats a statement if the process that served the file has ended, so a mark is appended once. */
    H2(
            "h2",
            """
            insert into synod_log (n, mark, at, seen, digest, entries)
            select n, ?1, extract(epoch from current_timestamp) * 1000000, ?4, ?2, ?3
            from final table (update synod_head set n = n + 1
                where exists (select 1 from synod_log s where s.n = ?4 and s.mark = ?5)
                and not exists (select 1 from synod_log s where s.n > ?4 and s.mark = ?1))""",
            "extract(epoch from current_timestamp) * 1000000",
            "select readonly()"),

    /** A locking read sees the newest row, also one that was committed while the statement waited. */
    MYSQL(
            "mysql",
            """
            insert into synod_log (n, mark, at, seen, digest, entries)
            select l.n + 1, ?, timestampdiff(microsecond, '1970-01-01', utc_timestamp(6)), s.n, ?, ?
            from synod_head h straight_join synod_log s straight_join synod_log l force index (primary)
            where h.n = 0 and s.n = ? and s.mark = ? order by l.n desc limit 1 for update""",
            "timestampdiff(microsecond, '1970-01-01', utc_timestamp(6))",
            "select concat(@@read_only) not in ('0', 'OFF')");

    final String script;
    private final String append;

    /** The database's time in microseconds since 1970. */
    final String now;

    final String isReadOnly;

    LogDialect(String name, String append, String now, String isReadOnly) {
        script = "schema-" + name + ".sql";
        this.append = append;
        this.now = now;
        this.isReadOnly = isReadOnly;
    }

    static LogDialect of(Connection connection) throws SQLException {
        var product = connection.getMetaData().getDatabaseProductName();
        return switch (product) {
            case "PostgreSQL" -> POSTGRESQL;
            case "H2" -> H2;
            case "MySQL", "MariaDB" -> MYSQL;
            default -> throw UnusableDatabaseException.ofProduct(product);
        };
    }

    /** The clause for the first rows of an answer. In some of its modes, H2 has no {@code limit}. */
    String first(String rows) {
        return this == MYSQL ? "limit " + rows : "fetch first " + rows + " rows only";
    }

    /**
     * The statements that give empty tables their first rows, and change no others. In PostgreSQL they fail while the
     * table lacks its primary key: a restore adds that after the rows, and would find theirs twice.
     */
    List<String> refill() {
        var origin = "insert into synod_log (n, mark, at, seen, digest, entries) select 0, 0, 0, 0, 0, ";
        return switch (this) {
            case POSTGRESQL -> List.of(
                    origin + "'' where not exists (select 1 from synod_log) on conflict (n) do nothing");
            case H2 -> List.of(
                    "insert into synod_head (id, n) select 0, coalesce((select max(n) from synod_log), 0)"
                            + " where not exists (select 1 from synod_head)",
                    origin + "X'' from final table (update synod_head set n = 0"
                            + " where not exists (select 1 from synod_log))");
            case MYSQL -> List.of(
                    "insert ignore into synod_head (n) values (0)",
                    origin + "'' from synod_head h left join synod_log l on l.n >= 0 where l.n is null");
        };
    }

    /**
     * Makes a connection ready, and returns the text that appends over it. In PostgreSQL, nothing may stay in the
     * session: behind a pooler, other clients get it too.
     */
    String prepare(Connection connection) throws SQLException {
        if (this == POSTGRESQL) {
            keepStatementsOutOfSession(connection);
            return connection.getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED
                    ? "begin isolation level read committed; " + append + "; commit" // still one round trip
                    : append;
        }
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        if (this == MYSQL) {
            try (var statement = connection.createStatement()) {
                refuseStatementLog(statement);
                statement.execute("set session innodb_lock_wait_timeout = 2");
            }
        }
        return append;
    }

    /** InnoDB writes nothing in READ COMMITTED if the binary log has statements. Later versions may lack a variable. */
    private static void refuseStatementLog(Statement statement) throws SQLException {
        var values = new HashSet<String>();
        try (var answer = statement.executeQuery(
                "show variables where variable_name in ('log_bin', 'sql_log_bin', 'binlog_format')")) {
            while (answer.next()) {
                values.add(answer.getString(2));
            }
        }
        if (values.equals(Set.of("ON", "STATEMENT"))) {
            throw UnusableDatabaseException.ofStatementLog();
        }
    }

    /** Undoes what a pool would not, before it gives the connection to others. */
    void release(Connection connection) throws SQLException {
        if (this == MYSQL) {
            try (var statement = connection.createStatement()) {
                statement.execute("set session innodb_lock_wait_timeout = default");
            }
        }
    }

    /** By name, since the driver is the application's. */
    private static void keepStatementsOutOfSession(Connection connection) throws SQLException {
        try {
            var type = Class.forName("org.postgresql.PGConnection");
            type.getMethod("setPrepareThreshold", int.class).invoke(connection.unwrap(type), 0);
        } catch (ReflectiveOperationException other) {
            throw UnusableDatabaseException.ofProduct("PostgreSQL without the driver org.postgresql:postgresql");
        }
    }
}
