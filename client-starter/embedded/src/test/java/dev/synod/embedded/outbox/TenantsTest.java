package dev.synod.embedded.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import dev.synod.api.event.Event;
import dev.synod.embedded.EmbeddedCluster;
import dev.synod.spring.fence.Postgres;
import dev.synod.spring.internal.jdbc.TableInitializer;
import dev.synod.spring.jdbc.TableSchema;
import dev.synod.spring.outbox.OutboxTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** Does a relay find the events that the transaction of a tenant leaves? Callers leave all of them to it. */
@Timeout(120)
class TenantsTest {

    private static final ThreadLocal<@Nullable String> TENANT = new ThreadLocal<>();

    private static final String LEFT_TO_RELAY = "synod.client.outbox.wait-at-most=0s";

    @AutoClose
    private final EmbeddedCluster cluster = EmbeddedCluster.running();

    private static DataSource withTables(DataSource database, TableSchema schema) {
        new TableInitializer(database, schema, DatabaseInitializationMode.ALWAYS, "outbox").initializeDatabase();
        return database;
    }

    private static DataSource h2() {
        var url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
        return withTables(new DriverManagerDataSource(url), TableSchema.DEFAULT);
    }

    /** A new database of PostgreSQL whose schemas all have the tables. */
    private static String postgres(String... schemas) {
        var login = "?user=postgres&password=postgres";
        var name = "tenants_" + UUID.randomUUID().toString().substring(0, 8);
        new JdbcTemplate(new DriverManagerDataSource(Postgres.url() + login)).execute("create database " + name);
        var url = Postgres.url().replaceFirst("[^/]*$", name) + login;
        for (var schema : schemas) {
            new JdbcTemplate(new DriverManagerDataSource(url)).execute("create schema if not exists " + schema);
            withTables(new DriverManagerDataSource(url), TableSchema.named(schema));
        }
        return url;
    }

    private static AbstractRoutingDataSource routing(Map<Object, Object> targets) {
        var routing = new AbstractRoutingDataSource() {
            @Override
            protected @Nullable Object determineCurrentLookupKey() {
                return TENANT.get();
            }
        };
        routing.setTargetDataSources(targets);
        return routing;
    }

    /** Routes in a way that nobody can look into. */
    private static DataSource choosing(DataSource first, Function<String, DataSource> ofTenant) {
        return new DelegatingDataSource(first) {
            @Override
            public Connection getConnection() throws SQLException {
                var tenant = TENANT.get();
                return (tenant == null ? first : ofTenant.apply(tenant)).getConnection();
            }
        };
    }

    private static void place(Shop shop, String tenant) {
        TENANT.set(tenant);
        try {
            shop.orders().place("orders", tenant);
        } finally {
            TENANT.remove();
        }
    }

    private void awaitStored(Object... orders) {
        await().atMost(Duration.ofSeconds(20)).untilAsserted(() -> assertThat(
                cluster.connect().events("orders", 0, 100, Duration.ZERO).stream().map(Event::data))
                .containsExactlyInAnyOrder(orders));
    }

    @Test
    void tenantsWithASchemaEachShareTheOutboxOfTheRelay() {
        var url = postgres("public", "north", "south");
        var database = new DelegatingDataSource(new DriverManagerDataSource(url)) {
            @Override
            public Connection getConnection() throws SQLException {
                var connection = super.getConnection();
                connection.setSchema(Objects.requireNonNullElse(TENANT.get(), "public"));
                return connection;
            }
        };
        try (var shop = new Shop(cluster, List.of(), Map.of("dataSource", database), LEFT_TO_RELAY)) {
            List.of("public", "north", "south").forEach(tenant -> place(shop, tenant));

            awaitStored("public", "north", "south");
        }
    }

    @Test
    void eachTargetOfARoutingDataSourceHasARelayAlsoOneThatComesLater() {
        var targets = new HashMap<Object, Object>(Map.of("north", h2(), "south", h2()));
        var routing = routing(targets);
        try (var shop = new Shop(cluster, List.of(), Map.of("dataSource", routing), LEFT_TO_RELAY)) {
            place(shop, "north");
            place(shop, "south");
            targets.put("west", h2());
            routing.initialize();
            place(shop, "west");

            awaitStored("north", "south", "west");
        }
    }

    @Test
    void anotherInstanceFindsWhatWaitsForATenantThatItHasNeverServed() {
        var targets = new HashMap<Object, Object>(Map.of("north", h2()));
        var ofIdle = routing(targets);
        var often = "synod.client.outbox.relay-interval=100ms";
        try (var idle = new Shop(cluster, List.of(), Map.of("dataSource", ofIdle), often)) {
            targets.put("south", h2());
            try (var halting = new Shop(cluster, List.of(), Map.of("dataSource", routing(targets)))) {
                halting.link = Shop.AWAY;
                place(halting, "south");
            }

            idle.context.getBean(AbstractRoutingDataSource.class).initialize();

            awaitStored("south");
        }
    }

    @Test
    void aTransactionInADatabaseWithoutARelayIsRefusedUntilThatHasABean() {
        var north = h2();
        var database = choosing(h2(), tenant -> north);
        try (var shop = new Shop(cluster, List.of(), Map.of("dataSource", database), LEFT_TO_RELAY)) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> place(shop, "north"))
                    .withMessageContaining("new OutboxTable(dataSource)");
        }

        var beans = Map.of("dataSource", database, "north", new OutboxTable(north));
        try (var shop = new Shop(cluster, List.of(), beans, LEFT_TO_RELAY)) {
            place(shop, "north");

            awaitStored("north");
        }
    }

    @Test
    void anApplicationThatThrowsWithoutATenantStartsAndItsListenerReads() {
        var north = h2();
        var routing = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return Objects.requireNonNull(TENANT.get(), "no tenant");
            }
        };
        routing.setTargetDataSources(Map.of("north", north));
        var listening = List.<Class<?>>of(InheritedTenantTest.Shipping.class);
        try (var shop = new Shop(cluster, listening, Map.of("dataSource", routing), LEFT_TO_RELAY)) {
            shop.orders().report("orders", "of nobody");
            place(shop, "north");

            awaitStored("of nobody", "north");
            assertThat(shop.context.getBean(InheritedTenantTest.Shipping.class).tenant())
                    .succeedsWithin(Duration.ofSeconds(20));
        }
    }

    @Test
    void whatWaitsInTheSchemaOfATenantLeavesWithABeanForIt() {
        var url = postgres("public", "north");
        var ofNorth = Map.of("dataSource", new DriverManagerDataSource(url + "&currentSchema=north"));
        try (var halting = new Shop(cluster, List.of(), ofNorth)) {
            halting.link = Shop.AWAY;
            place(halting, "north");
        }

        var database = new DriverManagerDataSource(url);
        var beans = Map.of(
                "dataSource", database,
                "shared", new OutboxTable(database),
                "north", new OutboxTable(database, TableSchema.named("north")));
        try (var shop = new Shop(cluster, List.of(), beans)) {
            place(shop, "public");

            awaitStored("north", "public");
        }
    }
}
