package dev.synod.server.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.service.EventFilter;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In H2's file. */
class ArchiveInFileTest extends ArchiveContract {

    @TempDir
    Path directory;

    @Override
    ArchiveSettings settings() {
        return ArchiveSettings.embedded("test", directory);
    }

    /** H2 reads all matching rows and sorts them, unless a query's order begins with the first column of an index. */
    @Test
    void aSmallAnswerReadsLittleOfALargeFile() throws SQLException {
        filled(open(), 20_000);
        closeAll();
        var archive = open();
        var reader = archive.reader();
        var topic = Story.topic(1);
        var all = EventFilter.ALL;
        var ofType = new EventFilter(
                all.topic(), Optional.of("plain"), all.key(), all.process(), all.from(), all.until(), all.before());
        var reads = new ArrayList<Long>();

        reads.add(fileReads(() -> archive.lastBefore(topic, 9_000)));
        for (var filter : List.of(all, ofType, all.ofKey(Story.KEY), ofType.ofKey(Story.KEY))) {
            reads.add(fileReads(() -> assertThat(reader.excerpt(topic, 100, filter, 20).events()).hasSize(20)));
            reads.add(fileReads(() -> assertThat(reader.after(topic, 100, filter, 20)).hasSize(20)));
        }
        reads.add(fileReads(() -> assertThat(reader.knowing(Story.event(3), 20)).hasSize(1)));

        assertThat(reads).allMatch(pages -> pages < 50);
        assertThat(fileReads(() -> reader.after(topic, 0, all, 10_000))).as("a whole topic").isGreaterThan(500);
    }

    private long fileReads(Runnable work) throws SQLException {
        long before = fileReads();
        work.run();
        return fileReads() - before;
    }

    private long fileReads() throws SQLException {
        var sql = "select setting_value from information_schema.settings where setting_name = 'info.FILE_READ'";
        try (var connection = DriverManager.getConnection(settings().url());
                var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            assertThat(rows.next()).isTrue();
            return rows.getLong(1);
        }
    }
}
