package dev.synod.embedded.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.synod.embedded.EmbeddedCluster;
import dev.synod.spring.CausalListener;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.fence.MariaDb;
import dev.synod.spring.listener.SynodListenerAutoConfiguration;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** After a deadlock, MariaDB has rolled the transaction back, and would commit what the code does after it. */
@ExtendWith(MariaDb.class)
@Tag("long")
@Timeout(120)
class CaughtDeadlockTest {

    private static final String CREATE = "synod.client.cursor.initialize=always";

    @AutoClose
    private final EmbeddedCluster cluster = EmbeddedCluster.running();

    @BeforeEach
    void createAccounts() {
        var jdbc = new JdbcTemplate(new DriverManagerDataSource(MariaDb.url()));
        jdbc.execute("create or replace table stock (id int primary key, sold int)");
        jdbc.execute("insert into stock select seq, 0 from seq_1_to_50");
    }

    private Shop start(Class<?>... more) {
        var url = "spring.datasource.url=" + MariaDb.url();
        return new Shop(cluster, List.of(more), url, "synod.client.listener.cursor=database", CREATE);
    }

    /** Sells the first item. The other transaction changes more rows, so this one is the victim. */
    private static void sellAndCatchADeadlock(JdbcTemplate jdbc) {
        jdbc.update("update stock set sold = sold + 1 where id = 1");
        var database = new DriverManagerDataSource(MariaDb.url());
        var hasRows = new CompletableFuture<Boolean>();
        var other = CompletableFuture.runAsync(() ->
                new TransactionTemplate(new JdbcTransactionManager(database)).executeWithoutResult(status -> {
                    new JdbcTemplate(database).update("update stock set sold = 1 where id >= 2");
                    hasRows.complete(true);
                    new JdbcTemplate(database).update("update stock set sold = 9 where id = 1");
                    status.setRollbackOnly();
                }));
        hasRows.join();
        assertThatThrownBy(() -> jdbc.update("update stock set sold = 1 where id = 2"))
                .isInstanceOf(PessimisticLockingFailureException.class);
        other.join();
    }

    @Test
    void aTransactionWithEventsFails() {
        try (var shop = start()) {
            assertThatThrownBy(() -> shop.transaction().executeWithoutResult(status -> {
                sellAndCatchADeadlock(shop.jdbc());
                shop.orders().place("undone", "a book");
            })).isInstanceOf(UnexpectedRollbackException.class).hasMessageContaining("deadlock");

            assertThat(shop.client.events("undone", 0, 1, Duration.ZERO)).isEmpty();
        }
    }

    @Test
    void savepointsAndLocksOfTheApplicationStillWork() {
        try (var shop = start(Counting.class)) {
            var nested = shop.transaction();
            nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);

            shop.transaction().executeWithoutResult(status -> {
                shop.context.getBean(Counting.class).count();
                nested.executeWithoutResult(inner -> shop.orders().place("nested", "a book"));
                nested.executeWithoutResult(inner -> inner.setRollbackOnly());
            });

            assertThat(shop.client.events("nested", 0, 2, Duration.ZERO)).hasSize(1);
        }
    }

    @Test
    void aListenerGetsItsEventAgain() {
        try (var shop = start(Selling.class)) {
            shop.orders().place("sales", "a book");

            await().atMost(Duration.ofSeconds(20)).untilAsserted(() -> assertThat(
                    shop.jdbc().queryForObject("select sold from stock where id = 1", Integer.class)).isOne());
        }
    }

    static class Counting {

        /** A transaction that has read before is refused. */
        @DistributedLock("stock")
        public void count() {}
    }

    @ImportAutoConfiguration(SynodListenerAutoConfiguration.class)
    static class Selling {

        private final JdbcTemplate jdbc;
        private final AtomicInteger calls = new AtomicInteger();

        Selling(DataSource database) {
            jdbc = new JdbcTemplate(database);
        }

        @Transactional
        @CausalListener(topic = "sales", name = "selling")
        public void sell() {
            if (calls.getAndIncrement() == 0) {
                sellAndCatchADeadlock(jdbc);
            } else {
                jdbc.update("update stock set sold = sold + 1 where id = 1");
            }
        }
    }
}
