package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.internal.jdbc.TableInitializer;
import dev.synod.spring.listener.SynodListenerAutoConfiguration;
import java.sql.Connection;
import java.util.List;
import java.util.NoSuchElementException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.OverridingClassLoader;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.ClassUtils;

/** Does an application work as before, if it has the starter but does not use a feature? */
class UnusedFeaturesTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withPropertyValues("synod.client.start=lazy", "synod.client.endpoints=http://localhost:1")
            .withConfiguration(AutoConfigurations.of(
                    SynodAutoConfiguration.class,
                    SynodFenceAutoConfiguration.class,
                    SynodListenerAutoConfiguration.class));

    /** Spring Boot sorts by name, and moves what an early one comes after. So Kafka's manager could come too late. */
    @Test
    void otherAutoConfigurationsKeepTheirOrder() {
        var all = ImportCandidates.load(AutoConfiguration.class, null).getCandidates();
        var others = all.stream().filter(name -> !name.startsWith("dev.synod.")).toList();

        assertThat(sorted(all)).hasSizeGreaterThan(others.size()).containsSubsequence(sorted(others));
    }

    private static List<Class<?>> sorted(List<String> names) {
        var classes = names.stream().map(name -> ClassUtils.resolveClassName(name, null)).toArray(Class<?>[]::new);
        return List.of(Configurations.getClasses(AutoConfigurations.of(classes)));
    }

    /** An initializer connects to the database, and each JdbcTemplate depends on it. */
    @ParameterizedTest
    @CsvSource({"never, org.none, 0", "embedded, org.h2, 0", "embedded, org.none, 1", "always, org.h2, 1"})
    void thereIsAnInitializerOnlyIfItMayCreateTheTable(String mode, String hidden, int initializers) {
        application
                .withPropertyValues("synod.client.fence.initialize=" + mode)
                .withClassLoader(new FilteredClassLoader(hidden))
                .withBean(DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:"))
                .run(context -> assertThat(context).getBeans(TableInitializer.class).hasSize(initializers));
    }

    @ParameterizedTest
    @CsvSource({"embedded, false", "always, true"})
    @ExtendWith(OutputCaptureExtension.class)
    void aDatabaseThatIsDownIsReportedOnlyIfTablesWereAskedFor(String mode, boolean warns, CapturedOutput output) {
        application
                .withPropertyValues("synod.client.fence.initialize=" + mode)
                .withBean(DataSource.class, () -> new DriverManagerDataSource("jdbc:postgresql://localhost:1/none"))
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(output.getAll().contains("Synod's tables are not created")).isEqualTo(warns);
    }

    @Test
    void aDataSourceNeedsNoTenantAtTheStart() {
        var tenants = new DelegatingDataSource(new DriverManagerDataSource()) {
            @Override
            public Connection getConnection() {
                throw new NoSuchElementException("no tenant");
            }
        };

        application.withBean(DataSource.class, () -> tenants).run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void anUnusedLazyBeanMayNeedAnAbsentLibrary() throws ClassNotFoundException {
        var loader = new OverridingClassLoader(new FilteredClassLoader(Absent.class)) {
            @Override
            protected boolean isEligibleForOverriding(String name) {
                return name.startsWith(UnusedFeaturesTest.class.getName()) && !name.equals(Absent.class.getName());
            }
        };
        var lazy = new RootBeanDefinition(loader.loadClass(Exporter.class.getName()));
        lazy.setLazyInit(true);

        application
                .withBean(BeanDefinitionRegistryPostProcessor.class, () -> all -> all.registerBeanDefinition("x", lazy))
                .run(context -> assertThat(context).hasNotFailed());
    }

    interface Absent {}

    static class Exporter {
        public void export(Absent format) {}
    }
}
