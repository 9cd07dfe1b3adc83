package dev.synod.spring.database;

import dev.synod.sharedlog.jdbc.LogDatabase.Connector;
import dev.synod.sharedlog.jdbc.UnusableDatabaseException;
import dev.synod.spring.boot.InvalidSettingException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;

/**
 * Makes sure that Synod's own connections arrive where those of the pool do. A pool may have settings that Synod does
 * not know, and two stages with a schema each would then share one log.
 *
 * @param hasOwnUser whether a setting names the log's user, which may then differ
 * @param hasOwnSchema whether the log's schema is named, so that the connection's does not matter
 */
record PoolComparison(DataSource pool, Connector own, boolean hasOwnUser, boolean hasOwnSchema) {

    private static final int VALIDATION_SECONDS = 10;

    /**
     * Returns the connector for the log. If the pool does not answer yet, that compares its first connection.
     *
     * @throws InvalidSettingException if the pool connects, and Synod does not, or arrives elsewhere
     */
    Connector checked() {
        for (int attempt = 1; ; attempt++) {
            var pooled = placeOfPool();
            if (pooled.isEmpty()) {
                return comparingLate();
            }
            String arrived;
            try {
                arrived = placeOfOwn();
            } catch (SQLException | RuntimeException failed) {
                if (attempt == 1) {
                    continue; // an outage may have begun between the two
                }
                throw new InvalidSettingException(
                        "the application's pool connects, but Synod's own connection beside it fails ("
                                + UnusableDatabaseException.said(failed) + ")",
                        OwnConnections.REMEDY);
            }
            if (!arrived.equals(pooled.get())) {
                throw new InvalidSettingException(difference(pooled.get(), arrived), OwnConnections.REMEDY);
            }
            return own;
        }
    }

    private Connector comparingLate() {
        var isCompared = new AtomicBoolean();
        return () -> {
            if (!isCompared.get()) {
                compareLate();
                isCompared.set(true);
            }
            return own.open();
        };
    }

    private void compareLate() throws SQLException {
        var arrived = placeOfOwn();
        var pooled = placeOfPool().orElse(arrived);
        if (!arrived.equals(pooled)) {
            throw new SQLException(difference(pooled, arrived) + ". " + OwnConnections.REMEDY);
        }
    }

    private static String difference(String pooled, String arrived) {
        return "the application's pool connects to " + pooled + ", but Synod's own connection to " + arrived;
    }

    /** Empty if the database is away, or the {@code DataSource} needs a tenant. */
    private Optional<String> placeOfPool() {
        try (var connection = pool.getConnection()) {
            return connection.isValid(VALIDATION_SECONDS) ? Optional.of(placeOf(connection)) : Optional.empty();
        } catch (SQLException | RuntimeException none) {
            return Optional.empty();
        }
    }

    private String placeOfOwn() throws SQLException {
        try (var connection = own.open()) {
            return placeOf(connection);
        }
    }

    private String placeOf(Connection connection) throws SQLException {
        var schema = hasOwnSchema ? null : connection.getSchema();
        return "the database " + connection.getCatalog()
                + (schema == null ? "" : " and the schema " + schema)
                + (hasOwnUser ? "" : " as " + userOf(connection));
    }

    /** PostgreSQL's driver tells who has logged in, and not the role that a pool has set. */
    private static String userOf(Connection connection) throws SQLException {
        if (!connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
            return connection.getMetaData().getUserName();
        }
        try (var statement = connection.createStatement();
                var answer = statement.executeQuery("select current_user")) {
            answer.next();
            return answer.getString(1);
        }
    }
}
