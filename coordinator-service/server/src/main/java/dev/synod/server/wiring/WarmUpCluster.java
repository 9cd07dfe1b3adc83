package dev.synod.server.wiring;

import dev.synod.node.Node;
import dev.synod.node.port.MemoryJournal;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.Transport;
import dev.synod.paxos.NodeId;
import dev.synod.server.transport.wire.WireRoundTrip;
import dev.synod.service.RequestWaiter;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * The three voters of a {@link WarmUp}. They have no files, sockets or threads, so they cannot reach a real cluster.
 * The thread that waits for an answer runs their turns, and only that advances their time.
 */
final class WarmUpCluster implements RequestWaiter, NodeClock {

    private static final int VOTERS = 3;
    private static final NodeSettings.Pace PACE = new NodeSettings.Pace(Duration.ofMillis(50), Duration.ofMillis(400));
    private static final long TURN = Duration.ofMillis(1).toNanos();

    /** Nothing fails here, so a longer wait is a defect. */
    private static final long LONGEST_WAIT = Duration.ofSeconds(10).toNanos();

    private final SortedMap<NodeId, Node> nodes = new TreeMap<>();
    private long now;

    /** Founds the cluster, and returns when its nodes are ready. */
    WarmUpCluster() {
        var members = new TreeMap<NodeId, String>();
        for (int id = 1; id <= VOTERS; id++) {
            members.put(new NodeId(id), "node-" + id + ".invalid:7172");
        }
        var random = new SplittableRandom(1);
        for (var id : members.keySet()) {
            // A node may send before its peers exist.
            Transport peers = (to, message) -> Optional.ofNullable(nodes.get(to))
                    .ifPresent(peer -> peer.received(id, WireRoundTrip.of(message)));
            var ports = new NodePorts(MemoryJournal.ofTemporaryCluster(), peers, this, random::nextLong, Runnable::run);
            nodes.put(id, new Node(NodeSettings.founding(id, members, PACE, NodeSettings.Limits.STANDARD), ports));
        }
        runUntil(() -> nodes.values().stream().allMatch(node -> node.status().ready()));
    }

    List<Node> nodes() {
        return List.copyOf(nodes.values());
    }

    private void runUntil(BooleanSupplier isDone) {
        long ends = now + LONGEST_WAIT;
        while (!isDone.getAsBoolean()) {
            var next = Collections.min(nodes.values(), Comparator.comparingLong(Node::dueNanos));
            now = Math.max(now, next.dueNanos()) + TURN;
            if (now > ends) {
                throw new IllegalStateException("the nodes of the warm-up do not answer");
            }
            next.turn();
        }
    }

    @Override
    public long nanos() {
        return now;
    }

    @Override
    public Instant wall() {
        return Instant.now();
    }

    @Override
    public <T> T join(CompletableFuture<T> answer) {
        runUntil(answer::isDone);
        return answer.join();
    }

    @Override
    public <T> Waited<T> await(CompletableFuture<T> change) {
        return new Waited.Answered<>(join(change));
    }

    @Override
    public boolean enter() {
        return true;
    }

    @Override
    public void leave() {
        // Nothing was reserved.
    }
}
