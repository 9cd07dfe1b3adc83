package dev.synod.server.security;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes lines to a {@link RotatingFile} in a thread of its own.
 *
 * <p>A caller never waits for the disk. If too many lines wait, or the disk fails, lines are lost, and counted.
 */
public final class AuditFile implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AuditFile.class);

    private static final String TOO_SLOW = "too many lines wait for the disk";
    private static final int QUEUE = 8_192;
    private static final int MOST_WAITING_CHARACTERS = 4_000_000;

    /** The writer rests after it has written. Waking it for each line would cost more than writing the line. */
    private static final Duration REST = Duration.ofMillis(10);

    /** So many characters are written at once. A file can become larger than its limit by that much. */
    private static final int BATCH = 4_096;

    /** An idle instance must delete old files too. */
    private static final Duration TIDY_AFTER = Duration.ofHours(1);

    private static final long REPORT_EVERY = Duration.ofMinutes(1).toNanos();

    private final Path file;
    private final StrangerBudget strangers;
    private final RotatingFile written;
    private final BlockingQueue<String> waiting = new ArrayBlockingQueue<>(QUEUE);
    private final Semaphore characters = new Semaphore(MOST_WAITING_CHARACTERS);
    private final Thread writer = Thread.ofPlatform().name("synod-audit").daemon().unstarted(this::writeUntilClosed);
    private final AtomicLong lost = new AtomicLong();
    private final AtomicLong reported = new AtomicLong(System.nanoTime() - REPORT_EVERY);

    /** @throws IllegalArgumentException if the file is a device or a directory, which must never be renamed */
    public AuditFile(Path file, AuditSettings settings) {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new IllegalArgumentException("synod.audit.file is " + file + ", which is not a regular file");
        }
        this.file = file;
        strangers = new StrangerBudget(settings, System::nanoTime);
        written = new RotatingFile(file, settings);
        tidy();
    }

    private void tidy() {
        try {
            written.append("");
            written.deleteOld();
        } catch (IOException | UncheckedIOException failed) {
            LOG.error("audit log cannot be written file={}: {}", file, failed.toString());
        }
    }

    /** Starts the thread that writes. The caller must then call {@link #close}. */
    public void startWriting() {
        writer.start();
    }

    /** Adds a line, without waiting. */
    public void write(String line) {
        strangers.callerWrote(line.length());
        add(line);
    }

    /** As {@link #write}, for a request without an authenticated caller. Anybody can cause such lines. */
    public void writeOfStranger(String line) {
        if (strangers.take(line.length())) {
            add(line);
        } else {
            lose(1, "too many requests had no caller");
        }
    }

    private void add(String line) {
        if (!characters.tryAcquire(line.length())) {
            lose(1, TOO_SLOW);
        } else if (!waiting.offer(line)) {
            characters.release(line.length());
            lose(1, TOO_SLOW);
        }
    }

    private void writeUntilClosed() {
        try {
            while (true) {
                var first = waiting.poll(TIDY_AFTER.toSeconds(), TimeUnit.SECONDS);
                if (first == null) {
                    tidy();
                }
                writeFrom(first);
                Thread.sleep(REST);
            }
        } catch (InterruptedException closed) {
            writeFrom(waiting.poll());
        }
    }

    /** Writes this line, and all that wait. */
    private void writeFrom(@Nullable String first) {
        var batch = new ArrayList<String>();
        int length = 0;
        for (var line = first; line != null; ) {
            batch.add(line);
            length += line.length();
            characters.release(line.length());
            line = waiting.poll();
            if (line == null || length >= BATCH) {
                append(batch);
                batch.clear();
                length = 0;
            }
        }
    }

    private void append(List<String> lines) {
        try {
            written.append(String.join("\n", lines) + "\n");
        } catch (IOException | UncheckedIOException failed) {
            lose(lines.size(), failed.toString());
        }
    }

    /** Counts lines that are not written. */
    private void lose(int lines, String why) {
        long total = lost.addAndGet(lines);
        long last = reported.get();
        long now = System.nanoTime();
        if (now - last >= REPORT_EVERY && reported.compareAndSet(last, now)) {
            LOG.error("audit log incomplete lost={} file={}: {}", total, file, why);
        }
    }

    /** How many lines were lost since the start. */
    public long lost() {
        return lost.get();
    }

    /** Writes the waiting lines, for up to a second. */
    @Override
    public void close() {
        writer.interrupt();
        try {
            writer.join(Duration.ofSeconds(1));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }
}
