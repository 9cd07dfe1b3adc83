package dev.synod.server.security;

import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.service.ProblemService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The callers file, which says who may do what. It is reloaded when it changes. A wrong new version is logged once, and
 * the old callers stay valid.
 *
 * <p>A thread of its own reads it twice a second, so no request waits for the disk. It compares the content, not the
 * time, because the path may be a link into a mounted secret that Kubernetes replaces.
 */
public final class CallersFile implements ProblemService.Source, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CallersFile.class);
    private static final long LOOK_EVERY = Duration.ofMillis(500).toNanos();
    private static final long HANGS_AFTER = Duration.ofSeconds(5).toNanos();

    private static final Item UNUSABLE = new Item(
            "callers-file-unusable",
            Severity.error,
            "The file in synod.security.callers has changed and cannot be used. All earlier callers are still valid,"
                    + " and this instance would not start again.",
            Optional.of("Correct the file. The instance's log says what is wrong."),
            Optional.empty());

    private static final Item HANGING = new Item(
            "callers-file-unusable",
            Severity.error,
            "The file in synod.security.callers has not been read for seconds. All earlier callers are still valid.",
            Optional.of("Check the volume that has the file."),
            Optional.empty());

    private final Path path;
    private final ScheduledExecutorService reader =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("synod-callers").factory());
    private volatile long lastLook = System.nanoTime();
    private volatile Seen seen;
    private volatile boolean isUnusable;

    /** The last content, and the valid callers. The content is empty if the file could not be read. */
    private record Seen(Optional<byte[]> content, Callers callers) {

        boolean isOf(Optional<byte[]> other) {
            return content.isPresent() == other.isPresent()
                    && Arrays.equals(content.orElse(new byte[0]), other.orElse(new byte[0]));
        }
    }

    private CallersFile(Path path, Seen seen) {
        this.path = path;
        this.seen = seen;
    }

    /**
     * Reads the file for the first time, and again and again until {@link #close}.
     *
     * @throws InvalidCallersException if it cannot be used
     */
    public static CallersFile open(Path path) {
        try {
            byte[] content = Files.readAllBytes(path);
            var file = new CallersFile(path, new Seen(Optional.of(content), CallersReader.read(content)));
            var _ = file.reader.scheduleWithFixedDelay(file::look, LOOK_EVERY, LOOK_EVERY, TimeUnit.NANOSECONDS);
            return file;
        } catch (IOException unreadable) {
            throw new InvalidCallersException(
                    "synod.security.callers is " + path + ", which cannot be read (" + unreadable
                    + "). Set it to the file that says who may do what");
        } catch (InvalidCallersException wrong) {
            throw new InvalidCallersException("synod.security.callers is " + path + ", but " + wrong.getMessage());
        }
    }

    /** The callers that are valid now. Never blocks. */
    public Callers callers() {
        return seen.callers();
    }

    /** Reloads the file if it has changed. */
    synchronized void look() {
        Seen before = seen;
        Optional<byte[]> content = content();
        lastLook = System.nanoTime();
        if (before.isOf(content)) {
            return;
        }
        try {
            Callers callers = CallersReader.read(
                    content.orElseThrow(() -> new InvalidCallersException("it cannot be read")));
            seen = new Seen(content, callers);
            isUnusable = false;
            LOG.info("callers={} reloaded from={}", callers.size(), path);
        } catch (RuntimeException wrong) { // else the file would never be read again
            seen = new Seen(content, before.callers());
            isUnusable = true;
            LOG.warn("callers={} stay valid, since the new {} cannot be used: {}", before.callers().size(), path,
                    wrong instanceof InvalidCallersException ? wrong.getMessage() : wrong.getClass().getName());
        }
    }

    /** The reason is only in the log: it may quote the file. */
    @Override
    public List<Item> problems() {
        if (System.nanoTime() - lastLook > HANGS_AFTER) {
            return List.of(HANGING);
        }
        return isUnusable ? List.of(UNUSABLE) : List.of();
    }

    @Override
    public void close() {
        reader.shutdown();
    }

    private Optional<byte[]> content() {
        try {
            return Optional.of(Files.readAllBytes(path));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }
}
