package dev.synod.sharedlog.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * Where the log is.
 *
 * @param schema as a setting names it; empty for the connection's own
 * @param timeout how long the database may be silent while it connects, appends or reads. Below the sessions' TTL
 */
public record LogDatabase(Connector connector, Optional<String> schema, Duration timeout) {

    /** Opens a connection that nobody else uses until it is closed. */
    public interface Connector {

        Connection open() throws SQLException;
    }
}
