package dev.synod.testreport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Prints the slowest test classes and modules of a build. Fails the build if its tests have left a process behind, or
 * if a class or a module takes too large a share of the default build. Classes with a test that is tagged {@code long}
 * do not count, and a class with {@link Slow} counts only for its module.
 */
public final class BuildReport {

    private static final int SHOWN = 15;

    /** Applies to the smaller of wall-clock and CPU time. A busy machine increases only the first, a slow one both. */
    private static final long LIMIT_MILLIS = 60_000;

    /** On a slow machine, all classes take longer. There the limit is the CPU time of all, divided by this. */
    private static final long SHARES = 20;

    /** The largest share of a module in the CPU time of the default build. */
    private static final long MODULE_PERCENT = 40;

    /** A build of a few tests says nothing about shares. */
    private static final long MODULE_MILLIS = 240_000;

    private BuildReport() {}

    /**
     * Reads the files that {@link ClassReporter} wrote in each module.
     *
     * @param arguments the project's folder; the start of the build, because older files are ignored; the value of
     *     {@link LeftProcesses#VARIABLE}
     */
    public static void main(String[] arguments) throws IOException {
        var project = Path.of(arguments[0]).normalize();
        var modules = times(project, Instant.parse(arguments[1]).toEpochMilli());
        if (modules.isEmpty()) {
            return; // built with -DskipTests
        }
        print(modules, LongTests.in(project));
        var faults = new ArrayList<String>();
        modules.replaceAll((module, classes) -> classes.stream().filter(one -> !one.isLong()).toList());
        var all = modules.values().stream().flatMap(List::stream).toList();
        tooSlow(all).forEach(one -> faults.add(one.name() + " takes more than " + limitMillis(all) / 1000
                + " s. Tag it \"long\", or give the reason with @Slow."));
        tooLarge(modules).forEach(module -> faults.add("The tests of " + module + " take more than " + MODULE_PERCENT
                + " % of the default build. Tag its slowest ones \"long\"."));
        for (var process : LeftProcesses.of(arguments[2])) {
            faults.add("A test has left this process behind: " + process.info().commandLine().orElse("" + process));
            process.destroyForcibly();
        }
        faults.forEach(System.out::println);
        System.exit(faults.isEmpty() ? 0 : 1);
    }

    private static void print(Map<String, List<ClassTimes>> modules, LongTests tagged) {
        var all = modules.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(ClassTimes::wallMillis).reversed())
                .toList();
        System.out.println("\nThe slowest of " + all.size() + " test classes:");
        all.stream().limit(SHOWN).map(ClassTimes::line).forEach(System.out::println);
        System.out.println("\nAll classes took " + cpuMillis(all) / 1000 + " s of CPU time:");
        modules.forEach((module, classes) -> System.out.printf("%6d s  %s%n", cpuMillis(classes) / 1000, module));
        if (all.stream().noneMatch(ClassTimes::isLong)) {
            System.out.println(tagged.methods() + " tests of " + tagged.classes().size()
                    + " classes run only with: mvn verify -Dlong=all");
        }
        int failed = all.stream().mapToInt(ClassTimes::failed).sum();
        System.out.println("\n" + (all.stream().mapToInt(ClassTimes::tests).sum() - failed) + " passed, " + failed
                + " failed" + skipped(all));
    }

    static List<String> tooLarge(Map<String, List<ClassTimes>> modules) {
        long total = modules.values().stream().mapToLong(BuildReport::cpuMillis).sum();
        return modules.entrySet().stream()
                .filter(module -> !module.getKey().equals("spec")) // it searches each model that has changed
                .filter(module -> cpuMillis(module.getValue()) > Math.max(MODULE_MILLIS, total * MODULE_PERCENT / 100))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Names the classes with skipped tests; empty if there are none. */
    static String skipped(List<ClassTimes> all) {
        var names = all.stream().filter(one -> one.skipped() > 0).map(ClassTimes::name).toList();
        return names.isEmpty() ? "" : "; skipped tests in " + String.join(", ", names);
    }

    static List<ClassTimes> tooSlow(List<ClassTimes> all) {
        long limit = limitMillis(all);
        return all.stream()
                .filter(one -> Math.min(one.wallMillis(), one.cpuMillis()) > limit)
                .filter(one -> one.reason().isEmpty())
                .toList();
    }

    private static long limitMillis(List<ClassTimes> all) {
        return Math.max(LIMIT_MILLIS, cpuMillis(all) / SHARES);
    }

    private static long cpuMillis(List<ClassTimes> all) {
        return all.stream().mapToLong(ClassTimes::cpuMillis).sum();
    }

    private static Map<String, List<ClassTimes>> times(Path project, long since) throws IOException {
        var all = new TreeMap<String, List<ClassTimes>>();
        try (var files = Files.find(project, 6, (file, is) -> is.isRegularFile()
                && Objects.requireNonNull(file.getParent()).endsWith(ClassTimes.FOLDER)
                && is.lastModifiedTime().toMillis() >= since)) {
            for (var file : files.sorted().toList()) {
                var module = project.relativize(file).toString().replaceFirst("/target/.*", "");
                all.computeIfAbsent(module, first -> new ArrayList<>()).addAll(ClassTimes.read(file));
            }
        }
        return all;
    }

    /**
     * The tests that run only with {@code mvn verify -Dlong=all}, found by the tag in their sources.
     *
     * @param classes simple names of the classes that have such tests, sorted
     * @param methods how many test methods they have
     */
    record LongTests(List<String> classes, int methods) {

        private static final String TAG = "@Tag(\"long\")";
        private static final String TEST = "(?s).*@(Test|ParameterizedTest|TestFactory|RepeatedTest)\\b.*";

        /** Finds the tests in all modules below {@code project}. */
        static LongTests in(Path project) throws IOException {
            var classes = new ArrayList<String>();
            int methods = 0;
            try (var files = Files.find(project, 20, (file, is) -> isTest(project.relativize(file)))) {
                for (var file : files.toList()) {
                    int tagged = tagged(text(file));
                    methods += tagged;
                    if (tagged > 0) {
                        classes.add(file.getFileName().toString().replace(".java", ""));
                    }
                }
            }
            classes.sort(null);
            return new LongTests(classes, methods);
        }

        private static boolean isTest(Path file) {
            var path = file.toString();
            return path.contains("src/test/") && path.matches(".*(Test|IT)\\.java") && !path.contains("target/");
        }

        /** Counts the test methods with the tag, or all if the class has it. */
        private static int tagged(String source) {
            var blocks = source.split("\n\n", -1);
            boolean wholeClass = source.contains("\n" + TAG);
            int tagged = 0;
            for (var block : blocks) {
                if (block.matches(TEST) && (wholeClass || block.contains("    " + TAG))) {
                    tagged++;
                }
            }
            return tagged;
        }

        private static String text(Path file) {
            try {
                return Files.readString(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
