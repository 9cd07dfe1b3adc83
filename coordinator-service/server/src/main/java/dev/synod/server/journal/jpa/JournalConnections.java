package dev.synod.server.journal.jpa;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.synod.server.database.DriverProperties;
import java.time.Duration;
import java.util.Properties;

/** Configures the journal's database connections. Parameters in the URL have precedence. */
final class JournalConnections {

    /** One for the loop, one to store a snapshot, and one to read a snapshot. */
    private static final int CONNECTIONS = 3;

    /** After this time without a connection, the node ends rather than wait for its database. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Longer, since a large snapshot takes time. */
    private static final Duration ANSWER = Duration.ofSeconds(60);

    /** Ends transactions of a process that was suspended, so that they cannot block the process that takes over. */
    private static final String AT_FIRST =
            "set idle_in_transaction_session_timeout = '10s'; set lock_timeout = '20s'";

    private JournalConnections() {}

    static Properties properties(DatabaseSettings settings) {
        var properties = DriverProperties.of(PATIENCE, ANSWER);
        settings.username().ifPresent(name -> properties.setProperty("user", name));
        settings.password().ifPresent(password -> properties.setProperty("password", password));
        properties.setProperty("ApplicationName", "synod");
        return properties;
    }

    /** @param name shown by the database in its list of connections */
    static HikariDataSource pool(DatabaseSettings settings, String name) {
        var config = new HikariConfig();
        config.setPoolName("synod-journal");
        config.setJdbcUrl(settings.url());
        var properties = properties(settings);
        properties.setProperty("ApplicationName", name);
        config.setDataSourceProperties(properties);
        config.setMaximumPoolSize(CONNECTIONS);
        config.setMinimumIdle(1);
        config.setConnectionTimeout(PATIENCE.toMillis());
        config.setConnectionInitSql(AT_FIRST);
        config.setAutoCommit(false);
        // Otherwise the pool's own queries would leave a transaction open, or undo its settings.
        config.setIsolateInternalQueries(true);
        return new HikariDataSource(config);
    }
}
