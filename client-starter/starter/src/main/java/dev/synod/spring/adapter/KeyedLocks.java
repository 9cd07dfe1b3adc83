package dev.synod.spring.adapter;

import java.time.Duration;
import org.springframework.scheduling.TaskScheduler;

/** The methods of a registry whose types are the same in Spring Integration 6 and 7. */
abstract class KeyedLocks {

    final ThreadLocks threads;
    final LockNames names;

    KeyedLocks(ThreadLocks threads, String prefix) {
        this.threads = threads;
        names = new LockNames(prefix);
    }

    final SynodLock lock(Object key) {
        return threads.lock(names.of(key));
    }

    /**
     * Restarts the lock's time to live. A lock without one is renewed with the session.
     *
     * @throws IllegalMonitorStateException if the current thread has not locked it
     * @throws LockLostException if it is lost
     */
    public void renewLock(Object lockKey) {
        lock(lockKey).renew();
    }

    /** As {@link #renewLock(Object)}, with a new time to live, which begins now. */
    public void renewLock(Object lockKey, Duration ttl) {
        lock(lockKey).renew(ttl);
    }

    /** Does nothing: the session renews its locks without a scheduler. */
    public void setRenewalTaskScheduler(TaskScheduler renewalTaskScheduler) {}

    /** Does nothing: nothing is stored for a lock that no thread holds. */
    public void expireUnusedOlderThan(long age) {}
}
