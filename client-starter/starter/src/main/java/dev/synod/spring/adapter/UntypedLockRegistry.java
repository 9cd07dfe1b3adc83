package dev.synod.spring.adapter;

import java.util.concurrent.locks.Lock;
import org.springframework.integration.support.locks.ExpirableLockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;

/** {@link SynodLockRegistry} for Spring Integration 6, which has no type parameters and no {@code DistributedLock}. */
@SuppressWarnings("rawtypes")
public final class UntypedLockRegistry extends KeyedLocks implements RenewableLockRegistry, ExpirableLockRegistry {

    /** Lock names are the prefix and the key. Applications with the same prefix in one cluster share them. */
    public UntypedLockRegistry(ThreadLocks threads, String prefix) {
        super(threads, prefix);
    }

    @Override
    public Lock obtain(Object lockKey) {
        return lock(lockKey);
    }
}
