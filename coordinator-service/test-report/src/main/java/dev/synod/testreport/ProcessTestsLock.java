package dev.synod.testreport;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.util.Optional;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Lets one module at a time run its classes {@code *IT}. Maven builds two modules side by side, and the clusters of
 * both would be too slow for the tests that measure a failover.
 */
public final class ProcessTestsLock implements TestExecutionListener {

    /** Held until the JVM ends. */
    private Optional<FileLock> lock = Optional.empty();

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        boolean startsProcesses = plan.getRoots().stream()
                .flatMap(engine -> plan.getChildren(engine).stream())
                .anyMatch(type -> type.getLegacyReportingName().endsWith("IT"));
        if (startsProcesses && lock.isEmpty()) {
            try {
                var folder = Files.createDirectories(Repository.here().root().resolve("target"));
                lock = Optional.of(FileChannel.open(folder.resolve("processes.lock"), CREATE, WRITE).lock());
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }
}
