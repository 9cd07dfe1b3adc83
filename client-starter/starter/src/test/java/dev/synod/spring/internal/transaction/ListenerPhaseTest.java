package dev.synod.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The phase is read from the names of Spring's methods. This fails if a release of Spring renames one. */
class ListenerPhaseTest {

    private final List<String> seen = new ArrayList<>();

    @Test
    void knowsEachPhaseOfSpringsCommit() {
        var database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:");
        var manager = new DataSourceTransactionManager(database) {
            @Override
            protected void doCommit(DefaultTransactionStatus status) {
                note("flush");
                super.doCommit(status);
            }
        };

        new TransactionTemplate(manager).executeWithoutResult(status -> {
            TransactionSynchronizationManager.registerSynchronization(new NotingListener());
            note("work");
        });

        assertThat(seen).containsExactly(
                "work: open",
                "beforeCommit: committing",
                "beforeCompletion: committing",
                "flush: committing",
                "afterCommit: committing",
                "afterCompletion: over");
    }

    private void note(String step) {
        var running = ListenerPhase.hasCommitBegun() ? "committing" : "open";
        seen.add(step + ": " + (ListenerPhase.isAfterCompletion() ? "over" : running));
    }

    private final class NotingListener implements TransactionSynchronization {

        @Override
        public void beforeCommit(boolean readOnly) {
            note("beforeCommit");
        }

        @Override
        public void beforeCompletion() {
            note("beforeCompletion");
        }

        @Override
        public void afterCommit() {
            note("afterCommit");
        }

        @Override
        public void afterCompletion(int status) {
            note("afterCompletion");
        }
    }
}
