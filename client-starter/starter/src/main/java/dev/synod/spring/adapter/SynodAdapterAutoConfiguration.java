package dev.synod.spring.adapter;

import dev.synod.client.Locks;
import dev.synod.client.internal.SessionNames;
import dev.synod.client.internal.Timers;
import dev.synod.spring.adapter.SynodLockProvider.Lifetime;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.internal.wiring.ClientExecutors;
import java.util.Optional;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.util.function.SingletonSupplier;

/** Configures Synod's locks for Spring Integration and ShedLock, unless the application has its own. */
@AutoConfiguration(after = SynodAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnBean({Locks.class, Timers.class, ClientExecutors.class})
@EnableConfigurationProperties(SynodAdapterProperties.class)
@Import(LeaderRoles.class)
public final class SynodAdapterAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    ThreadLocks synodThreadLocks(SynodAdvisors advice, Timers timers, ClientExecutors threads) {
        return new ThreadLocks(advice.locks(), timers, threads.executor());
    }

    @Bean
    AdapterWork synodAdapterWork(ObjectProvider<OwnedLock> holders) {
        // Looked up once: the second wait of a shutdown comes while beans are destroyed.
        return new AdapterWork(SingletonSupplier.of(() -> holders.stream().toList())::obtain);
    }

    /** If Spring Integration is present. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(LockRegistry.class)
    static class Integration {

        @Bean
        SynodLockRegistrySupplier synodLockRegistrySupplier(ThreadLocks threads, SynodAdapterProperties settings) {
            return new SynodLockRegistrySupplier(threads, settings.lockRegistryPrefix());
        }
    }

    /** For Spring Integration 6. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(LockRegistry.class)
    @ConditionalOnMissingClass(CombinedLockRegistry.TIMED_LOCK)
    static class UntypedIntegration {

        @Bean
        @ConditionalOnMissingBean(LockRegistry.class)
        UntypedLockRegistry synodLockRegistry(ThreadLocks threads, SynodAdapterProperties settings) {
            return new UntypedLockRegistry(threads, settings.lockRegistryPrefix());
        }
    }

    /** For Spring Integration 7. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(value = LockRegistry.class, name = CombinedLockRegistry.TIMED_LOCK)
    static class TypedIntegration {

        @Bean
        @ConditionalOnMissingBean(LockRegistry.class)
        SynodLockRegistry synodLockRegistry(ThreadLocks threads, SynodAdapterProperties settings) {
            return new SynodLockRegistry(threads, settings.lockRegistryPrefix());
        }
    }

    /** If ShedLock is present. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(LockProvider.class)
    static class ShedLock {

        @Bean
        @ConditionalOnMissingBean(LockProvider.class)
        SynodLockProvider synodLockProvider(
                SynodAdvisors advice,
                Timers timers,
                ClientExecutors threads,
                SynodAdapterProperties settings,
                ObjectProvider<SessionNames> compared) {
            var names = new ShedLockNames(settings.shedLockPrefix(), Optional.ofNullable(compared.getIfAvailable()));
            var lifetime = settings.shedLockEndsWithSession() ? Lifetime.OF_THE_SESSION : Lifetime.OF_ITS_TIMES;
            return new SynodLockProvider(advice.locks(), timers, threads.executor(), names, lifetime);
        }

        @Bean
        SynodLockProviderSupplier synodLockProviderSupplier(
                SynodAdvisors advice,
                Timers timers,
                ClientExecutors threads,
                SynodAdapterProperties settings,
                ObjectProvider<SessionNames> compared) {
            return new SynodLockProviderSupplier(synodLockProvider(advice, timers, threads, settings, compared));
        }
    }
}
