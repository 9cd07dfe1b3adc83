package dev.synod.client;

/**
 * The end time of a lock that was acquired with {@link LockOptions#keptFor}. Times are those of {@link
 * System#nanoTime}.
 */
public interface TimedHold {

    /**
     * Lets the lock last at least until this time. While Synod is away, it waits and asks again. Returns false if the
     * lock is lost first, or if the thread is interrupted.
     *
     * @throws SynodException.Refused if Synod refuses it for another reason, such as a missing right
     */
    boolean extendTo(long nanos);

    /** Lets the release keep the lock taken until this time, but not beyond its end time. Sends no request. */
    void keepUntil(long nanos);

    /** Runs the action once Synod has confirmed the release, or the end time is over after it. */
    void onReleased(Runnable action);
}
