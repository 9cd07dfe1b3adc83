package dev.synod.server.cli.lease;

import dev.synod.server.cli.http.HttpReply.RefusedException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** What a program runs under: a lock, or the lead of an election. Used by one thread at a time. */
interface ProgramLease {

    Duration ttl();

    /**
     * Waits for the lease, and returns its fencing token; empty if others still had it when the wait was over.
     *
     * @param wait empty to wait for ever
     * @throws IOException if no answer settled the request
     * @throws RefusedException if the instance refused it
     */
    Optional<Long> acquire(Optional<Duration> wait) throws IOException, InterruptedException;

    /** Why {@link #acquire} was in vain, for people. */
    String obstacle();

    /** Waits until the lease is lost, and returns the reason. */
    String awaitLoss() throws InterruptedException;

    /** Returns why the lease has not lasted until now; empty if it has. Without an answer, its TTL decides. */
    Optional<String> loss() throws InterruptedException;

    /** Gives the lease back. False if no instance confirmed it; then it ends with its TTL. */
    boolean leave();
}
