package dev.synod.testreport;

import com.sun.management.OperatingSystemMXBean;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Prints a line when a test class ends. At the end, prints each failed test with a command that repeats it. */
public final class ClassReporter implements TestExecutionListener {

    private static final class Running {

        private final long began = System.nanoTime();
        private double cpuMillis;
        private int tests;
        private int failed;
        private boolean isLong;
        private final List<String> skipped = new ArrayList<>();
    }

    private final PrintStream console;
    private final Path times;
    private final Map<String, Running> running = new HashMap<>();
    private final List<ClassTimes> ended = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private long cpuAt = CpuClock.millis();

    /** Prints to the console directly, because System.out of the tests goes to a file beside their report. */
    public ClassReporter() {
        this(
                new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8),
                ClassTimes.FOLDER);
    }

    ClassReporter(PrintStream console, Path times) {
        this.console = console;
        this.times = times;
    }

    @Override
    public synchronized void executionStarted(TestIdentifier identifier) {
        if (isTopClass(identifier)) {
            shareCpu();
            running.put(topClass(identifier).orElseThrow(), new Running());
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier identifier, TestExecutionResult result) {
        var name = topClass(identifier);
        var current = name.map(running::get);
        if (current.isEmpty()) {
            return;
        }
        current.get().isLong |= identifier.getTags().contains(LongTestFilter.LONG);
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            current.get().skipped.add(why(result));
        } else if (identifier.isTest()) {
            current.get().tests++;
        }
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            current.get().failed++;
            failures.add(failure(identifier, name.get(), result));
        }
        if (isTopClass(identifier)) {
            shareCpu();
            running.remove(name.get());
            end(identifier, name.get(), current.get());
        }
    }

    private void end(TestIdentifier identifier, String name, Running done) {
        long wallMillis = (System.nanoTime() - done.began) / 1_000_000;
        var reason = done.isLong ? ClassTimes.LONG : identifier
                .getSource()
                .filter(ClassSource.class::isInstance)
                .map(source -> ((ClassSource) source).getJavaClass().getAnnotation(Slow.class))
                .map(Slow::value)
                .orElse("");
        var times = new ClassTimes(
                name, done.tests, done.failed, done.skipped.size(), wallMillis, Math.round(done.cpuMillis), reason);
        ended.add(times);
        console.println(times.line());
        done.skipped.stream().distinct().forEach(why -> console.println("  skipped: " + why));
    }

    /** Divides CPU time equally between classes that run at the same time: it cannot be measured for each. */
    private void shareCpu() {
        long now = CpuClock.millis();
        for (var one : running.values()) {
            one.cpuMillis += (double) (now - cpuAt) / running.size();
        }
        cpuAt = now;
    }

    @Override
    public synchronized void testPlanExecutionFinished(TestPlan plan) {
        if (ended.isEmpty()) {
            return;
        }
        boolean processes = ended.get(0).name().endsWith("IT");
        ClassTimes.write(times.resolve(processes ? "processes.tsv" : "units.tsv"), ended);
        failures.forEach(console::println);
    }

    private static String failure(TestIdentifier identifier, String name, TestExecutionResult result) {
        var method = identifier
                .getSource()
                .filter(MethodSource.class::isInstance)
                .map(source -> "#" + ((MethodSource) source).getMethodName())
                .orElse("");
        return "FAILED " + name + method + " (" + identifier.getDisplayName() + "): " + why(result) + "\n  repeat it: "
                + command(name.substring(name.lastIndexOf('.') + 1), method);
    }

    private static String why(TestExecutionResult result) {
        return result.getThrowable()
                .map(thrown -> Optional.ofNullable(thrown.getMessage()).orElse(thrown.toString()).strip())
                .map(message -> message.lines().findFirst().orElse(""))
                .orElse("");
    }

    private static String command(String name, String method) {
        var module = module().toString();
        return name.endsWith("IT")
                ? "mvn verify -pl " + module + " -am -Dtest=none -Dit.test='" + name + method
                        + "' -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false"
                : "mvn test -pl " + module + " -am -Dtest='" + name + method
                        + "' -Dsurefire.failIfNoSpecifiedTests=false";
    }

    /** Returns this module's folder, relative to the project's folder, which has the script {@code synod}. */
    private static Path module() {
        var here = Path.of("").toAbsolutePath();
        for (var folder = here; folder != null; folder = folder.getParent()) {
            if (Files.isRegularFile(folder.resolve("synod"))) {
                return folder.relativize(here);
            }
        }
        return here;
    }

    private static boolean isTopClass(TestIdentifier identifier) {
        return identifier.getUniqueIdObject().getSegments().size() == 2;
    }

    private static Optional<String> topClass(TestIdentifier identifier) {
        var segments = identifier.getUniqueIdObject().getSegments();
        return segments.size() < 2 ? Optional.empty() : Optional.of(segments.get(1).getValue());
    }

    /** Measures the CPU time of this process and of the processes that it started and that have ended. */
    static final class CpuClock {

        private static final Path STAT = Path.of("/proc/self/stat");

        /** Linux counts CPU time in hundredths of a second there, on every machine. */
        private static final long MILLIS_PER_TICK = 10;

        /** The first of utime, stime, cutime and cstime, counted from after the process's name; see proc(5). */
        private static final int FIRST_TIME = 11;

        private CpuClock() {}

        static long millis() {
            try {
                var stat = Files.readString(STAT);
                var fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
                long ticks = 0;
                for (int i = FIRST_TIME; i < FIRST_TIME + 4; i++) {
                    ticks += Long.parseLong(fields[i]);
                }
                return ticks * MILLIS_PER_TICK;
            } catch (IOException notLinux) {
                var system = ManagementFactory.getOperatingSystemMXBean();
                return system instanceof OperatingSystemMXBean own ? own.getProcessCpuTime() / 1_000_000 : 0;
            }
        }
    }
}
