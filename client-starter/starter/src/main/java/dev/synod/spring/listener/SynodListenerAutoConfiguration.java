package dev.synod.spring.listener;

import dev.synod.api.clock.FirstPositions;
import dev.synod.client.Elections;
import dev.synod.client.Events;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodSession;
import dev.synod.client.internal.Timers;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.boot.SynodProperties;
import dev.synod.spring.internal.jdbc.TableInitializer;
import dev.synod.spring.internal.jdbc.TableSet;
import dev.synod.spring.internal.operator.Operators;
import dev.synod.spring.internal.testcontext.TestedContext;
import dev.synod.spring.listener.SynodListenerProperties.Place;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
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
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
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
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.util.function.SingletonSupplier;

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
            return all.stream().map(one -> new ListenerParticipation(one, all, shared.apply(one))).toList();
        };
        return new ListenerLifecycle(listening, settings.drainTimeout());
    }

    @Bean
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    DeadLetters synodDeadLetters(ListenerBeans listeners, SynodClient client) {
        return new OwnDeadLetters(listeners::all, new Operators(client));
    }

    private static Function<Listener, ListenerDependencies> dependencies(ConfigurableListableBeanFactory beans) {
        var client = beans.getBean(SynodClient.class);
        var cluster = new AtomicReference<Optional<FirstPositions>>(Optional.empty());
        client.onFirstPositions(firsts -> cluster.set(Optional.of(firsts)));
        var store = Optional.ofNullable(beans.getBeanProvider(CausalCursor.class).getIfAvailable());
        var database = beans.getBeanProvider(DatabaseStore.Source.class).stream()
                .filter(any -> store.isEmpty())
                .findFirst()
                .flatMap(DatabaseStore.Source::open);
        var settings = beans.getBean(SynodListenerProperties.class);
        var byDefault = database.filter(any -> settings.cursor() == Place.AUTO);
        return listener -> new ListenerDependencies(
                beans.getBean(Elections.class),
                beans.getBean(Events.class),
                client,
                beans.getBean(SynodSession.class),
                beans.getBean(Timers.class),
                cluster::get,
                beans.getBean(SynodProperties.class).naming(beans.getBean(Environment.class)),
                SingletonSupplier.of(() -> store.or(() -> byDefault.flatMap(it -> it.defaultOf(listener)))),
                database.map(DatabaseStore::cursors),
                settings,
                beans.getBeanProvider(Deliveries.class).getIfAvailable(() -> (reader, event, call) -> call.run()),
                TestedContext.of(beans).filter(TestedContext::hasOwnCluster).isPresent());
    }

    /** The database, if no setting puts all cursors there. It has those of some listeners, and may have had others. */
    record DatabaseStore(CausalCursor cursors, Predicate<ListenerMethod> isDefaultOf) {

        Optional<CausalCursor> defaultOf(Listener listener) {
            return Optional.of(cursors).filter(any -> isDefaultOf.test(listener.method()));
        }

        interface Source {

            Optional<DatabaseStore> open();
        }
    }

    /** If the application has a database, whether or not its cursors are there. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(JdbcTemplate.class)
    @ConditionalOnSingleCandidate(DataSource.class)
    static class AnyDatabase {

        @Bean
        DatabaseStore.Source synodDatabaseCursorStore(BeanFactory beans, Environment settings) {
            return () -> Optional.ofNullable(beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique())
                    .map(transactions -> {
                        var cursors = cursorIn(transactions, beans, settings);
                        boolean isDefaultManager = beans.getBeanProvider(TransactionManagementConfigurer.class).stream()
                                .allMatch(chosen -> chosen.annotationDrivenTransactionManager().equals(transactions));
                        return new DatabaseStore(cursors, method -> isDefaultManager && cursors.isDefaultOf(method));
                    });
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
