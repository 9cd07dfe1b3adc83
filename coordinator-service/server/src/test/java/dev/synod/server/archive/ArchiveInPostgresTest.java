package dev.synod.server.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.coordination.name.Position;
import dev.synod.server.archive.Archive.WriteResult;
import dev.synod.server.journal.jpa.Postgres;
import dev.synod.service.EventFilter;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In a real PostgreSQL, which clusters share. */
@Tag("long")
class ArchiveInPostgresTest extends ArchiveContract {

    private final String cluster = "archive-" + UUID.randomUUID();

    @Override
    ArchiveSettings settings() {
        return of(cluster);
    }

    private static ArchiveSettings of(String cluster) {
        return ArchiveSettings.shared(
                cluster, Postgres.shared().url(), Optional.of("postgres"), Optional.of("postgres"));
    }

    /** The first event with another character, or with a long type in bytes, would stop the archive for good. */
    @ParameterizedTest
    @ValueSource(strings = {"LATIN1", "SQL_ASCII"})
    void aDatabaseThatCannotStoreAllCharactersIsRefused(String encoding) {
        var name = "archive_" + encoding.toLowerCase(Locale.ROOT);
        Postgres.shared().execute(
                "create database " + name + " template template0 locale 'C' encoding '" + encoding + "'");
        var settings = ArchiveSettings.shared(
                cluster, Postgres.shared().at("/" + name).url(), Optional.of("postgres"), Optional.of("postgres"));

        try (var archive = new CircuitBreakerArchive(settings, Story::json)) {
            assertThatThrownBy(() -> archive.use(Archive::reached)).hasMessageContainingAll(encoding, "UTF8");
        }
    }

    @Test
    void itWorksBehindPgBouncerAndLeavesNothingInItsSessions(@TempDir Path directory) throws Exception {
        try (var pooler = Postgres.shared().pooled(directory, "pooled_archive")) {
            var settings = ArchiveSettings.shared(cluster, pooler.url(), Optional.of("postgres"), Optional.empty());
            try (var archive = Archive.open(settings, Story::json)) {
                archive.claim(VoterDisks.parse("1=b"));
                assertThat(archive.append(new ArchiveFence(1, 1), Position.ZERO, Story.between(0, 3)))
                        .isEqualTo(WriteResult.ALL);
                for (int read = 0; read < 15; read++) {
                    assertThat(archive.reader().after(Position.ZERO, EventFilter.ALL, 10)).hasSize(3);
                }
            }

            assertThat(pooler.leftovers()).isEmpty();
        }
    }

    @Test
    void clustersDoNotSeeEachOther() {
        open().append(new ArchiveFence(1, 1), Position.ZERO, Story.between(0, 5));

        try (var other = Archive.open(of("archive-" + UUID.randomUUID()), Story::json)) {
            assertThat(other.reached()).isEqualTo(Position.ZERO);
            other.claim(VoterDisks.parse("1=b"));
            assertThat(other.append(new ArchiveFence(1, 1), Position.ZERO, Story.between(0, 3)))
                    .isEqualTo(WriteResult.ALL);
            assertThat(other.reader().after(Position.ZERO, EventFilter.ALL, 10)).hasSize(3);
        }
    }
}
