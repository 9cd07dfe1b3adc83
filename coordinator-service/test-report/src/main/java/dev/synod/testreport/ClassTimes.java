package dev.synod.testreport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The time that one test class took.
 *
 * @param tests how many ran to their end
 * @param skipped how many gave up, for example because a program is missing; a whole class counts as one
 * @param wallMillis from its start to its end
 * @param cpuMillis CPU time of the JVM and of the processes that it started, divided equally between classes that ran
 *     at the same time
 * @param reason why it may be slow: {@link #LONG}, or the value of {@link Slow}; otherwise empty
 */
record ClassTimes(String name, int tests, int failed, int skipped, long wallMillis, long cpuMillis, String reason) {

    /** The folder in each module where the times are written for {@link BuildReport}. */
    static final Path FOLDER = Path.of("target", "test-times");

    /** The reason of a class of which a test with the tag {@code long} has run. */
    static final String LONG = "long";

    private static final String SEPARATOR = "\t";

    boolean isLong() {
        return reason.equals(LONG);
    }

    /** Returns the line that is printed. */
    String line() {
        return String.format(
                Locale.ROOT,
                "%-7s%5d tests %7.1f s  CPU %6.1f s  %s",
                verdict(),
                tests,
                wallMillis / 1000.0,
                cpuMillis / 1000.0,
                name);
    }

    private String verdict() {
        if (failed > 0) {
            return "FAILED";
        }
        return tests == 0 && skipped > 0 ? "skipped" : "ok";
    }

    /** Replaces the contents of {@code file}. */
    static void write(Path file, List<ClassTimes> all) {
        var lines = all.stream()
                .map(one -> String.join(
                        SEPARATOR,
                        one.name,
                        "" + one.tests,
                        "" + one.failed,
                        "" + one.skipped,
                        "" + one.wallMillis,
                        "" + one.cpuMillis,
                        one.reason))
                .toList();
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<ClassTimes> read(Path file) throws IOException {
        var all = new ArrayList<ClassTimes>();
        for (var line : Files.readAllLines(file)) {
            var parts = line.split(SEPARATOR, -1);
            all.add(new ClassTimes(
                    parts[0],
                    Integer.parseInt(parts[1]),
                    Integer.parseInt(parts[2]),
                    Integer.parseInt(parts[3]),
                    Long.parseLong(parts[4]),
                    Long.parseLong(parts[5]),
                    parts[6]));
        }
        return all;
    }
}
