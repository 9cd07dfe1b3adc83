package dev.synod.spring.internal.transaction;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.Locks;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.boot.SynodAutoConfiguration;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Inside a transaction of the audit's database, a call can still write to that of the shop around it. */
@Timeout(60)
class OuterTransactionTest {

    private final LocalLocks cluster = new LocalLocks();
    private final Locks locks = TransactionalLocks.of(cluster);
    private final TransactionTemplate shop = database();
    private final TransactionTemplate audit = database();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLockIsHeldUntilBothHaveEnded(boolean isRolledBack) {
        with(stock -> {
            for (var lock : List.<Runnable>of(stock::take, () -> locks.acquire("stock", Duration.ZERO).close())) {
                long before = cluster.granted();
                shop.executeWithoutResult(outer -> {
                    audit.executeWithoutResult(inner -> lock.run());
                    assertThat(cluster.isFree("stock")).isFalse();
                    audit.executeWithoutResult(inner -> lock.run());
                    lock.run();
                    if (isRolledBack) {
                        outer.setRollbackOnly();
                    }
                });
                assertThat(cluster.isFree("stock")).isTrue();
                assertThat(cluster.granted()).as("the later calls share it").isEqualTo(before + 1);
            }
        });
    }

    @Test
    void aSuspendedTransactionDoesNotKeepIt() {
        var alone = new TransactionTemplate(manager(shop));
        alone.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        with(stock -> shop.executeWithoutResult(suspended -> {
            alone.executeWithoutResult(outer -> {
                audit.executeWithoutResult(inner -> stock.take());
                assertThat(cluster.isFree("stock")).isFalse();
            });
            assertThat(cluster.isFree("stock")).isTrue();
        }));
    }

    private void with(Consumer<Stock> test) {
        new ApplicationContextRunner()
                .withPropertyValues("synod.client.start=lazy", "synod.client.endpoints=http://localhost:1")
                .withBean(Locks.class, () -> locks)
                .withBean("shop", PlatformTransactionManager.class, () -> manager(shop))
                .withBean("audit", PlatformTransactionManager.class, () -> manager(audit))
                .withBean(Stock.class)
                .withConfiguration(AutoConfigurations.of(
                        AopAutoConfiguration.class, TransactionAutoConfiguration.class, SynodAutoConfiguration.class))
                .run(context -> test.accept(context.getBean(Stock.class)));
    }

    private static TransactionTemplate database() {
        return new TransactionTemplate(
                new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID())));
    }

    private static PlatformTransactionManager manager(TransactionTemplate database) {
        return requireNonNull(database.getTransactionManager());
    }

    static class Stock {

        @DistributedLock("stock")
        @Transactional("shop")
        public void take() {}
    }
}
