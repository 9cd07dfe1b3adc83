package dev.synod.server.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import dev.synod.server.ops.ArchiveHealth;
import dev.synod.service.EventFilter;
import dev.synod.testreport.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Do old events leave the archive, and does it leave the journal its space? */
class ArchiveGrowthTest {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Duration BRIEFLY = Duration.ofMillis(100);
    private static final TopicName ORDERS = Story.topic(1);
    private static final TopicName LOCKS = new TopicName("synod.locks");

    @TempDir
    Path directory;

    private final ScriptedSource source = new ScriptedSource();

    /** Every other event is one of the cluster's own. */
    private CircuitBreakerArchive archive(Retention retention, DiskReserve reserve) {
        source.changed = event -> event.topic().equals(ORDERS) ? event : Story.inTopic(event, LOCKS);
        return new CircuitBreakerArchive(
                ArchiveSettings.embedded("test", directory).with(retention).with(reserve), Story::json);
    }

    private void apply(ArchiveWriter writer, long through) {
        source.applied = through;
        Await.until("archived", SOON, () -> writer.status().through().equals(new Position(through)));
    }

    private static long first(CircuitBreakerArchive archive, TopicName topic) {
        return archive.ask(reader -> reader.after(topic, 0, EventFilter.ALL, 1)).getFirst().sequence();
    }

    @Test
    void theClustersOwnEventsAgeOutAndThoseOfApplicationsStay() {
        var archive = archive(new Retention(BRIEFLY, Retention.DEFAULT.ofApplications()), DiskReserve.NONE);
        try (var writer = new ArchiveWriter(archive, source)) {
            writer.start();
            apply(writer, 2_400);

            Await.until("only the newest is left", SOON, () -> first(archive, LOCKS) == 1_200);
            assertThat(archive.page(ORDERS, 0, EventFilter.ALL, 2_000).events()).hasSize(1_200);
        }
        try (var restarted = new ArchiveWriter(archive(Retention.DEFAULT, DiskReserve.NONE), source)) {
            restarted.start();
            apply(restarted, 2_402);

            assertThat(restarted.status().missed()).as("what has aged out is no gap").isZero();
        }
    }

    @Test
    void anApplicationsEventAgesOutOnlyOnceAllCursorsHavePassedIt() {
        source.readByAll = 20;
        var longer = Duration.between(Story.at(0), Instant.now()).plusDays(1);
        var archive = archive(new Retention(longer, Optional.of(BRIEFLY)), DiskReserve.NONE);
        try (var writer = new ArchiveWriter(archive, source)) {
            writer.start();
            apply(writer, 100);
            Await.until("the read ones are gone", SOON, () -> first(archive, ORDERS) == 21);

            source.readByAll = 30;

            Await.until("the next ones are gone", SOON, () -> first(archive, ORDERS) == 31);
            assertThat(first(archive, LOCKS)).isOne();
        }
    }

    @Test
    void itStopsAtItsReserveAndGoesOnWhenThereIsSpace() {
        var free = new AtomicLong(1_000L << 20);
        var archive = archive(Retention.DEFAULT, new DiskReserve(512L << 20, free::get));
        try (var writer = new ArchiveWriter(archive, source)) {
            var health = new ArchiveHealth(writer::status);
            writer.start();
            apply(writer, 10);

            free.set(511L << 20);
            Await.until("it stops", SOON, () -> !health.problems().isEmpty());
            source.applied = 20;
            free.set(600L << 20);
            Await.until("it has looked again", SOON, () -> health.problems().toString().contains("600 MiB"));

            assertThat(health.problems()).singleElement().satisfies(problem -> {
                assertThat(problem.code()).isEqualTo("archive-stopped");
                assertThat(problem.text()).contains("synod.archive.min-free-space is 512 MiB");
                assertThat(problem.remedy().orElseThrow()).contains("With 640 MiB free");
            });
            assertThat(archive.page(ORDERS, 0, EventFilter.ALL, 100).events()).as("it can be read").hasSize(5);

            free.set(640L << 20);
            apply(writer, 20);
            assertThat(health.problems()).isEmpty();
        }
    }
}
