package dev.synod.server.journal.jpa;

import com.zaxxer.hikari.HikariConfig;
import dev.synod.server.database.DriverProperties;
import dev.synod.server.database.PostgresSettings;
import java.time.Duration;
import java.util.List;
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
    static final PostgresSettings TIMEOUTS =
            new PostgresSettings(List.of("idle_in_transaction_session_timeout = '10s'", "lock_timeout = '20s'"));

    private JournalConnections() {}

    static Properties properties(DatabaseSettings settings) {
        var properties = DriverProperties.of(PATIENCE, ANSWER);
        settings.username().ifPresent(name -> properties.setProperty("user", name));
        settings.password().ifPresent(password -> properties.setProperty("password", password));
        properties.setProperty("ApplicationName", "synod");
        return properties;
    }

    /** @param name shown by the database in its list of connections */
    static HikariConfig pool(DatabaseSettings settings, String name) {
        var config = new HikariConfig();
        config.setPoolName("synod-journal");
        config.setJdbcUrl(settings.url());
        var properties = properties(settings);
        properties.setProperty("ApplicationName", name);
        config.setDataSourceProperties(properties);
        config.setMaximumPoolSize(CONNECTIONS);
        config.setMinimumIdle(1);
        config.setConnectionTimeout(PATIENCE.toMillis());
        config.setAutoCommit(false);
        return config;
    }
}
