package dev.synod.server.security;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The audit log's file. When it is large or its day is over, it gets the name {@code NAME.DAY.NUMBER}. Such files are
 * deleted when they are too old or too large together. They are not compressed: what a process that ends leaves half
 * compressed, nobody would delete.
 *
 * <p>The file is opened for each write, so an operator may move it away. One thread at a time may use this class.
 * Decision 30 says why it does not use Logback.
 */
final class RotatingFile {

    /** So many files make up the whole size. The old ones leave room for two. */
    private static final int FILES = 10;

    private record Old(Path path, String day, int number) {}

    private final Path file;
    private final Pattern oldName;
    private final long largestFile;
    private final long roomOfOld;
    private final long days;
    private boolean hadDirectory;

    RotatingFile(Path file, AuditSettings settings) {
        this.file = file.toAbsolutePath();
        oldName = Pattern.compile(Pattern.quote(file.getFileName() + ".") + "(\\d{4}-\\d\\d-\\d\\d)\\.(\\d{1,9})");
        largestFile = settings.size().toBytes() / FILES;
        roomOfOld = largestFile * (FILES - 2);
        days = Math.max(1, settings.age().toDays());
    }

    /** @throws IOException if it has not written the text; it then leaves no part of it, if it can */
    void append(String text) throws IOException {
        if (!hadDirectory) { // only once: it may be in the data directory, which an operator must be able to move back
            Files.createDirectories(directory());
            hadDirectory = true;
        }
        long size = rotateIfDue();
        try (var out = new FileOutputStream(file.toFile(), true)) { // an interrupt would close a channel
            out.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException failed) {
            if (file.toFile().length() > size) {
                try (var torn = new RandomAccessFile(file.toFile(), "rw")) {
                    torn.setLength(size);
                }
            }
            throw failed;
        }
    }

    /** Returns the file's size afterwards. */
    private long rotateIfDue() throws IOException {
        long size = file.toFile().length();
        var day = day(Instant.ofEpochMilli(file.toFile().lastModified()));
        if (size == 0 || (size < largestFile && day.equals(day(Instant.now())))) {
            return size;
        }
        try {
            var sameDay = newestFirst().stream().filter(old -> old.day().equals(day.toString()));
            int number = sameDay.findFirst().map(old -> old.number() + 1).orElse(0);
            Files.move(file, Path.of(file + "." + day + "." + number));
        } catch (IOException cannotRename) { // as if only this file is mounted: then it may take the room of all
            if (size < roomOfOld) {
                return size;
            }
            throw cannotRename;
        }
        deleteOld();
        return 0;
    }

    /** Deletes each old file that is beyond the limits. If that fails, the next call tries again. */
    void deleteOld() throws IOException {
        var oldestDay = day(Instant.now()).minusDays(days).toString();
        long size = 0;
        for (var old : newestFirst()) {
            size += old.path().toFile().length();
            if (size > roomOfOld || old.day().compareTo(oldestDay) < 0) {
                var _ = old.path().toFile().delete();
            }
        }
    }

    private List<Old> newestFirst() throws IOException {
        try (var files = Files.list(directory())) {
            return files.map(path -> oldName.matcher(String.valueOf(path.getFileName())))
                    .filter(Matcher::matches)
                    .map(name -> new Old(
                            file.resolveSibling(name.group()), name.group(1), Integer.parseInt(name.group(2))))
                    .sorted(Comparator.comparing(Old::day).thenComparingInt(Old::number).reversed())
                    .toList();
        }
    }

    private Path directory() {
        return file.resolveSibling(".").normalize();
    }

    private static LocalDate day(Instant time) {
        return LocalDate.ofInstant(time, ZoneId.systemDefault());
    }
}
