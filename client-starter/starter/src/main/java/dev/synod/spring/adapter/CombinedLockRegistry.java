package dev.synod.spring.adapter;

import java.time.Duration;
import java.util.concurrent.locks.Lock;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.ExpirableLockRegistry;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.util.ClassUtils;

/**
 * Takes each lock in Synod and in another registry, for the one release in which an application moves. Its locks are
 * {@code DistributedLock}s if those of the other registry are. {@link SynodLockRegistrySupplier} makes it.
 */
@SuppressWarnings("rawtypes") // Spring Integration 6 has no type parameters
public final class CombinedLockRegistry extends KeyedLocks implements RenewableLockRegistry, ExpirableLockRegistry {

    static final String TIMED_LOCK = "org.springframework.integration.support.locks.DistributedLock";

    private static final boolean HAS_TIMED_LOCKS =
            ClassUtils.isPresent(TIMED_LOCK, LockRegistry.class.getClassLoader());

    private final LockRegistry old;

    CombinedLockRegistry(ThreadLocks threads, String prefix, LockRegistry old) {
        super(threads, prefix);
        this.old = old;
    }

    @Override
    public Lock obtain(Object lockKey) {
        var ours = lock(lockKey);
        var theirs = old.obtain(lockKey);
        if (HAS_TIMED_LOCKS && theirs instanceof DistributedLock timed) {
            return new CombinedLock.Timed(ours, timed);
        }
        return new CombinedLock(ours, theirs);
    }

    @Override
    public void renewLock(Object lockKey) {
        super.renewLock(lockKey);
        if (old instanceof RenewableLockRegistry renewable) {
            renewable.renewLock(lockKey);
        }
    }

    @Override
    public void renewLock(Object lockKey, Duration ttl) {
        super.renewLock(lockKey, ttl);
        if (old instanceof RenewableLockRegistry renewable) {
            renewable.renewLock(lockKey, ttl);
        }
    }

    /** Gives the scheduler to the other registry. */
    @Override
    public void setRenewalTaskScheduler(TaskScheduler renewalTaskScheduler) {
        if (old instanceof RenewableLockRegistry renewable) {
            renewable.setRenewalTaskScheduler(renewalTaskScheduler);
        }
    }

    /** Lets the other registry forget its unused locks. */
    @Override
    public void expireUnusedOlderThan(long age) {
        if (old instanceof ExpirableLockRegistry expirable) {
            expirable.expireUnusedOlderThan(age);
        }
    }
}
