package dev.synod.testreport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Prints the slowest test classes of a build. Fails the build if a class of the default build takes more than 60 s and
 * more than a twentieth of all tests' CPU time, is not tagged {@code long}, and has no {@link Slow}.
 */
public final class BuildReport {

    private static final int SHOWN = 15;

    /** Applies to the smaller of wall-clock and CPU time. A busy machine increases only the first, a slow one both. */
    private static final long LIMIT_MILLIS = 60_000;

    /** On a slow machine, all classes take longer. There the limit is the CPU time of all, divided by this. */
    private static final long SHARES = 20;

    private BuildReport() {}

    /**
     * Reads the files that {@link ClassReporter} wrote in each module.
     *
     * @param arguments the project's folder; the start of the build, because older files are ignored; the tag of the
     *     tests that ran, or nothing for the default build
     */
    public static void main(String[] arguments) throws IOException {
        var project = Path.of(arguments[0]);
        var all = times(project, Instant.parse(arguments[1]).toEpochMilli());
        boolean byDefault = arguments.length < 3 || arguments[2].isBlank();
        if (all.isEmpty()) {
            return; // built with -DskipTests
        }
        all.sort(Comparator.comparingLong(ClassTimes::wallMillis).reversed());
        System.out.println("\nThe slowest of " + all.size() + " test classes:");
        all.stream().limit(SHOWN).map(ClassTimes::line).forEach(System.out::println);
        if (byDefault) {
            var left = LongTests.in(project);
            System.out.println(left.methods() + " tests of " + left.classes().size()
                    + " classes run only with: mvn verify -Plong");
        }
        int failed = all.stream().mapToInt(ClassTimes::failed).sum();
        System.out.println("All classes took " + cpuMillis(all) / 1000 + " s of CPU time");
        System.out.println("\n" + (all.stream().mapToInt(ClassTimes::tests).sum() - failed) + " passed, " + failed
                + " failed" + skipped(all));
        if (byDefault && !tooSlow(all).isEmpty()) {
            tooSlow(all).forEach(one -> System.out.println(one.name() + " takes more than "
                    + limitMillis(all) / 1000 + " s. Tag it \"long\", or give the reason with @Slow."));
            System.exit(1);
        }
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

    private static List<ClassTimes> times(Path project, long since) throws IOException {
        var all = new ArrayList<ClassTimes>();
        try (var files = Files.find(project, 6, (file, is) -> is.isRegularFile()
                && file.getParent().endsWith(ClassTimes.FOLDER)
                && is.lastModifiedTime().toMillis() >= since)) {
            for (var file : files.sorted().toList()) {
                all.addAll(ClassTimes.read(file));
            }
        }
        return all;
    }

    /**
     * The tests that run only with {@code mvn verify -Plong}, found by the tag in their sources.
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
