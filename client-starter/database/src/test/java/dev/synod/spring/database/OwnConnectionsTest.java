package dev.synod.spring.database;

import static dev.synod.spring.database.Databases.number;
import static dev.synod.spring.database.Databases.schemaOf;
import static dev.synod.spring.database.Starts.ALONE;
import static dev.synod.spring.database.Starts.locks;
import static dev.synod.spring.database.Starts.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariCredentialsProvider;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import dev.synod.client.SynodSession;
import dev.synod.sharedlog.jdbc.LogDatabase.Connector;
import dev.synod.spring.fence.Postgres;
import dev.synod.testreport.PgBouncer;
import dev.synod.testreport.Ports;
import java.net.URI;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Does Synod connect as the application does, or else stop the start with a remedy that works? */
@Timeout(120)
class OwnConnectionsTest {

    private static final String TOMCAT = "spring.datasource.type=org.apache.tomcat.jdbc.pool.DataSource";
    private static final String DBCP2 = "spring.datasource.type=org.apache.commons.dbcp2.BasicDataSource";
    private static final String SHOP = "spring.datasource.username=shop";

    private static final AtomicReference<String> PASSWORD = new AtomicReference<>("");

    /** Of the databases of the tests, only H2 asks for a password. */
    private static String withPassword(Path directory) {
        var url = "jdbc:h2:file:" + directory.resolve("shop");
        PASSWORD.set("first");
        new JdbcTemplate(new DriverManagerDataSource(url, "shop", "first")).execute("select 1");
        return url;
    }

    /** Hikari as the setting {@code way} says. */
    static class Pool {

        @Bean
        HikariDataSource pool(Environment settings) {
            var url = settings.getRequiredProperty("spring.datasource.url");
            var way = settings.getRequiredProperty("way");
            var pool = way.equals("subclass") ? new AskingPool() : new HikariDataSource();
            pool.setUsername("shop");
            pool.setPassword(way.equals("setter") || way.equals("className") ? PASSWORD.get() : "none");
            if (way.equals("className")) {
                pool.setDataSourceClassName("org.h2.jdbcx.JdbcDataSource");
                pool.addDataSourceProperty("url", url);
            } else {
                pool.setJdbcUrl(url);
            }
            if (way.equals("provider")) {
                HikariCredentialsProvider provider = () -> Credentials.of("shop", PASSWORD.get());
                pool.setCredentialsProvider(provider);
            }
            return pool;
        }
    }

    static class AskingPool extends HikariDataSource {

        @Override
        public Credentials getCredentials() {
            return Credentials.of("shop", PASSWORD.get());
        }
    }

    static class Marked {

        @Bean(defaultCandidate = false)
        @SynodDataSource
        DataSource synodDatabase(@Value("${locks.url}") String url, @Value("${locks.password}") String password) {
            return new DriverManagerDataSource(url, "shop", password);
        }
    }

    /** It has a setting that only its own connections get. */
    static class MarkedPool {

        @Bean(defaultCandidate = false)
        @SynodDataSource
        DataSource synodDatabase(Environment settings) {
            var pool = new org.apache.tomcat.jdbc.pool.DataSource();
            pool.setDriverClassName("org.postgresql.Driver");
            pool.setUrl(Postgres.url() + "?user=postgres");
            pool.setInitSQL("set search_path = " + settings.getRequiredProperty("schema"));
            return pool;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"provider", "subclass", "setter", "className"})
    void besideHikariThePasswordMayChangeWhileTheApplicationRuns(String way, @TempDir Path directory) {
        try (var branch = Branch.start(withPassword(directory), List.of(Pool.class), "way=" + way, ALONE)) {
            locks(branch);
            var pool = branch.bean(HikariDataSource.class);
            var jdbc = branch.bean(JdbcTemplate.class);

            jdbc.execute("alter user shop set password 'second'");
            PASSWORD.set("second");
            if (way.equals("setter") || way.equals("className")) {
                pool.getHikariConfigMXBean().setPassword("second");
            }
            jdbc.execute("select abort_session(session_id) from information_schema.sessions"
                    + " where session_id <> session_id()");
            pool.getHikariPoolMXBean().softEvictConnections();

            locks(branch);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {TOMCAT, DBCP2})
    void aPoolThatKeepsItsPasswordToItselfIsRefusedAndEachRemedyWorks(String type, @TempDir Path directory) {
        var url = withPassword(directory);
        var password = "spring.datasource.password=first";

        refusal(url, type, SHOP, password, ALONE).contains("synod.client.database.url", "@SynodDataSource");

        locks(url, type, SHOP, password, ALONE, "synod.client.database.password=${spring.datasource.password}");
        try (var branch = Branch.start(
                url, List.of(Marked.class), type, SHOP, password, ALONE, "locks.url=" + url, "locks.password=first")) {
            locks(branch);
        }
    }

    @Test
    void aSchemaThatOnlyThePoolKnowsIsRefusedBeforeATableIsCreated() {
        var ofPool = Databases.postgres();
        var other = Databases.postgres();
        var schema = "spring.datasource.tomcat.init-s-q-l=set search_path = " + schemaOf(ofPool);

        refusal(other, TOMCAT, schema)
                .contains("the schema " + schemaOf(ofPool) + " as postgres, but", "the schema " + schemaOf(other));
        locks(other, TOMCAT, schema, "synod.client.database.url=" + ofPool);

        assertThat(number(Databases.jdbc(ofPool), "select max(n) from synod_log")).isPositive();
        assertThat(number(Databases.jdbc(other), "select count(*) from pg_tables where schemaname = current_schema"))
                .isZero();
    }

    @Test
    void anotherUserIsRefusedUnlessASettingNamesIt() {
        var user = schemaOf(Databases.postgres());
        var url = Postgres.url() + "?currentSchema=" + user;
        var owner = "spring.datasource.username=postgres";
        new JdbcTemplate(Postgres.shared()).execute("create role " + user + " login superuser");

        refusal(url, owner, TOMCAT, "spring.datasource.tomcat.init-s-q-l=set role " + user).contains(" as " + user);

        try (var branch = Branch.start(url, List.of(), owner, "synod.client.database.username=" + user)) {
            locks(branch);
            var open = "select count(*) from pg_stat_activity where usename = '" + user + "'";
            assertThat(number(branch.bean(JdbcTemplate.class), open)).isPositive();
        }
    }

    @Test
    void aPoolThatAnswersOnlyAfterTheStartIsComparedThen() throws SQLException {
        var ofPool = Databases.postgres();
        var other = Databases.postgres();
        var pool = new PGSimpleDataSource();
        pool.setUrl(ofPool.replace("/postgres?", "/nosuch?"));
        var elsewhere = new PoolComparison(pool, () -> DriverManager.getConnection(other), false, false).checked();
        var same = new PoolComparison(pool, () -> DriverManager.getConnection(ofPool), false, false).checked();

        pool.setUrl(ofPool);

        same.open().close();
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(elsewhere::open).hasMessageContainingAll(schemaOf(other), "@SynodDataSource");
        }
    }

    @Test
    void anOutageThatBeginsDuringTheComparisonIsNoRefusal() {
        var pool = new PGSimpleDataSource();
        pool.setUrl(Databases.postgres());
        var away = "jdbc:postgresql://127.0.0.1:" + Ports.free() + "/shop";
        Connector own = () -> {
            pool.setUrl(away);
            return DriverManager.getConnection(away);
        };

        var connector = new PoolComparison(pool, own, false, false).checked();

        assertThatThrownBy(connector::open).isInstanceOf(SQLException.class).hasMessageContaining("refused");
    }

    @Test
    void aMarkedDataSourceIsUsedAsItIs() {
        var url = Databases.postgres();
        var log = Databases.postgres();
        var schema = "schema=" + schemaOf(log);

        Branch.start(url, List.of(MarkedPool.class), schema).close();

        assertThat(number(Databases.jdbc(log), "select max(n) from synod_log")).isPositive();
        refusal(url, List.of(MarkedPool.class), schema, "synod.client.database.url=" + url).contains("Remove");
    }

    @Test
    void withItsOwnAddressTheLogWorksWhileThePoolerIsExhausted(@TempDir Path directory) throws Exception {
        var database = Databases.name();
        new JdbcTemplate(Postgres.shared()).execute("create database " + database);
        var server = URI.create(Postgres.url().substring("jdbc:".length()));
        var direct = "synod.client.database.url=" + Postgres.url().replaceFirst("postgres$", database);
        try (var pooler = new PgBouncer(directory, server.getHost(), server.getPort(), database);
                var branch = Branch.start(
                        pooler.url() + "?prepareThreshold=0", List.of(), "spring.datasource.username=postgres", direct);
                var one = branch.bean(DataSource.class).getConnection();
                var other = branch.bean(DataSource.class).getConnection()) {
            for (var connection : List.of(one, other)) {
                connection.setAutoCommit(false);
                connection.setSavepoint();
            }

            locks(branch);

            assertThat(branch.bean(SynodSession.class).state()).isEqualTo(SynodSession.State.SAFE);
        }
    }
}
