package dev.synod.spring.database;

import dev.synod.testreport.Ports;
import dev.synod.testreport.PostgresServer;
import dev.synod.testreport.PostgresServer.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/** A PostgreSQL that one test may stop, start again on its files, and copy. */
final class OwnPostgres implements AutoCloseable {

    private final Path directory;
    private final int port = Ports.free();
    private @Nullable PostgresServer server;

    OwnPostgres(Path directory) {
        this.directory = directory;
    }

    /** Commits wait for the disk, as they do by default. */
    OwnPostgres start() throws IOException {
        server = PostgresServer.startIn(directory, port, Durability.FULL);
        return this;
    }

    /** Returns an asynchronous standby of this one, which is started again for the copy. */
    OwnPostgres standbyIn(Path other) throws IOException {
        stop();
        FileSystemUtils.copyRecursively(directory, other);
        Files.setPosixFilePermissions(other, Files.getPosixFilePermissions(directory));
        Files.createFile(other.resolve("standby.signal"));
        Files.writeString(
                other.resolve("postgresql.auto.conf"),
                "primary_conninfo = 'host=127.0.0.1 user=postgres port=" + port + "'\n");
        start();
        return new OwnPostgres(other).start();
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    String url() {
        return "jdbc:postgresql://" + address() + "/postgres?user=postgres";
    }

    @Override
    public void close() throws IOException {
        stop();
    }

    void stop() throws IOException {
        if (server != null) {
            server.close();
            server = null;
        }
    }
}
