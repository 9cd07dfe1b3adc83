package dev.synod.sharedlog.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * Where the log is.
 *
 * @param schema as it is written in SQL; empty for the connection's own
 * @param timeout how long the database may be silent while it connects, appends or reads. Below the sessions' TTL
 */
public record LogDatabase(Connector connector, Optional<String> schema, Duration timeout) {

    /** Opens a connection that nobody else uses. */
    public interface Connector {

        Connection open() throws SQLException;
    }

    /** Puts the schema before the name of each of Synod's tables and functions. */
    String qualify(String sql) {
        return schema.map(name -> sql.replace(" synod_", " " + name + ".synod_")).orElse(sql);
    }
}
