package dev.synod.server.wiring;

import java.lang.management.ManagementFactory;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps a sidecar's memory near to what it needs. The serial collector would use up the whole heap before it collects
 * the old objects, and that heap has room for the largest state. Decision 25 has the reasons.
 */
final class EarlyCollections implements AutoCloseable {

    /** So many bytes may become old between two collections. */
    private static final long GROWTH = 40L << 20;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("synod-collections").daemon().factory());

    /** Does nothing with other collectors. */
    void start() {
        for (var pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getName().equals("Tenured Gen")) {
                var check = new Check(() -> pool.getUsage().getUsed(), System::gc);
                var _ = timer.scheduleWithFixedDelay(check, 1, 1, TimeUnit.SECONDS);
            }
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    /** Collects if the old objects have grown enough since the last collection, its own or the JVM's. */
    static final class Check implements Runnable {

        private final LongSupplier oldBytes;
        private final Runnable collection;
        private long least;

        Check(LongSupplier oldBytes, Runnable collection) {
            this.oldBytes = oldBytes;
            this.collection = collection;
        }

        @Override
        public void run() {
            long now = oldBytes.getAsLong();
            least = Math.min(least, now);
            if (now - least > GROWTH) {
                collection.run();
                least = oldBytes.getAsLong();
            }
        }
    }
}
