package dev.synod.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.spring.fence.Postgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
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
        catchAnError(database);
    }

    private static void catchAnError(DataSource database) {
        assertThatThrownBy(() -> new JdbcTemplate(database).execute("select 1 / 0")).hasMessageContaining("by zero");
    }

    private void publish() {
        TransactionEnd.afterCommit(() -> done.add("event"));
    }

    private void assertNothingIsDone(Runnable work) {
        transaction.executeWithoutResult(status -> {
            work.run();
            catchAnError();
        });

        assertThat(done).isEmpty();
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void noEventIsPublished(CapturedOutput log) {
        assertNothingIsDone(this::publish);

        assertThat(log).contains("PostgreSQL has rolled a transaction back");
    }

    @Test
    void noEventIsPublishedInsideATransactionOfAnotherDatabase() {
        transactionOf(Postgres.shared()).executeWithoutResult(outer -> assertNothingIsDone(this::publish));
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

    @Test
    void aListenerBeforeTheCommitCountsToo() {
        var audit = new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                publish();
                catchAnError();
            }
        };

        transaction.executeWithoutResult(status -> TransactionSynchronizationManager.registerSynchronization(audit));

        assertThat(done).isEmpty();
    }

    @Test
    void aLazyTransactionWithoutStatementsTakesNoConnection() {
        var lazy = new LazyConnectionDataSourceProxy(new DelegatingDataSource(database) {
            @Override
            public Connection getConnection() throws SQLException {
                done.add("connection");
                return super.getConnection();
            }
        });
        lazy.setDefaultAutoCommit(true);
        lazy.setDefaultTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);

        transactionOf(lazy).executeWithoutResult(status -> publish());

        assertThat(done).containsExactly("event");
    }

    @Test
    void withJpaTheLocksEndAndTheConnectionReturnsToItsPool() {
        new ApplicationContextRunner()
                .withPropertyValues("spring.datasource.url=" + Postgres.url(), "spring.datasource.username=postgres")
                .withConfiguration(
                        AutoConfigurations.of(DataSourceAutoConfiguration.class, HibernateJpaAutoConfiguration.class))
                .withBean(PersistenceManagedTypes.class, () -> PersistenceManagedTypes.of())
                .run(application -> {
                    var pool = application.getBean(HikariDataSource.class);
                    var jpa = new TransactionTemplate(application.getBean(JpaTransactionManager.class));

                    jpa.executeWithoutResult(status -> {
                        publish();
                        TransactionEnd.afterCompletion(end -> done.add(end.name()));
                        catchAnError(pool);
                    });

                    assertThat(done).containsExactly("ROLLED_BACK");
                    assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
                });
    }
}
