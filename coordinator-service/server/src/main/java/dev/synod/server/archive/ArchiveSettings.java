package dev.synod.server.archive;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings of the archive's database.
 *
 * @param cluster whose events are archived; several clusters may share a database
 * @param url JDBC URL
 */
public record ArchiveSettings(
        String cluster,
        Kind kind,
        String url,
        Optional<String> username,
        Optional<String> password,
        Retention retention,
        DiskReserve reserve) {

    /** Prefix of the URL of a PostgreSQL database. */
    public static final String POSTGRESQL = "jdbc:postgresql:";

    /** Whether nodes share the database. */
    public enum Kind {
        /** A file of this node. Each node archives for itself. */
        OWN,
        /** A database that all nodes share. Only the president writes. */
        SHARED
    }

    /** An archive in a file in the node's data directory. */
    public static ArchiveSettings embedded(String cluster, Path directory) {
        var file = directory.toAbsolutePath().normalize().resolve("archive");
        return new ArchiveSettings(
                cluster,
                Kind.OWN,
                "jdbc:h2:file:" + file + ";DB_CLOSE_ON_EXIT=FALSE;WRITE_DELAY=0",
                Optional.empty(),
                Optional.empty(),
                Retention.DEFAULT,
                DiskReserve.NONE);
    }

    /** An archive in a PostgreSQL database. */
    public static ArchiveSettings shared(
            String cluster, String url, Optional<String> username, Optional<String> password) {
        if (!url.startsWith(POSTGRESQL)) {
            throw new IllegalArgumentException("the URL of an archive's database begins with " + POSTGRESQL);
        }
        return new ArchiveSettings(cluster, Kind.SHARED, url, username, password, Retention.DEFAULT, DiskReserve.NONE);
    }

    public ArchiveSettings with(Retention other) {
        return new ArchiveSettings(cluster, kind, url, username, password, other, reserve);
    }

    public ArchiveSettings with(DiskReserve other) {
        return new ArchiveSettings(cluster, kind, url, username, password, retention, other);
    }

    /** The URL without parameters, which may contain a password. */
    public String shownUrl() {
        return url.split("[?;]", 2)[0];
    }

    @Override
    public String toString() {
        return shownUrl();
    }
}
