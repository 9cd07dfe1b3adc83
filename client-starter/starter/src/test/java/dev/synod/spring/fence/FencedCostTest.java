package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spring.Fenced;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.fence.FencedApplicationTest.Scripted;
import dev.synod.spring.internal.jdbc.Schemas;
import dev.synod.spring.internal.jdbc.TableInitializer;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.SocketFactory;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

/** What does {@link Fenced} cost in PostgreSQL, and does the short way still reject each stale write? */
class FencedCostTest {

    private static final String READ_COMMITTED = "TRANSACTION_READ_COMMITTED";
    private static final String REPEATABLE_READ = "TRANSACTION_REPEATABLE_READ";
    private static final String SERIALIZABLE = "TRANSACTION_SERIALIZABLE";

    /** The cost depends on the other tables in the database, so this class has its own. */
    private static final String DATABASE = newDatabase();

    private final String schema = "cost_" + UUID.randomUUID().toString().replace("-", "");
    private final String tenant = schema + "_tenant";
    private final String url = urlOf(DATABASE);

    /** Another process. */
    private final JdbcTemplate other = new JdbcTemplate(new DriverManagerDataSource(url));

    private final ApplicationContextRunner postgres = new ApplicationContextRunner()
            .withPropertyValues(
                    "spring.datasource.url=" + url + "&socketFactory=" + CountingSockets.class.getName(),
                    "spring.datasource.hikari.maximum-pool-size=1",
                    "spring.datasource.hikari.data-source-properties.options=-c synchronous_commit=on")
            .withConfiguration(FencedApplicationTest.JDBC)
            .withBean(Till.class);

    /** A deferred trigger runs in the commit, so it sees the setting that decides whether the commit waits. */
    @BeforeEach
    void createTables() {
        other.execute("create schema " + schema);
        new TableInitializer(new DriverManagerDataSource(url), DatabaseInitializationMode.ALWAYS, "fence")
                .initializeDatabase();
        other.execute("""
                create table till as select 0 as amount;
                create table commits (id serial, written text, sync text);
                create function note() returns trigger language plpgsql as $$ begin
                    insert into commits (written, sync) values (tg_table_name, current_setting('synchronous_commit'));
                    return null;
                end $$;
                create constraint trigger noted after insert or update on synod_fence
                    initially deferred for each row execute function note();
                create constraint trigger noted after update on till
                    initially deferred for each row execute function note()""");
    }

    @AfterEach
    void dropTables() {
        other.execute("drop schema if exists " + schema + ", " + tenant + " cascade");
    }

    @ParameterizedTest
    @ValueSource(strings = {READ_COMMITTED, REPEATABLE_READ, SERIALIZABLE})
    void aWritingMethodMakesTwoMoreRoundTripsAndOneSynchronousCommit(String isolation) {
        with(isolation).run(this::assertCost);
    }

    @Test
    void soItDoesInATransactionOfJpaOnAPoolWithoutAutoCommit() {
        postgres.withPropertyValues("spring.datasource.hikari.auto-commit=false")
                .withConfiguration(AutoConfigurations.of(HibernateJpaAutoConfiguration.class))
                .withUserConfiguration(FencedApplicationTest.WithHibernate.class)
                .run(this::assertCost);
    }

    @Test
    void aSecondGuardTableCostsOneMoreRoundTripUnlessTheSchemaIsNamed() {
        createTenant();

        postgres.run(application -> assertThat(addedRoundTrips(used(application))).isEqualTo(3));
        postgres.withPropertyValues(Schemas.SETTING + "=" + schema)
                .run(application -> assertThat(addedRoundTrips(application.getBean(Till.class))).isEqualTo(2));
    }

    private static int addedRoundTrips(Till till) {
        under("till", 2, () -> till.add(() -> {}));
        return roundTrips(() -> under("till", 2, () -> till.add(() -> {}))) - roundTrips(() -> till.unfenced(() -> {}));
    }

    private void assertCost(ApplicationContext application) {
        var till = used(application);
        int plain = roundTrips(() -> till.unfenced(() -> {}));
        other.execute("truncate commits");

        int withNewToken = roundTrips(() -> under("till", 2, () -> till.add(() -> {})));
        int withSameToken = roundTrips(() -> under("till", 2, () -> till.add(() -> {})));
        int withNewName = roundTrips(() -> under("new", 3, () -> till.add(() -> {})));

        assertThat(plain).isEqualTo(3);
        assertThat(List.of(withNewToken, withSameToken, withNewName)).containsOnly(plain + 2);
        assertThat(commits()).containsExactly("synod_fence off", "till on", "till on", "synod_fence off", "till on");
    }

    @Test
    void theTokenOfAReadOnlyMethodAndOneThatIsRaisedByHandAreSynced() {
        postgres.run(application -> {
            under("till", 1, application.getBean(Till.class)::look);
            application.getBean(FenceGuard.class).raise("till", 2);

            assertThat(commits()).containsExactly("synod_fence on", "synod_fence on");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {READ_COMMITTED, REPEATABLE_READ, SERIALIZABLE})
    void theRaiseIsVisibleAndUnlockedWhileTheMethodWorksAndANewerHolderRejectsIt(String isolation) {
        with(isolation).run(application -> {
            var till = used(application);

            assertThatThrownBy(() -> under("till", 2, () -> till.add(() -> {
                        assertThat(other.queryForObject("select token from synod_fence for update nowait", Long.class))
                                .isEqualTo(2);
                        raiseElsewhere(3);
                    })))
                    .isInstanceOf(isolation.equals(SERIALIZABLE)
                            ? ConcurrencyFailureException.class
                            : StaleFencingTokenException.class);

            assertThat(amount()).isEqualTo(1);
            assertThatThrownBy(() -> under("till", 2, () -> till.add(() -> {})))
                    .isInstanceOf(StaleFencingTokenException.class);
        });
    }

    @Test
    void aMethodWithAnIsolationOfItsOwnLearnsThatItsTokenIsStale() {
        postgres.run(application -> {
            var till = used(application);

            assertThatThrownBy(() -> under("till", 2, () -> till.addInSnapshot(() -> raiseElsewhere(3))))
                    .isInstanceOf(StaleFencingTokenException.class);
        });
    }

    /** The mutants PassALostRaise and PassARepeatedRaise. The update of the row does what a crash would. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMethodWhoseRaiseIsLostDoesNotOverwriteWhatAnOlderHolderCommits(boolean isRaisedAgain) {
        postgres.run(application -> {
            var till = used(application);
            beforeNextTransaction(application, () -> other.update("update synod_fence set token = 1"));

            assertThatThrownBy(() -> under("till", 2, () -> till.add(() -> {
                        other.update("update till set amount = 100");
                        if (isRaisedAgain) {
                            raiseElsewhere(2);
                        }
                    })))
                    .isInstanceOf(CannotAcquireLockException.class)
                    .hasMessageContaining("has lost the token 2");
            under("till", 2, () -> till.add(() -> {}));

            assertThat(amount()).isEqualTo(101);
            assertThat(addedRoundTrips(till)).isEqualTo(2);
        });
    }

    /** Holders that join a transaction, and those of 0.1.0, check only the row that their transaction sees. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionInTheSchemaOfATenantLocksOutOlderHoldersThereBeforeItReads(boolean isFirstCall) {
        createTenant();
        postgres.run(application -> {
            var till = isFirstCall ? application.getBean(Till.class) : used(application);
            application.getBean(ConfigurableTransactionManager.class).addListener(new TransactionExecutionListener() {
                @Override
                public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
                    enterTenant(application);
                }
            });

            under("till", 2, () -> till.add(() -> assertThatThrownBy(() ->
                            other.execute("select token from " + tenant + ".synod_fence for share nowait"))
                    .hasStackTraceContaining("could not obtain lock")));

            assertThat(amount()).isEqualTo(isFirstCall ? 1 : 2);
            assertThat(tokenOfTenant()).isEqualTo(2);
        });
    }

    @Test
    void aMethodThatEntersTheSchemaOfATenantIsCheckedThere() {
        createTenant();
        postgres.run(application -> {
            var till = used(application);

            under("till", 2, () -> till.add(() -> enterTenant(application)));
            assertThat(tokenOfTenant()).isEqualTo(2);

            other.update("update " + tenant + ".synod_fence set token = 3");
            assertThatThrownBy(() -> under("till", 2, () -> till.add(() -> enterTenant(application))))
                    .isInstanceOf(StaleFencingTokenException.class);
            assertThat(amount()).isEqualTo(2);
        });
    }

    @Test
    void aTransactionInTheDatabaseOfATenantStoresItsTokenThere() {
        var ofTenant = new DriverManagerDataSource(urlOf(newDatabase()));
        var there = new JdbcTemplate(ofTenant);
        there.execute("create schema " + schema + "; create table till as select 0 as amount");
        new TableInitializer(ofTenant, DatabaseInitializationMode.ALWAYS, "fence").initializeDatabase();
        var current = new AtomicReference<>(new DriverManagerDataSource(url));
        var routing = new DelegatingDataSource(current.get()) {
            @Override
            public DataSource getTargetDataSource() {
                return current.get();
            }
        };
        postgres.withBean(DataSource.class, () -> routing).run(application -> {
            var till = used(application);
            beforeNextTransaction(application, () -> current.set(ofTenant));

            under("till", 2, () -> till.add(() -> {}));

            assertThat(there.queryForObject("select amount from till", Long.class)).isEqualTo(1);
            assertThat(there.queryForObject("select token from synod_fence", Long.class)).isEqualTo(2);
        });
    }

    private static String newDatabase() {
        var name = "cost_" + UUID.randomUUID().toString().replace("-", "");
        new JdbcTemplate(new DriverManagerDataSource(Postgres.url() + "?user=postgres"))
                .execute("create database " + name);
        return name;
    }

    private String urlOf(String database) {
        return Postgres.url().replaceFirst("[^/]*$", database) + "?user=postgres&currentSchema=" + schema;
    }

    private void createTenant() {
        other.execute("create schema " + tenant);
        other.execute("create table " + tenant + ".synod_fence (like synod_fence including all)");
        other.execute("insert into " + tenant + ".synod_fence (name, token, raised_at) values ('till', 1, now())");
    }

    private void enterTenant(ApplicationContext application) {
        application.getBean(JdbcTemplate.class).execute("set local search_path = " + tenant + ", " + schema);
    }

    private @Nullable Long tokenOfTenant() {
        return other.queryForObject("select token from " + tenant + ".synod_fence", Long.class);
    }

    private ApplicationContextRunner with(String isolation) {
        return postgres.withPropertyValues("spring.datasource.hikari.transaction-isolation=" + isolation);
    }

    /** Makes a first call, in which the driver may ask for the name of its database. */
    private static Till used(ApplicationContext application) {
        var till = application.getBean(Till.class);
        under("till", 1, () -> till.add(() -> {}));
        return till;
    }

    private static void beforeNextTransaction(ApplicationContext application, Runnable work) {
        var pending = new AtomicReference<>(work);
        application.getBean(ConfigurableTransactionManager.class).addListener(new TransactionExecutionListener() {
            @Override
            public void beforeBegin(TransactionExecution transaction) {
                pending.getAndSet(() -> {}).run();
            }
        });
    }

    private void raiseElsewhere(long token) {
        other.update("update synod_fence set token = ?, raised_at = current_timestamp", token);
    }

    private @Nullable Long amount() {
        return other.queryForObject("select amount from till", Long.class);
    }

    private List<@Nullable String> commits() {
        return other.queryForList("select written || ' ' || sync from commits order by id", String.class);
    }

    private static void under(String name, long token, Runnable work) {
        CurrentLease.with(new Scripted(name, token, true), () -> {
            work.run();
            return 0;
        });
    }

    private static int roundTrips(Runnable work) {
        int before = CountingSockets.ROUND_TRIPS.get();
        work.run();
        return CountingSockets.ROUND_TRIPS.get() - before;
    }

    /** Reads an amount, and writes it back. */
    static class Till {

        private final JdbcTemplate jdbc;

        Till(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @Transactional
        public void unfenced(Runnable between) {
            long amount = Objects.requireNonNull(jdbc.queryForObject("select amount from till", Long.class));
            between.run();
            jdbc.update("update till set amount = ?", amount + 1);
        }

        @Fenced
        @Transactional
        public void add(Runnable between) {
            unfenced(between);
        }

        @Fenced
        @Transactional(isolation = Isolation.REPEATABLE_READ)
        public void addInSnapshot(Runnable between) {
            unfenced(between);
        }

        @Fenced
        @Transactional(readOnly = true)
        public void look() {}
    }

    /** Counts how often the driver waits for an answer after it has written. The driver creates it by its name. */
    public static final class CountingSockets extends SocketFactory {

        static final AtomicInteger ROUND_TRIPS = new AtomicInteger();

        @Override
        public Socket createSocket() {
            return new Socket() {
                private boolean hasAsked;

                @Override
                public OutputStream getOutputStream() throws IOException {
                    return new FilterOutputStream(super.getOutputStream()) {
                        @Override
                        public void write(byte[] bytes, int from, int length) throws IOException {
                            // Not the pool's test of a connection, which it makes if the machine was slow.
                            hasAsked |= StackWalker.getInstance()
                                    .walk(frames -> frames.noneMatch(frame -> frame.getMethodName().equals("isValid")));
                            out.write(bytes, from, length);
                        }
                    };
                }

                @Override
                public InputStream getInputStream() throws IOException {
                    return new FilterInputStream(super.getInputStream()) {
                        @Override
                        public int read(byte[] bytes, int from, int length) throws IOException {
                            ROUND_TRIPS.addAndGet(hasAsked ? 1 : 0);
                            hasAsked = false;
                            return in.read(bytes, from, length);
                        }
                    };
                }
            };
        }

        @Override
        public Socket createSocket(String host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
            throw new UnsupportedOperationException();
        }
    }
}
