package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.state.StateHash;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.RandomSource;
import dev.synod.node.port.Transport;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Founders;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nodes with real threads. Messages arrive in the thread that sends them, so it also runs the receivers' turns. */
@Timeout(60)
class TurnsInOtherThreadsTest {

    private static final Duration WITHIN = Duration.ofSeconds(10);
    private static final int NODES = 3;
    private static final Command COMMAND = new Command.BreakLock(new LockName("ledger"));

    private static final NodeClock CLOCK = new NodeClock() {
        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public Instant wall() {
            return Instant.now();
        }
    };

    private final ConcurrentSkipListMap<NodeId, Node> nodes = new ConcurrentSkipListMap<>();
    private final List<NodeLoop> loops = new ArrayList<>();
    private final ConcurrentHashMap<NodeId, Set<Thread>> threads = new ConcurrentHashMap<>();
    private volatile boolean isDiskGone;

    private void start(Consumer<Throwable> ended) {
        var pace = new NodeSettings.Pace(Duration.ofMillis(50), Duration.ofMillis(400));
        for (int number = 1; number <= NODES; number++) {
            var self = new NodeId(number);
            var settings = NodeSettings.founding(
                    self, Founders.addresses(NODES), pace, NodeSettings.Limits.STANDARD);
            Transport transport = (to, message) -> {
                var receiver = nodes.get(to);
                if (receiver != null) {
                    receiver.received(self, message);
                }
            };
            Executor background = work -> Thread.ofVirtual().start(work);
            RandomSource random = bound -> ThreadLocalRandom.current().nextLong(bound);
            var journal = new ReplayableJournal(() -> sync(self));
            var node = new Node(settings, new NodePorts(journal, transport, CLOCK, random, background));
            nodes.put(self, node);
            loops.add(new NodeLoop(node, ended));
            loops.getLast().shareTurnsWith(Runnable::run);
        }
        loops.forEach(NodeLoop::start);
    }

    private void sync(NodeId node) {
        threads.computeIfAbsent(node, any -> ConcurrentHashMap.newKeySet()).add(Thread.currentThread());
        if (isDiskGone && !Thread.currentThread().getName().equals("synod-node")) {
            throw new IllegalStateException("the disk is gone");
        }
    }

    @AfterEach
    void close() {
        loops.forEach(NodeLoop::close);
    }

    @Test
    void allCommandsAreDoneAndTheStatesAreEqual() {
        start(failure -> {});
        var answers = new ArrayList<CompletableFuture<Answer<Outcome>>>();
        // It depends on when the loops sleep, so this goes on until it has happened.
        for (int round = 0; round < 300 || (!hasRunElsewhere() && !Thread.currentThread().isInterrupted()); round++) {
            nodes.values().forEach(node -> answers.add(node.submit(COMMAND, WITHIN)));
            answers.getLast().join();
        }

        assertThat(answers).allMatch(answer -> answer.join() instanceof Answer.Done);
        var last = answers.stream()
                .map(answer -> ((Answer.Done<Outcome>) answer.join()).position())
                .max(Position::compareTo)
                .orElseThrow();
        var hashes = nodes.values().stream()
                .map(node -> node.awaitPosition(last, WITHIN).thenCompose(there -> node.readLocally(StateHash::of)))
                .map(hash -> ((Answer.Done<Long>) hash.join()).value())
                .toList();
        assertThat(hashes).hasSize(NODES).containsOnly(hashes.getFirst());
        assertThat(hasRunElsewhere()).isTrue();
    }

    /** Whether a node's turn has run in another thread than its own, and than the test's, which starts the nodes. */
    private boolean hasRunElsewhere() {
        return threads.values().stream().anyMatch(some -> some.size() > 2);
    }

    /** A thread of the transport must not go on as if nothing had happened, and the node must end. */
    @Test
    void aFailureInAnotherThreadEndsTheNodeWithItsReason() {
        var reason = new CompletableFuture<Throwable>();
        start(reason::complete);
        assertThat(nodes.firstEntry().getValue().submit(COMMAND, WITHIN).join()).isInstanceOf(Answer.Done.class);

        isDiskGone = true;
        for (long round = 1_000; !reason.isDone() && !Thread.currentThread().isInterrupted(); round++) {
            LockSupport.parkNanos(1_000_000); // if the loop does not sleep, it runs the turn itself
            // Its promise must be written.
            var prepare = new Message.Prepare(new Ballot(round, new NodeId(2)), new Slot(1));
            nodes.firstEntry().getValue().received(new NodeId(2), new PeerMessage.Consensus(prepare));
        }

        assertThat(reason.join()).hasMessage("the disk is gone");
    }
}
