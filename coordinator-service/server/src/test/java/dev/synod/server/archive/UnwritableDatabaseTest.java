package dev.synod.server.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.Position;
import dev.synod.server.journal.jpa.Postgres;
import dev.synod.service.ArchiveUnavailableException;
import dev.synod.service.EventFilter;
import dev.synod.testreport.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The archive in a real PostgreSQL that answers, but takes no events, or loses them. */
@Tag("long")
class UnwritableDatabaseTest {

    private static final Duration SOON = Duration.ofSeconds(30);

    private final String name = "archive_" + UUID.randomUUID().toString().replace("-", "");
    private final Postgres database = Postgres.shared().at("/" + name);
    private final ArchiveSettings settings =
            ArchiveSettings.shared("test", database.url(), Optional.of("postgres"), Optional.of("postgres"));
    private final ScriptedSource source = new ScriptedSource();
    private final CircuitBreakerArchive archive = new CircuitBreakerArchive(settings, Story::json);
    private final ArchiveWriter writer = new ArchiveWriter(archive, source);
    private final Logger log = (Logger) LoggerFactory.getLogger(CircuitBreakerArchive.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @BeforeEach
    void archiveFiveEvents() {
        Postgres.shared().execute("create database " + name);
        lines.start();
        log.addAppender(lines);
        source.applied = 5;
        writer.start();
        awaitCatchUp();
    }

    @AfterEach
    void close() {
        writer.close();
        log.detachAppender(lines);
    }

    @Test
    void itCatchesUpWhenAReadOnlyDatabaseIsWritableAgain() {
        Postgres.shared().execute(
                "alter database " + name + " set default_transaction_read_only = on",
                "select pg_terminate_backend(pid, 10000) from pg_stat_activity where datname = '" + name + "'");
        source.applied = 10;
        Await.until("it is refused", SOON, () ->
                archive.failure().filter(it -> it.reason().contains("read-only")).isPresent());
        await().atMost(SOON).ignoreException(ArchiveUnavailableException.class).until(() -> readAll().size() == 5);

        Postgres.shared().execute("alter database " + name + " reset default_transaction_read_only");

        awaitCatchUp();
    }

    @Test
    void aFullDiskIsOneFailureUntilEventsAreWrittenAgain() {
        fillDisk();
        source.applied = 10;
        Await.until("it fails", SOON, () -> archive.failure().isPresent());
        long before = refusals();
        Await.until("it tries again", SOON, () -> {
            assertThat(archive.failure()).isPresent();
            return refusals() >= before + 2;
        });
        assertThat(levels()).containsExactly(Level.WARN);

        database.execute("drop trigger failing on synod_archive_event");

        awaitCatchUp();
        assertThat(levels()).containsExactly(Level.WARN, Level.INFO);
    }

    @Test
    void aNodeThatNoLongerWritesNoLongerReportsTheFullDisk() {
        fillDisk();
        source.applied = 10;
        Await.until("it fails", SOON, () -> archive.failure().isPresent());

        source.presiding = Optional.empty();

        Await.until("it works", SOON, () -> archive.failure().isEmpty());
    }

    /** As after a failover to a standby that lags. */
    @Test
    void lostRowsAreWrittenAgainWithoutANewEvent() {
        database.execute("delete from synod_archive_event; update synod_archive_progress set position = 0");

        Await.until("they are back", SOON, () -> database.ask("select 1 from synod_archive_event").size() == 5);
    }

    /** An operator may be about to restore them. That would delete the only copy of events in new tables. */
    @Test
    void lostTablesAreNotCreatedAgainAndTheRemedySaysWhatToDo() {
        database.execute("drop schema public cascade; create schema public");
        source.applied = 10;

        Await.until("it fails", SOON, () -> archive.failure().isPresent());
        assertThat(archive.failure().orElseThrow().remedy()).contains("Restore the database", "restart");
        assertThat(database.ask("select 1 from pg_tables where schemaname = 'public'")).isEmpty();
    }

    /** A reader's query may take long, and the writer would have to wait for it. */
    @Test
    void afterAFailureOnlyTheWriterTriesAgain() {
        try (var alone = new CircuitBreakerArchive(settings, Story::json)) {
            alone.resume(source.disks().orElseThrow(), ArchiveStatus.Duty.ANOTHERS);
            assertThatThrownBy(() -> alone.ask(_ -> database.ask("select from nowhere")))
                    .isInstanceOf(ArchiveUnavailableException.class);

            assertThatThrownBy(() -> alone.ask(_ -> 1)).hasMessageContaining("readers must wait until it works");
        }
    }

    @Test
    void aFailureThatReadersOfAFollowerFoundEndsWithoutAReader() {
        source.presiding = Optional.empty();
        Await.until("it follows", SOON, () -> writer.status().duty() == ArchiveStatus.Duty.ANOTHERS);
        for (int reader = 0; reader < 4; reader++) {
            assertThatThrownBy(() -> archive.ask(_ -> database.ask("select from nowhere")))
                    .isInstanceOf(ArchiveUnavailableException.class);
        }

        Await.until("it works again", SOON, () -> levels().contains(Level.INFO) && archive.failure().isEmpty());
    }

    /** The pool logs the exceptions of broken connections. */
    @Test
    void theExceptionOfAFailedInsertHasNoEventData() {
        fillDisk();
        try (var open = Archive.open(settings, event -> "\"a secret\"")) {
            assertThatThrownBy(() -> open.append(new ArchiveFence(1, 1), new Position(5), Story.between(5, 7)))
                    .extracting(Throwables::getStackTrace)
                    .asString()
                    .contains("no room")
                    .doesNotContain("a secret");
        }
    }

    private List<StampedEvent> readAll() {
        return archive.ask(reader -> reader.after(Position.ZERO, EventFilter.ALL, 100));
    }

    private void awaitCatchUp() {
        Await.until("it catches up", SOON, () ->
                writer.status().through().equals(source.applied()) && archive.failure().isEmpty());
    }

    private void fillDisk() {
        database.execute(
                "create sequence refusals",
                "create function refuse() returns trigger as $$ begin perform nextval('refusals');"
                        + " raise exception 'no room' using errcode = '53100'; end $$ language plpgsql",
                "create trigger failing before insert on synod_archive_event for each row execute function refuse()");
    }

    private long refusals() {
        return Long.parseLong(database.ask("select last_value from refusals").getFirst());
    }

    private List<Level> levels() {
        synchronized (lines) {
            return lines.list.stream()
                    .filter(line -> line.getFormattedMessage().contains(name))
                    .map(ILoggingEvent::getLevel)
                    .toList();
        }
    }
}
