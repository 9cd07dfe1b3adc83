package dev.synod.server.cli.bench;

import java.util.Locale;

/** What the clients do. */
enum Workload {

    /** Each client acquires and releases a lock of its own. */
    LOCKS,

    /** All clients acquire and release the same lock. */
    CONTENDED,

    /** Each client publishes events of 256 bytes. */
    WRITES,

    /** Each client reads a lock, and gets its newest state. */
    READS,

    /** Each client reads a lock as its instance knows it. */
    LOCAL_READS;

    /** The name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
