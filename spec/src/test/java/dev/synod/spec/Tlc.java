package dev.synod.spec;

import dev.synod.spec.Expectations.Expectation;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import tlc2.TLC;

/** Runs TLC, the model checker, as a process of its own: it keeps its state in static fields. */
final class Tlc {

    /** The folder that holds the specification. */
    static final Path SPEC = Path.of("").toAbsolutePath();

    /** The options that may change what TLC finds. */
    static final List<String> OPTIONS = List.of("-workers", "1", "-cleanup");

    private static final Path RUNS = SPEC.resolve("target").resolve("tlc");
    private static final Duration LIMIT = Duration.ofHours(2);
    private static final Pattern COUNTS =
            Pattern.compile("(\\d+) states generated, (\\d+) distinct states found, 0 states left");
    private static final Pattern DEPTH = Pattern.compile("The depth of the complete state graph search is (\\d+)");
    private static final Pattern BROKEN =
            Pattern.compile("Error: (?:Invariant|Action property|The invariant of) (\\w+) is"
                    + " (?:violated|equal to FALSE)");
    private static final Pattern BROKEN_UNNAMED =
            Pattern.compile("Error: (?:Temporal properties were violated|Action property line .* is violated)");
    private static final Pattern ONLY_PROPERTY = Pattern.compile("(?m)^PROPERTY (\\w+)$");
    private static final Pattern PARSED = Pattern.compile("(?m)^Parsing file (.+)$");

    private Tlc() {}

    /**
     * What a run came to.
     *
     * @param distinct distinct states, where the search was complete
     * @param depth depth of the complete search
     * @param broken the law that was found violated
     * @param output what TLC printed, for a person to read
     */
    record Run(OptionalLong distinct, OptionalLong depth, Optional<String> broken, Duration took, Path output) {

        boolean complete() {
            return distinct.isPresent() && broken.isEmpty();
        }

        /** One line for people. */
        String line(String name) {
            var result = broken.map(law -> "breaks " + law)
                    .orElse(complete() ? "ok" : "no result, see " + output);
            var counts = complete() ? distinct.getAsLong() + " distinct, depth " + depth.orElse(0) : "";
            return String.format(
                    Locale.ROOT, "%-30s %-30s %-28s %6.1f s", name, result, counts, took.toMillis() / 1000.0);
        }
    }

    /** How long a run is likely to take: a short one is not worth the JVM's second compiler. */
    enum Length {
        SHORT("-XX:TieredStopAtLevel=1"),
        LONG("-XX:TieredStopAtLevel=4");

        private final String option;

        Length(String option) {
            this.option = option;
        }
    }

    /**
     * Searches what the row names.
     *
     * @throws UncheckedIOException if TLC cannot be started
     * @throws IllegalStateException if TLC read a module that the hash of the row leaves out
     */
    static Run check(Length length, Expectation row) {
        try {
            return run(length, row);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while TLC checked " + row.name(), e);
        }
    }

    private static Run run(Length length, Expectation row) throws IOException, InterruptedException {
        var home = Files.createDirectories(RUNS.resolve(row.name()));
        var output = home.resolve("output.txt");
        var began = System.nanoTime();
        var process = new ProcessBuilder(command(length, row, home))
                .directory(SPEC.resolve(row.folder()).toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        if (!process.waitFor(LIMIT.toMinutes(), TimeUnit.MINUTES)) {
            process.destroyForcibly();
        }
        var took = Duration.ofNanos(System.nanoTime() - began);
        var text = Files.readString(output);
        requireHashed(row, text);
        var broken = broken(row, text);
        return new Run(number(COUNTS, 2, text), number(DEPTH, 1, text), broken, took, output);
    }

    private static void requireHashed(Expectation row, String text) {
        var parsed = PARSED.matcher(text)
                .results()
                .map(match -> Path.of(match.group(1)))
                .filter(file -> file.startsWith(SPEC) && !file.startsWith(RUNS))
                .map(file -> file.getFileName().toString().replace(".tla", ""))
                .toList();
        var hashed = SearchInput.HERE.modules(row.module()).keySet();
        if (!hashed.containsAll(parsed)) {
            throw new IllegalStateException(
                    "for " + row.name() + " TLC reads " + parsed + ", and the hash takes in only " + hashed);
        }
    }

    private static List<String> command(Length length, Expectation row, Path home) {
        var library =
                String.join(File.pathSeparator, SPEC + "", SPEC + "/models", SPEC + "/mutants", SPEC + "/proof");
        var command = new ArrayList<String>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                length.option,
                "-XX:+UseSerialGC",
                "-Xmx1g",
                // The first run leaves TLC's classes as the JVM wants them; a hundred others start from there.
                "-XX:+AutoCreateSharedArchive",
                "-XX:SharedArchiveFile=" + RUNS.resolve("classes.jsa"),
                "-DTLA-Library=" + library,
                "-Djava.io.tmpdir=" + home,
                "-cp",
                jar().toString(),
                "tlc2.TLC"));
        command.addAll(OPTIONS);
        command.addAll(List.of(
                "-metadir", home.resolve("states").toString(), "-config", row.name() + ".cfg", row.module()));
        return command;
    }

    static Path jar() {
        try {
            return Path.of(TLC.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("TLC's jar is nowhere", e);
        }
    }

    /** TLC names invariants, but neither refinements nor what happens in the end: those are the only property. */
    private static Optional<String> broken(Expectation row, String text) {
        var named = BROKEN.matcher(text);
        if (named.find()) {
            return Optional.of(named.group(1));
        }
        if (!BROKEN_UNNAMED.matcher(text).find()) {
            return Optional.empty();
        }
        var property = ONLY_PROPERTY.matcher(Expectations.text(row.folder() + "/" + row.name() + ".cfg"));
        return Optional.of(property.find() ? property.group(1) : "a property");
    }

    private static OptionalLong number(Pattern pattern, int group, String text) {
        var matcher = pattern.matcher(text);
        var found = OptionalLong.empty();
        while (matcher.find()) {
            found = OptionalLong.of(Long.parseLong(matcher.group(group)));
        }
        return found;
    }
}
