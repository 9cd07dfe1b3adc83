package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spring.Fenced;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.fence.FencedApplicationTest.Scripted;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PostPersist;
import jakarta.persistence.Transient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Is a method fenced in each step of a commit, although Spring no longer calls the last check? */
class FencedCommitTest {

    private final String name = "ledger-" + UUID.randomUUID();

    /** For each call, whether the next holder would have had to wait for it. */
    private final List<Boolean> locked = new ArrayList<>();

    private final ApplicationContextRunner postgres = new ApplicationContextRunner()
            .withPropertyValues(
                    "spring.datasource.url=" + Postgres.url(),
                    "spring.datasource.username=postgres",
                    "synod.client.fence.initialize=always")
            .withConfiguration(FencedApplicationTest.JDBC)
            .withBean(Ledger.class);

    @ParameterizedTest
    @EnumSource
    void aMethodThatJoinsTheCommitLocksItsRow(Step step) {
        postgres.run(application -> {
            commit(application, () -> step.add(() -> ledger(application).joining(this::noteLock)));

            assertThat(locked).containsExactly(true);
        });
    }

    /** Its own last check is enough. With an earlier lock, a holder that pauses would block the next one. */
    @ParameterizedTest
    @EnumSource
    void aMethodWithItsOwnTransactionLocksNothingWhileItWorks(Step step) {
        postgres.run(application -> {
            commit(application, () -> step.add(() -> ledger(application).alone(this::noteLock)));

            assertThat(locked).containsExactly(false);
        });
    }

    @Test
    void theRowOfAnEventListenerIsLockedUntilTheCommit() {
        postgres.run(application -> {
            commit(application, () -> application.publishEvent(new Posted(this::noteLock)));
            noteLock();

            assertThat(locked).containsExactly(true, false);
        });
    }

    @Test
    void aStaleTokenOfAnEventListenerFailsTheCommit() {
        postgres.run(application -> {
            application.getBean(FenceGuard.class).raise(name, 8);

            assertThatThrownBy(() -> transact(application, () -> application.publishEvent(new Posted(() -> {}))))
                    .isInstanceOf(StaleFencingTokenException.class);
        });
    }

    @Test
    void aTransactionHasOneLastCheckForEachName() {
        postgres.run(application -> {
            var guard = application.getBean(FenceGuard.class);
            var names = List.of(name, name + "-2", name, name + "-2", name);
            names.forEach(each -> guard.raise(each, 7));

            application.getBean(TransactionTemplate.class).executeWithoutResult(batch -> {
                names.forEach(each -> guard.guard(each, 7));
                assertThat(TransactionSynchronizationManager.getSynchronizations()).hasSize(2);
            });
        });
    }

    @Test
    void aReadOnlyTransactionLocksNoRow() {
        postgres.run(application -> {
            application.getBean(TransactionTemplate.class).setReadOnly(true);

            commit(application, () -> application.publishEvent(new Posted(this::noteLock)));

            assertThat(locked).containsExactly(false);
        });
    }

    /** Spring gives the last check to the other transaction, which makes none. */
    @Test
    void aMethodThatJoinsAcrossATransactionOfAnotherDatabaseLocksItsRow() {
        var other = new TransactionTemplate(new JdbcTransactionManager(Postgres.shared()));
        other.setReadOnly(true);
        postgres.run(application -> {
            commit(application, () -> {
                other.executeWithoutResult(status -> ledger(application).joining(() -> {}));
                noteLock();
            });
            application.getBean(TransactionTemplate.class).setReadOnly(true);
            commit(application, () -> other.executeWithoutResult(each -> ledger(application).joining(this::noteLock)));

            assertThat(locked).containsExactly(true, false);
        });
    }

    @Test
    void besideAnotherDatabaseATokenIsCheckedAgainAfterASavepointHasUnlockedItsRow() {
        var other = new TransactionTemplate(new JdbcTransactionManager(Postgres.shared()));
        postgres.run(application -> {
            var guard = application.getBean(FenceGuard.class);
            Runnable stale = () -> application.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                var savepoint = status.createSavepoint();
                guard.guard(name, 7);
                status.rollbackToSavepoint(savepoint);
                guard.raise(name, 8);
            });

            assertThatThrownBy(() -> other.executeWithoutResult(status -> stale.run()))
                    .isInstanceOf(StaleFencingTokenException.class);
        });
    }

    @Test
    void aQueryOfAnotherDataSourceLocksNoRow() {
        postgres.run(application -> {
            var proxy = new TransactionAwareDataSourceProxy(application.getBean(DataSource.class));
            commit(application, () -> {
                List.of(proxy, Postgres.shared()).forEach(other -> new JdbcTemplate(other).execute("select 1"));
                ledger(application).joining(this::noteLock);
            });

            assertThat(locked).containsExactly(false);
        });
    }

    @Test
    void aMethodWithItsOwnTransactionInsideThatOfAnotherDatabaseLocksNoRow() {
        var other = new TransactionTemplate(new JdbcTransactionManager(Postgres.shared()));
        postgres.run(application -> {
            var ledger = ledger(application);
            under(7, () -> other.executeWithoutResult(status -> ledger.alone(() -> ledger.joining(this::noteLock))));

            assertThat(locked).containsExactly(false);
        });
    }

    @Test
    void aReadOnlyCallerOfAnotherDatabaseDoesNotSendTheTokenToAStandby() {
        var routing = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return TransactionSynchronizationManager.isCurrentTransactionReadOnly() ? "standby" : "primary";
            }
        };
        routing.setTargetDataSources(Map.of("primary", Postgres.shared()));
        routing.afterPropertiesSet();
        var other = new TransactionTemplate(new JdbcTransactionManager(Postgres.shared()));
        other.setReadOnly(true);
        postgres.withBean(DataSource.class, () -> new LazyConnectionDataSourceProxy(routing)).run(application -> {
            under(7, () -> other.executeWithoutResult(status -> ledger(application).alone(() -> {})));

            assertThatThrownBy(() -> application.getBean(FenceGuard.class).raise(name, 6))
                    .isInstanceOf(StaleFencingTokenException.class);
        });
    }

    @Test
    void aNewTokenInAReadOnlyTransactionNamesTheRemedy() {
        postgres.run(application -> {
            application.getBean(TransactionTemplate.class).setReadOnly(true);

            assertThatThrownBy(() -> transact(application, () -> ledger(application).joining(() -> {})))
                    .hasMessageContaining("Remove readOnly");
        });
    }

    /** PostgreSQL scans a small table, and then counts all of it as read. */
    @Test
    void holdersOfDifferentLocksStoreTheirTokensWithASerializablePool() {
        postgres.withPropertyValues(
                        "spring.datasource.hikari.transaction-isolation=TRANSACTION_SERIALIZABLE",
                        "spring.datasource.hikari.connection-init-sql="
                                + "set enable_indexscan = off; set enable_bitmapscan = off")
                .run(application -> {
                    var guard = application.getBean(FenceGuard.class);
                    var holders = IntStream.range(0, 6)
                            .mapToObj(holder -> CompletableFuture.runAsync(
                                    () -> IntStream.range(1, 60).forEach(token -> guard.raise(name + holder, token)),
                                    task -> new Thread(task).start()))
                            .toArray(CompletableFuture<?>[]::new);

                    assertThat(CompletableFuture.allOf(holders)).succeedsWithin(Duration.ofMinutes(1));
                });
    }

    @Test
    void aMethodThatAnEntityCallsInTheLastFlushLocksItsRow() {
        postgres.withConfiguration(AutoConfigurations.of(HibernateJpaAutoConfiguration.class))
                .withPropertyValues("spring.jpa.hibernate.ddl-auto=create-drop")
                .withBean(PersistenceManagedTypes.class, () -> PersistenceManagedTypes.of(Receipt.class.getName()))
                .run(application -> {
                    var receipt = new Receipt();
                    receipt.whenStored = () -> ledger(application).joining(this::noteLock);

                    commit(application, () -> application.getBean(EntityManager.class).persist(receipt));

                    assertThat(locked).containsExactly(true);
                });
    }

    /** The database sees no deadlock, and would wait for ever without the timeout that this test sets. */
    @Test
    void aListenerWithALargerTokenDoesNotWaitForTheLastCheckOfItsCaller() {
        postgres.withPropertyValues("spring.datasource.hikari.connection-init-sql=set lock_timeout = '5s'")
                .run(application -> assertThatThrownBy(() -> commitWithListener(application, 8))
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("would wait for its own caller"));
    }

    @Test
    void aListenerWithTheSameTokenHasItsOwnTransactionAfterTheLastCheckOfItsCaller() {
        postgres.run(application -> {
            commitWithListener(application, 7);

            assertThat(locked).containsExactly(true);
        });
    }

    /** Commits a fenced transaction, whose listener has a fenced one of its own under this token. */
    private void commitWithListener(ApplicationContext application, long token) {
        var ledger = ledger(application);
        Runnable listener = () -> under(token, () -> ledger.alone(this::noteLock));
        commit(application, () -> ledger.joining(() -> Step.BEFORE_COMMIT.add(listener)));
    }

    private static Ledger ledger(ApplicationContext application) {
        return application.getBean(Ledger.class);
    }

    /** Commits a transaction under the token 7, which the guard row already has. */
    private void commit(ApplicationContext application, Runnable work) {
        application.getBean(FenceGuard.class).raise(name, 7);
        transact(application, work);
    }

    private void transact(ApplicationContext application, Runnable work) {
        under(7, () -> application.getBean(TransactionTemplate.class).executeWithoutResult(status -> work.run()));
    }

    private void under(long token, Runnable work) {
        CurrentLease.with(new Scripted(name, token, true), () -> {
            work.run();
            return 0;
        });
    }

    private void noteLock() {
        locked.add(new JdbcTemplate(Postgres.shared())
                .queryForList("select name from synod_fence where name = ? for update skip locked", name)
                .isEmpty());
    }

    /** In all of them, the transaction's connection can still write. */
    enum Step {
        BEFORE_COMMIT,
        BEFORE_COMPLETION,
        AFTER_COMMIT;

        /** Does the work in this step of the current transaction. */
        void add(Runnable work) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    runIn(BEFORE_COMMIT, work);
                }

                @Override
                public void beforeCompletion() {
                    runIn(BEFORE_COMPLETION, work);
                }

                @Override
                public void afterCommit() {
                    runIn(AFTER_COMMIT, work);
                }
            });
        }

        private void runIn(Step current, Runnable work) {
            if (current == this) {
                work.run();
            }
        }
    }

    record Posted(Runnable work) {}

    static class Ledger {

        @Fenced
        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        public void on(Posted posted) {
            posted.work().run();
        }

        @Fenced
        public void joining(Runnable work) {
            work.run();
        }

        @Fenced
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void alone(Runnable work) {
            work.run();
        }
    }

    @Entity(name = "receipt")
    static class Receipt {

        @Id
        long id;

        @Transient
        Runnable whenStored = () -> {};

        @PostPersist
        void stored() {
            whenStored.run();
        }
    }
}
