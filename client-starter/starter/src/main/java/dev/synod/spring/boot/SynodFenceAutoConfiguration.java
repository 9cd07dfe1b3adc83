package dev.synod.spring.boot;

import dev.synod.spring.Fenced;
import dev.synod.spring.fence.FenceFilter;
import dev.synod.spring.fence.FenceGuard;
import dev.synod.spring.fence.FenceGuards;
import dev.synod.spring.fence.FencedInterceptor;
import dev.synod.spring.fence.UnfencedFirings;
import dev.synod.spring.internal.call.AnnotationTexts;
import dev.synod.spring.internal.call.BeanMethods;
import dev.synod.spring.internal.jdbc.TableInitializer;
import dev.synod.spring.internal.jdbc.TableSet;
import jakarta.servlet.Filter;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.aopalliance.aop.Advice;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.util.function.SingletonSupplier;

/** Configures fencing in the application's database, if it has one. */
@AutoConfiguration(
        after = SynodAutoConfiguration.class,
        afterName = {
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
            "org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration",
            "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration",
            "org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration"
        })
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass({ConnectionHolder.class, DataSourceScriptDatabaseInitializer.class})
@ConditionalOnBean(DataSource.class)
@Conditional(OnSynodEnabled.class)
@EnableConfigurationProperties(SynodFenceProperties.class)
public final class SynodFenceAutoConfiguration {

    /** Inside the advice for locks and leads, at 1,000 before the lowest precedence, and outside the transaction. */
    static final int OUTSIDE = Ordered.LOWEST_PRECEDENCE - 500;

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static DefaultPointcutAdvisor synodFenceOutsideAdvisor(
            ConfigurableListableBeanFactory beans) {
        return advisor(FencedInterceptor.outside(new FenceGuards(beans), new AnnotationTexts(beans)), OUTSIDE);
    }

    /** At the same order as the transaction's advisor, but defined after it, so inside the transaction. */
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static DefaultPointcutAdvisor synodFenceInsideAdvisor(
            ConfigurableListableBeanFactory beans, ObjectProvider<SynodProperties> properties, Environment settings) {
        UnaryOperator<String> inNamespace = name ->
                properties.stream().map(one -> one.naming(settings).job(name)).findFirst().orElse(name);
        var ttl = SingletonSupplier.of(() -> properties.stream().map(SynodProperties::ttl).findFirst());
        return advisor(
                FencedInterceptor.inside(new FenceGuards(beans), new AnnotationTexts(beans), inNamespace, ttl::obtain),
                Ordered.LOWEST_PRECEDENCE);
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static DefaultPointcutAdvisor synodUnfencedFiringsAdvisor(ConfigurableListableBeanFactory beans) {
        return UnfencedFirings.advisor(new FenceGuards(beans));
    }

    private static DefaultPointcutAdvisor advisor(Advice advice, int order) {
        var advisor = new DefaultPointcutAdvisor(BeanMethods.with(Fenced.class), advice);
        advisor.setOrder(order);
        return advisor;
    }

    @Bean
    @ConditionalOnSingleCandidate(DataSource.class)
    @ConditionalOnMissingBean
    @DependsOnDatabaseInitialization
    FenceGuard synodFenceGuard(DataSource dataSource, Environment environment) {
        return new FenceGuard(dataSource, TableSet.FENCE.schema(dataSource, environment));
    }

    @Bean
    @ConditionalOnSingleCandidate(DataSource.class)
    @ConditionalOnMissingBean(name = "synodFenceTableInitializer")
    @Conditional(MayCreateTable.class)
    @Lazy(false)
    TableInitializer synodFenceTableInitializer(DataSource dataSource, Environment environment) {
        return TableSet.FENCE.initializer(dataSource, environment);
    }

    @Bean
    @ConditionalOnBean(SessionLifecycle.class)
    FenceLifecycle synodFenceLifecycle(ConfigurableListableBeanFactory beans, SynodFenceProperties settings) {
        return new FenceLifecycle(beans, settings);
    }

    /** Leaves a needless initializer out. */
    static final class MayCreateTable implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata bean) {
            return TableSet.FENCE.mayCreate(context.getEnvironment(), context.getClassLoader());
        }
    }

    /** Checks fencing tokens in HTTP requests. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnClass(Filter.class)
    @ConditionalOnBooleanProperty("synod.client.fence.filter")
    static class OfRequests {

        @Bean
        @ConditionalOnMissingBean
        FenceFilter synodFenceFilter(ObjectProvider<FenceGuard> guards) {
            var guard = guards.getIfUnique();
            if (guard == null) {
                throw new InvalidSettingException(
                        "synod.client.fence.filter is true, but there is no single FenceGuard",
                        "Define a bean 'new FenceGuard(dataSource)' for one database, or mark one as @Primary.");
            }
            return new FenceFilter(() -> guard);
        }

        @Bean
        SmartInitializingSingleton synodFencedRequests(ObjectProvider<ConfigurableTransactionManager> managers) {
            return () -> managers.stream()
                    .filter(PlatformTransactionManager.class::isInstance)
                    .forEach(manager -> manager.addListener(FenceFilter.TRANSACTIONS));
        }
    }
}
