package dev.synod.server.http;

import dev.synod.server.tls.StrangerMemory;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The connections of a port, and what they share. Only the port's event loop uses it.
 *
 * <p>It accepts new connections also if too many are open: it closes idle ones for them. It closes first what an
 * address has more of than others. So one address cannot keep others out, and needs no limit of its own: behind an
 * ingress or a sidecar, all clients have the same one. Of the connections of one address, it closes those first that
 * would soonest be closed anyway. These are connections that have never sent a whole request.
 */
final class OpenConnections {

    /** The part of all connections that it closes at once, so that it need not look at all of them each time. */
    private static final int PART = 32;

    /** The first 8 bytes of an IPv6 address are the network, in which one client can have any address. */
    private static final int NETWORK_BYTES = 8;

    private static final Duration SWEEP_EVERY = Duration.ofMillis(200);

    final HttpPort.Rules rules;
    final AdmissionQueue queue;

    /** What the requests take that have no slot yet. */
    final StrangerMemory<ServedConnection> memory = new StrangerMemory<>();

    final Executor threads =
            new FairExecutor(Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("synod-request").factory()));

    private final EventLoop loop;
    private final Optional<ClientTls> tls;
    private final int most;
    private final Set<ServedConnection> open = new HashSet<>();
    private boolean isSweeping;
    private Optional<Runnable> whenDrained = Optional.empty();
    private volatile boolean isDraining;

    private record Ranked(ServedConnection connection, int rank) {}

    OpenConnections(EventLoop loop, HttpPort.Rules rules, Optional<ClientTls> tls) {
        this.loop = loop;
        this.rules = rules;
        this.tls = tls;
        queue = new AdmissionQueue(loop, rules.admission());
        most = Math.min(rules.settings().maxConnections(), rules.admission().limits().connections());
    }

    void add(SocketChannel channel) {
        if (open.size() >= most) {
            makeRoom();
        }
        if (open.size() >= most || channel.remoteAddress() == null) {
            var _ = channel.close();
            return;
        }
        open.add(new ServedConnection(channel, tls.map(secure -> secure.addTo(channel, most / 2)), this));
        sweepLater();
    }

    void remove(ServedConnection connection) {
        open.remove(connection);
        memory.remove(connection);
        reportIfDrained();
    }

    /** The rank of a connection is how many idle ones of its network will stay open for longer. */
    private void makeRoom() {
        long now = System.nanoTime();
        Map<Object, Integer> counts = new HashMap<>();
        var ranked = new ArrayList<Ranked>();
        open.stream()
                .filter(ServedConnection::isIdle)
                .sorted(Comparator.comparingLong(idle -> now - idle.deadline()))
                .forEachOrdered(idle -> ranked.add(new Ranked(idle, counts.merge(network(idle), 1, Integer::sum))));
        ranked.reversed().stream()
                .sorted(Comparator.comparingInt(Ranked::rank).reversed())
                .limit(1 + most / PART)
                .forEach(each -> each.connection().close());
    }

    private static Object network(ServedConnection connection) {
        byte[] bytes = connection.address().getAddress();
        return ByteBuffer.wrap(bytes, 0, Math.min(bytes.length, NETWORK_BYTES));
    }

    private void sweepLater() {
        if (!isSweeping && !open.isEmpty()) {
            isSweeping = true;
            var _ = loop.schedule(this::sweep, SWEEP_EVERY.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void sweep() {
        isSweeping = false;
        sweepLater();
        long now = System.nanoTime();
        new ArrayList<>(open).forEach(connection -> connection.sweep(now));
    }

    /** Closes each connection as soon as its request is answered. */
    void drain(Runnable drained) {
        isDraining = true;
        whenDrained = Optional.of(drained);
        open.stream().filter(ServedConnection::isIdle).toList().forEach(ServedConnection::close);
        reportIfDrained();
    }

    /** Any thread may call this. */
    boolean isDraining() {
        return isDraining;
    }

    private void reportIfDrained() {
        if (open.isEmpty()) {
            whenDrained.ifPresent(Runnable::run);
            whenDrained = Optional.empty();
        }
    }
}
