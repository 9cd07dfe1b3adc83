package dev.synod.client;

import java.time.Duration;
import java.util.Optional;

/**
 * How to hold a lock.
 *
 * @param permits for {@link Mode#PERMIT}: how many such holds the lock allows at the same time, 1 to 1,000,000. While
 *     the lock is in use with another number, that one applies. For the other modes 1
 * @param lockDelay how long nobody else gets the lock after this process's session has expired, at most 60 s. In this
 *     time, requests that the old holder has already sent to a database can finish. Not used after a release
 * @param keepFor see {@link #keptFor}; empty if the lock ends with this process's session
 */
public record LockOptions(Mode mode, int permits, Duration lockDelay, Optional<Duration> keepFor) {

    private static final int MOST_PERMITS = 1_000_000;
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(60);

    /** For one holder at a time, without a lock delay. */
    public static final LockOptions EXCLUSIVE = new LockOptions(Mode.EXCLUSIVE, 1, Duration.ZERO);

    /** @throws IllegalArgumentException if a value is out of range */
    public LockOptions {
        if (permits < 1 || permits > (mode == Mode.PERMIT ? MOST_PERMITS : 1)) {
            throw new IllegalArgumentException(
                    "permits is " + permits + ", but must be from 1 to 1000000, and 1 unless the mode is PERMIT");
        }
        if (lockDelay.isNegative() || lockDelay.compareTo(LONGEST_DELAY) > 0) {
            throw new IllegalArgumentException("the lock delay is " + lockDelay + ", but must be from 0s to 60s");
        }
        if (keepFor.isPresent() && (keepFor.get().isNegative() || mode != Mode.EXCLUSIVE || !lockDelay.isZero())) {
            throw new IllegalArgumentException("keepFor is " + keepFor.get()
                    + ", but must not be negative, and needs the mode EXCLUSIVE without a lock delay");
        }
    }

    /** For a lock that ends with this process's session. */
    public LockOptions(Mode mode, int permits, Duration lockDelay) {
        this(mode, permits, lockDelay, Optional.empty());
    }

    /**
     * For one holder until it releases the lock or this time is over, whatever becomes of its session or process. Such
     * a lock cannot be waited for, and lasts at most 1,000 days. The wall clocks of Synod's nodes measure the time.
     */
    public static LockOptions keptFor(Duration time) {
        return new LockOptions(Mode.EXCLUSIVE, 1, Duration.ZERO, Optional.of(time));
    }

    /** For any number of holders, as long as nobody has the lock exclusively. */
    public static LockOptions shared() {
        return new LockOptions(Mode.SHARED, 1, Duration.ZERO);
    }

    /** For so many holders at the same time. */
    public static LockOptions permits(int permits) {
        return new LockOptions(Mode.PERMIT, permits, Duration.ZERO);
    }

    public LockOptions withLockDelay(Duration delay) {
        return new LockOptions(mode, permits, delay, keepFor);
    }

    /** Who may have the lock at the same time. */
    public enum Mode {
        /** One holder. */
        EXCLUSIVE,
        /** Any number of shared holders, and no exclusive one. */
        SHARED,
        /** A limited number of holders. */
        PERMIT
    }
}
