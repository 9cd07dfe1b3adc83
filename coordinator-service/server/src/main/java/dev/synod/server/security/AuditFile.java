package dev.synod.server.security;

import ch.qos.logback.core.ContextBase;
import ch.qos.logback.core.encoder.EchoEncoder;
import ch.qos.logback.core.recovery.RecoveryListener;
import ch.qos.logback.core.recovery.ResilientOutputStreamBase;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy;
import ch.qos.logback.core.util.FileSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes lines to a file in a thread of its own, and replaces the file when it is large or a day is over. Old files
 * are deleted when they are too old or too large together. They are not compressed: what a process that ends leaves
 * half compressed, nobody would delete.
 *
 * <p>A caller never waits for the disk. If too many lines wait, or the disk fails, lines are lost, and counted.
 */
final class AuditFile implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AuditFile.class);

    private static final int QUEUE = 8_192;
    private static final int MOST_WAITING_CHARACTERS = 4_000_000;

    /** The writer rests after it has written. Waking it for each line would cost more than writing the line. */
    private static final Duration REST = Duration.ofMillis(10);

    /** So many characters are written at once. A file can become larger than its limit by that much. */
    private static final int BATCH = 4_096;

    /** So many files make up the whole size: the newest, the one that it replaces at the moment, and older ones. */
    private static final int FILES = 10;

    private static final long REPORT_EVERY = Duration.ofMinutes(1).toNanos();

    private final Path file;
    private final StrangerBudget strangers;
    private final ContextBase context = new ContextBase();
    private final CountingAppender written = new CountingAppender();
    private final BlockingQueue<String> waiting = new ArrayBlockingQueue<>(QUEUE);
    private final Semaphore characters = new Semaphore(MOST_WAITING_CHARACTERS);
    private final Thread writer = Thread.ofPlatform().name("synod-audit").daemon().unstarted(this::writeUntilClosed);
    private final AtomicLong lost = new AtomicLong();
    private final AtomicLong reported = new AtomicLong(System.nanoTime() - REPORT_EVERY);

    /** @throws IllegalArgumentException if the file is a device or a directory, which must never be renamed */
    AuditFile(Path file, AuditSettings settings) {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new IllegalArgumentException("synod.audit.file is " + file + ", which is not a regular file");
        }
        this.file = file;
        strangers = new StrangerBudget(settings, System::nanoTime);
        context.setName("audit");
        written.setContext(context);
        written.setFile(file.toString());
        written.setEncoder(start(new EchoEncoder<>()));
        var rolling = new BoundedFiles();
        rolling.setContext(context);
        rolling.setParent(written);
        rolling.setFileNamePattern(file + ".%d{yyyy-MM-dd}.%i");
        rolling.setMaxFileSize(new FileSize(settings.size().toBytes() / FILES));
        rolling.start();
        rolling.keep(settings.size().toBytes() / FILES * (FILES - 2), (int) Math.max(1, settings.age().toDays()));
        written.setRollingPolicy(rolling);
        written.start();
        if (!written.isStarted()) {
            LOG.error("audit log cannot be written file={}", file);
        }
    }

    /** Starts the thread that writes. The caller must then call {@link #close}. */
    void startWriting() {
        writer.start();
    }

    private EchoEncoder<String> start(EchoEncoder<String> encoder) {
        encoder.setContext(context);
        encoder.start();
        return encoder;
    }

    /** Adds a line, without waiting. */
    void write(String line) {
        strangers.callerWrote(line.length());
        add(line);
    }

    /** As {@link #write}, for a request without an authenticated caller. Anybody can cause such lines. */
    void writeOfStranger(String line) {
        if (strangers.take(line.length())) {
            add(line);
        } else {
            lose(1);
        }
    }

    private void add(String line) {
        if (!characters.tryAcquire(line.length())) {
            lose(1);
        } else if (!waiting.offer(line)) {
            characters.release(line.length());
            lose(1);
        }
    }

    private void writeUntilClosed() {
        try {
            while (true) {
                writeFrom(waiting.take());
                Thread.sleep(REST);
            }
        } catch (InterruptedException closed) {
            writeFrom(waiting.poll());
            written.stop();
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
                written.appendAll(batch);
                batch.clear();
                length = 0;
            }
        }
    }

    /** Counts lines that are not written. */
    private void lose(int lines) {
        long total = lost.addAndGet(lines);
        long last = reported.get();
        long now = System.nanoTime();
        if (now - last >= REPORT_EVERY && reported.compareAndSet(last, now)) {
            LOG.error("audit log incomplete lost={} file={}", total, file);
        }
    }

    /** How many lines were lost since the start. */
    long lost() {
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
        context.stop();
    }

    /**
     * Waits until old files are deleted before the next line is written. Logback itself goes on, and if a disk is slow
     * to delete, the files grow larger than what is allowed.
     */
    private static final class BoundedFiles extends SizeAndTimeBasedRollingPolicy<String> {

        void keep(long bytes, int days) {
            var remover = getTimeBasedFileNamingAndTriggeringPolicy().getArchiveRemover();
            remover.setTotalSizeCap(bytes);
            remover.setMaxHistory(days);
            deleteOld();
        }

        @Override
        public void rollover() {
            super.rollover();
            deleteOld();
        }

        private void deleteOld() {
            var remover = getTimeBasedFileNamingAndTriggeringPolicy().getArchiveRemover();
            var deleted = remover.cleanAsynchronously(Instant.now());
            boolean isInterrupted = false; // by close, after which the writer writes the rest
            do {
                try {
                    deleted.get();
                } catch (InterruptedException stopping) {
                    isInterrupted = true;
                } catch (ExecutionException failed) {
                    addError("cannot delete old files", failed);
                }
            } while (!deleted.isDone());
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Counts what it cannot write: Logback only notes the failure, and tries again later. */
    private final class CountingAppender extends RollingFileAppender<String> {

        private volatile boolean isFailing;
        private Optional<Object> openedKey = Optional.empty();

        @Override
        public void openFile(String name) throws IOException {
            super.openFile(name);
            isFailing = false;
            openedKey = fileKey();
            if (getOutputStream() instanceof ResilientOutputStreamBase stream) {
                stream.addRecoveryListener(new RecoveryListener() {
                    @Override
                    public void newFailure(IOException failure) {
                        isFailing = true;
                    }

                    @Override
                    public void recoveryOccured() {
                        isFailing = false;
                    }
                });
            }
        }

        /** Identifies the file that has the log's name now; empty if there is none. */
        private Optional<Object> fileKey() {
            try {
                return Optional.ofNullable(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
            } catch (IOException gone) {
                return Optional.empty();
            }
        }

        /**
         * If somebody has moved or deleted the file, Logback would go on writing to it. Returns false if no new one can
         * begin. It creates no directory: that may be the data directory, which an operator must move back.
         */
        private boolean reopenIfMoved() {
            if (!isStarted() || fileKey().equals(openedKey)) {
                return true;
            }
            if (!Files.isDirectory(file.toAbsolutePath().resolveSibling("."))) {
                return false;
            }
            try {
                openFile(file.toString());
                return true;
            } catch (IOException unwritable) {
                return false;
            }
        }

        void appendAll(List<String> lines) {
            boolean isInPlace = reopenIfMoved();
            doAppend(String.join(System.lineSeparator(), lines));
            if (!isInPlace || isFailing || !isStarted()) {
                lose(lines.size());
            }
        }
    }
}
