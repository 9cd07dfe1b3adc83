package dev.synod.client;

import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/** Something that this process has as long as its session lives: a lock, a lead or a run. */
public interface Lease {

    /** The name of the lock, election or job. Several locks have their names joined by commas. */
    String name();

    /** The fencing token, larger than that of each holder before. Pass it to the resource that the lease protects. */
    long fencingToken();

    /**
     * The fencing tokens by name: one entry, or one for each lock of {@link Locks#tryAcquireAll}. Their tokens differ
     * if the thread had some of these locks before.
     */
    default SortedMap<String, Long> fencingTokens() {
        var tokens = new TreeMap<String, Long>();
        for (var name : name().split(",", -1)) { // no name has a comma, and a wrapper need only pass on the name
            tokens.put(name, fencingToken());
        }
        return tokens;
    }

    /**
     * Whether no other process can have it, by this process's monotonic clock. Takes nanoseconds and sends no request.
     * The thread may pause right after this call and lose the lease without noticing it: only the fencing token
     * protects against that.
     */
    boolean isValid();

    /** How long it stays valid if no more answers come from Synod; zero if it is lost or released. */
    Duration remaining();

    /** Runs an action once when it is lost, or now if it is already lost. Never runs it after a release. */
    void onLost(Runnable action);

    /**
     * Throws if the lease is no longer valid.
     *
     * @throws LeaseLostException if it is lost or released
     */
    default void requireValid() {
        if (!isValid()) {
            throw new LeaseLostException(name(), fencingToken());
        }
    }
}
