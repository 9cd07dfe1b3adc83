package dev.synod.spring.database;

import static dev.synod.spring.database.Databases.number;
import static dev.synod.spring.database.Databases.schemaOf;
import static dev.synod.spring.database.Starts.locks;
import static dev.synod.spring.database.Starts.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodSession;
import dev.synod.client.rest.RestSynodClient;
import dev.synod.spring.database.Branch.Teller;
import dev.synod.spring.fence.Postgres;
import dev.synod.testreport.Await;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** What does an application meet at its start, with its database as it is? */
@ExtendWith(OutputCaptureExtension.class)
@Timeout(120)
class DatabaseStartTest {

    private static final String KUBERNETES = "spring.main.cloud-platform=kubernetes";

    @Test
    void withoutTheRightToCreateItDemandsTheTablesAndThenEachRight() {
        var url = Databases.postgres();
        var user = schemaOf(url);
        var owner = Databases.jdbc(url);
        owner.execute("create role %1$s login; grant usage on schema %1$s to %1$s".formatted(user));
        var limited = url.replace("user=postgres", "user=" + user);

        refusal(limited).contains("cannot create its tables", "permission denied", "dev/synod/flyway");
        locks(url);
        owner.execute("grant select, insert, update on all tables in schema %1$s to %1$s".formatted(user));
        refusal(limited).contains("lacks a right", "Grant it SELECT, INSERT, UPDATE and DELETE on synod_head");
        owner.execute("grant delete on all tables in schema %1$s to %1$s".formatted(user));
        locks(limited);
    }

    @Test
    void withFlywayTheTablesComeFromACallbackAndTheReleaseBeforeStartsAgain(@TempDir Path own) throws IOException {
        var url = Databases.postgres();
        Files.writeString(own.resolve("V1__shop.sql"), "create table account (id int primary key);");
        var flyway = "spring.flyway.enabled=true";
        var before = "spring.flyway.locations=filesystem:" + own;

        refusal(url, flyway, before).contains("lacks Synod's tables", "classpath:dev/synod/flyway/callback/{vendor}");
        locks(url, flyway, before + ",classpath:dev/synod/flyway/callback/{vendor}");
        Branch.start(url, List.of(), flyway, before, "synod.client.enabled=false").close();

        assertThat(Databases.jdbc(url).queryForList("select script from flyway_schema_history", String.class))
                .containsExactly("V1__shop.sql");
    }

    @Test
    @Tag("long")
    void aSettingDecidesWhetherTablesAreCreated() {
        var url = Databases.postgres();
        var never = "synod.client.fence.initialize=never";

        refusal(url, never).contains("lacks Synod's tables", "synod.client.database.initialize=always");
        locks(url, never, "synod.client.database.initialize=always");

        assertThat(Databases.jdbc(url).queryForList(
                        "select tablename from pg_tables where schemaname = current_schema", String.class))
                .contains("synod_log", "synod_outbox")
                .doesNotContain("synod_fence");
    }

    @Test
    void anErrorThatLastsStopsTheStart() {
        var url = Databases.postgres();

        refusal(url.replace("/postgres?", "/nosuch?")).contains("database \"nosuch\" does not exist");
        locks(url);
        Databases.jdbc(url).execute("alter table synod_log rename column digest to checksum");
        refusal(url).contains("column \"digest\" does not exist");
    }

    @Test
    void aReadOnlyDatabaseIsRefused() {
        refusal(Databases.postgres() + "&options=-c%20default_transaction_read_only=on")
                .contains("standby or read-only", "Connect to the primary");
    }

    @Test
    @Tag("long")
    void theTablesAreInTheSchemaOfThePoolOrOfTheSetting() {
        var plain = Postgres.url() + "?user=postgres";
        for (var setting : List.of("spring.datasource.hikari.schema=", "synod.client.schema=")) {
            var url = Databases.postgres();

            locks(plain, setting + schemaOf(url));

            assertThat(number(Databases.jdbc(url), "select max(n) from synod_log")).isPositive();
        }
    }

    @Test
    @Tag("long")
    void aMarkedDataSourceHasTheLogAndThePrimaryOneTheOtherTables() {
        var own = Databases.postgres();
        var log = Databases.postgres();
        Branch.books(own);

        try (var branch = Branch.start(own, List.of(Teller.class, Apart.class), "log=" + log)) {
            assertThat(branch.bean(Teller.class).credit().balance()).isOne();
            assertThat(branch.bean(DataSource.class)).isInstanceOf(HikariDataSource.class);
        }

        assertThat(number(Databases.jdbc(log), "select max(n) from synod_log")).isPositive();
        assertThat(number(Databases.jdbc(own), "select count(*) from synod_fence")).isOne();
    }

    static class Apart {

        @Bean(defaultCandidate = false)
        @SynodDataSource
        DataSource synodDatabase(Environment settings) {
            return new DriverManagerDataSource(settings.getRequiredProperty("log"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2", "hsqldb"})
    void aDatabaseInMemoryIsTreatedAsEmbeddedModeIs(String product, CapturedOutput output) {
        var memory = "jdbc:" + product + ":mem:" + Databases.name();

        locks(memory);

        assertThat(output).containsOnlyOnce("for development and tests").doesNotContain("ERROR");
        refusal(memory, KUBERNETES).contains("in this process's memory on the cloud platform", "instances=one");
        locks(memory, KUBERNETES, "synod.client.instances=one");
    }

    @Test
    void anH2FileIsRefusedInAContainerAsOnACloudPlatform(@TempDir Path directory) {
        var file = Databases.h2(directory);
        var several = "synod.client.instances=several";
        var container = Files.exists(Path.of("/.dockerenv")) ? "docker=here" : "K_REVISION=shop-1";

        refusal(file, several, KUBERNETES).contains("an H2 file on the cloud platform", "all instances share");
        refusal(file, several, container).contains("an H2 file in a container", "synod.client.instances=one");
        locks(file, container, "synod.client.instances=one");
    }

    @Test
    void elsewhereTheLogSaysWhoSharesAnH2File(CapturedOutput output, @TempDir Path directory) {
        locks(
                Databases.h2(directory),
                "synod.client.instances=several",
                "spring.main.cloud-platform=none",
                "logging.level.dev.synod.spring.boot.SynodClientConfiguration=info");

        assertThat(output).contains("only the instances on this machine").doesNotContain("all instances with");
    }

    /** The dependency may have come by accident, while other instances use the cluster. */
    @Test
    @Tag("long")
    void endpointsNeedAModeAlsoIfTheLogIsInUse() {
        var url = Databases.postgres();
        var endpoints = "synod.client.endpoints=127.0.0.1:" + Ports.free();

        refusal(url, endpoints).contains("synod.client.mode=sidecar", "synod.client.mode=database");
        try (var branch =
                Branch.start(url, List.of(), endpoints, "synod.client.mode=sidecar", "synod.client.start=lazy")) {
            assertThat(branch.bean(SynodClient.class)).isInstanceOf(RestSynodClient.class);
        }
        locks(url, endpoints, "synod.client.mode=database");
        refusal(url, endpoints).contains("synod.client.mode=sidecar", "synod.client.mode=database");
    }

    @Test
    @Tag("long")
    void withoutItsDatabaseItStartsAsWithoutAServerAndHealthSaysWhy() {
        var away = "jdbc:postgresql://127.0.0.1:" + Ports.free() + "/shop";

        try (var branch = Branch.start(away, List.of(), "synod.client.start=lazy")) {
            Await.eventually("it knows why", () -> branch.bean(SynodSession.class).lastFailure().contains("refused"));
            assertThat(branch.context().getBean("synodHealthIndicator", HealthIndicator.class).health())
                    .asString()
                    .contains("OUT_OF_SERVICE", "the database fails");
        }
        assertThatThrownBy(() -> Branch.start(
                        away, List.of(), "synod.client.start=required", "synod.client.start-timeout=10ms"))
                .hasStackTraceContaining("synod.client.start=required needs one");
    }

    @Test
    void itEndsWithTheApplicationAndLeavesNoConnection() {
        var url = Databases.postgres();
        var name = schemaOf(url);

        locks(url, "spring.datasource.hikari.data-source-properties.ApplicationName=" + name);

        var open = "select count(*) from pg_stat_activity where application_name = '" + name + "'";
        Await.eventually("all are closed", () -> number(Databases.jdbc(url), open) == 0);
    }
}
