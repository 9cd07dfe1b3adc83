package dev.synod.spring.adapter;

import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.ExpirableLockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;

/**
 * Provides Spring Integration's locks through Synod. Keys must be texts, numbers, UUIDs or enums, so that all processes
 * get the same lock for a key.
 *
 * <p>A lock without a time to live is held as long as the process's session, which renews itself; no scheduler is
 * needed. A lock with a time to live is lost after that time. If a lock was lost, unlocking it or locking it again
 * throws {@link LockLostException}; after that, it can be locked again. A {@code LockRegistryLeaderInitiator} on this
 * registry notices a lost lead at its next heartbeat. {@link SynodLeaderInitiator} notices it at once, and also knows
 * who leads.
 *
 * <p>This class needs Spring Integration 7. With version 6, the starter's bean is an {@link UntypedLockRegistry}.
 */
public final class SynodLockRegistry extends KeyedLocks
        implements RenewableLockRegistry<DistributedLock>, ExpirableLockRegistry<DistributedLock> {

    /** Lock names are the prefix and the key. Applications with the same prefix in one cluster share them. */
    public SynodLockRegistry(ThreadLocks threads, String prefix) {
        super(threads, prefix);
    }

    private static final class Integrated extends SynodLock implements DistributedLock {

        Integrated(ThreadLocks threads, String name) {
            super(threads, name);
        }
    }

    /** The lock of this key, also a {@link SynodLock}. The registry stores nothing for locks that no thread holds. */
    @Override
    public DistributedLock obtain(Object lockKey) {
        return new Integrated(threads, names.of(lockKey));
    }
}
