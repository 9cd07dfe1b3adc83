package dev.synod.server.database;

import com.zaxxer.hikari.HikariConfig;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.postgresql.PGConnection;

/**
 * Settings of PostgreSQL, such as timeouts, that hold in all transactions of a pool. A pooler like PgBouncer may give
 * each transaction another session, which its other clients get too. Behind one, nothing may stay in a session: neither
 * a setting nor a prepared statement.
 *
 * @param assignments such as {@code lock_timeout = '20s'}
 */
public record PostgresSettings(List<String> assignments) {

    /** The driver's default: it prepares a statement in the session at its fifth use. */
    private static final String USUAL_THRESHOLD = "5";

    /**
     * Connects once to look for a pooler, and completes the pool's configuration.
     *
     * @return the statements with which each transaction must begin; none without a pooler, which saves a round trip
     */
    public List<String> applyTo(HikariConfig pool) {
        // Otherwise the pool's own queries would leave a transaction open, or a rollback would undo the settings.
        pool.setIsolateInternalQueries(true);
        if (isBehindPooler(pool)) {
            return statements("set local ");
        }
        pool.addDataSourceProperty(DriverProperties.PREPARE_THRESHOLD, USUAL_THRESHOLD);
        pool.setConnectionInitSql(String.join("; ", statements("set ")));
        return List.of();
    }

    private List<String> statements(String verb) {
        return assignments.stream().map(assignment -> verb + assignment).toList();
    }

    /** A pooler greets its client with a process id that it has invented, since no session belongs to that client. */
    private static boolean isBehindPooler(HikariConfig pool) {
        var properties = new Properties();
        properties.putAll(pool.getDataSourceProperties());
        Optional.ofNullable(pool.getUsername()).ifPresent(name -> properties.setProperty("user", name));
        Optional.ofNullable(pool.getPassword()).ifPresent(password -> properties.setProperty("password", password));
        try (var connection = DriverManager.getConnection(pool.getJdbcUrl(), properties);
                var statement = connection.createStatement();
                var answer = statement.executeQuery("select pg_backend_pid()")) {
            return !answer.next() || answer.getInt(1) != connection.unwrap(PGConnection.class).getBackendPID();
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }
}
