package dev.synod.server.security;

import ch.qos.logback.core.AsyncAppenderBase;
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
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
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

    /** So many threads may add a line at the same time, and each finds room. */
    private static final int SPARE = 512;

    /** So many files make up the whole size: the newest, the one that it replaces at the moment, and older ones. */
    private static final int FILES = 10;

    private static final long REPORT_EVERY = Duration.ofMinutes(1).toNanos();

    private final Path file;
    private final StrangerBudget strangers;
    private final ContextBase context = new ContextBase();
    private final AsyncAppenderBase<String> queue = new AsyncAppenderBase<>();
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
        var written = new CountingAppender();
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
        queue.setContext(context);
        queue.setQueueSize(QUEUE);
        queue.setNeverBlock(true);
        queue.addAppender(written);
        queue.start();
        if (!written.isStarted()) {
            LOG.error("audit log cannot be written file={}", file);
        }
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
            lose();
        }
    }

    private void add(String line) {
        if (queue.getRemainingCapacity() < SPARE) {
            lose();
        } else {
            queue.doAppend(line);
        }
    }

    /** Counts a line that is not written. */
    private void lose() {
        long total = lost.incrementAndGet();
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
        queue.stop();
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
            boolean isInterrupted = false; // Logback interrupts its writer when it stops, and then writes the rest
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

        @Override
        public void openFile(String name) throws IOException {
            super.openFile(name);
            isFailing = false;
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

        @Override
        public void doAppend(String line) {
            super.doAppend(line);
            if (isFailing || !isStarted()) {
                lose();
            }
        }
    }
}
