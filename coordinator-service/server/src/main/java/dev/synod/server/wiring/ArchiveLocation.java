package dev.synod.server.wiring;

import dev.synod.server.archive.ArchiveSettings;
import dev.synod.server.archive.DiskReserve;
import dev.synod.server.archive.Retention;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Reads from the settings where the archive is, and what it keeps. */
final class ArchiveLocation {

    /** An instance keeps an archive if this is set. */
    static final String URL = "synod.archive.url";

    private static final String EXAMPLE = "as in " + ArchiveSettings.POSTGRESQL + "//host:5432/synod";

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofDays(36_500);

    private ArchiveLocation() {}

    /** The archive's database; empty if none is kept. */
    static Optional<ArchiveSettings> of(SynodServerProperties.Archive archive, String clusterId, Path directory) {
        var url = archive.url();
        boolean hasUser = archive.username() != null || archive.password() != null;
        if (url == null) {
            if (hasUser) {
                throw new InvalidServerSettingException(
                        "a user for the archive's database is set, but " + URL + " is not. Set it to the"
                        + " database, " + EXAMPLE + ", or leave out synod.archive.username and .password");
            }
            return Optional.empty();
        }
        if (url.equals("h2")) {
            if (hasUser) {
                throw new InvalidServerSettingException(
                        URL + " is 'h2', a file on this node that needs no user. Leave out"
                        + " synod.archive.username and .password, or set it to a database, " + EXAMPLE);
            }
            return Optional.of(ArchiveSettings.embedded(clusterId, directory)
                    .with(retention(archive))
                    .with(reserve(archive, directory)));
        }
        if (!url.startsWith(ArchiveSettings.POSTGRESQL)) {
            throw new InvalidServerSettingException(
                    URL + " is '" + JournalSettings.withoutSecrets(url) + "'. Set it to h2 for a file in"
                    + " synod.node.data-dir, or to a PostgreSQL database, " + EXAMPLE
                    + ", or leave it out for no archive");
        }
        var shared = ArchiveSettings.shared(
                clusterId, url, Optional.ofNullable(archive.username()), Optional.ofNullable(archive.password()));
        return Optional.of(shared.with(retention(archive)));
    }

    private static Retention retention(SynodServerProperties.Archive archive) {
        return new Retention(
                checked("cluster-retention", archive.clusterRetention()),
                Optional.ofNullable(archive.retention()).map(kept -> checked("retention", kept)));
    }

    /** Somebody may take 0s for "no limit", and would lose the archive. */
    private static Duration checked(String setting, Duration kept) {
        if (kept.compareTo(SHORTEST) < 0 || kept.compareTo(LONGEST) > 0) {
            throw new InvalidServerSettingException("synod.archive." + setting + " is " + kept
                    + ". Set it to a time from 1s to 36500d, after which events are deleted, or leave it out");
        }
        return kept;
    }

    private static DiskReserve reserve(SynodServerProperties.Archive archive, Path directory) {
        if (archive.minFreeSpace().isNegative()) {
            throw new InvalidServerSettingException(
                    "synod.archive.min-free-space is " + archive.minFreeSpace() + ". Set it to 0B or more");
        }
        return new DiskReserve(archive.minFreeSpace().toBytes(), directory.toFile()::getUsableSpace);
    }
}
