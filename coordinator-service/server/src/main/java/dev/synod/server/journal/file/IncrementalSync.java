package dev.synod.server.journal.file;

import dev.synod.server.journal.storage.Storage.StoredFile;
import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Syncs a large file in small parts while it is written in the background. A sync of votes waits for all that the disk
 * was given before it. With 16 MiB at once from each of three nodes, it waited for 40 to 140 ms.
 *
 * <p>This does not make the file durable: the caller syncs it at the end.
 */
final class IncrementalSync {

    /** In bytes. */
    static final int PART = 512 << 10;

    /** After its syncs took so long in all, the rest is not synced in parts: a slow disk would not finish the file. */
    private static final Duration BUDGET = Duration.ofSeconds(1);

    private final StoredFile file;
    private final LongSupplier nanos;
    private long unsynced;
    private long spent;

    IncrementalSync(StoredFile file, LongSupplier nanos) {
        this.file = file;
        this.nanos = nanos;
    }

    /** Call this after each write, with its number of bytes. */
    void wrote(int bytes) throws IOException {
        unsynced += bytes;
        if (unsynced >= PART && spent < BUDGET.toNanos()) {
            long before = nanos.getAsLong();
            file.force();
            spent += nanos.getAsLong() - before;
            unsynced = 0;
        }
    }
}
