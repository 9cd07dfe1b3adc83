package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spring.Fenced;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.boot.SynodProperties;
import dev.synod.spring.fence.FencedApplicationTest.Scripted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalApplicationListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Does PostgreSQL end a transaction that stands still after its last check, and no other? */
class PausedHolderTest {

    private final String name = "till-" + UUID.randomUUID();
    private final List<@Nullable String> limits = new ArrayList<>();

    private final ApplicationContextRunner postgres = new ApplicationContextRunner()
            .withPropertyValues(
                    "spring.datasource.url=" + Postgres.url() + "?user=postgres",
                    "spring.datasource.hikari.maximum-pool-size=1",
                    "synod.client.fence.initialize=always")
            .withConfiguration(FencedApplicationTest.JDBC)
            .withUserConfiguration(Till.class);

    @EnableConfigurationProperties(SynodProperties.class)
    static class Till {

        @Fenced
        @Transactional
        public void work(Runnable work) {
            work.run();
        }
    }

    @Test
    void theNextHolderGetsTheRowATtlAfterTheLastCheck() {
        postgres.withPropertyValues("synod.client.ttl=1s").run(application -> {
            var next = new CompletableFuture<Boolean>();
            Runnable pause = () -> next.completeAsync(this::takeOver, task -> new Thread(task).start())
                    .orTimeout(30, TimeUnit.SECONDS)
                    .join();

            assertThatThrownBy(() -> work(application, () -> afterCheck(pause))).hasMessageContaining("commit");
            assertThat(next).succeedsWithin(Duration.ZERO);
        });
    }

    @ParameterizedTest
    @CsvSource({"0, 10s", "1min, 10s", "5s, 5s"})
    void theLimitHoldsOnlyBetweenTheCheckAndTheCommitAndAShorterOneStays(String ofDatabase, String afterCheck) {
        var setting = "set idle_in_transaction_session_timeout = '" + ofDatabase + "'";
        postgres.withPropertyValues("spring.datasource.hikari.connection-init-sql=" + setting).run(application -> {
            work(application, () -> {
                noteLimit(application);
                afterCheck(() -> noteLimit(application));
            });
            noteLimit(application);

            assertThat(limits).containsExactly(ofDatabase, afterCheck, ofDatabase);
        });
    }

    @Test
    void aListenerBeforeTheCommitMayTakeLong() {
        postgres.run(application -> {
            var listener = TransactionalApplicationListener.<String>forPayload(TransactionPhase.BEFORE_COMMIT, any -> {
                noteLimit(application);
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCompletion() {
                        noteLimit(application);
                    }
                });
            });

            work(application, () -> listener.onApplicationEvent(new PayloadApplicationEvent<>(this, "paid")));

            assertThat(limits).containsExactly("0", "10s");
        });
    }

    private boolean takeOver() {
        new FenceGuard(Postgres.shared()).raise(name, 2);
        return true;
    }

    private void noteLimit(ApplicationContext application) {
        limits.add(application.getBean(JdbcTemplate.class)
                .queryForObject("show idle_in_transaction_session_timeout", String.class));
    }

    /** This class is in Synod's package, so the step counts as a part of the commit. */
    private static void afterCheck(Runnable step) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                step.run();
            }
        });
    }

    private void work(ApplicationContext application, Runnable work) {
        CurrentLease.with(new Scripted(name, 1, true), () -> {
            application.getBean(Till.class).work(work);
            return true;
        });
    }
}
