package dev.synod.server.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import dev.synod.server.journal.jpa.Postgres;
import dev.synod.server.ops.ArchiveHealth;
import dev.synod.service.ArchiveUnavailableException;
import dev.synod.service.EventFilter;
import dev.synod.testreport.Await;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Does the archive writer follow the ledger after a change of president? */
@Tag("long")
@Tag("headline")
class ArchiveWriterTest {

    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final List<AutoCloseable> closing = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (var it : closing) {
            it.close();
        }
    }

    private ArchiveSettings own() {
        return ArchiveSettings.embedded("test", directory);
    }

    private static ArchiveSettings shared() {
        return ArchiveSettings.shared(
                "archiveWriter-" + UUID.randomUUID(),
                Postgres.shared().url(),
                Optional.of("postgres"),
                Optional.of("postgres"));
    }

    private ArchiveWriter started(ArchiveSettings settings, ArchiveSource source) {
        var archiveWriter = new ArchiveWriter(new CircuitBreakerArchive(settings, Story::json), source);
        closing.add(archiveWriter);
        archiveWriter.start();
        return archiveWriter;
    }

    private static void awaitThrough(ArchiveWriter archiveWriter, long position) {
        Await.until("through " + position, SOON, () -> archiveWriter
                .status()
                .through()
                .equals(new Position(position)));
    }

    private static void assertKept(ArchiveSettings settings, long through) {
        try (var archive = Archive.open(settings, Story::json)) {
            assertThat(archive.reader().after(Position.ZERO, EventFilter.ALL, 100_000))
                    .isEqualTo(Story.between(0, through));
        }
    }

    @Test
    void eventsWaitForADatabaseThatIsNotThereYet() {
        var source = new ScriptedSource();
        source.told = Optional.empty();
        var nowhere = ArchiveSettings.shared(
                "test", "jdbc:postgresql://127.0.0.1:1/synod", Optional.empty(), Optional.empty());
        var writer = started(nowhere, source);

        Await.until("the state is told", SOON, () -> source.told.equals(Optional.of(Position.ZERO)));
        Await.until("it fails", SOON, () -> writer.status().failure().isPresent());
        assertThat(writer.status().failure().orElseThrow().remedy()).startsWith("Repair the database");
    }

    @Test
    void slowReadersLeaveAConnectionToTheWriter() {
        var end = new CompletableFuture<String>();
        var results = new ArrayList<CompletableFuture<String>>();
        try (var archive = new CircuitBreakerArchive(own(), Story::json)) {
            archive.resume(new ScriptedSource().disks, ArchiveStatus.Duty.OURS);
            try {
                for (int number = 0; number < 8; number++) {
                    results.add(CompletableFuture.supplyAsync(
                            () -> archive.ask(reader -> end.join()), Thread::startVirtualThread));
                }
                Await.until("four of them are refused", SOON, () ->
                        results.stream().filter(CompletableFuture::isCompletedExceptionally).count() == 4);

                assertThat(archive.failure()).isEmpty();
                assertThat(archive.use(Archive::reached)).isEqualTo(Position.ZERO);
            } finally {
                end.complete("read");
            }
            assertThat(archive.page(Story.topic(1), 0, EventFilter.ALL, 1).events()).isEmpty();
        }
    }

    @Test
    void onlyAFewReadersWaitForATurn() {
        var end = new CompletableFuture<String>();
        try (var archive = new CircuitBreakerArchive(own(), Story::json)) {
            archive.resume(new ScriptedSource().disks, ArchiveStatus.Duty.OURS);
            var results = Stream.generate(() -> CompletableFuture.supplyAsync(
                            () -> archive.ask(reader -> end.join()), Thread::startVirtualThread))
                    .limit(200)
                    .toArray(CompletableFuture<?>[]::new);
            try {
                assertThatThrownBy(CompletableFuture.anyOf(results)::join).hasMessageContaining("readers wait");
            } finally {
                end.complete("read");
            }
        }
    }

    @Test
    void itArchivesWhatThereIsAndThenWhatComes() throws Exception {
        var source = new ScriptedSource();
        source.applied = 1_234;
        var archiveWriter = started(own(), source);
        awaitThrough(archiveWriter, 1_234);

        source.applied = 1_240;
        awaitThrough(archiveWriter, 1_240);

        assertThat(archiveWriter.status())
                .isEqualTo(new ArchiveStatus(
                        ArchiveStatus.Duty.OURS, new Position(1_240), 0, 1_240, 0, Optional.empty()));
        close();
        assertKept(own(), 1_240);
    }

    @Test
    void aNewLifeGoesOnWhereTheLastOneEnded() throws Exception {
        var source = new ScriptedSource();
        source.applied = 700;
        awaitThrough(started(own(), source), 700);
        close();

        source.applied = 900;
        var archiveWriter = started(own(), source);
        awaitThrough(archiveWriter, 900);

        assertThat(archiveWriter.status().written()).isEqualTo(200);
        close();
        assertKept(own(), 900);
    }

    @Test
    void thePresidentTellsTheStateHowFarItIsAndNotTwiceTheSame() {
        var source = new ScriptedSource();
        source.applied = 10;
        awaitThrough(started(own(), source), 10);
        Await.until("it is told", SOON, () -> source.told.equals(Optional.of(new Position(10))));

        source.applied = 20;
        Await.until("it is told again", SOON, () -> source.told.equals(Optional.of(new Position(20))));

        assertThat(source.tellings).isSorted().doesNotHaveDuplicates().endsWith(new Position(20));
    }

    @Test
    void aNodeThatDoesNotPresideTellsNothing() {
        var source = new ScriptedSource();
        source.presiding = Optional.empty();
        source.applied = 10;

        awaitThrough(started(own(), source), 10);

        assertThat(source.tellings).isEmpty();
    }

    @Test
    void anArchiveThatBeginsIsToldToAStateThatBelievesInNone() {
        var source = new ScriptedSource();
        source.told = Optional.empty();

        started(own(), source);

        Await.until("it is told", SOON, () -> source.told.equals(Optional.of(Position.ZERO)));
    }

    @Test
    void whatTheStateNoLongerKeepsIsCounted() {
        var source = new ScriptedSource();
        source.applied = 10;
        source.trimmed = 4;

        var archiveWriter = started(own(), source);
        awaitThrough(archiveWriter, 10);

        assertThat(archiveWriter.status().missed()).isEqualTo(4);
    }

    /** An application may use a topic for each order, and delete it afterwards. */
    @Test
    void itDoesNotKeepTheNamesOfAllTopics() {
        var first = new CompletableFuture<WeakReference<TopicName>>();
        var source = new ScriptedSource();
        source.applied = ArchiveWriter.MOST_TOPICS + 2 * Archive.LARGEST;
        source.changed = event -> {
            var topic = new TopicName("order-" + event.position());
            first.complete(new WeakReference<>(topic));
            return new StampedEvent(
                    event.id(), topic, 1, event.type(), event.key(), event.content(), event.position(), event.causes(),
                    event.stamp(), event.publishedAt());
        };
        var writer = started(own(), source);
        awaitThrough(writer, source.applied);

        System.gc();

        assertThat(first.join().get()).isNull();
        assertThat(writer.status().missed()).isZero();
    }

    @Test
    void ofTwoThatShareADatabaseTheOneThatPresidesWrites() throws Exception {
        var settings = shared();
        var one = new ScriptedSource();
        var two = new ScriptedSource();
        two.presiding = Optional.empty();
        one.applied = 5_000;
        two.applied = 5_000;
        var first = started(settings, one);
        var second = new ArchiveWriter(new CircuitBreakerArchive(settings, Story::json), two);
        awaitThrough(first, 5_000);
        assertThat(first.status().written()).isEqualTo(5_000);

        // The first does not know yet that it is deposed when the second begins.
        two.presiding = Optional.of(new ArchiveFence(2, 2));
        closing.add(second);
        two.applied = 9_000;
        second.start();
        awaitThrough(second, 9_000);
        two.applied = 9_500;
        one.applied = 9_600;
        awaitThrough(second, 9_500);

        assertThat(first.status().written()).isEqualTo(5_000);
        assertThat(second.status().written()).isEqualTo(4_500);
        close();
        assertKept(settings, 9_500);
    }

    @Test
    void aDeposedPresidentGivesUpItsDutyWithoutTheDatabase() {
        var source = new ScriptedSource();
        source.applied = 10;
        var archive = new CircuitBreakerArchive(shared(), Story::json);
        try (var writer = new ArchiveWriter(archive, source)) {
            writer.start();
            Await.until("it is told", SOON, () -> source.told.equals(Optional.of(new Position(10))));

            archive.close();
            source.presiding = Optional.empty();

            Await.until("it fails or gives up", SOON, () ->
                    archive.failure().isPresent() || writer.status().duty() == ArchiveStatus.Duty.ANOTHERS);
            assertThat(writer.status().duty()).isEqualTo(ArchiveStatus.Duty.ANOTHERS);
            assertThat(archive.failure()).isEmpty();
        }
    }

    @Test
    void readersAskInTheirOwnThreadAndHearWhenTheyCannot() {
        var guarded = new CircuitBreakerArchive(own(), Story::json);
        assertThatThrownBy(() -> guarded.ask(reader -> reader.find(EventId.parse("p@1:1"))))
                .isInstanceOf(ArchiveUnavailableException.class);

        var source = new ScriptedSource();
        source.applied = 10;
        var archiveWriter = new ArchiveWriter(guarded, source);
        closing.add(archiveWriter);
        archiveWriter.start();
        awaitThrough(archiveWriter, 10);

        Optional<StampedEvent> found = guarded.ask(reader -> reader.find(Story.event(7).id()));
        assertThat(found).contains(Story.event(7));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1=d 2=e 3=f", "4=d 5=e 6=f"})
    void aClusterThatWasInstalledAgainNeitherReadsNorContinuesTheOldArchive(String disks) throws Exception {
        var settings = shared();
        var old = new ScriptedSource();
        old.applied = 10;
        awaitThrough(started(settings, old), 10);
        var next = new ScriptedSource();
        next.disks = VoterDisks.parse(disks);
        next.applied = 20;
        var archive = new CircuitBreakerArchive(settings, Story::json);

        try (var writer = new ArchiveWriter(archive, next)) {
            writer.start();
            Await.until("it fails or goes on", SOON, () -> archive.failure().isPresent() || !next.tellings.isEmpty());

            assertThat(next.tellings).isEmpty();
            var problem = new ArchiveHealth(writer::status).problems().getFirst();
            assertThat(problem.text()).contains("another cluster");
            assertThat(problem.remedy().orElseThrow()).startsWith("Set synod.archive.url to another database");
            assertThatThrownBy(() -> archive.page(Story.topic(1), 0, EventFilter.ALL, 1))
                    .hasMessageContaining("not open");
        }
        assertKept(settings, 10);
    }

    @Test
    void aClusterKeepsItsArchiveWhenItsVotersAreReplaced() throws Exception {
        var settings = shared();
        var source = new ScriptedSource();
        for (var disks : List.of("1=a 2=b 3=c", "2=b 3=c 4=d", "4=d 5=e 6=f")) {
            source.disks = VoterDisks.parse(disks);
            long through = source.applied + 10;
            source.applied = through;
            awaitThrough(started(settings, source), through);
            close();
        }

        assertKept(settings, 30);
    }
}
