package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.fence.FencedApplicationTest.Scripted;
import dev.synod.spring.fence.FencedStartTest.Ledger;
import dev.synod.spring.internal.jdbc.TableInitializer;
import dev.synod.spring.jdbc.TableSchema;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Which table does a fenced method use if the database has several schemas? */
class TableSchemaTest {

    private static final String OF_HIBERNATE = "spring.jpa.properties.hibernate.default_schema=shop";

    private final String name = "schemas_" + UUID.randomUUID().toString().replace("-", "");
    private final DataSource database =
            new DriverManagerDataSource(Postgres.url().replaceFirst("postgres$", name), "postgres", "postgres");
    private final JdbcTemplate jdbc = new JdbcTemplate(database);

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(FencedApplicationTest.JDBC)
            .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class))
            .withPropertyValues("synod.client.start=lazy", "synod.client.endpoints=http://localhost:1")
            .withBean(DataSource.class, () -> database)
            .withBean(Ledger.class);

    @BeforeEach
    void createDatabase() {
        new JdbcTemplate(Postgres.shared()).execute("create database " + name);
        jdbc.execute("create schema shop");
    }

    @Test
    void theSettingNamesTheSchemaInWhichTheTableIsCreatedAndUsed() {
        writesTo("shop", "synod.client.schema=shop", "synod.client.fence.initialize=always");
    }

    @Test
    void aTableInHibernatesSchemaIsFoundAndNotCreatedAgain() {
        createTableIn("shop");
        writesTo("shop", OF_HIBERNATE, "synod.client.fence.initialize=always");
    }

    /** Running instances check that one. */
    @Test
    void aTableInTheDefaultSchemaComesBeforeOneInHibernates() {
        createTableIn("shop");
        createTableIn("public");
        writesTo("public", OF_HIBERNATE);
    }

    @Test
    void theRefusalNamesTheSchemaThatWasSearchedAndTheSetting() {
        createTableIn("shop");
        application.run(context -> assertThat(context)
                .getFailure()
                .hasMessageContainingAll("no usable table synod_fence in the schema public", "synod.client.schema"));
    }

    private void createTableIn(String schema) {
        new TableInitializer(database, TableSchema.named(schema), DatabaseInitializationMode.ALWAYS, "fence")
                .initializeDatabase();
    }

    private void writesTo(String schema, String... settings) {
        application.withPropertyValues(settings).run(context -> CurrentLease.with(new Scripted("work", 7, true), () -> {
            context.getBean(Ledger.class).write();
            return 0;
        }));
        assertThat(jdbc.queryForList("select token from " + schema + ".synod_fence", Long.class))
                .containsExactly(7L);
    }
}
