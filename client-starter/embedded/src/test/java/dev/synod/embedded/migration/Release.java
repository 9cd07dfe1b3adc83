package dev.synod.embedded.migration;

import dev.synod.client.SynodClient;
import dev.synod.embedded.EmbeddedCluster;
import dev.synod.spring.adapter.SynodAdapterAutoConfiguration;
import dev.synod.spring.adapter.SynodLockProviderSupplier;
import dev.synod.spring.adapter.SynodLockRegistrySupplier;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.fence.Postgres;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.integration.jdbc.lock.LockRepository;
import org.springframework.integration.support.locks.LockRegistry;

/** The three releases of an application that moves its locks from PostgreSQL to Synod. */
enum Release {
    OLD(InTheDatabase.class),
    BOTH(InBoth.class),
    NEW(Application.class);

    private final Class<?> beans;

    Release(Class<?> beans) {
        this.beans = beans;
    }

    ConfigurableApplicationContext start(EmbeddedCluster cluster) {
        return new SpringApplicationBuilder(Application.class, beans)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.main.banner-mode=off",
                        "logging.level.root=warn",
                        "spring.application.name=shop",
                        "spring.datasource.url=" + Postgres.url(),
                        "spring.datasource.username=postgres",
                        "spring.datasource.hikari.maximum-pool-size=4",
                        "synod.client.enabled=" + (this != OLD),
                        "synod.client.start=required",
                        "synod.client.ttl=10m")
                .initializers((GenericApplicationContext it) -> it.registerBean(SynodClient.class, cluster::connect))
                .run();
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        AopAutoConfiguration.class,
        DataSourceAutoConfiguration.class,
        DataSourceTransactionManagerAutoConfiguration.class,
        SynodAutoConfiguration.class,
        SynodAdapterAutoConfiguration.class
    })
    static class Application {

        @Bean
        DefaultLockRepository lockRepository(DataSource database) {
            return new DefaultLockRepository(database);
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class InTheDatabase {

        @Bean
        LockProvider lockProvider(DataSource database) {
            return new JdbcTemplateLockProvider(database);
        }

        @Bean
        LockRegistry<?> lockRegistry(LockRepository repository) {
            return new JdbcLockRegistry(repository);
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class InBoth {

        @Bean
        LockProvider lockProvider(SynodLockProviderSupplier synod, DataSource database) {
            return synod.alongside(new JdbcTemplateLockProvider(database));
        }

        @Bean
        LockRegistry<?> lockRegistry(SynodLockRegistrySupplier synod, LockRepository repository) {
            return synod.alongside(new JdbcLockRegistry(repository));
        }
    }
}
