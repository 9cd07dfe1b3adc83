package dev.synod.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.synod.client.Locks;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.adapter.SynodAdapterAutoConfiguration;
import dev.synod.spring.adapter.SynodLockRegistry;
import dev.synod.spring.boot.SynodAutoConfiguration;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A lock that is taken and released inside a transaction of the caller protects its data until that transaction has
 * ended: other holders would not see what it has written.
 */
@Timeout(120)
abstract class TransactionContract {

    private static final int ORDERS = 100;
    private static final int THREADS = 4;
    private static final Duration WAIT = Duration.ofSeconds(60);

    /** The application's settings for the database. */
    abstract String[] database();

    /** How the application writes. */
    enum Access {
        JDBC,
        JPA
    }

    /** How it locks. */
    enum Way {
        ANNOTATION {
            @Override
            void take(Shop shop) {
                shop.stock().takeLocked();
            }
        },
        API {
            @Override
            void take(Shop shop) {
                try (var held = shop.locks().acquire("stock", WAIT)) {
                    held.requireValid();
                    shop.stock().take();
                }
            }
        },
        SPRING_INTEGRATION {
            @Override
            void take(Shop shop) {
                var lock = shop.registry().obtain("stock");
                lock.lock();
                try {
                    shop.stock().take();
                } finally {
                    lock.unlock();
                }
            }
        },
        SHED_LOCK {
            @Override
            void take(Shop shop) {
                var lock = shop.shedLock();
                try {
                    shop.stock().take();
                } finally {
                    lock.run();
                }
            }
        };

        abstract void take(Shop shop);
    }

    @ParameterizedTest
    @EnumSource
    void eachOrderIsTakenFromStockOnce(Way way) {
        for (var access : Access.values()) {
            with(access, (shop, locks) -> {
                inParallel(THREADS, () -> {
                    for (int order = 0; order < ORDERS / THREADS; order++) {
                        shop.transaction().executeWithoutResult(outer -> {
                            way.take(shop);
                            shop.jdbc().update("insert into orders values (1)"); // the rest of the order
                        });
                    }
                    return 0;
                });
                assertThat(shop.left()).as("%s, %s", access, way).isEqualTo(0);
                assertThat(shop.orders()).isEqualTo(ORDERS);
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void itIsHeldUntilTheOuterTransactionHasEndedHoweverItEnds(Way way) {
        with(Access.JDBC, (shop, locks) -> {
            for (boolean isRolledBack : new boolean[] {false, true}) {
                shop.transaction().executeWithoutResult(outer -> {
                    way.take(shop);
                    assertThat(locks.isAnyHeld()).as("%s, before the end", way).isTrue();
                    if (isRolledBack) {
                        outer.setRollbackOnly();
                    }
                });
                assertThat(locks.isAnyHeld()).as("%s, after the end", way).isFalse();
            }
            way.take(shop);
            assertThat(locks.isAnyHeld()).as("%s, without a transaction", way).isFalse();
        });
    }

    /** Otherwise the test above would show nothing. */
    @ParameterizedTest
    @EnumSource
    void withoutALockAnOrderIsLost(Access access) {
        with(access, (shop, locks) -> {
            var bothHaveRead = new CyclicBarrier(2);
            inParallel(2, () -> {
                shop.stock().take(() -> await(bothHaveRead));
                return 0;
            });
            assertThat(shop.left()).isEqualTo(ORDERS - 1);
        });
    }

    private static void await(CyclicBarrier barrier) {
        try {
            barrier.await(60, TimeUnit.SECONDS);
        } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void inParallel(int threads, Callable<Integer> work) throws Exception {
        var pool = Executors.newFixedThreadPool(threads);
        try {
            var all = new ArrayList<Callable<Integer>>();
            for (int thread = 0; thread < threads; thread++) {
                all.add(work);
            }
            for (var done : pool.invokeAll(all)) {
                assertThat(done.get()).isZero();
            }
        } finally {
            pool.shutdownNow();
        }
    }

    private interface Trial {
        void run(Shop shop, LocalLocks locks) throws Exception;
    }

    private void with(Access access, Trial trial) {
        var locks = new LocalLocks();
        var plain = new ApplicationContextRunner()
                .withPropertyValues("synod.client.start=lazy", "synod.client.endpoints=http://localhost:1")
                .withPropertyValues(database())
                .withBean(Locks.class, () -> TransactionalLocks.of(locks))
                .withUserConfiguration(access == Access.JPA ? WithJpa.class : WithJdbc.class)
                .withConfiguration(AutoConfigurations.of(
                        AopAutoConfiguration.class,
                        DataSourceAutoConfiguration.class,
                        JdbcTemplateAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class,
                        TransactionAutoConfiguration.class,
                        SynodAutoConfiguration.class,
                        SynodAdapterAutoConfiguration.class));
        var runner = access == Access.JPA
                ? plain.withConfiguration(AutoConfigurations.of(HibernateJpaAutoConfiguration.class))
                : plain;
        runner.run(context -> {
            var shop = new Shop(
                    context.getBean(Stock.class),
                    context.getBean(JdbcTemplate.class),
                    context.getBean(TransactionTemplate.class),
                    context.getBean(Locks.class),
                    context.getBean(SynodLockRegistry.class),
                    context.getBean(LockProvider.class));
            shop.open();
            trial.run(shop, locks);
        });
    }

    /** The application's beans, and its stock. */
    record Shop(
            Stock stock,
            JdbcTemplate jdbc,
            TransactionTemplate transaction,
            Locks locks,
            SynodLockRegistry registry,
            LockProvider provider) {

        void open() {
            jdbc.execute("drop table if exists stock");
            jdbc.execute("drop table if exists orders");
            jdbc.execute("create table stock (id bigint primary key, amount bigint not null)");
            jdbc.execute("create table orders (amount bigint)");
            jdbc.update("insert into stock values (1, ?)", ORDERS);
        }

        long left() {
            return jdbc.queryForList("select amount from stock", Long.class).get(0);
        }

        long orders() {
            return jdbc.queryForList("select count(*) from orders", Long.class).get(0);
        }

        /** Asks until it is free, since ShedLock does not wait. Run the result to unlock it. */
        Runnable shedLock() {
            var begin = System.nanoTime();
            while (true) {
                var configuration = new LockConfiguration(Instant.now(), "stock", WAIT, Duration.ZERO);
                var lock = provider.lock(configuration);
                if (lock.isPresent()) {
                    return lock.get()::unlock;
                }
                assertThat(System.nanoTime() - begin).as("waited too long").isLessThan(WAIT.toNanos());
                Thread.onSpinWait();
            }
        }
    }

    /** Reads the amount, and writes one less. */
    interface Stock {

        void take(Runnable between);

        default void take() {
            take(() -> {});
        }

        void takeLocked();
    }

    @Configuration(proxyBeanMethods = false)
    static class WithJdbc {

        @Bean
        Stock stock(JdbcTemplate jdbc) {
            return new JdbcStock(jdbc);
        }
    }

    static class JdbcStock implements Stock {

        private final JdbcTemplate jdbc;

        JdbcStock(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @Override
        @Transactional
        public void take(Runnable between) {
            long left = jdbc.queryForList("select amount from stock", Long.class).get(0);
            between.run();
            jdbc.update("update stock set amount = ?", left - 1);
        }

        @Override
        @DistributedLock(name = "stock", waitAtMost = "60s")
        @Transactional
        public void takeLocked() {
            take();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EntityScan(basePackageClasses = TransactionContract.class)
    static class WithJpa {

        @Bean
        Stock stock(EntityManager entities) {
            return new JpaStock(entities);
        }
    }

    /** A row. */
    @Entity(name = "stock")
    static class Goods {

        @Id
        long id;

        long amount;
    }

    /** With JPA, which writes when it commits. */
    static class JpaStock implements Stock {

        private final EntityManager entities;

        JpaStock(EntityManager entities) {
            this.entities = entities;
        }

        @Override
        @Transactional
        public void take(Runnable between) {
            var goods = entities.find(Goods.class, 1L);
            between.run();
            goods.amount--;
        }

        @Override
        @DistributedLock(name = "stock", waitAtMost = "60s")
        @Transactional
        public void takeLocked() {
            take();
        }
    }
}
