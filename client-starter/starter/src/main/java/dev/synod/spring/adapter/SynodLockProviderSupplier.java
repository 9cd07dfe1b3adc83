package dev.synod.spring.adapter;

import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.support.KeepAliveLockProvider;

/**
 * A bean with a provider to wrap, for example in a {@code KeepAliveLockProvider}. A shutdown waits for its jobs.
 *
 * <p>The provider is no bean itself, because ShedLock 7.0 refuses two such beans, even if one is primary.
 */
public final class SynodLockProviderSupplier implements OwnedLock {

    private final SynodLockProvider provider;

    SynodLockProviderSupplier(SynodLockProvider provider) {
        this.provider = provider;
    }

    /** The provider, with the prefix of the settings. */
    public SynodLockProvider get() {
        return provider;
    }

    /**
     * A provider whose locks exclude both the instances that use only the old one, and those that use only Synod.
     *
     * @throws IllegalArgumentException for a {@code KeepAliveLockProvider}, which would extend only its own lock
     */
    public ExtensibleLockProvider alongside(LockProvider old) {
        if (old instanceof KeepAliveLockProvider) {
            throw new IllegalArgumentException("a KeepAliveLockProvider would extend only the old lock, not Synod's."
                    + " Put it outside: new KeepAliveLockProvider(synod.alongside(old), executor)");
        }
        return new CombinedLockProvider(provider, old);
    }

    @Override
    public int held() {
        return provider.held();
    }
}
