package dev.synod.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spring.fence.Postgres;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionTemplate;

/** The application catches the error of a statement. PostgreSQL then answers the commit with a rollback. */
class SilentRollbackTest {

    private final DataSource database = Postgres.shared();
    private final TransactionTemplate transaction = transactionOf(database);
    private final List<String> done = new ArrayList<>();

    private static TransactionTemplate transactionOf(DataSource database) {
        var template = new TransactionTemplate(new JdbcTransactionManager(database));
        template.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
        return template;
    }

    private void catchAnError() {
        assertThatThrownBy(() -> new JdbcTemplate(database).execute("select 1 / 0")).hasMessageContaining("by zero");
    }

    private void publish() {
        TransactionEnd.afterCommit(() -> done.add("event"));
    }

    private void assertNothingIsDone(Runnable work) {
        assertThatThrownBy(() -> transaction.executeWithoutResult(status -> {
                    work.run();
                    catchAnError();
                }))
                .isInstanceOf(UnexpectedRollbackException.class);
        assertThat(done).isEmpty();
    }

    @Test
    void noEventIsPublished() {
        assertNothingIsDone(this::publish);
    }

    @Test
    void noTaskIsReportedAsDone() {
        assertNothingIsDone(() -> TransactionEnd.whenCommitted(() -> {}, () -> done.add("task")));
    }

    @Test
    void aSavepointSavesTheTransaction() {
        transaction.executeWithoutResult(outer -> {
            publish();
            transaction.executeWithoutResult(inner -> {
                catchAnError();
                inner.setRollbackOnly();
            });
        });

        assertThat(done).containsExactly("event");
    }

    @Test
    void aReadOnlyTransactionHasLostNothing() {
        transaction.setReadOnly(true);

        transaction.executeWithoutResult(status -> {
            catchAnError();
            publish();
        });

        assertThat(done).containsExactly("event");
    }

    @Test
    void aTransactionOfAnotherDatabaseCanReportTheError() {
        transaction.executeWithoutResult(outer -> {
            catchAnError();
            transactionOf(Postgres.shared()).executeWithoutResult(inner -> publish());
        });

        assertThat(done).containsExactly("event");
    }
}
