package dev.synod.spring.listener;

import dev.synod.client.Elections;
import dev.synod.client.Events;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodSession;
import dev.synod.client.Timers;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.boot.SynodProperties;
import dev.synod.spring.fence.TableInitializer;
import dev.synod.spring.fence.TableSchema;
import java.util.List;
import java.util.function.Supplier;
import javax.sql.DataSource;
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
            "org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration"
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
            return listeners.all().stream().map(listener -> new ListenerParticipation(listener, shared)).toList();
        };
        return new ListenerLifecycle(listening, settings.drainTimeout());
    }

    private static ListenerDependencies dependencies(ConfigurableListableBeanFactory beans) {
        return new ListenerDependencies(
                beans.getBean(Elections.class),
                beans.getBean(Events.class),
                beans.getBean(Timers.class),
                beans.getBean(CausalCursor.class),
                beans.getBean(SynodListenerProperties.class).retries(),
                beans.getBeanProvider(Deliveries.class).getIfAvailable(() -> (reader, event, call) -> call.run()));
    }

    @Bean
    @ConditionalOnMissingBean(CausalCursor.class)
    @ConditionalOnProperty(
            name = "synod.client.listener.cursor", havingValue = "cluster", matchIfMissing = true)
    ClusterCursor synodClusterCursor(
            SynodClient client, SynodSession session, Timers timers, SynodListenerProperties settings) {
        return new ClusterCursor(client, session, timers, settings.commitInterval());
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
        JdbcCursor synodJdbcCursor(
                DataSource dataSource,
                PlatformTransactionManager transactions,
                Events events,
                SynodClient client,
                Environment settings) {
            var schema = TableSchema.of(JdbcCursor.TABLE, dataSource, settings);
            var cursor = new JdbcCursor(dataSource, schema, transactions, events);
            client.onFirstPositions(cursor::setCluster);
            return cursor;
        }

        @Bean
        @ConditionalOnMissingBean(name = "synodCursorTableInitializer")
        @Lazy(false)
        TableInitializer synodCursorTableInitializer(
                DataSource dataSource, SynodCursorProperties properties, Environment settings) {
            var schema = TableSchema.of(JdbcCursor.TABLE, dataSource, settings);
            return new TableInitializer(dataSource, schema, properties.initialize(), "listener");
        }
    }
}
