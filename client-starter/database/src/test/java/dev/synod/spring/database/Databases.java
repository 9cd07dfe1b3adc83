package dev.synod.spring.database;

import dev.synod.sharedlog.ReplicaListener;
import dev.synod.sharedlog.ReplicaLoop;
import dev.synod.sharedlog.ReplicaSettings;
import dev.synod.sharedlog.jdbc.JdbcLogStore;
import dev.synod.sharedlog.jdbc.LogDatabase;
import dev.synod.spring.fence.MariaDb;
import dev.synod.spring.fence.Postgres;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Empty databases, each as a URL that has all that a connection needs. */
final class Databases {

    private Databases() {}

    static String name() {
        return "shop_" + UUID.randomUUID().toString().replace("-", "");
    }

    static String postgres() {
        var schema = name();
        new JdbcTemplate(Postgres.shared()).execute("create schema " + schema);
        return Postgres.url() + "?user=postgres&currentSchema=" + schema;
    }

    /** The schema of a URL from {@link #postgres}. */
    static String schemaOf(String url) {
        return url.substring(url.lastIndexOf('=') + 1);
    }

    static String mariaDb() {
        var database = name();
        new JdbcTemplate(MariaDb.shared()).execute("create database " + database);
        return MariaDb.url().replaceFirst("(//[^/]+/)[^?]*", "$1" + database);
    }

    static String h2(Path directory) {
        return "jdbc:h2:file:" + directory.resolve(name()) + ";USER=sa";
    }

    static JdbcTemplate jdbc(String url) {
        return new JdbcTemplate(new DriverManagerDataSource(url));
    }

    static JdbcLogStore store(String url) {
        return new JdbcLogStore(
                new LogDatabase(() -> DriverManager.getConnection(url), Optional.empty(), Duration.ofSeconds(20)));
    }

    /** The feature level of the log. */
    static int level(String url) {
        try (var loop = ReplicaLoop.start(ReplicaSettings.STANDARD, () -> store(url), ReplicaListener.NONE)) {
            return loop.replica().started().join().level();
        }
    }

    static long number(JdbcTemplate jdbc, String query) {
        return jdbc.queryForList(query, Long.class).stream().filter(found -> found != null).findFirst().orElse(0L);
    }
}
