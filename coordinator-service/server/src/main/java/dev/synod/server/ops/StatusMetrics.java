package dev.synod.server.ops;

import dev.synod.node.port.NodeStatus;
import dev.synod.paxos.NodeId;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** Metrics of the node's status. */
public final class StatusMetrics implements MeterBinder {

    private final Supplier<NodeStatus> node;
    private final LongSupplier firstSlot;
    private volatile Optional<MultiGauge> silence = Optional.empty();
    private volatile List<NodeId> measured = List.of();

    /** @param firstSlot returns the first slot of the cluster */
    public StatusMetrics(Supplier<NodeStatus> node, LongSupplier firstSlot) {
        this.node = node;
        this.firstSlot = firstSlot;
    }

    /** A rate of the last chosen slot would count all slots that the founding has skipped. */
    private long chosen(NodeStatus status) {
        return Math.max(0, status.chosenThrough().number() - firstSlot.getAsLong() + 1);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        FunctionCounter.builder("synod.slots.chosen", node, n -> chosen(n.get()))
                .description("slots that are known to be chosen, from the first slot of the cluster on")
                .register(registry);
        gauge("synod.slots.applied", "last applied slot", s -> s.appliedThrough().number())
                .register(registry);
        gauge("synod.ballot.round", "round of the highest ballot promised or heard", s -> s.ballot().round())
                .register(registry);
        gauge("synod.presiding", "1 while this node presides", s -> s.role() == NodeStatus.Role.PRESIDING ? 1 : 0)
                .register(registry);
        gauge("synod.ready", "1 while this node hears a president and has applied what it "
                + "announced", s -> s.ready() ? 1 : 0)
                .register(registry);
        gauge("synod.mailbox.depth", "inputs waiting for the loop", NodeStatus::mailbox).register(registry);
        gauge("synod.loop.turn.longest", "longest turn of the loop in the last 10 to 20 seconds", s ->
                        seconds(s.storage().longestTurn()))
                .baseUnit("seconds")
                .register(registry);
        gauge("synod.snapshot.slot", "last slot of the current snapshot", s ->
                        s.storage().lastSnapshot().number())
                .register(registry);
        gauge("synod.ledger.first", "first slot that is not truncated", s ->
                        s.storage().firstRetained().number())
                .register(registry);
        gauge("synod.ledger.size", "size of the decrees in memory", s -> s.storage().ledgerBytes())
                .baseUnit("bytes")
                .register(registry);
        gauge("synod.observers", "observers that learn from this node", NodeStatus::readers)
                .register(registry);
        gauge("synod.requests.pending", "requests waiting for an answer", NodeStatus::pending).register(registry);
        gauge("synod.snapshot.age", "slots applied since the current snapshot", s -> s.appliedThrough().number()
                        - s.storage().lastSnapshot().number())
                .baseUnit("slots")
                .register(registry);
        gauge("synod.members", "members of the cluster", s -> s.membership()
                        .configuration()
                        .members()
                        .size())
                .register(registry);
        gauge("synod.voting", "1 while this node votes", s -> s.membership().voting() ? 1 : 0).register(registry);
        gauge("synod.disk.full", "1 while the node needs room on its disk", s -> s.storage().diskFull() ? 1 : 0)
                .register(registry);
        gauge("synod.disk.slow", "1 while the disk is too slow to preside", s -> s.storage().slow() ? 1 : 0)
                .register(registry);
        bindState(registry);
        silence = Optional.of(MultiGauge.builder("synod.peer.silence")
                .description("time since this peer was last heard; NaN before the first time")
                .baseUnit("seconds")
                .register(registry));
        look();
    }

    private void bindState(MeterRegistry registry) {
        gauge("synod.state", "memory of the replicated state", s -> s.storage().memory().used())
                .baseUnit("bytes")
                .register(registry);
        gauge("synod.state.limit", "memory that the replicated state may take", s -> s.storage().memory().limit())
                .baseUnit("bytes")
                .register(registry);
        gauge("synod.state.spare", "memory of old events that make room for new ones", s ->
                        s.storage().memory().spare())
                .baseUnit("bytes")
                .register(registry);
        gauge("synod.state.differs", "1 while this node's state is not that of the majority", s ->
                        s.storage().stateDiffers() ? 1 : 0)
                .register(registry);
    }

    /** Updates the gauges per peer if the members have changed. */
    public void look() {
        var peers = node.get().peers().stream().map(NodeStatus.Peer::id).toList();
        if (!peers.equals(measured)) {
            measured = peers;
            silence.ifPresent(gauges -> gauges.register(peers.stream().map(this::row).toList(), true));
        }
    }

    private MultiGauge.Row<Supplier<NodeStatus>> row(NodeId peer) {
        return MultiGauge.Row.of(Tags.of("peer", peer.toString()), node, n -> silence(n.get(), peer));
    }

    private static double silence(NodeStatus status, NodeId peer) {
        return status.peers().stream()
                .filter(p -> p.id().equals(peer))
                .flatMap(p -> p.lastHeard().stream())
                .mapToDouble(StatusMetrics::seconds)
                .findFirst()
                .orElse(Double.NaN);
    }

    private Gauge.Builder<Supplier<NodeStatus>> gauge(String name, String what, ToDoubleFunction<NodeStatus> number) {
        return Gauge.builder(name, node, n -> number.applyAsDouble(n.get())).description(what);
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / 1e9;
    }
}
