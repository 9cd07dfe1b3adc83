package dev.synod.spring.listener;

import dev.synod.api.clock.FirstPositions;
import dev.synod.client.Elections;
import dev.synod.client.Events;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodSession;
import dev.synod.client.Timers;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.boot.SynodProperties;
import dev.synod.spring.jdbc.TableInitializer;
import dev.synod.spring.jdbc.TableSet;
import dev.synod.spring.testcontext.TestedContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;

/** Configures methods with {@code @CausalListener} and their cursors. */
@AutoConfiguration(
        after = SynodAutoConfiguration.class,
        afterName = {
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
            "org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration",
            "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration",
            "org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration",
            "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration",
            "org.springframework.boot.autoconfigure.jdbc.DataSourceTransactionManagerAutoConfiguration",
            "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
            "org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration"
        })
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnBean({Elections.class, Events.class, SynodClient.class, Timers.class})
@EnableConfigurationProperties({SynodProperties.class, SynodListenerProperties.class})
public final class SynodListenerAutoConfiguration {

    @Bean
    static ListenerBeans synodListenerBeans(ConfigurableListableBeanFactory beans) {
        return new ListenerBeans(beans);
    }

    @Bean
    ListenerLifecycle synodListenerLifecycle(
            ListenerBeans listeners, SynodProperties settings, ConfigurableListableBeanFactory beans) {
        Supplier<List<ListenerParticipation>> listening = () -> {
            if (listeners.all().isEmpty()) {
                return List.of();
            }
            var shared = dependencies(beans);
            var all = listeners.all();
            return all.stream().map(listener -> new ListenerParticipation(listener, all, shared)).toList();
        };
        return new ListenerLifecycle(listening, settings.drainTimeout());
    }

    private static ListenerDependencies dependencies(ConfigurableListableBeanFactory beans) {
        var client = beans.getBean(SynodClient.class);
        var cluster = new AtomicReference<Optional<FirstPositions>>(Optional.empty());
        client.onFirstPositions(firsts -> cluster.set(Optional.of(firsts)));
        var store = Optional.ofNullable(beans.getBeanProvider(CausalCursor.class).getIfAvailable());
        var former = beans.getBeanProvider(FormerStore.class).stream().filter(any -> store.isEmpty());
        return new ListenerDependencies(
                beans.getBean(Elections.class),
                beans.getBean(Events.class),
                client,
                beans.getBean(SynodSession.class),
                beans.getBean(Timers.class),
                cluster::get,
                store,
                former.findFirst().flatMap(FormerStore::open),
                beans.getBean(SynodListenerProperties.class),
                beans.getBeanProvider(Deliveries.class).getIfAvailable(() -> (reader, event, call) -> call.run()),
                TestedContext.of(beans).filter(TestedContext::hasOwnCluster).isPresent());
    }

    /** Where the cursors were before a switch to the cluster. */
    interface FormerStore {

        Optional<CausalCursor> open();
    }

    /** If the application has a database, whether or not its cursors are there. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(JdbcTemplate.class)
    @ConditionalOnSingleCandidate(DataSource.class)
    static class AnyDatabase {

        @Bean
        FormerStore synodFormerCursorStore(BeanFactory beans, Environment settings) {
            return () -> Optional.ofNullable(beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique())
                    .map(transactions -> cursorIn(transactions, beans, settings));
        }

        static JdbcCursor cursorIn(PlatformTransactionManager transactions, BeanFactory beans, Environment settings) {
            var dataSource = beans.getBean(DataSource.class);
            var schema = TableSet.CURSOR.schema(dataSource, settings);
            var cursor = new JdbcCursor(dataSource, schema, transactions, beans.getBean(Events.class));
            beans.getBean(SynodClient.class).onFirstPositions(cursor::setCluster);
            return cursor;
        }
    }

    /** Cursors in the application's database. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({JdbcTemplate.class, DataSourceScriptDatabaseInitializer.class})
    @ConditionalOnSingleCandidate(DataSource.class)
    @ConditionalOnBean(PlatformTransactionManager.class)
    @ConditionalOnProperty(name = "synod.client.listener.cursor", havingValue = "database")
    @EnableConfigurationProperties(SynodCursorProperties.class)
    static class Database {

        @Bean
        @ConditionalOnMissingBean(CausalCursor.class)
        @DependsOnDatabaseInitialization
        JdbcCursor synodJdbcCursor(PlatformTransactionManager transactions, BeanFactory beans, Environment settings) {
            return AnyDatabase.cursorIn(transactions, beans, settings);
        }

        @Bean
        @ConditionalOnMissingBean(name = "synodCursorTableInitializer")
        @Lazy(false)
        TableInitializer synodCursorTableInitializer(DataSource dataSource, Environment settings) {
            return TableSet.CURSOR.initializer(dataSource, settings);
        }
    }
}
