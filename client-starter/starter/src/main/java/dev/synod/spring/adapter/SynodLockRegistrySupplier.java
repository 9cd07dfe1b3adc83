package dev.synod.spring.adapter;

import org.springframework.integration.support.locks.LockRegistry;

/** A bean for an application that leaves another {@code LockRegistry} of Spring Integration. */
public final class SynodLockRegistrySupplier {

    private final ThreadLocks threads;
    private final String prefix;

    SynodLockRegistrySupplier(ThreadLocks threads, String prefix) {
        this.threads = threads;
        this.prefix = prefix;
    }

    /** A registry whose locks exclude both the instances that use only the old one, and those that use only Synod. */
    @SuppressWarnings("rawtypes") // Spring Integration 6 has no type parameter
    public CombinedLockRegistry alongside(LockRegistry old) {
        return new CombinedLockRegistry(threads, prefix, old);
    }
}
