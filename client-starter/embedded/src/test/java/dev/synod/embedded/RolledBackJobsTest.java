package dev.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.Run;
import dev.synod.client.SynodClient;
import dev.synod.spring.Fenced;
import dev.synod.spring.Jobs;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.boot.SynodFenceAutoConfiguration;
import dev.synod.spring.fence.Postgres;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Has a run failed, if its method returns but PostgreSQL rolls its transaction back? */
@Timeout(120)
class RolledBackJobsTest {

    private static final String YEARLY = "0 0 0 1 1 *";

    @ParameterizedTest
    @ValueSource(classes = {DataSourceTransactionManagerAutoConfiguration.class, HibernateJpaAutoConfiguration.class})
    void itHasFailedWithTheCauseAndTheRemedy(Class<?> transactions) {
        try (var cluster = EmbeddedCluster.running()) {
            new ApplicationContextRunner()
                    .withPropertyValues(
                            "synod.client.ttl=10m",
                            "synod.client.fence.initialize=always",
                            "spring.datasource.url=" + Postgres.url(),
                            "spring.datasource.username=postgres")
                    .withConfiguration(AutoConfigurations.of(
                            AopAutoConfiguration.class,
                            DataSourceAutoConfiguration.class,
                            transactions,
                            TransactionAutoConfiguration.class,
                            SynodAutoConfiguration.class,
                            SynodFenceAutoConfiguration.class))
                    .withBean(PersistenceManagedTypes.class, () -> PersistenceManagedTypes.of())
                    .withBean(SynodClient.class, cluster::connect)
                    .withBean(Settlement.class)
                    .run(context -> List.of("plain", "fenced").forEach(job -> new Trial(context, job).run()));
        }
    }

    private static final class Trial {

        private final ApplicationContext context;
        private final String job;
        private final JdbcTemplate jdbc;
        private final AtomicReference<Instant> firing = new AtomicReference<>(Instant.EPOCH);

        Trial(ApplicationContext context, String job) {
            this.context = context;
            this.job = job;
            jdbc = new JdbcTemplate(context.getBean(DataSource.class));
        }

        void run() {
            jdbc.execute("drop table if exists settled_day; create table settled_day (id int primary key)");

            assertFails(this::catchADuplicateKey, "on conflict do nothing");
            assertFails(() -> TransactionAspectSupport.currentTransactionStatus().setRollbackOnly(), "rollback-only");
            if (job.equals("plain")) { // the fence's own statement at the commit comes first, and fails
                assertFails(() -> beforeCommit(this::catchADuplicateKey), "on conflict do nothing");
            }

            runWith(() -> {
                jdbc.execute("savepoint attempt");
                catchADuplicateKey();
                jdbc.execute("rollback to savepoint attempt");
            });
            assertThat(stored().state()).isEqualTo(Run.State.succeeded);
            assertThat(jdbc.queryForList("select id from settled_day", Integer.class)).containsExactly(1);
        }

        private void catchADuplicateKey() {
            assertThatThrownBy(this::insert).isInstanceOf(DuplicateKeyException.class);
        }

        private void insert() {
            jdbc.update("insert into settled_day values (1)");
        }

        private static void beforeCommit(Runnable listener) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    listener.run();
                }
            });
        }

        private void assertFails(Runnable end, String text) {
            assertThatExceptionOfType(UnexpectedRollbackException.class)
                    .as(job)
                    .isThrownBy(() -> runWith(end))
                    .withMessageContaining(text);

            assertThat(stored().state()).isEqualTo(Run.State.failed);
            assertThat(stored().detail()).get().asString().contains(text);
            assertThat(jdbc.queryForList("select id from settled_day", Integer.class)).isEmpty();
        }

        private void runWith(Runnable end) {
            context.getBean(Settlement.class).work().set(() -> {
                firing.set(CurrentLease.run().firing());
                insert();
                end.run();
            });
            Until.holds(() -> System.currentTimeMillis() > firing.get().toEpochMilli()); // a firing of its own
            context.getBean(Jobs.class).runNow(job);
        }

        private Run stored() {
            return context.getBean(SynodClient.class).run(job, firing.get()).orElseThrow();
        }
    }

    @Transactional
    static class Settlement {

        private final AtomicReference<Runnable> work = new AtomicReference<>(() -> {});

        public AtomicReference<Runnable> work() {
            return work;
        }

        @Scheduled(cron = YEARLY)
        @OncePerCluster("plain")
        public void plain() {
            work.get().run();
        }

        @Scheduled(cron = YEARLY)
        @OncePerCluster("fenced")
        @Fenced
        public void fenced() {
            work.get().run();
        }
    }
}
