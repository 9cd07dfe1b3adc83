package dev.synod.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.unit.DataSize;

/** The audit log's files: never too large, never in the way of a request. */
@Timeout(60)
class AuditFileTest {

    private static final String LINE = "x".repeat(999);

    @TempDir
    private Path directory;

    private AuditFile open(Path path, DataSize size) {
        var file = new AuditFile(path, new AuditSettings(Optional.of(path), true, size, Duration.ofDays(2)));
        file.startWriting();
        return file;
    }

    @Test
    void containsWhatWasWrittenAlsoAfterARestart() throws IOException {
        var path = directory.resolve("new/audit.jsonl");
        for (var line : List.of("a", "ä")) {
            try (var file = open(path, DataSize.ofMegabytes(1))) {
                file.write(line);
            }
        }

        assertThat(Files.readAllLines(path)).containsExactly("a", "ä");
    }

    /** As logrotate does it, which may create an empty file in its place. */
    @ParameterizedTest
    @ValueSource(strings = {"audit.jsonl", "another"})
    void beginsAgainIfItsFileWasMovedAway(String created) throws IOException {
        var path = directory.resolve("audit.jsonl");
        try (var file = open(path, DataSize.ofMegabytes(1))) {
            Files.move(path, directory.resolve("moved"));
            Files.createFile(directory.resolve(created));
            file.write("a");
        }

        assertThat(path).hasContent("a");
    }

    /** A data directory with nothing but this log could not be moved back, and no node would start in it. */
    @Test
    void doesNotCreateADirectoryAgainThatWasMovedAway() throws IOException {
        var data = directory.resolve("data");
        var file = open(data.resolve("audit/audit.jsonl"), DataSize.ofMegabytes(1));
        try (file) {
            Files.move(data, directory.resolve("moved"));
            file.write("a");
        }

        assertThat(data).doesNotExist();
        assertThat(file.lost()).isOne();
    }

    @Test
    void writesManyLinesWholeAndInOrder() throws IOException {
        var path = directory.resolve("audit.jsonl");
        var lines = IntStream.range(0, 3_000).mapToObj(number -> "line " + number).toList();
        try (var file = open(path, DataSize.ofMegabytes(1))) {
            lines.forEach(file::write);
        }

        assertThat(Files.readAllLines(path)).isEqualTo(lines);
    }

    @Test
    void strangersCannotMakeItForgetAndHaveRoomAgainAfterLinesOfCallers() throws IOException {
        var path = directory.resolve("audit.jsonl");
        try (var file = open(path, DataSize.ofMegabytes(1))) {
            file.write("a lock was broken");
            for (int i = 0; i < 2_000; i++) {
                file.writeOfStranger(LINE);
            }
            for (int i = 0; i < 150; i++) {
                file.write("y".repeat(999));
            }
            file.writeOfStranger("a wrong token, " + LINE);
        }

        try (var files = Files.list(directory)) {
            var all = new ArrayList<String>();
            for (var each : files.toList()) {
                all.addAll(Files.readAllLines(each));
            }
            assertThat(all.stream().map(line -> line.substring(0, 13))).contains("a lock was br", "a wrong token");
            assertThat(all.stream().filter(LINE::equals).count()).isEqualTo(10);
        }
    }

    @Test
    void strangersHaveRoomAgainAfterSomeTimeToo() {
        var nanos = new AtomicLong();
        var settings = new AuditSettings(Optional.empty(), true, DataSize.ofBytes(1_000_000), Duration.ofDays(100));
        var budget = new StrangerBudget(settings, nanos::get);
        assertThat(budget.take(10_000)).isTrue();
        assertThat(budget.take(1)).isFalse();

        nanos.set(Duration.ofDays(1).toNanos());

        assertThat(budget.take(1_001)).isFalse();
        assertThat(budget.take(999)).isTrue();
    }

    @Test
    void staysBelowItsSizeWhateverIsWritten() throws IOException {
        var path = directory.resolve("audit.jsonl");
        try (var file = open(path, DataSize.ofMegabytes(1))) {
            for (int i = 0; i < 5_000; i++) {
                file.write(i + LINE);
                if (i % 100 == 0) {
                    assertThat(size()).as("all files, after %d lines", i).isLessThan(1_100_000L);
                }
            }
        }

        assertThat(size()).as("all files").isBetween(100L, 1_100_000L);
    }

    private long size() {
        try (var files = Files.list(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** As while its disk hangs. */
    @Test
    void keepsFewLongLinesWaiting() throws IOException {
        var path = directory.resolve("audit.jsonl");
        var settings = new AuditSettings(Optional.of(path), true, DataSize.ofGigabytes(1), Duration.ofDays(2));
        var line = "x".repeat(20_000);
        try (var file = new AuditFile(path, settings)) {
            IntStream.range(0, 1_000).forEach(_ -> file.write(line));
            assertThat(file.lost()).isEqualTo(800);

            file.startWriting();
            await().until(() -> Files.size(path) > 199L * line.length());
            file.write(line);
            assertThat(file.lost()).as("there is room again").isEqualTo(800);
        }
    }

    @Test
    void countsWhatItCannotWrite() throws IOException {
        var noDirectory = Files.writeString(directory.resolve("file"), "");
        var file = open(noDirectory.resolve("audit.jsonl"), DataSize.ofMegabytes(1));
        file.write("a");
        file.write("b");
        file.close();

        assertThat(file.lost()).isEqualTo(2);
    }

    @Test
    void beginsAsSoonAsItCan() throws IOException {
        var obstacle = Files.writeString(directory.resolve("audit"), "");
        try (var file = open(obstacle.resolve("audit.jsonl"), DataSize.ofMegabytes(1))) {
            Files.delete(obstacle);
            file.write("a");
        }

        assertThat(obstacle.resolve("audit.jsonl")).hasContent("a");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void countsEachLineThatAFullDiskRefuses() throws IOException {
        var path = directory.resolve("audit.jsonl");
        try (var file = open(path, DataSize.ofMegabytes(1))) {
            Files.delete(path);
            Files.createSymbolicLink(path, Path.of("/dev/full"));
            for (int i = 1; i <= 5; i++) {
                file.write("lost");
                await().until(file::lost, Long.valueOf(i)::equals);
            }
            Files.delete(path);
            file.write("a");
        }

        assertThat(path).hasContent("a");
    }

    /** As after a long stop, or after an operator has lowered the age. */
    @Test
    void deletesEveryFileThatIsTooOld() throws IOException {
        var path = Files.writeString(directory.resolve("audit.jsonl"), "old");
        Files.setLastModifiedTime(path, FileTime.from(Instant.now().minus(Duration.ofDays(60))));
        var today = LocalDate.now(ZoneId.systemDefault());
        for (int days : new int[] {1, 9, 100}) {
            Files.writeString(directory.resolve("audit.jsonl." + today.minusDays(days) + ".0"), "old");
        }
        Files.writeString(directory.resolve("audit.jsonl.2001-01-01.0.gz"), "of somebody else");

        open(path, DataSize.ofMegabytes(1)).close();

        assertThat(directory.toFile().list()).containsExactlyInAnyOrder(
                "audit.jsonl", "audit.jsonl." + today.minusDays(1) + ".0", "audit.jsonl.2001-01-01.0.gz");
        assertThat(path).isEmptyFile();
    }

    @Test
    void isNeverADeviceOrADirectory() {
        assertThatThrownBy(() -> open(directory, DataSize.ofMegabytes(1)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("synod.audit.file");
    }

    @Test
    void doesNotLetACallerWait() {
        try (var file = open(directory.resolve("audit.jsonl"), DataSize.ofMegabytes(100))) {
            for (int i = 0; i < 200_000; i++) {
                file.write(LINE);
            }
            assertThat(file.lost()).isPositive();
        }
    }
}
