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
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The callers file, which says who may do what. It is reloaded when it changes. A wrong new version is logged once, and
 * the old callers stay valid.
 *
 * <p>Requests trigger a check, at most once per second. It compares the content, not the time, because the path may be
 * a link into a mounted secret that Kubernetes replaces.
 */
public final class CallersFile implements ProblemService.Source {

    private static final Logger LOG = LoggerFactory.getLogger(CallersFile.class);
    private static final long LOOK_EVERY = Duration.ofSeconds(1).toNanos();

    private static final Item UNUSABLE = new Item(
            "callers-file-unusable",
            Severity.error,
            "The file in synod.security.callers has changed and cannot be used. All earlier callers are still valid,"
                    + " and this instance would not start again.",
            Optional.of("Correct the file. The instance's log says what is wrong."),
            Optional.empty());

    private final Path path;
    private final AtomicLong lastLook = new AtomicLong(System.nanoTime());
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
     * Reads the file for the first time.
     *
     * @throws InvalidCallersException if it cannot be used
     */
    public static CallersFile open(Path path) {
        try {
            byte[] content = Files.readAllBytes(path);
            return new CallersFile(path, new Seen(Optional.of(content), CallersReader.read(content)));
        } catch (IOException unreadable) {
            throw new InvalidCallersException(
                    "synod.security.callers is " + path + ", which cannot be read (" + unreadable
                    + "). Set it to the file that says who may do what");
        } catch (InvalidCallersException wrong) {
            throw new InvalidCallersException("synod.security.callers is " + path + ", but " + wrong.getMessage());
        }
    }

    /** The callers that are valid now. */
    public Callers callers() {
        long last = lastLook.get();
        long now = System.nanoTime();
        if (now - last >= LOOK_EVERY && lastLook.compareAndSet(last, now)) {
            look();
        }
        return seen.callers();
    }

    /** The same without reading the file; empty if that is due. */
    Optional<Callers> recent() {
        return System.nanoTime() - lastLook.get() < LOOK_EVERY ? Optional.of(seen.callers()) : Optional.empty();
    }

    /** The callers as they were read last, also if the file may have changed since. */
    Callers lastRead() {
        return seen.callers();
    }

    /** Reloads the file if it has changed. Only one thread does this; the others use the present callers. */
    void look() {
        Seen before = seen;
        Optional<byte[]> content = content();
        if (before.isOf(content)) {
            return;
        }
        try {
            Callers callers = CallersReader.read(
                    content.orElseThrow(() -> new InvalidCallersException("it cannot be read")));
            seen = new Seen(content, callers);
            isUnusable = false;
            LOG.info("callers={} reloaded from={}", callers.size(), path);
        } catch (InvalidCallersException wrong) {
            seen = new Seen(content, before.callers());
            isUnusable = true;
            LOG.warn("callers={} stay valid, since the new {} cannot be used: {}", before.callers().size(), path,
                    wrong.getMessage());
        }
    }

    /** The reason is only in the log: it may quote the file. */
    @Override
    public List<Item> problems() {
        return isUnusable ? List.of(UNUSABLE) : List.of();
    }

    private Optional<byte[]> content() {
        try {
            return Optional.of(Files.readAllBytes(path));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }
}
