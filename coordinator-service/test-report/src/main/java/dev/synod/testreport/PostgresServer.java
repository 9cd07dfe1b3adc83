package dev.synod.testreport;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

/**
 * A real PostgreSQL, which ends with the JVM at the latest. It runs in a container if an engine does, and otherwise
 * from the binaries of a Maven package. The user {@code postgres} needs no password.
 */
public record PostgresServer(String host, int port, Closeable end) implements AutoCloseable {

    /** What the end of a transaction waits for. */
    public enum Durability {
        /** The disk, as by default. */
        FULL("on", "on"),
        /** Nothing, although the session's settings say that it does. */
        CARELESS("off", "on"),
        /** Nothing. */
        NONE("off", "off");

        private final String fsync;
        private final String synchronous;

        Durability(String fsync, String synchronous) {
            this.fsync = fsync;
            this.synchronous = synchronous;
        }
    }

    /** An empty one. */
    public static PostgresServer start(Durability durability) {
        return Container.hasEngine() ? Container.start(durability) : start(binaries(durability));
    }

    /** One from the binaries, whose files stay in this directory, so that a test can start it again. */
    public static PostgresServer startIn(Path directory, int port, Durability durability) {
        return start(binaries(durability).setPort(port).setDataDirectory(directory).setCleanDataDirectory(false));
    }

    private static EmbeddedPostgres.Builder binaries(Durability durability) {
        return EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofMinutes(1))
                .setServerConfig("fsync", durability.fsync)
                .setServerConfig("synchronous_commit", durability.synchronous)
                .setServerConfig("unix_socket_directories", "");
    }

    private static PostgresServer start(EmbeddedPostgres.Builder binaries) {
        try {
            var started = binaries.start();
            return new PostgresServer("127.0.0.1", started.getPort(), started);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** The address of the database {@code postgres}, for JDBC. */
    public String url() {
        return "jdbc:postgresql://" + host + ":" + port + "/postgres";
    }

    @Override
    public void close() {
        try {
            end.close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** A class of its own, so that {@link #startIn} needs no Testcontainers. */
    private static final class Container {

        static boolean hasEngine() {
            return DockerClientFactory.instance().isDockerAvailable();
        }

        static PostgresServer start(Durability durability) {
            var container = new GenericContainer<>("postgres:17")
                    .withEnv("POSTGRES_HOST_AUTH_METHOD", "trust")
                    .withCommand("postgres", "-c", "fsync=" + durability.fsync, "-c", "max_connections=300")
                    .withExposedPorts(5432)
                    .waitingFor(Wait.forLogMessage(".*ready to accept connections.*", 2)); // first while it is set up
            container.start();
            return new PostgresServer(container.getHost(), container.getFirstMappedPort(), container::stop);
        }
    }
}
