package dev.synod.spring.fence;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.LockOptions;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.boot.SynodWebAutoConfiguration;
import dev.synod.spring.fence.FencedApplicationTest.Scripted;
import io.r2dbc.spi.ConnectionFactory;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** Is a fenced method that could not be fenced found at the start, and not at its first call? */
class FencedStartTest {

    private final DataSource shop = database();
    private final DataSource archive = database();

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(FencedApplicationTest.JDBC)
            .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class))
            .withPropertyValues("synod.client.start=lazy", "synod.client.endpoints=http://localhost:1");

    private final ApplicationContextRunner twoDatabases = application
            .withBean("shop", DataSource.class, () -> shop)
            .withBean("archive", DataSource.class, () -> archive)
            .withBean("shopTransactions", JdbcTransactionManager.class, () -> new JdbcTransactionManager(shop))
            .withBean("archiveTransactions", JdbcTransactionManager.class, () -> new JdbcTransactionManager(archive))
            .withBean(Archive.class);

    private static DataSource database() {
        return DataSourceBuilder.create()
                .url("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1")
                .build();
    }

    @Test
    void withTwoDatabasesItSaysWhichGuardIsMissing() {
        refused(twoDatabases, "no FenceGuard is in the database of its transactions", "new FenceGuard(dataSource)");
    }

    @Test
    void aGuardInTheOtherDatabaseIsRefused() {
        refused(
                twoDatabases.withBean(FenceGuard.class, () -> new FenceGuard(shop)),
                "no FenceGuard is in the database of its transactions",
                "[shop, archive]");
    }

    @Test
    void withoutItsTableItIsRefused() {
        refused(
                twoDatabases.withBean(FenceGuard.class, () -> new FenceGuard(archive)),
                "no usable table synod_fence",
                "synod.client.fence.initialize=always");
        refused(
                application.withBean(Ledger.class).withPropertyValues(
                        "synod.client.fence.initialize=never", "spring.datasource.generate-unique-name=true"),
                "no usable table synod_fence",
                "synod.client.fence.initialize=always");
    }

    @Test
    void aFencedJobAlsoNeedsTheTableOfFirings() {
        createTable(archive);
        var withOldTable = twoDatabases.withBean(FenceGuard.class, () -> new FenceGuard(archive));

        refused(withOldTable.withBean(FencedJob.class), "no usable table synod_firing", "initialize=always");
    }

    static class FencedJob {

        @Scheduled(cron = Scheduled.CRON_DISABLED)
        @OncePerCluster("settlement")
        @Transactional("archiveTransactions")
        @Fenced
        public void settle() {}
    }

    /** The newest of several holders would fence the others. */
    @Test
    void underASharedLockItIsRefused() {
        refused(
                application.withBean(Reader.class)
                        .withPropertyValues("spring.datasource.generate-unique-name=true"),
                "is @Fenced, but its lock has mode = SHARED",
                "Use an exclusive lock");
    }

    @ParameterizedTest
    @ValueSource(classes = {Leading.class, Nightly.class, Borrowing.class})
    void theRowOfALockIsRefusedToAnElectionOrAJob(Class<?> other) {
        refused(withLock().withBean(other), "uses the guard row 'books'", "@Fenced(\"books-2\")");
    }

    @Test
    void theyMayHaveOneNameIfTheirRowsDiffer() {
        withLock().withBean(Apart.class).run(context -> assertThat(context).hasNotFailed());
        withLock().withBean(Leading.class)
                .withPropertyValues("synod.client.namespace=shop")
                .run(context -> assertThat(context).hasNotFailed());
    }

    private ApplicationContextRunner withLock() {
        return application.withBean(Locking.class).withPropertyValues("spring.datasource.generate-unique-name=true");
    }

    @Test
    void aBeanThatUsesR2dbcIsRefused() {
        refused(withLock().withBean(Mixed.class), "uses R2DBC, in the field reactive", "JDBC or JPA alone");
    }

    @Test
    void eachMethodIsFencedInItsOwnDatabase() {
        for (var database : new DataSource[] {shop, archive}) {
            createTable(database);
        }
        twoDatabases
                .withBean("shopGuard", FenceGuard.class, () -> new FenceGuard(shop))
                .withBean("archiveGuard", FenceGuard.class, () -> new FenceGuard(archive))
                .withBean(Shop.class)
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    CurrentLease.with(new Scripted("work", 7, true), () -> {
                        context.getBean(Archive.class).write();
                        context.getBean(Shop.class).write();
                        return 0;
                    });
                    for (var database : new DataSource[] {shop, archive}) {
                        assertThat(new JdbcTemplate(database)
                                        .queryForList("select token from synod_fence", Long.class))
                                .containsExactly(7L);
                    }
                });
    }

    @Test
    void aFilterWithoutItsGuardIsRefused() {
        new WebApplicationContextRunner()
                .withConfiguration(FencedApplicationTest.JDBC)
                .withBean("shop", DataSource.class, () -> shop)
                .withBean("archive", DataSource.class, () -> archive)
                .withPropertyValues("synod.client.fence.filter=true")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("synod.client.fence.filter is true, but there is no single FenceGuard"));
    }

    @Test
    void aFilterThatWouldCheckNothingIsRefused() {
        var web = AutoConfigurations.of(SynodWebAutoConfiguration.class);
        var setting = "synod.client.fence.filter=true";
        var servlets = new WebApplicationContextRunner().withConfiguration(web).withPropertyValues(setting);
        var webFlux = new ReactiveWebApplicationContextRunner().withConfiguration(web).withPropertyValues(setting);

        servlets.run(context -> assertThat(context).getFailure().hasMessageContaining("needs servlets and JDBC"));
        webFlux.withConfiguration(FencedApplicationTest.JDBC)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("needs servlets and JDBC"));
        servlets.withConfiguration(FencedApplicationTest.JDBC)
                .run(context -> assertThat(context).hasSingleBean(FenceFilter.class));
    }

    /** It may be there again before the first call. */
    @Test
    void aDatabaseThatDoesNotAnswerStopsNoStart() {
        var away = new AbstractDataSource() {
            @Override
            public java.sql.Connection getConnection() throws SQLException {
                throw new SQLException("away");
            }

            @Override
            public java.sql.Connection getConnection(String user, String password) throws SQLException {
                return getConnection();
            }
        };
        application
                .withBean(DataSource.class, () -> away)
                .withBean(Ledger.class)
                .withPropertyValues("synod.client.fence.initialize=never")
                .run(context -> assertThat(context).hasNotFailed());
    }

    @ParameterizedTest
    @ValueSource(strings = {"never", "embedded", "always"})
    void withADatabaseForEachTenantAndNoDefaultItStartsAndFences(String initialize) {
        createTable(shop);
        var tenant = new ThreadLocal<String>();
        var routing = new AbstractRoutingDataSource() {
            @Override
            protected @Nullable Object determineCurrentLookupKey() {
                return tenant.get();
            }
        };
        routing.setTargetDataSources(Map.of("north", shop));
        application
                .withBean(DataSource.class, () -> routing)
                .withBean(Ledger.class)
                .withBean(Nightly.class)
                .withPropertyValues(
                        "synod.client.fence.initialize=" + initialize,
                        "spring.jpa.properties.hibernate.default_schema=books")
                .run(context -> {
                    tenant.set("north");
                    CurrentLease.with(new Scripted("work", 7, true), () -> {
                        context.getBean(Ledger.class).write();
                        return 0;
                    });

                    assertThat(new JdbcTemplate(shop).queryForList("select token from synod_fence", Long.class))
                            .containsExactly(7L);
                });
    }

    private static void createTable(DataSource database) {
        new JdbcTemplate(database)
                .execute("create table synod_fence (name varchar(200) not null primary key, token bigint not null,"
                        + " raised_at timestamp with time zone default current_timestamp not null)");
    }

    private static void refused(ApplicationContextRunner runner, String problem, String remedy) {
        runner.run(context -> assertThat(requireNonNull(context.getStartupFailure()))
                .isInstanceOf(MisusedAnnotationException.class)
                .hasMessageContaining(problem)
                .hasMessageContaining(remedy));
    }

    static class Locking {
        @Fenced
        @DistributedLock(name = "books")
        public void write() {}

        @Fenced
        @LeaderOnly("books")
        @DistributedLock("books")
        public void writeAsLeader() {}
    }

    static class Leading {
        @Fenced
        @LeaderOnly("${election:books}")
        public void write() {}
    }

    static class Nightly {
        @Fenced
        @OncePerCluster("books")
        @Scheduled(cron = "0 0 0 * * *")
        public void write() {}
    }

    static class Borrowing {
        @Fenced("books")
        @LeaderOnly("reports")
        public void write() {}
    }

    static class Apart {
        @Fenced("books-2")
        @LeaderOnly("books")
        public void write() {}
    }

    static class Mixed {
        @Nullable ConnectionFactory reactive;

        @Fenced
        public void write() {}
    }

    static class Reader {
        @Fenced
        @Transactional
        @DistributedLock(name = "books", mode = LockOptions.Mode.SHARED)
        public void read() {}
    }

    static class Archive {
        @Fenced
        @Transactional("archiveTransactions")
        public void write() {}
    }

    static class Shop {
        @Fenced
        @Transactional("shopTransactions")
        public void write() {}
    }

    static class Ledger {
        @Fenced
        @Transactional
        public void write() {}
    }
}
