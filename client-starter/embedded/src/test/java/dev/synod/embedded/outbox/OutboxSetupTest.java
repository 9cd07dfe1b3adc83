package dev.synod.embedded.outbox;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.synod.api.event.Event;
import dev.synod.client.SynodException;
import dev.synod.embedded.EmbeddedCluster;
import dev.synod.spring.outbox.OutboxTable;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Version;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Does the outbox work with JPA and with several databases? What does an application see if it cannot? */
@Timeout(120)
class OutboxSetupTest {

    private static final String JPA = "spring.jpa.hibernate.ddl-auto=create";

    @AutoClose
    private final EmbeddedCluster cluster = EmbeddedCluster.running();

    @Entity(name = "Purchase")
    static class Purchase {

        @Id
        public long id;

        @Version
        public int version;

        public String state = "placed";

        @ManyToOne
        public @Nullable Purchase replaces;
    }

    private List<Object> stored() {
        return cluster.connect().events("orders", 0, 100, Duration.ZERO).stream().map(Event::data).toList();
    }

    /** The thread keeps its entity manager and the only connection, as in a request with open-in-view. */
    @Test
    void anEntityIsPublishedAsItIsCommittedOrItsTransactionFails() {
        var small = "spring.datasource.hikari.maximum-pool-size=1";
        try (var shop = new Shop(cluster, List.of(WithJpa.class), JPA, small)) {
            var factory = shop.context.getBean(EntityManagerFactory.class);
            EntityManager entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
            var purchase = new Purchase();
            try (var open = factory.createEntityManager()) {
                TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(open));
                shop.transaction().executeWithoutResult(status -> entities.persist(purchase));
                shop.transaction().executeWithoutResult(status -> {
                    shop.orders().place("orders", purchase);
                    purchase.state = "paid";
                });
                assertThat(stored()).singleElement().extracting("state", "version").containsExactly("paid", 1);
            } finally {
                TransactionSynchronizationManager.unbindResource(factory);
            }

            assertThatIllegalArgumentException().isThrownBy(() -> shop.transaction().executeWithoutResult(status -> {
                var circle = entities.find(Purchase.class, 0L);
                circle.replaces = circle;
                shop.orders().place("orders", circle);
            }));
            assertThatThrownBy(() -> shop.transaction().executeWithoutResult(status -> {
                var stale = entities.find(Purchase.class, 0L);
                shop.jdbc().update("update purchase set version = 5");
                stale.state = "shipped";
                shop.orders().place("orders", stale);
            })).isInstanceOf(OptimisticLockingFailureException.class);

            assertThat(shop.jdbc().queryForObject("select version from purchase", Integer.class)).isEqualTo(1);
            assertThat(stored()).hasSize(1);
        }
    }

    @Test
    void withoutATransactionAThreadThatHasTheOnlyConnectionUsesItAndWritesNoEntity() {
        var small = "spring.datasource.hikari.maximum-pool-size=1";
        try (var shop = new Shop(cluster, List.of(WithJpa.class), JPA, small)) {
            shop.link = Shop.AWAY;
            var factory = shop.context.getBean(EntityManagerFactory.class);
            var purchase = new Purchase();
            try (var open = factory.createEntityManager()) {
                TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(open));
                shop.transaction().executeWithoutResult(status -> open.persist(purchase));
                purchase.state = "only shown";
                shop.orders().report("orders", "in view");
            } finally {
                TransactionSynchronizationManager.unbindResource(factory);
            }
            shop.transaction().executeWithoutResult(status -> TransactionSynchronizationManager.registerSynchronization(
                    new TransactionSynchronization() {
                        @Override
                        public void afterCompletion(int status) {
                            shop.orders().report("orders", "after the end");
                        }
                    }));

            assertThat(shop.rows()).isEqualTo(2);
            assertThat(shop.jdbc().queryForObject("select state from purchase", String.class)).isEqualTo("placed");
        }
    }

    @Test
    void theCallerWaitsForItsEventAlsoIfHibernateReleasesTheConnectionAtTheCommit() {
        var early = "spring.jpa.properties.hibernate.connection.handling_mode="
                + "DELAYED_ACQUISITION_AND_RELEASE_AFTER_TRANSACTION";
        try (var shop = new Shop(cluster, List.of(WithJpa.class), JPA, early)) {
            for (int order = 1; order <= 10; order++) {
                shop.orders().place("orders", order);

                assertThat(stored()).hasSize(order);
            }
        }
    }

    @Test
    void aTransactionOfAnotherKindIsRefusedUnlessTheLossIsAccepted() {
        var other = new TransactionTemplate(new WithoutJdbc());
        try (var shop = new Shop(cluster, List.of())) {
            List<Runnable> calls = List.of(
                    () -> shop.orders().report("orders", "lost"),
                    () -> shop.orders().placeLater("orders", "lost").join(),
                    () -> shop.orders().placeOnSubscription("orders", "lost").block());

            calls.forEach(call -> assertThatIllegalStateException()
                    .isThrownBy(() -> other.executeWithoutResult(status -> call.run()))
                    .withMessageContaining("synod.client.outbox.enabled=false"));
        }
        try (var shop = new Shop(cluster, List.of(), "synod.client.outbox.enabled=false")) {
            other.executeWithoutResult(status -> shop.orders().report("orders", "from memory"));
        }

        assertThat(stored()).containsExactly("from memory");
    }

    /** As the managers of JTA and MongoDB, it binds no connection. */
    static class WithoutJdbc extends AbstractPlatformTransactionManager {

        private static final long serialVersionUID = 1;

        @Override
        protected Object doGetTransaction() {
            return this;
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {}

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}
    }

    @Test
    void anEventBelongsToTheTransactionThatBeganLast() {
        try (var shop = new Shop(cluster, List.of(Databases.class))) {
            var second = new TransactionTemplate(shop.context.getBean("second", JdbcTransactionManager.class));
            var third = new TransactionTemplate(shop.context.getBean("third", JdbcTransactionManager.class));
            shop.jdbc().execute("create table work (id int)");

            shop.transaction().executeWithoutResult(outer -> {
                shop.jdbc().update("insert into work values (1)");
                shop.orders().report("orders", "of the first");
                second.executeWithoutResult(inner -> shop.orders().report("orders", "of the second"));
                outer.setRollbackOnly();
            });
            shop.orders().place("orders", "of the first again");

            assertThat(stored()).containsExactly("of the second", "of the first again");
            assertThat(shop.jdbc().queryForList("select * from work")).isEmpty();
            assertThatIllegalStateException()
                    .isThrownBy(() -> third.executeWithoutResult(status -> shop.orders().report("orders", "lost")))
                    .withMessageContaining("new OutboxTable(dataSource)");
        }
    }

    @Test
    void withoutTheTablesTheStartFailsAndSaysWhatToDo() {
        var never = "synod.client.outbox.initialize=never";

        assertThatThrownBy(() -> new Shop(cluster, List.of(), never, "logging.level.root=off"))
                .rootCause()
                .hasMessageContaining("no usable tables synod_outbox")
                .extracting("remedy")
                .asString()
                .contains("synod.client.outbox.initialize=always");
        try (var shop = new Shop(cluster, List.of(), never, "synod.client.outbox.enabled=false")) {
            shop.orders().place("orders", "from memory");
            assertThat(stored()).containsExactly("from memory");
        }
    }

    @Test
    void metersAndHealthShowWhatWaitsAndWhy() {
        try (var shop = new Shop(cluster, List.of(), "synod.client.outbox.relay-interval=100ms")) {
            var meters = new SimpleMeterRegistry();
            shop.context.getBean(MeterBinder.class).bindTo(meters);
            var waiting = meters.get("synod.outbox.events").gauge();
            shop.link = (topic, batch, request) -> {
                throw new SynodException.Unavailable("no quorum");
            };

            shop.transaction().executeWithoutResult(status -> {
                shop.orders().place("orders", "a");
                shop.orders().place("orders", "b");
            });
            shop.jdbc().update("update synod_outbox set created_at = dateadd(minute, -2, created_at)");

            await().atMost(Duration.ofMinutes(1)).until(() -> health(shop).getStatus().getCode().equals("DELAYED"));
            assertThat(waiting.value()).isEqualTo(2);
            assertThat(health(shop).getDetails()).containsEntry("failures", Map.of("orders", "no quorum"));
            shop.link = Shop.DIRECT;
            await().atMost(Duration.ofMinutes(1)).until(() -> waiting.value() == 0);
            assertThat(health(shop).getStatus().getCode()).isEqualTo("UP");
        }
    }

    private static Health health(Shop shop) {
        return requireNonNull(shop.context.getBean("synodOutboxHealthIndicator", HealthIndicator.class).health());
    }

    @ImportAutoConfiguration(HibernateJpaAutoConfiguration.class)
    @AutoConfigurationPackage
    static class WithJpa {}

    /** The first has the outbox by default, the second by a bean, and the third has none. */
    static class Databases {

        private static EmbeddedDatabaseBuilder h2() {
            return new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2).generateUniqueName(true);
        }

        @Bean
        @Primary
        DataSource firstDatabase() {
            return h2().build();
        }

        @Bean
        DataSource secondDatabase() {
            return h2().addScript("dev/synod/spring/outbox/schema-h2.sql").build();
        }

        @Bean
        @Primary
        JdbcTransactionManager first(DataSource database) {
            return new JdbcTransactionManager(database);
        }

        @Bean
        JdbcTransactionManager second(@Qualifier("secondDatabase") DataSource database) {
            return new JdbcTransactionManager(database);
        }

        @Bean
        JdbcTransactionManager third() {
            return new JdbcTransactionManager(h2().build());
        }

        @Bean
        OutboxTable secondOutbox(@Qualifier("secondDatabase") DataSource database) {
            return new OutboxTable(database);
        }
    }
}
