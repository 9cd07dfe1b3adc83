package dev.synod.server.wiring;

import dev.synod.server.database.DriverProperties;
import dev.synod.sharedlog.LogStoreException;
import dev.synod.sharedlog.jdbc.JdbcLogStore;
import dev.synod.sharedlog.jdbc.LogDatabase;
import dev.synod.sharedlog.jdbc.UnusableDatabaseException;
import java.net.URL;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** The database of applications that have no cluster, as the settings {@code synod.shared-log.*} name it. */
final class SharedLogLocation {

    static final String URL = "synod.shared-log.url";

    private static final String POSTGRESQL = "jdbc:postgresql:";
    private static final String MYSQL = "jdbc:mysql:";
    private static final String MARIADB = "jdbc:mariadb:";
    private static final String H2 = "jdbc:h2:";

    /** How long the database may be silent. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final String url;
    private final SynodServerProperties.Database settings;

    private SharedLogLocation(String url, SynodServerProperties.Database settings) {
        this.url = url;
        this.settings = settings;
    }

    static boolean isSet(Environment environment) {
        return !environment.getProperty(URL, "").isBlank();
    }

    /** Empty for a node. One with members may be started where the variables for the seal are still set. */
    static Optional<SharedLogLocation> ofServer(SynodServerProperties properties) {
        var settings = properties.sharedLog();
        var location = of(settings);
        if (location.isEmpty()
                && properties.cluster().members() == null
                && (settings.username() != null || settings.schema() != null)) {
            throw new InvalidServerSettingException("synod.shared-log.username or .schema is set, but not " + URL
                    + ". Name the database with --database URL, or remove them");
        }
        return location;
    }

    /** Empty if the settings name no database. */
    static Optional<SharedLogLocation> of(SynodServerProperties.Database settings) {
        var url = settings.url();
        if (url == null || url.isBlank()) {
            return Optional.empty();
        }
        if (Stream.of(POSTGRESQL, MYSQL, MARIADB, H2).noneMatch(url::startsWith) || url.startsWith(H2 + "mem:")) {
            throw new InvalidServerSettingException("the database is '" + JournalSettings.withoutSecrets(url)
                    + "'. Write the applications' spring.datasource.url, of PostgreSQL, MySQL, MariaDB or an H2 file,"
                    + " as in " + POSTGRESQL + "//host:5432/shop");
        }
        return Optional.of(new SharedLogLocation(url, settings));
    }

    /** An operator would notice too late that these have no effect. */
    static void refuseSettingsOfNodes(Binder binder) {
        Stream.of(
                        "synod.node.id",
                        "synod.node.role",
                        "synod.cluster.members",
                        "synod.journal.url",
                        "synod.archive.url",
                        "synod.events.per-topic",
                        "synod.events.bytes-per-topic")
                .filter(name -> !binder.bind(name, Bindable.listOf(String.class)).orElse(List.of()).isEmpty())
                .findFirst()
                .ifPresent(name -> {
                    throw new InvalidServerSettingException(name + " is a setting of a cluster's nodes, but with a"
                            + " database this instance is no node. Remove it, or remove the database");
                });
    }

    JdbcLogStore store() {
        return new JdbcLogStore(new LogDatabase(this::connect, Optional.ofNullable(settings.schema()), TIMEOUT));
    }

    private Connection connect() throws SQLException {
        var properties = url.startsWith(POSTGRESQL) ? DriverProperties.of(TIMEOUT, TIMEOUT) : new Properties();
        Optional.ofNullable(settings.username()).ifPresent(name -> properties.setProperty("user", name));
        Optional.ofNullable(settings.password()).ifPresent(password -> properties.setProperty("password", password));
        if (url.startsWith(H2) && !url.toUpperCase(Locale.ROOT).contains("IFEXISTS")) {
            properties.setProperty("IFEXISTS", "TRUE"); // or else a wrong path would create a database
        }
        return DriverManager.getConnection(url.replaceFirst("^" + MYSQL, MARIADB), properties);
    }

    /**
     * Returns whether an application has used the log.
     *
     * @throws InvalidServerSettingException if the database does not answer, or cannot keep the log
     */
    boolean check() {
        try (var store = store()) {
            store.check();
            return !store.read(1, 1).isEmpty();
        } catch (UnusableDatabaseException unusable) {
            throw new InvalidServerSettingException(this + ": " + unusable.getMessage() + ". " + unusable.remedy());
        } catch (LogStoreException failed) {
            throw new InvalidServerSettingException(this + ": " + failed.getMessage() + ". Check that it runs, its URL,"
                    + " and SYNOD_SHAREDLOG_USERNAME and SYNOD_SHAREDLOG_PASSWORD");
        }
    }

    /** Without a password. */
    @Override
    public String toString() {
        return JournalSettings.withoutSecrets(url);
    }
}
