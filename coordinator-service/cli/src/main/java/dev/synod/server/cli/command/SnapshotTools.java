package dev.synod.server.cli.command;

import java.nio.file.Path;

/** Checks and restores snapshots. The command line knows only this interface, not the ledger. */
public interface SnapshotTools {

    /** Checks that the bytes are a complete snapshot, and returns its last slot. */
    long check(byte[] snapshot) throws Refusal;

    /** Returns a snapshot of the log in a database. */
    byte[] take(Log log) throws Refusal;

    /** The log in the database with this JDBC URL. */
    record Log(String url, boolean isToBeSealed) {}

    /** Refuses to replace a file with a checked snapshot, if it holds a backup of another cluster or a later one. */
    void checkReplacement(Path file, byte[] snapshot) throws Refusal;

    /** Creates a node of a new cluster, and returns a slot above which that cluster begins. */
    long restore(Wanted wanted) throws Refusal;

    /**
     * The node to create.
     *
     * @param file the snapshot, the same for all nodes of the new cluster
     * @param members in the form of {@code synod.cluster.members}
     * @param above a fencing token of the cluster that ran last, in case the clock is behind it; else 0
     */
    record Wanted(Path file, Path directory, String cluster, int node, String members, long above) {}

    /** A snapshot cannot be used. The message is one sentence that says what to change. */
    final class Refusal extends Exception {

        private static final long serialVersionUID = 1L;

        public Refusal(String sentence) {
            super(sentence);
        }

        public Refusal(String sentence, Throwable cause) {
            super(sentence, cause);
        }
    }
}
