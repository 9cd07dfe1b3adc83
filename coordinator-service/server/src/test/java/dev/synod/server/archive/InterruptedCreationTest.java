package dev.synod.server.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.coordination.name.Position;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A node is killed after H2 has created a table of the archive, and before Flyway has recorded that. */
class InterruptedCreationTest {

    @TempDir
    Path directory;

    private ArchiveSettings settings() {
        return ArchiveSettings.embedded("test", directory);
    }

    private Archive open() {
        return Archive.open(settings(), Story::json);
    }

    private JdbcTemplate jdbc() {
        return new JdbcTemplate(new DriverManagerDataSource(settings().url()));
    }

    private void forgetMigrations(String first) {
        jdbc().update("delete from \"synod_archive_schema\" where \"version\" >= ?", first);
    }

    private void archiveFiveEvents() {
        try (var archive = open()) {
            archive.claim(new ScriptedSource().disks);
            archive.append(ArchiveFence.ALONE, Position.ZERO, Story.between(0, 5));
            assertThat(archive.reached()).isEqualTo(new Position(5));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "3"})
    void theNextStartCreatesTheTablesAgain(String migration) {
        open().close();
        forgetMigrations(migration);

        archiveFiveEvents();
    }

    @Test
    void tablesWithRowsAreNeverDropped() {
        archiveFiveEvents();
        forgetMigrations("1");

        assertThatThrownBy(this::open).hasMessageContaining("already exists");
        assertThat(jdbc().queryForList("select 1 from synod_archive_event")).hasSize(5);
    }
}
