package dev.synod.embedded.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.synod.api.event.Cursor;
import dev.synod.api.event.Event;
import dev.synod.embedded.EmbeddedCluster;
import dev.synod.spring.CausalListener;
import dev.synod.spring.internal.jdbc.TableInitializer;
import dev.synod.spring.listener.SynodListenerAutoConfiguration;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Where is the cursor of a listener without any setting, and does it outlast a new name of the application? */
@Timeout(120)
class ListenerDefaultsTest {

    private static final String IN_CLUSTER = "synod.client.listener.cursor=cluster";

    @AutoClose
    private final EmbeddedCluster cluster = EmbeddedCluster.running();

    private final DataSource database =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    private final JdbcTemplate jdbc = new JdbcTemplate(database);

    @BeforeEach
    void createTables() {
        jdbc.execute("create table invoice (number int)");
        new TableInitializer(database, DatabaseInitializationMode.ALWAYS, "listener").initializeDatabase();
    }

    private Shop start(DataSource source, Class<?> listeners, String... settings) {
        return new Shop(cluster, List.of(Listening.class, listeners), Map.of("dataSource", source), settings);
    }

    private Cursor.Store storeOf(String listener) {
        return cluster.connect().cursor("orders", listener).flatMap(Cursor::store).orElseThrow();
    }

    private void placeAndAwait(Shop shop, String listener, int order) {
        shop.orders().place("orders", order);
        await().atMost(Duration.ofSeconds(30)).until(() ->
                cluster.connect().cursor("orders", listener).map(Cursor::lag).equals(Optional.of(0L)));
    }

    private List<Map<String, Object>> invoices() {
        return jdbc.queryForList("select number from invoice");
    }

    @Test
    void onlyAPlainTransactionTakesTheCursorIn() {
        try (var shop = start(new LazyConnectionDataSourceProxy(database), Kinds.class, "patience=5")) {
            placeAndAwait(shop, "plain", 1);

            assertThat(jdbc.queryForList("select name from synod_cursor", String.class)).containsExactly("plain");
            assertThat(List.of("none", "manager", "propagation", "timeout", "reading"))
                    .allMatch(listener -> storeOf(listener) == Cursor.Store.cluster);
        }
    }

    @Test
    void withoutItsTableTheCursorIsInTheCluster() {
        jdbc.execute("drop table synod_cursor");

        assertInCluster(database);
    }

    @Test
    void soItIsIfTheDataSourceRoutes() {
        var routing = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return "north";
            }
        };
        routing.setTargetDataSources(Map.of("north", database));
        routing.initialize();

        assertInCluster(new LazyConnectionDataSourceProxy(routing));
    }

    @Test
    void soItIsIfTheApplicationChoosesTheSchemaOfEachConnection() {
        assertInCluster(new DelegatingDataSource(database) {
            @Override
            public Connection getConnection() throws SQLException {
                var connection = super.getConnection();
                connection.setSchema("PUBLIC");
                return connection;
            }
        });
    }

    @Test
    void soItIsWithADataSourceOfTheApplicationsOwn() {
        var own = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (proxy, method, arguments) -> method.invoke(database, arguments));

        assertInCluster(new LazyConnectionDataSourceProxy(own));
    }

    @Test
    void aListenerMayChooseItsTenantsSchemaByAStatement() {
        jdbc.execute("create schema north");
        try (var shop = start(database, OfTenant.class)) {
            placeAndAwait(shop, "north", 1);

            assertThat(storeOf("north")).isEqualTo(Cursor.Store.database);
            assertThat(invoices()).hasSize(1);
        }
    }

    static class OfTenant {

        private final JdbcTemplate jdbc;

        OfTenant(DataSource database) {
            jdbc = new JdbcTemplate(database);
        }

        @CausalListener(topic = "orders", name = "north")
        @Transactional
        public void on(Event event) {
            jdbc.execute("set schema north");
            jdbc.update("insert into public.invoice values (1)");
        }
    }

    @Test
    void soItIsIfHibernateAsksForATenant() {
        var resolver = "spring.jpa.properties.hibernate.tenant_identifier_resolver=" + OneTenant.class.getName();
        var beans = Map.of("dataSource", database);
        try (var shop = new Shop(cluster, List.of(Listening.class, Invoices.class, WithJpa.class), beans, resolver)) {
            placeAndAwait(shop, "invoices.on", 1);

            assertThat(storeOf("invoices.on")).isEqualTo(Cursor.Store.cluster);
        }
    }

    private void assertInCluster(DataSource source) {
        try (var shop = start(source, Invoices.class)) {
            placeAndAwait(shop, "invoices.on", 1);

            assertThat(storeOf("invoices.on")).isEqualTo(Cursor.Store.cluster);
            assertThat(invoices()).hasSize(1);
        }
    }

    /** Release 0.2.0 has its cursors in the cluster. */
    @Test
    void instancesOfBothKindsGoOnWhereTheOtherWas() {
        for (int order = 1; order <= 4; order++) {
            boolean isOld = order % 2 == 1;
            try (var shop = isOld ? start(database, Invoices.class, IN_CLUSTER) : start(database, Invoices.class)) {
                placeAndAwait(shop, "invoices.on", order);

                assertThat(storeOf("invoices.on")).isEqualTo(isOld ? Cursor.Store.cluster : Cursor.Store.database);
                assertThat(invoices()).hasSize(order);
            }
        }
    }

    @Test
    void aRenamedApplicationDoesNotStartWithANewCursor() {
        try (var shop = start(database, Invoices.class, "spring.application.name=billing")) {
            placeAndAwait(shop, "billing.invoices.on", 1);
            assertRefused("spring.application.name=accounts", "synod.client.shared-names=*");
        }
        assertRefused("spring.application.name=accounts");

        try (var shop = start(database, Invoices.class, "spring.application.name=accounts", "as=billing.invoices.on")) {
            placeAndAwait(shop, "billing.invoices.on", 2);
            assertThat(invoices()).hasSize(2);
        }
    }

    private void assertRefused(String... settings) {
        assertThatThrownBy(() -> start(database, Invoices.class, settings).close())
                .rootCause()
                .hasMessageContaining("If it was renamed")
                .extracting("remedy")
                .asString()
                .contains("name = \"billing.invoices.on\"");
    }

    @Test
    void anotherApplicationWithTheSameBeanAndMethodGetsItsOwnCursor() {
        try (var billing = start(database, Invoices.class, "spring.application.name=billing")) {
            placeAndAwait(billing, "billing.invoices.on", 1);
            try (var audit = start(database, Invoices.class, "spring.application.name=audit")) {
                placeAndAwait(audit, "audit.invoices.on", 2);
            }
        }
    }

    @ImportAutoConfiguration(SynodListenerAutoConfiguration.class)
    static class Listening {}

    @ImportAutoConfiguration(HibernateJpaAutoConfiguration.class)
    @AutoConfigurationPackage
    static class WithJpa {}

    /** Hibernate creates it. */
    public static class OneTenant implements CurrentTenantIdentifierResolver<String> {

        @Override
        public String resolveCurrentTenantIdentifier() {
            return "north";
        }

        @Override
        public boolean validateExistingCurrentSessions() {
            return false;
        }
    }

    @Component("invoices")
    @Transactional
    static class Invoices {

        private final JdbcTemplate jdbc;

        Invoices(DataSource database) {
            jdbc = new JdbcTemplate(database);
        }

        @CausalListener(topic = "orders", name = "${as:}")
        public void on(Integer order) {
            jdbc.update("insert into invoice values (?)", order);
        }
    }

    static class Kinds {

        @Transactional
        @CausalListener(topic = "orders", name = "plain")
        public void plain() {}

        @CausalListener(topic = "orders", name = "none")
        public void none() {}

        @Transactional("transactionManager")
        @CausalListener(topic = "orders", name = "manager")
        public void manager() {}

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        @CausalListener(topic = "orders", name = "propagation")
        public void propagation() {}

        @Transactional(timeoutString = "${patience}")
        @CausalListener(topic = "orders", name = "timeout")
        public void timeout() {}

        @Transactional(readOnly = true)
        @CausalListener(topic = "orders", name = "reading")
        public void reading() {}
    }
}
