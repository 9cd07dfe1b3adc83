package dev.synod.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spring.boot.InvalidSettingException;
import dev.synod.spring.boot.SynodAutoConfiguration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.mock.MockProducerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** If nobody is told when a transaction ends, is that refused, rather than a lock released too early? */
class UnsynchronizedTransactionsTest {

    private static final String REMEDY = "setTransactionSynchronization(SYNCHRONIZATION_ALWAYS)";

    private final LocalLocks cluster = new LocalLocks();
    private final TransactionalLocks locks = TransactionalLocks.of(cluster);
    private final List<String> published = new ArrayList<>();

    private static DataSourceTransactionManager silent() {
        var manager = new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:silent"));
        manager.setTransactionSynchronization(AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER);
        return manager;
    }

    private static ApplicationContextRunner application() {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class))
                .withPropertyValues("synod.client.start=lazy", "synod.client.endpoints=http://localhost:1");
    }

    @Test
    void theApplicationDoesNotStartWithSuchAManager() {
        application()
                .withBean("shopTransactions", PlatformTransactionManager.class, () -> silent())
                .run(context -> assertThat(context)
                        .getFailure()
                        .isInstanceOf(InvalidSettingException.class)
                        .hasMessageContaining("shopTransactions")
                        .hasMessageContaining("SYNCHRONIZATION_NEVER"));
    }

    /** It has this setting by default, to be used beside that of a database. */
    @Test
    void aManagerOfMessagesIsAllowed() {
        application()
                .withBean(KafkaTransactionManager.class, () -> {
                    var producers = new DefaultKafkaProducerFactory<String, String>(Map.of());
                    producers.setTransactionIdPrefix("shop-");
                    return new KafkaTransactionManager<>(producers);
                })
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void aLockIsRefusedInATransactionOfMessagesAlone() {
        var producer = new MockProducer<>(true, null, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        var manager = new KafkaTransactionManager<>(new MockProducerFactory<>((id, prefix) -> producer, "shop-"));
        var messages = new TransactionTemplate(manager);
        messages.executeWithoutResult(status -> {
            assertRefused(() -> locks.acquire("ledger", Duration.ZERO));
            new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:told")))
                    .executeWithoutResult(inner -> locks.acquire("ledger", Duration.ZERO).close());
        });
        assertThat(cluster.isAnyHeld()).isFalse();
    }

    /** The manager is no bean, so the start could not see it. */
    @Test
    void insideSuchATransactionNothingIsLockedOrPublished() {
        new TransactionTemplate(silent()).executeWithoutResult(status -> {
            assertRefused(() -> locks.tryAcquire("ledger", Duration.ZERO));
            assertRefused(() -> TransactionEnd.afterCommit(() -> published.add("event")));
        });

        assertThat(cluster.granted()).isZero();
        assertThat(published).isEmpty();
        locks.acquire("ledger", Duration.ZERO).close();
        TransactionEnd.afterCommit(() -> published.add("event"));
        assertThat(published).containsExactly("event");
    }

    @Test
    void aLockThatWasAcquiredBeforeCanStillBeReleased() {
        var held = locks.acquire("ledger", Duration.ZERO);

        new TransactionTemplate(silent()).executeWithoutResult(status -> held.close());

        assertThat(cluster.isAnyHeld()).isFalse();
    }

    /** The listeners of other transactions work when these are over. */
    @Test
    void afterAnyOtherTransactionLocksAreGranted() {
        var manager = silent();
        manager.setTransactionSynchronization(AbstractPlatformTransactionManager.SYNCHRONIZATION_ALWAYS);

        new TransactionTemplate(manager).executeWithoutResult(status -> TransactionEnd.afterCompletion(
                end -> locks.acquire("ledger", Duration.ZERO).close()));

        assertThat(cluster.granted()).isOne();
        assertThat(cluster.isAnyHeld()).isFalse();
    }

    private static void assertRefused(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(IllegalStateException.class).hasMessageContaining(REMEDY);
    }
}
