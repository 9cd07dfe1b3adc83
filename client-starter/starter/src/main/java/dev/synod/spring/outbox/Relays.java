package dev.synod.spring.outbox;

import dev.synod.client.internal.Timers;
import dev.synod.spring.internal.jdbc.Routing;
import dev.synod.spring.internal.jdbc.Schemas;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * The relays of an application: one for each {@link OutboxTable}, or for each of its targets if its {@code DataSource}
 * routes. A transaction may lead to the database or the schema of a tenant, so it asks here where a relay looks.
 */
final class Relays {

    /** How long a thread waits until relays have found their tables. */
    private static final Duration UNTIL_FOUND = Duration.ofSeconds(10);

    private final List<OutboxTable> defined;
    private final OutboxPorts ports;

    /** By their tables, as they are defined. It is replaced, and never changed. */
    private volatile Map<OutboxTable, OutboxRelay> relays = Map.of();

    private Optional<Timers.Timer> nextUpdate = Optional.empty();
    private boolean isRunning;

    Relays(List<OutboxTable> defined, OutboxPorts ports) {
        this.defined = defined;
        this.ports = ports;
    }

    Stream<OutboxRelay> all() {
        return relays.values().stream();
    }

    /** Waits until they have found their tables: a transaction that waited for that might have the only connection. */
    void start() {
        synchronized (this) {
            update();
            isRunning = true;
            all().forEach(OutboxRelay::start);
            followTargets();
        }
        locate(relay -> !relay.isLocated(), Optional.empty());
    }

    synchronized CompletableFuture<Void> stop() {
        isRunning = false;
        nextUpdate.ifPresent(Timers.Timer::cancel);
        return CompletableFuture.allOf(all().map(OutboxRelay::stop).toArray(CompletableFuture[]::new));
    }

    /** Tenants come and go while the application runs. */
    private synchronized void followTargets() {
        if (isRunning && defined.stream().anyMatch(table -> Routing.hasTargets(table.dataSource()))) {
            nextUpdate = Optional.of(ports.timers().after(
                    ports.settings().relayInterval(), () -> ports.threads().execute(this::followTargets)));
            update();
        }
    }

    private synchronized void update() {
        var next = new LinkedHashMap<OutboxTable, OutboxRelay>();
        defined.stream().flatMap(this::withTargets).distinct().forEach(table -> {
            var relay = relays.get(table);
            if (relay == null) {
                relay = new OutboxRelay(table, ports);
                if (isRunning) {
                    relay.start();
                }
            }
            next.put(table, relay);
        });
        all().filter(relay -> !next.containsValue(relay)).forEach(OutboxRelay::abandon);
        relays = next;
    }

    private Stream<OutboxTable> withTargets(OutboxTable table) {
        var targets = Routing.targets(table.dataSource());
        return targets.isEmpty()
                ? Stream.of(table)
                : targets.stream()
                        .filter(target -> defined.stream().noneMatch(own -> own.dataSource().equals(target)))
                        .map(table::in);
    }

    /** Returns the relay that looks into the database of a connection, which is one of this {@code DataSource}. */
    Optional<OutboxRelay> of(DataSource database, Connection connection) throws SQLException {
        var url = OutboxTable.urlOf(connection);
        if (all().noneMatch(relay -> relay.looksInto(url))) { // a driver may name another host after a failover
            update();
            var targets = Routing.targets(database);
            locate(relay -> !relay.isLocated() || relay.isOf(database) || targets.stream().anyMatch(relay::isOf),
                    Optional.of(url));
        }
        var there = all().filter(relay -> relay.looksInto(url)).toList();
        var own = there.stream().filter(relay -> relay.isOf(database)).findFirst();
        if (own.isPresent() || there.size() < 2) {
            return own.or(() -> there.stream().findFirst());
        }
        // Tenants may have a user and a schema each, and no right to another one.
        var schema = Schemas.foundBy(connection, OutboxTable.TABLE);
        return there.stream()
                .filter(relay -> relay.table().schema().name().equals(schema))
                .findFirst()
                .or(() -> there.stream().findFirst());
    }

    /** Waits until these relays have looked where they are, or one is in the wanted database. */
    private void locate(Predicate<OutboxRelay> which, Optional<String> wanted) {
        var found = new CompletableFuture<Boolean>();
        var looks = all().filter(which).map(relay -> relay.locateSoon().thenRun(() -> {
            if (wanted.filter(relay::looksInto).isPresent()) {
                found.complete(true);
            }
        }));
        var done = CompletableFuture.anyOf(found, CompletableFuture.allOf(looks.toArray(CompletableFuture[]::new)));
        if (!done.isDone()) {
            ports.timers().await(done, UNTIL_FOUND, () -> done.complete(false));
        }
    }
}
