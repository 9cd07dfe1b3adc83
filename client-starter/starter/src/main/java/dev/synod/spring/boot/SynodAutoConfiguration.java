package dev.synod.spring.boot;

import dev.synod.client.Elections;
import dev.synod.client.Events;
import dev.synod.client.Locks;
import dev.synod.client.Runs;
import dev.synod.client.SynodSession;
import dev.synod.client.internal.Timers;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Jobs;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.internal.call.AnnotationTexts;
import dev.synod.spring.internal.call.BeanMethods;
import dev.synod.spring.internal.call.JobCommitAdvisor;
import dev.synod.spring.internal.call.ReactiveTransactionAdvisors;
import dev.synod.spring.internal.call.RefreshAdvisor;
import dev.synod.spring.internal.check.AnnotationValidator;
import dev.synod.spring.internal.event.OutboxPort;
import dev.synod.spring.internal.job.JobRunner;
import dev.synod.spring.internal.jpa.EntityManagers;
import dev.synod.spring.internal.lease.ThreadLeases;
import dev.synod.spring.internal.schedule.SpringScheduling;
import dev.synod.spring.internal.transaction.CommitGuard;
import dev.synod.spring.internal.transaction.EarlierReads;
import dev.synod.spring.internal.transaction.FinishedTransactionInterceptor;
import dev.synod.spring.internal.transaction.ThreadTransaction;
import dev.synod.spring.internal.wiring.ClientExecutors;
import dev.synod.spring.internal.wiring.LifecycleAdvisor;
import dev.synod.spring.json.ApplicationJson;
import java.time.Clock;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/** Configures Synod's annotations, and when the process takes part in elections and runs. */
@AutoConfiguration(
        afterName = {
            "org.springframework.boot.autoconfigure.aop.AopAutoConfiguration",
            "org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration",
            "org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration"
        })
// Last: otherwise those that it comes after would move before others, such as Kafka's transaction manager.
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
public final class SynodAutoConfiguration {

    /** Name of a {@code Clock} bean that replaces the system clock when firing times are computed. */
    public static final String CLOCK = "synodClock";

    /** If Synod is enabled. */
    @Configuration(proxyBeanMethods = false)
    @Conditional(OnSynodEnabled.class)
    @EnableConfigurationProperties({SynodProperties.class, SynodSchedulingProperties.class})
    @Import(SynodClientConfiguration.class)
    static class Present {

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static SynodAdvisors synodAdvice(ConfigurableListableBeanFactory beans) {
            var ports = new SynodAdvisors.Ports(
                    beans.getBeanProvider(Elections.class)::getObject,
                    beans.getBeanProvider(Locks.class)::getObject,
                    beans.getBeanProvider(Runs.class)::getObject,
                    beans.getBeanProvider(Events.class)::getObject,
                    SingletonSupplier.of(() -> outbox(beans)),
                    SingletonSupplier.of(beans.getBeanProvider(SynodSession.class)::getObject),
                    SingletonSupplier.of(beans.getBeanProvider(Timers.class)::getObject),
                    clock(beans),
                    task -> beans.getBean(ClientExecutors.class).executor().execute(task),
                    task -> beans.getBean(ClientExecutors.class).newThreads().execute(task));
            return new SynodAdvisors(ports, new AnnotationTexts(beans));
        }

        /** Asked for by the first {@code @CausalEvent}, which stops the start if nothing can write its data. */
        private static OutboxPort outbox(BeanFactory beans) {
            ApplicationJson.in(beans);
            boolean isEnabled = beans.getBean(Environment.class).getProperty(OutboxPort.ENABLED, Boolean.class, true);
            return beans.getBeanProvider(OutboxPort.class)
                    .getIfAvailable(() -> isEnabled ? OutboxPort.NONE : OutboxPort.DISABLED);
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static DefaultPointcutAdvisor synodLeaderOnlyAdvisor(SynodAdvisors advice) {
            return advice.leaderOnly();
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static DefaultPointcutAdvisor synodPartitionedAdvisor(SynodAdvisors advice) {
            return advice.partitioned();
        }

        @Bean
        PartitionLifecycle synodPartitionLifecycle(
                SynodAdvisors advice, SynodProperties settings, ConfigurableApplicationContext context) {
            return new PartitionLifecycle(advice.partitions(), settings, context);
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static LifecycleAdvisor synodLifecycleAdvisor(SynodAdvisors advice, ConfigurableListableBeanFactory beans) {
            var threads = SingletonSupplier.of(() -> beans.getBean(ClientExecutors.class).executor());
            return new LifecycleAdvisor(
                    advice.elections(),
                    new AnnotationTexts(beans),
                    beans.getBeanProvider(Timers.class)::getObject,
                    task -> threads.obtain().execute(task));
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static DefaultPointcutAdvisor synodOncePerClusterAdvisor(SynodAdvisors advice) {
            return advice.oncePerCluster();
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static DefaultPointcutAdvisor synodDistributedLockAdvisor(SynodAdvisors advice) {
            return advice.distributedLock();
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static DefaultPointcutAdvisor synodConcurrencyLimitAdvisor(SynodAdvisors advice) {
            return advice.concurrencyLimit();
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static DefaultPointcutAdvisor synodCausalEventAdvisor(SynodAdvisors advice) {
            return advice.causalEvent();
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static DefaultPointcutAdvisor synodRefreshAdvisor() {
            return RefreshAdvisor.create();
        }

        /** At the same order as the transaction's advisor and defined later, so that it is inside. */
        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        @ConditionalOnClass(name = "org.springframework.transaction.ConfigurableTransactionManager")
        static DefaultPointcutAdvisor synodFinishedTransactionAdvisor() {
            return new DefaultPointcutAdvisor(
                    BeanMethods.with(DistributedLock.class), new FinishedTransactionInterceptor());
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        @ConditionalOnClass(name = "org.springframework.transaction.ConfigurableTransactionManager")
        static SmartInitializingSingleton synodThreadTransactions(ConfigurableListableBeanFactory beans) {
            return ThreadTransaction.forManagersIn(beans);
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static DefaultPointcutAdvisor synodJobCommitAdvisor() {
            return JobCommitAdvisor.create();
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        @ConditionalOnClass(
                name = {"jakarta.persistence.EntityManager", "org.springframework.orm.jpa.EntityManagerHolder"})
        static BeanPostProcessor synodCacheBypass() {
            return EntityManagers.bypassingCaches(EarlierReads::isUnderLock);
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        @ConditionalOnBean(
                type = "org.springframework.transaction.ReactiveTransactionManager",
                name = "org.springframework.transaction.config.internalTransactionAdvisor")
        static DefaultPointcutAdvisor synodAroundTransactionAdvisor() {
            return ReactiveTransactionAdvisors.aroundTransaction();
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        @ConditionalOnBean(
                type = "org.springframework.transaction.ReactiveTransactionManager",
                name = "org.springframework.transaction.config.internalTransactionAdvisor")
        static DefaultPointcutAdvisor synodInsideTransactionAdvisor() {
            return ReactiveTransactionAdvisors.insideTransaction();
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static AnnotationValidator synodAnnotatedBeans(SynodAdvisors advice, ConfigurableListableBeanFactory beans) {
            return new AnnotationValidator(advice, () -> beans);
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        @ConditionalOnClass(name = "org.springframework.transaction.support.AbstractPlatformTransactionManager")
        static SmartInitializingSingleton synodSynchronizationCheck(ConfigurableListableBeanFactory beans) {
            return new SynchronizationCheck(beans);
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        @ConditionalOnClass(name = "org.springframework.transaction.ConfigurableTransactionManager")
        static SmartInitializingSingleton synodCommitGuard(ConfigurableListableBeanFactory beans) {
            return CommitGuard.Listener.forManagersIn(beans, ThreadLeases::ofCalls);
        }

        @Bean
        @ConditionalOnMissingBean
        Jobs synodJobs(SynodAdvisors advice, SynodProperties settings) {
            return new JobRunner(advice.jobs(), settings.onceWait());
        }

        @Bean
        LeadershipLifecycle synodLeadershipLifecycle(SynodAdvisors advice, Timers timers, SynodProperties settings) {
            return new LeadershipLifecycle(advice.elections(), timers, settings);
        }

        @Bean
        SpringScheduling synodScheduling(SynodAdvisors advice, BeanFactory beans) {
            return new SpringScheduling(advice.runner(), beans);
        }

        @Bean
        RunnerLifecycle synodRunnerLifecycle(
                SynodAdvisors advice, SpringScheduling spring, SynodSchedulingProperties settings) {
            return new RunnerLifecycle(advice.runner(), spring, settings);
        }

        @Bean
        RunnerShutdown synodRunnerShutdown(SynodAdvisors advice, ConfigurableApplicationContext context) {
            return new RunnerShutdown(advice.runner(), context);
        }

        /** The clock bean, or else the system clock. The bean is looked up when the clock is first read. */
        private static Clock clock(ConfigurableListableBeanFactory beans) {
            var clock = SingletonSupplier.of(
                    () -> beans.containsBean(CLOCK) ? beans.getBean(CLOCK, Clock.class) : Clock.systemUTC());
            InstantSource told = () -> clock.obtain().instant();
            return told.withZone(ZoneOffset.UTC);
        }

        @Bean
        @ConditionalOnMissingBean
        SynodConnectionDetails synodConnectionDetails(SynodProperties settings) {
            return settings::addresses;
        }
    }

    /** If Synod is disabled: logs once that annotated methods run in every process. */
    @Configuration(proxyBeanMethods = false)
    @Conditional(OnSynodEnabled.Absent.class)
    static class Absent {

        Absent() {
            LoggerFactory.getLogger(SynodAutoConfiguration.class)
                    .info("Synod is disabled: annotated methods run in every process, as if they had no annotation");
        }
    }
}
