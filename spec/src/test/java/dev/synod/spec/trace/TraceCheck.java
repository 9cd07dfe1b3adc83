package dev.synod.spec.trace;

import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tlc2.TLC;

/**
 * Holds a trace against {@code MultiPaxos}. A trace is what {@code spec/README.md}, "Traces", says: one file of a
 * simulated cluster, or one file of each process.
 */
public final class TraceCheck {

    private static final List<String> MODULES = List.of(
            "Consensus.tla",
            "Voting.tla",
            "Paxos.tla",
            "MultiPaxos.tla",
            "trace/TraceMultiPaxos.tla",
            "trace/TraceMultiPaxos.cfg");

    private static final int STEPS = 500;
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Pattern STEP = Pattern.compile("<<\"step\", (\\d+), (\\d+)>>");
    private static final String DONE = "Model checking completed. No error has been found.";

    private TraceCheck() {}

    /**
     * Checks a trace, or its first 500 steps.
     *
     * @param folder where what TLC needs and says is left; made where it does not exist
     * @throws IOException where a file cannot be read, or TLC cannot run
     * @throws IllegalStateException where TLC found the trace neither a behaviour nor not
     */
    public static Verdict check(List<Path> traces, Path folder) throws IOException, InterruptedException {
        return checkAll(List.of(traces), folder).getFirst();
    }

    /**
     * Checks traces of several clusters that began alike, as {@link #check} does, by one start of TLC.
     *
     * @param clusters the traces of each
     * @return a verdict on each, in their order
     */
    public static List<Verdict> checkAll(List<List<Path>> clusters, Path folder)
            throws IOException, InterruptedException {
        var undone = new ArrayList<List<Line>>();
        for (var traces : clusters) {
            undone.add(Crashes.undone(fromSlotOne(lines(traces))));
        }
        var log = new LogModule(undone, STEPS);
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("TraceLog.tla"), log.text());
        for (var module : MODULES) {
            copy(module, folder);
        }
        var output = folder.resolve("output.txt");
        var began = System.nanoTime();
        run(folder, output);
        var took = Duration.ofNanos(System.nanoTime() - began);
        var last = lastSteps(Files.readString(output), output);
        return IntStream.range(0, clusters.size())
                .mapToObj(i -> verdict(log.traces().get(i), last.getOrDefault(i + 1, 0), output, took))
                .toList();
    }

    /** All lines, in the order in which they were written; those of several processes by their clock. */
    private static List<Line> lines(List<Path> traces) throws IOException {
        var lines = new ArrayList<Line>();
        for (var trace : traces) {
            try (var text = Files.lines(trace)) {
                text.filter(line -> !line.isBlank()).map(Line::of).forEach(lines::add);
            }
        }
        if (traces.size() > 1) {
            lines.sort(Comparator.comparingLong(line -> line.is("Begin") ? Long.MIN_VALUE : line.number("at")));
            while (lines.size() > 1 && lines.get(1).is("Begin")) {
                lines.remove(1); // each process writes one
            }
        }
        return lines;
    }

    /** A cluster that was founded by the clock has slots that are too large for TLC. */
    private static List<Line> fromSlotOne(List<Line> lines) {
        long first = lines.stream().filter(line -> line.is("Propose")).mapToLong(Line::slot).min().orElse(1);
        return first <= Integer.MAX_VALUE ? lines : lines.stream().map(line -> line.skipping(first - 1)).toList();
    }

    /** The last step that TLC came to in each trace. */
    private static Map<Integer, Integer> lastSteps(String text, Path output) {
        var last = STEP.matcher(text)
                .results()
                .collect(Collectors.toMap(
                        step -> Integer.parseInt(step.group(1)), step -> Integer.parseInt(step.group(2)), Math::max));
        if (!text.contains(DONE)) {
            throw new IllegalStateException("TLC came to no end; what it said is in " + output);
        }
        return last;
    }

    private static Verdict verdict(List<LogModule.Step> steps, int last, Path output, Duration took) {
        if (last == 0) {
            throw new IllegalStateException("TLC did not look at a trace; what it said is in " + output);
        }
        var refused = last > steps.size()
                ? Optional.<String>empty()
                : Optional.of("step " + last + ": " + steps.get(last - 1).line());
        return new Verdict(steps.size(), refused, output, took);
    }

    private static void run(Path folder, Path output) throws IOException, InterruptedException {
        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xmx512m",
                        "-Xss16m",
                        "-Djava.io.tmpdir=" + folder.toAbsolutePath(),
                        "-cp",
                        jar().toString(),
                        "tlc2.TLC",
                        "-workers",
                        "1",
                        "-metadir",
                        folder.resolve("states").toAbsolutePath().toString(),
                        "-cleanup",
                        "TraceMultiPaxos")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
    }

    private static void copy(String module, Path folder) throws IOException {
        var name = module.substring(module.indexOf('/') + 1);
        try (InputStream in = Objects.requireNonNull(TraceCheck.class.getResourceAsStream("/" + module), module)) {
            Files.copy(in, folder.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static Path jar() {
        try {
            return Path.of(TLC.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("TLC's jar is nowhere", e);
        }
    }

    /**
     * What TLC said of a trace.
     *
     * @param steps how many steps of the specification were asked for
     * @param refused the line that is no step of the specification where it stands; empty for a behaviour
     * @param output what TLC printed, for a person to read
     */
    public record Verdict(int steps, Optional<String> refused, Path output, Duration took) {

        /** Whether the trace is a behaviour of the specification. */
        public boolean accepted() {
            return refused.isEmpty();
        }
    }
}
