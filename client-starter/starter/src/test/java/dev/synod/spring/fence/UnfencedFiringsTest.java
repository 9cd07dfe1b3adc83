package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.synod.client.LeaseLostException;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.CurrentLease;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Does a transactional job without a fence commit once if its attempts overlap, and run without the table? */
@Timeout(60)
class UnfencedFiringsTest {

    private final String job = "settle-" + UUID.randomUUID();
    private final List<String> worked = new CopyOnWriteArrayList<>();

    private static ApplicationContextRunner on(DataSource database) {
        return new ApplicationContextRunner()
                .withConfiguration(FencedApplicationTest.JDBC)
                .withPropertyValues("synod.client.fence.initialize=always")
                .withBean(DataSource.class, () -> database)
                .withBean(Settlement.class);
    }

    @Test
    void inPostgresqlARepetitionWaitsForTheEarlierAttempt() {
        overlap(Postgres.shared(), "select count(*) from pg_locks where not granted");
    }

    @Test
    @ExtendWith(MariaDb.class)
    void inMariaDbARepetitionWaitsForTheEarlierAttempt() {
        overlap(MariaDb.shared(), "select count(*) from information_schema.processlist where info like 'insert%'");
    }

    private void overlap(DataSource database, String waiting) {
        on(database).run(application -> {
            var second = new CompletableFuture<Boolean>();

            attempt(application, new Attempt(job, 1, true), () -> {
                worked.add("first");
                var unused = second.completeAsync(
                        () -> attempt(application, new Attempt(job, 2, true), () -> worked.add("second")),
                        task -> new Thread(task).start());
                await().until(() -> !new JdbcTemplate(database).queryForList(waiting, Long.class).contains(0L));
            });

            assertThat(second).succeedsWithin(Duration.ofSeconds(30));
            assertThat(worked).containsExactly("first");
        });
    }

    /** MariaDB commits before it truncates a table. */
    @Test
    @ExtendWith(MariaDb.class)
    void aRowThatWasCommittedBeforeTheEndDoesNotCountAsTheWork() {
        on(MariaDb.shared()).run(application -> {
            var jdbc = application.getBean(JdbcTemplate.class);
            jdbc.execute("create table if not exists staging (id int)");
            Runnable failing = () -> {
                jdbc.execute("truncate table staging");
                throw new IllegalStateException("no file");
            };

            assertThatThrownBy(() -> attempt(application, new Attempt(job, 1, true), failing)).hasMessage("no file");
            attempt(application, new Attempt(job, 2, true), () -> worked.add("second"));
            attempt(application, new Attempt(job, 3, true), () -> worked.add("third"));

            assertThat(worked).containsExactly("second");
        });
    }

    @Test
    void anAttemptThatWakesAfterTheRowIsDeletedDoesNotWork() {
        on(Postgres.shared()).run(application -> {
            var second = new Attempt(job, 2, true);
            attempt(application, second, () -> worked.add("second"));
            second.succeeded();

            assertThatThrownBy(() -> attempt(application, new Attempt(job, 1, false), () -> worked.add("first")))
                    .isInstanceOf(LeaseLostException.class);
            assertThat(worked).containsExactly("second");
        });
    }

    @Test
    void withoutTheTableEachAttemptWorksInASoundTransaction() {
        on(Postgres.shared())
                .withPropertyValues("synod.client.fence.initialize=never", "synod.client.schema=information_schema")
                .run(application -> {
                    var jdbc = application.getBean(JdbcTemplate.class);
                    Runnable work = () -> worked.addAll(jdbc.queryForList("select 'done'", String.class));

                    attempt(application, new Attempt(job, 1, true), work);
                    attempt(application, new Attempt(job, 2, true), work);

                    assertThat(worked).containsExactly("done", "done");
                });
    }

    @Test
    void aJobMayStillChooseItsTenantInsideItsTransaction() {
        var tenant = new AtomicReference<>("default");
        var routing = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return tenant.get();
            }
        };
        routing.setTargetDataSources(Map.of(
                "default", Postgres.shared(), "north", new DriverManagerDataSource("jdbc:h2:mem:north")));
        routing.afterPropertiesSet();

        on(new LazyConnectionDataSourceProxy(routing)).run(application -> {
            attempt(application, new Attempt(job, 1, true), () -> {
                tenant.set("north");
                worked.addAll(application.getBean(JdbcTemplate.class)
                        .queryForList("select current_catalog", String.class));
            });

            assertThat(worked).containsExactly("NORTH");
        });
    }

    @Test
    void aJobMayChooseItsTenantsSchemaByAStatement() {
        on(Postgres.shared()).run(application -> {
            var jdbc = application.getBean(JdbcTemplate.class);
            Runnable work = () -> {
                jdbc.execute("set local search_path = information_schema");
                worked.add("done");
            };

            attempt(application, new Attempt(job, 1, true), work);
            attempt(application, new Attempt(job, 2, true), work);

            assertThat(worked).containsExactly("done");
        });
    }

    /** PostgreSQL would see conflicts between all jobs that read the table. */
    @Test
    void aSerializableJobLocksNothingOfTheTableForReading() {
        on(Postgres.shared()).run(application -> {
            var jdbc = application.getBean(JdbcTemplate.class);
            var serializable = new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
            serializable.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);

            serializable.executeWithoutResult(status -> {
                attempt(application, new Attempt(job, 1, true), () -> worked.add("done"));

                var read = "select count(*) from pg_locks where mode = 'SIReadLock' and pid = pg_backend_pid()";
                assertThat(jdbc.queryForObject(read, Long.class)).isZero();
            });
            assertThat(worked).containsExactly("done");
        });
    }

    private static boolean attempt(ApplicationContext application, Attempt run, Runnable work) {
        return CurrentLease.with(run, () -> {
            application.getBean(Settlement.class).settle(work);
            return true;
        });
    }

    static class Settlement {

        @OncePerCluster
        @Transactional
        public void settle(Runnable work) {
            work.run();
        }
    }

    /** One attempt at the same firing. */
    private record Attempt(String name, int attempt, boolean isValid, List<Runnable> confirmations)
            implements ClaimedRun {

        Attempt(String name, int attempt, boolean isValid) {
            this(name, attempt, isValid, new ArrayList<>());
        }

        @Override
        public Instant firing() {
            return Instant.EPOCH;
        }

        @Override
        public int round() {
            return 0;
        }

        @Override
        public long fencingToken() {
            return attempt;
        }

        @Override
        public Duration remaining() {
            return isValid ? Duration.ofSeconds(1) : Duration.ZERO;
        }

        @Override
        public void onConfirmed(Runnable action) {
            confirmations.add(action);
        }

        @Override
        public void succeeded() {
            confirmations.forEach(Runnable::run);
        }

        @Override
        public void failed(String detail) {}

        @Override
        public void skipped(String detail) {}

        @Override
        public void abandon() {}

        @Override
        public void onLost(Runnable action) {}
    }
}
