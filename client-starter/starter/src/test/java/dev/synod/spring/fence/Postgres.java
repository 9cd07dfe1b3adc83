package dev.synod.spring.fence;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import javax.sql.DataSource;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

/**
 * A real PostgreSQL, one for all tests of a JVM, and ended with it: in a container if an engine runs, else from a Maven
 * package's binaries.
 */
public final class Postgres {

    static {
        // They tell at length what nobody asked; what matters they throw.
        ((Logger) LoggerFactory.getLogger("org.testcontainers")).setLevel(Level.OFF);
        ((Logger) LoggerFactory.getLogger("io.zonky")).setLevel(Level.OFF);
    }

    private static final String ADDRESS =
            DockerClientFactory.instance().isDockerAvailable() ? startContainer() : startBinaries();

    private Postgres() {}

    private static String startContainer() {
        var container = new GenericContainer<>("postgres:17")
                .withEnv("POSTGRES_HOST_AUTH_METHOD", "trust") // as the binaries
                .withCommand("postgres", "-c", "fsync=off", "-c", "max_connections=300")
                .withExposedPorts(5432)
                .waitingFor(Wait.forLogMessage(".*ready to accept connections.*", 2)); // first while it is set up
        container.start();
        return container.getHost() + ":" + container.getFirstMappedPort();
    }

    private static String startBinaries() {
        try {
            return "127.0.0.1:" + EmbeddedPostgres.builder().start().getPort();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    public static String url() {
        return "jdbc:postgresql://" + ADDRESS + "/postgres";
    }

    public static DataSource shared() {
        return new DriverManagerDataSource(url(), "postgres", "postgres");
    }
}
