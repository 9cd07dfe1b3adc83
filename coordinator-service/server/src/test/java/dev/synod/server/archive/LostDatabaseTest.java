package dev.synod.server.archive;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.synod.coordination.name.Position;
import dev.synod.service.EventFilter;
import dev.synod.testreport.Await;
import dev.synod.testreport.Ports;
import dev.synod.testreport.PostgresServer;
import dev.synod.testreport.PostgresServer.Durability;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** What does the archiveWriter do while its database is gone? A real PostgreSQL, stopped and started again. */
@Isolated("its log: other tests have the same")
@Tag("long")
class LostDatabaseTest {

    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private PostgresServer server(int port) {
        return PostgresServer.startIn(directory.resolve("data"), port, Durability.NONE);
    }

    @Test
    void aLostDatabaseIsToldOnceAndCaughtUpWithWhenItIsBack() throws Exception {
        int port = Ports.free();
        var settings = ArchiveSettings.shared(
                "test",
                "jdbc:postgresql://127.0.0.1:" + port + "/postgres",
                Optional.of("postgres"),
                Optional.of("postgres"));
        var source = new ScriptedSource();
        source.applied = 600;
        var log = (Logger) LoggerFactory.getLogger(CircuitBreakerArchive.class);
        var lines = new ListAppender<ILoggingEvent>();
        lines.start();
        log.addAppender(lines);

        // It is not there when the node starts: the node starts.
        var archiveWriter = new ArchiveWriter(new CircuitBreakerArchive(settings, Story::json), source);
        try {
            archiveWriter.start();
            Await.until("it fails", SOON, () -> archiveWriter.status().failure().isPresent());
            try (var first = server(port)) {
                assertThat(first.port()).isEqualTo(port);
                Await.until("all is archived", SOON, () -> through(archiveWriter, 600));
                Await.until("it is told", SOON, () -> source.told.equals(Optional.of(new Position(600))));
                Await.until("it answers", SOON, () -> archiveWriter.status().failure().isEmpty());
            }
            source.applied = 5_000;
            Await.until("it fails", SOON, () -> archiveWriter.status().failure().isPresent());
            assertThat(archiveWriter.status().lag()).isEqualTo(4_400);
            assertThat(source.told).as("nothing is trimmed meanwhile").contains(new Position(600));
            try (var second = server(port)) {
                assertThat(second.port()).isEqualTo(port);
                Await.until("it catches up", SOON, () -> through(archiveWriter, 5_000));
                assertThat(archiveWriter.status().lag()).isZero();
                try (var archive = Archive.open(settings, Story::json)) {
                    assertThat(archive.reader().after(Position.ZERO, EventFilter.ALL, 10_000))
                            .isEqualTo(Story.between(0, 5_000));
                }
            }
        } finally {
            archiveWriter.close();
            log.detachAppender(lines);
        }
        assertThat(lines.list)
                .extracting(line -> line.getLevel().toString())
                .containsExactly("WARN", "INFO", "WARN", "INFO");
    }

    private static boolean through(ArchiveWriter archiveWriter, long position) {
        return archiveWriter.status().through().equals(new Position(position));
    }
}
