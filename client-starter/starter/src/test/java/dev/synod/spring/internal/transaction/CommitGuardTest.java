package dev.synod.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.fence.Postgres;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Can a call that was aborted commit nothing more? */
class CommitGuardTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withPropertyValues("synod.client.start=lazy", "synod.client.endpoints=http://localhost:1")
            .withPropertyValues("spring.datasource.url=" + Postgres.url(), "spring.datasource.username=postgres")
            .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, DataSourceAutoConfiguration.class));

    private final AtomicBoolean isAborted = new AtomicBoolean();

    private void guarded(Runnable check, Runnable work) {
        CommitGuard.during(check, () -> {
            work.run();
            return true;
        });
    }

    private void requireNotAborted() {
        if (isAborted.get()) {
            throw new CancellationException("aborted");
        }
    }

    @Test
    void onlyTheTransactionsOfTheWorkAfterTheAbortAreRolledBack() {
        application
                .withConfiguration(AutoConfigurations.of(DataSourceTransactionManagerAutoConfiguration.class))
                .run(context -> {
                    var jdbc = new JdbcTemplate(context.getBean(DataSource.class));
                    var transaction = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
                    jdbc.execute("create table guarded (step text)");
                    Runnable steps = () -> {
                        transaction.executeWithoutResult(any -> jdbc.update("insert into guarded values ('first')"));
                        transaction.executeWithoutResult(any -> {
                            jdbc.update("insert into guarded values ('second')");
                            isAborted.set(true);
                        });
                    };

                    assertThatThrownBy(() -> guarded(this::requireNotAborted, () -> guarded(() -> {}, steps)))
                            .isInstanceOf(CancellationException.class);
                    transaction.executeWithoutResult(any -> jdbc.update("insert into guarded values ('later')"));

                    assertThat(jdbc.queryForList("select step from guarded", String.class))
                            .containsExactlyInAnyOrder("first", "later");
                });
    }

    @Test
    void jpaWritesItsEntitiesBeforeTheCheck() {
        application
                .withConfiguration(AutoConfigurations.of(HibernateJpaAutoConfiguration.class))
                .withPropertyValues("spring.jpa.hibernate.ddl-auto=create-drop")
                .withBean(PersistenceManagedTypes.class, () -> PersistenceManagedTypes.of(Note.class.getName()))
                .run(context -> {
                    var jdbc = new JdbcTemplate(context.getBean(DataSource.class));
                    var transaction = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
                    var entities = SharedEntityManagerCreator.createSharedEntityManager(
                            context.getBean(EntityManagerFactory.class));
                    List<Long> atTheCheck = new ArrayList<>();
                    Runnable check = () -> {
                        atTheCheck.addAll(jdbc.queryForList("select id from guarded_note", Long.class));
                        throw new CancellationException("aborted");
                    };

                    assertThatThrownBy(() -> guarded(
                                    check, () -> transaction.executeWithoutResult(any -> entities.persist(new Note()))))
                            .isInstanceOf(CancellationException.class);

                    assertThat(atTheCheck).containsExactly(7L);
                    assertThat(jdbc.queryForList("select id from guarded_note", Long.class)).isEmpty();
                });
    }

    @Entity(name = "guarded_note")
    static class Note {

        @Id
        public long id = 7;
    }
}
