package dev.synod.spring.database;

import static dev.synod.spring.database.Databases.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.SynodClient;
import dev.synod.client.SynodSession;
import dev.synod.client.rest.RestSynodClient;
import dev.synod.spring.boot.SynodConnectionDetails;
import dev.synod.testreport.Ports;
import java.net.URI;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import liquibase.integration.spring.SpringLiquibase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

/** Which cluster and which tables does the context of a {@code @SpringBootTest} get? */
@Timeout(120)
class TestedContextTest {

    private static void load(Class<?> test, Consumer<ApplicationContext> checks) {
        var tested = new TestContextManager(test).getTestContext();
        var context = tested.getApplicationContext();
        try {
            checks.accept(context);
        } finally {
            tested.markApplicationContextDirty(null);
        }
    }

    private static long tables(ApplicationContext context, String name) {
        var query = "select count(*) from information_schema.tables where table_name = '" + name + "'";
        return number(context.getBean(JdbcTemplate.class), query);
    }

    @Test
    void byDefaultItHasAClusterOfItsOwnAlsoOnACloudPlatform() {
        load(InCloud.class, context -> {
            assertThat(context.getBean(SynodSession.class).session()).isPresent();
            assertThat(tables(context, "SYNOD_CURSOR")).isOne();
            assertThat(tables(context, "SYNOD_LOG")).isZero();
        });
    }

    @Test
    void aNamedModeWins() {
        load(NamedMode.class, context ->
                assertThat(number(context.getBean(JdbcTemplate.class), "select max(n) from synod_log")).isPositive());
    }

    @ParameterizedTest
    @ValueSource(classes = {Endpoints.class, ServiceConnection.class})
    void aNamedClusterWins(Class<?> test) {
        load(test, context -> assertThat(context.getBean(SynodClient.class)).isInstanceOf(RestSynodClient.class));
    }

    @ParameterizedTest
    @ValueSource(classes = {FlywayWithoutStep.class, NamedModeWithoutStep.class, LiquibaseWithoutStep.class})
    void migrationsWithoutSynodsStepFailIt(Class<?> test) {
        assertThatThrownBy(() -> load(test, context -> {})).rootCause().hasMessageContaining("Synod's tables");
    }

    @ParameterizedTest
    @ValueSource(classes = {FlywayWithStep.class, LiquibaseWithStep.class})
    void migrationsWithTheStepGiveItTheTables(Class<?> test) {
        load(test, context -> assertThat(tables(context, "SYNOD_LOG")).isOne());
    }

    @SpringBootTest(
            classes = Branch.Application.class,
            properties = {"spring.flyway.enabled=false", "spring.liquibase.enabled=false"})
    static class Plain {}

    @TestPropertySource(properties = "spring.main.cloud-platform=kubernetes")
    static class InCloud extends Plain {}

    @TestPropertySource(properties = "synod.client.mode=database")
    static class NamedMode extends InCloud {}

    @TestPropertySource(properties = "synod.client.start=lazy")
    static class Endpoints extends Plain {

        @DynamicPropertySource
        static void name(DynamicPropertyRegistry settings) {
            var endpoint = "127.0.0.1:" + Ports.free();
            settings.add("synod.client.endpoints", () -> endpoint);
        }
    }

    @TestPropertySource(properties = "synod.client.start=lazy")
    @Import(ServiceConnection.Container.class)
    static class ServiceConnection extends Plain {

        static class Container {

            @Bean
            SynodConnectionDetails coordinator() {
                var endpoints = List.of(URI.create("http://127.0.0.1:" + Ports.free()));
                return () -> endpoints;
            }
        }
    }

    @TestPropertySource(properties = "spring.flyway.enabled=true")
    static class FlywayWithoutStep extends Plain {}

    @TestPropertySource(properties = "synod.client.mode=database")
    static class NamedModeWithoutStep extends FlywayWithoutStep {}

    @TestPropertySource(properties = "spring.flyway.locations=classpath:dev/synod/flyway/callback/{vendor}")
    static class FlywayWithStep extends FlywayWithoutStep {}

    @TestPropertySource(properties = "changelog=classpath:pets.sql")
    @Import(LiquibaseWithoutStep.Migrations.class)
    static class LiquibaseWithoutStep extends Plain {

        static class Migrations {

            @Bean
            SpringLiquibase liquibase(DataSource database, Environment settings) {
                var liquibase = new SpringLiquibase();
                liquibase.setDataSource(database);
                liquibase.setChangeLog(settings.getRequiredProperty("changelog"));
                liquibase.setAnalyticsEnabled(false);
                return liquibase;
            }
        }
    }

    @TestPropertySource(properties = "changelog=classpath:dev/synod/liquibase/changelog.xml")
    static class LiquibaseWithStep extends LiquibaseWithoutStep {}
}
