package dev.synod.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.synod.client.Locks;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.boot.SynodFenceAutoConfiguration;
import dev.synod.spring.internal.transaction.TransactionContract.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Does a locked call from a listener of a finished transaction either commit under its lock, or fail? */
@Timeout(120)
class FinishedTransactionTest {

    @ParameterizedTest
    @EnumSource
    void aWriteThatWouldJoinItFailsBeforeItBegins(Access access) {
        with(access, shop -> {
            var service = shop.service();
            List<Consumer<Runnable>> joining = List.of(
                    service::joining,
                    service::fenced,
                    service::withoutRefresh,
                    work -> service.unlocked(() -> service.withoutTransaction(work)));
            var begun = new ArrayList<String>();
            for (var call : joining) {
                assertThat(shop.afterEachEnd(() -> call.accept(() -> begun.add("begun"))))
                        .hasSize(End.values().length)
                        .allSatisfy(failure -> assertThat(failure)
                                .isInstanceOf(IllegalStateException.class)
                                .hasMessageContainingAll("Service.", "REQUIRES_NEW"));
            }
            assertThat(begun).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    void otherWritesAreCommittedUnderTheLock(Access access) {
        with(access, shop -> {
            var service = shop.service();
            List<Consumer<Runnable>> calls = List.of(
                    service::alone,
                    service::withoutTransaction,
                    work -> service.unlockedAlone(() -> service.joining(work)));
            for (var call : calls) {
                assertThat(shop.afterEachEnd(() -> {
                    long before = shop.committed();
                    call.accept(() -> shop.stock().take(() -> {})); // as a repository, it is @Transactional
                    assertThat(shop.committed()).isEqualTo(before - 1);
                })).isEmpty();
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void aReadMayJoinIt(Access access) {
        with(access, shop -> {
            var read = new ArrayList<Long>();
            assertThat(shop.afterEachEnd(() -> shop.service().reading(() -> read.add(shop.committed())))).isEmpty();
            assertThat(read).containsExactly(100L, 100L, 100L);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aWriteJustBeforeTheCommitJoinsIt(Access access) {
        with(access, shop -> {
            shop.transaction().executeWithoutResult(status ->
                    TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                        @Override
                        public void beforeCommit(boolean readOnly) {
                            shop.service().joining(shop.stock()::take);
                        }
                    }));
            assertThat(shop.committed()).isEqualTo(99);
        });
    }

    private static void with(Access access, Consumer<Shop> test) {
        var locks = new LocalLocks();
        var plain = new ApplicationContextRunner()
                .withPropertyValues("synod.client.start=lazy", "synod.client.endpoints=http://localhost:1")
                .withPropertyValues("spring.datasource.generate-unique-name=true")
                .withPropertyValues("synod.client.fence.initialize=always")
                .withBean(Locks.class, () -> TransactionalLocks.of(locks))
                .withBean(Service.class)
                .withConfiguration(AutoConfigurations.of(
                        AopAutoConfiguration.class,
                        DataSourceAutoConfiguration.class,
                        JdbcTemplateAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class,
                        TransactionAutoConfiguration.class,
                        SynodAutoConfiguration.class,
                        SynodFenceAutoConfiguration.class));
        var runner = access == Access.JDBC
                ? plain.withUserConfiguration(TransactionContract.WithJdbc.class)
                : plain.withUserConfiguration(TransactionContract.WithJpa.class)
                        .withConfiguration(AutoConfigurations.of(HibernateJpaAutoConfiguration.class));
        runner.run(context -> {
            var other = new JdbcTemplate(new DelegatingDataSource(context.getBean(DataSource.class)));
            other.execute("create table if not exists stock (id bigint primary key, amount bigint not null)");
            other.update("insert into stock (id, amount) values (1, 100)");
            test.accept(new Shop(
                    context.getBean(Service.class),
                    context.getBean(TransactionContract.Stock.class),
                    context.getBean(TransactionTemplate.class),
                    other));
            assertThat(locks.isAnyHeld()).isFalse();
        });
    }

    /** When a listener is called. That of a {@code @TransactionalEventListener} is one of the last two. */
    private enum End {
        AFTER_COMMIT,
        COMPLETED_BY_COMMIT,
        COMPLETED_BY_ROLLBACK
    }

    /** @param other has no part in the thread's transactions */
    private record Shop(
            Service service, TransactionContract.Stock stock, TransactionTemplate transaction, JdbcTemplate other) {

        long committed() {
            return other.queryForList("select amount from stock", Long.class).get(0);
        }

        /** Returns what the listeners have thrown, which Spring would only log. */
        List<Throwable> afterEachEnd(Runnable listener) {
            var failures = new ArrayList<Throwable>();
            for (var end : End.values()) {
                transaction.executeWithoutResult(status -> {
                    TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                        @Override
                        public void afterCommit() {
                            if (end == End.AFTER_COMMIT) {
                                Optional.ofNullable(catchThrowable(listener::run)).ifPresent(failures::add);
                            }
                        }

                        @Override
                        public void afterCompletion(int outcome) {
                            if (end != End.AFTER_COMMIT) {
                                Optional.ofNullable(catchThrowable(listener::run)).ifPresent(failures::add);
                            }
                        }
                    });
                    if (end == End.COMPLETED_BY_ROLLBACK) {
                        status.setRollbackOnly();
                    }
                });
            }
            return failures;
        }
    }

    static class Service {

        @DistributedLock("stock")
        @Transactional
        public void joining(Runnable work) {
            work.run();
        }

        @DistributedLock("stock")
        @Transactional
        @Fenced
        public void fenced(Runnable work) {
            work.run();
        }

        @DistributedLock(name = "stock", refresh = false)
        @Transactional
        public void withoutRefresh(Runnable work) {
            work.run();
        }

        @DistributedLock("stock")
        @Transactional(readOnly = true)
        public void reading(Runnable work) {
            work.run();
        }

        @DistributedLock("stock")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        @Fenced
        public void alone(Runnable work) {
            work.run();
        }

        @DistributedLock("stock")
        public void withoutTransaction(Runnable work) {
            work.run();
        }

        @Transactional
        public void unlocked(Runnable work) {
            work.run();
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void unlockedAlone(Runnable work) {
            work.run();
        }
    }
}
