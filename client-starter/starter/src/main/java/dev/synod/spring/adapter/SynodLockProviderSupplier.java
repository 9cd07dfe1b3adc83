package dev.synod.spring.adapter;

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

    @Override
    public int held() {
        return provider.held();
    }
}
