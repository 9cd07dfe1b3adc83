package dev.synod.spring.internal.transaction;

import dev.synod.client.HeldLock;
import dev.synod.client.LeaseLostException;
import dev.synod.client.LockOptions;
import dev.synod.client.LockOptions.Mode;
import dev.synod.client.SynodException;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A hold of the cluster with several users. It is released with its last user. */
final class SharedHold {

    private final Object cluster;
    private final HeldLock held;
    private final Set<String> locks;
    private final LockOptions options;
    private final Consumer<SharedHold> onReleased;
    private volatile Optional<EarlierReads> earlierReads = Optional.empty();
    private int users = 1;

    /** How many users so far have not said that the release may happen in the background. */
    private int awaiting = 1;

    /** Number of users whose calls have returned, but whose work continues in other threads. */
    private int working;

    /** A hold with its first user. */
    SharedHold(
            Object cluster,
            HeldLock held,
            Set<String> locks,
            LockOptions options,
            Consumer<SharedHold> onReleased) {
        this.cluster = cluster;
        this.held = held;
        this.locks = Set.copyOf(locks);
        this.options = options;
        this.onReleased = onReleased;
    }

    /** Whether it holds one of these locks of this cluster. */
    boolean hasAny(Object ofCluster, Set<String> names) {
        return cluster.equals(ofCluster) && !Collections.disjoint(locks, names);
    }

    /** Notes what the current thread has open, if this is the first user that protects data with the hold. */
    void noteEarlierReads() {
        if (earlierReads.isEmpty()) {
            earlierReads = Optional.of(EarlierReads.ofThread());
        }
    }

    /** Empty if the lock protects no data. */
    Optional<EarlierReads> earlierReads() {
        return earlierReads;
    }

    HeldLock held() {
        return held;
    }

    Set<String> locks() {
        return locks;
    }

    LockOptions options() {
        return options;
    }

    /**
     * Checks that a user with these options may have this hold. A user who may not would wait for its own thread.
     *
     * @throws IllegalStateException if not
     */
    void requireAllows(LockOptions asked) {
        boolean isSame = options.mode() == asked.mode() && options.permits() == asked.permits();
        if (!isSame && !(options.mode() == Mode.EXCLUSIVE && asked.mode() == Mode.SHARED)) {
            throw new IllegalStateException("this thread has the lock " + held.name() + " itself, as " + text(options)
                    + ", and cannot get it as " + text(asked) + " too. Acquire it as " + text(asked) + " first.");
        }
    }

    private static String text(LockOptions options) {
        return options.mode() == Mode.PERMIT ? "PERMIT of " + options.permits() : options.mode().name();
    }

    /**
     * Adds a user, when no work continues in other threads. Returns false if it still continues at the deadline, by
     * {@link System#nanoTime}, or if the hold was released meanwhile.
     *
     * @throws LeaseLostException if the lock is lost: another process may have changed what the users before have read
     */
    synchronized boolean join(long deadline) {
        try {
            while (working > 0 && users > 0) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    return false;
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SynodException.Unavailable("interrupted while waiting for the lock " + held.name(), e);
        }
        return joinWork();
    }

    /** As {@link #join}, for a part of the work that continues. Does not wait for the end of that work. */
    synchronized boolean joinWork() {
        if (users == 0) {
            return false;
        }
        held.requireValid();
        users++;
        awaiting++;
        return true;
    }

    /** Adds a user that only delays the release. Another one must have the hold now. */
    synchronized void keep() {
        users++;
    }

    /** Notes that one user need not wait for the release. It happens in the background if that holds for all. */
    synchronized void allowBackground() {
        awaiting--;
    }

    synchronized boolean isReleased() {
        return users == 0;
    }

    synchronized void beginWork() {
        working++;
    }

    synchronized void endWork() {
        working--;
        notifyAll();
    }

    /** Removes a user. */
    void leave() {
        boolean isAwaited;
        synchronized (this) {
            users--;
            if (users > 0) {
                return;
            }
            isAwaited = awaiting > 0;
            notifyAll();
        }
        onReleased.accept(this);
        if (isAwaited) {
            held.close();
        } else {
            held.closeInBackground();
        }
    }
}
