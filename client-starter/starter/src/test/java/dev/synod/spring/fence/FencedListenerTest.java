package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spring.Fenced;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.fence.FencedApplicationTest.Scripted;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/** Is a method fenced if Spring calls it when the commit has already begun? */
class FencedListenerTest {

    private final String name = "ledger-" + UUID.randomUUID();

    private final ApplicationContextRunner postgres = new ApplicationContextRunner()
            .withPropertyValues(
                    "spring.datasource.url=" + Postgres.url(),
                    "spring.datasource.username=postgres",
                    "synod.client.fence.initialize=always")
            .withConfiguration(FencedApplicationTest.JDBC)
            .withBean(Listener.class);

    @Test
    void theNextHolderCannotBeginBetweenTheCheckAndTheCommit() {
        postgres.run(application -> {
            application.getBean(FenceGuard.class).raise(name, 7);
            var raised = new AtomicInteger(-1);

            commit(application, () -> raised.set(raiseWithoutWaiting()));

            assertThat(raised).as("rows raised before the commit of the old holder").hasValue(0);
            assertThat(raiseWithoutWaiting()).as("rows raised after it").isEqualTo(1);
        });
    }

    @Test
    void aStaleTokenFailsTheCommit() {
        postgres.run(application -> {
            application.getBean(FenceGuard.class).raise(name, 8);

            assertThatThrownBy(() -> commit(application, () -> {}))
                    .isInstanceOf(StaleFencingTokenException.class);
        });
    }

    @Test
    void aReadOnlyTransactionLocksNoRow() {
        postgres.run(application -> {
            application.getBean(FenceGuard.class).raise(name, 7);
            application.getBean(TransactionTemplate.class).setReadOnly(true);
            var raised = new AtomicInteger();

            commit(application, () -> raised.set(raiseWithoutWaiting()));

            assertThat(raised).hasValue(1);
        });
    }

    /** Commits a transaction under the token 7, whose listener does this work. */
    private void commit(ApplicationContext application, Runnable work) {
        CurrentLease.with(new Scripted(name, 7, true), () -> {
            application
                    .getBean(TransactionTemplate.class)
                    .executeWithoutResult(status -> application.publishEvent(new Posted(work)));
            return 0;
        });
    }

    /** Stores the next holder's token, unless the row is locked. Returns the number of changed rows. */
    private int raiseWithoutWaiting() {
        return new JdbcTemplate(Postgres.shared())
                .update(
                        "update synod_fence set token = 8 where name in"
                                + " (select name from synod_fence where name = ? for update skip locked)",
                        name);
    }

    record Posted(Runnable work) {}

    static class Listener {

        @Fenced
        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        public void on(Posted posted) {
            posted.work().run();
        }
    }
}
