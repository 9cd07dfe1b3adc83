package dev.synod.spring.outbox;

import dev.synod.client.SynodClient;
import dev.synod.client.internal.SessionBatches;
import dev.synod.client.internal.SessionKeeper;
import dev.synod.client.internal.Timers;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.internal.event.OutboxPort;
import dev.synod.spring.internal.jdbc.TableInitializer;
import dev.synod.spring.internal.jdbc.TableSet;
import dev.synod.spring.internal.transaction.JdbcTransactions;
import dev.synod.spring.internal.wiring.ClientExecutors;
import dev.synod.spring.json.ApplicationJson;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.util.function.SingletonSupplier;

/** Configures the outbox for events, if the application has a database. */
@AutoConfiguration(
        after = SynodAutoConfiguration.class,
        afterName = {
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
            "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration"
        })
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass({ConnectionHolder.class, DataSourceScriptDatabaseInitializer.class})
@ConditionalOnBean({DataSource.class, SessionKeeper.class})
@ConditionalOnBooleanProperty(name = OutboxPort.ENABLED, matchIfMissing = true)
@EnableConfigurationProperties(SynodOutboxProperties.class)
public final class SynodOutboxAutoConfiguration {

    private static final String DEFAULT_TABLE = "synodOutboxTable";

    @Bean(DEFAULT_TABLE)
    @ConditionalOnSingleCandidate(DataSource.class)
    @DependsOnDatabaseInitialization
    OutboxTable synodOutboxTable(DataSource dataSource, Environment settings) {
        return new OutboxTable(dataSource, TableSet.OUTBOX.schema(dataSource, settings));
    }

    @Bean
    @ConditionalOnSingleCandidate(DataSource.class)
    @ConditionalOnMissingBean(name = "synodOutboxTableInitializer")
    @Conditional(MayCreateOutbox.class)
    @Lazy(false)
    TableInitializer synodOutboxTableInitializer(DataSource dataSource, Environment settings) {
        return TableSet.OUTBOX.initializer(dataSource, settings);
    }

    /** If the settings let it create the tables. */
    static final class MayCreateOutbox implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata bean) {
            return TableSet.OUTBOX.mayCreate(context.getEnvironment(), context.getClassLoader());
        }
    }

    @Bean
    Outboxes synodOutboxes(
            ObjectProvider<OutboxTable> tables, SynodOutboxProperties settings, BeanFactory beans) {
        var ports = new OutboxPorts(
                new SessionBatches(beans.getBean(SynodClient.class), beans.getBean(SessionKeeper.class)),
                beans.getBean(Timers.class),
                beans.getBean(ClientExecutors.class).executor(),
                settings);
        return new Outboxes(inOrder(tables, beans), ports, SingletonSupplier.of(() -> ApplicationJson.in(beans)));
    }

    /** The primary database comes first. The application's own beans for it replace the default one. */
    private static List<OutboxTable> inOrder(ObjectProvider<OutboxTable> tables, BeanFactory beans) {
        var all = new ArrayList<>(tables.stream().toList());
        if (beans.containsBean(DEFAULT_TABLE)) {
            var byDefault = beans.getBean(DEFAULT_TABLE, OutboxTable.class);
            Predicate<OutboxTable> isPrimary = table -> table.dataSource().equals(byDefault.dataSource());
            if (all.stream().filter(isPrimary).count() > 1) {
                all.remove(all.lastIndexOf(byDefault));
            }
            all.sort(Comparator.comparing(isPrimary.negate()::test));
        }
        return List.copyOf(all);
    }

    /** Lazy, so that only an application that asks for it needs the tables. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean
    EventOutbox synodOutbox(Outboxes outboxes) {
        outboxes.use();
        return (topic, publication) -> {
            if (!outboxes.add(topic, publication)) {
                throw new IllegalStateException("the outbox needs a JDBC or JPA transaction that is not read-only."
                        + " Add @Transactional, or publish at once with the bean Events");
            }
        };
    }

    @Bean
    @Lazy(false)
    SmartInitializingSingleton synodOutboxTransactions(
            Outboxes outboxes, ObjectProvider<ConfigurableTransactionManager> managers) {
        return () -> managers.forEach(manager -> JdbcTransactions.databaseOf(manager)
                .ifPresent(database -> manager.addListener(outboxes.listenerFor(database))));
    }
}
