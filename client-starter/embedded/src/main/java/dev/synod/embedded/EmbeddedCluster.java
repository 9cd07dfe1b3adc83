package dev.synod.embedded;

import dev.synod.coordination.name.SessionId;
import dev.synod.node.Node;
import dev.synod.node.NodeLoop;
import dev.synod.node.port.Coordinator;
import dev.synod.node.port.MemoryJournal;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.NodeStatus;
import dev.synod.paxos.NodeId;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** A cluster of one node inside this process: the production engine, with a journal in memory that is not kept. */
public final class EmbeddedCluster implements AutoCloseable {

    private static final Logger LOG = System.getLogger(EmbeddedCluster.class.getName());

    /** There are no other nodes, so heartbeats may be rare. */
    private static final NodeSettings.Pace PACE = new NodeSettings.Pace(Duration.ofSeconds(1), Duration.ofSeconds(3));

    private static final NodeId ALONE = new NodeId(1);
    private static final int TURNS_TO_PRESIDE = 1_000;

    private final Drive drive;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final AtomicInteger waiting = new AtomicInteger();

    private EmbeddedCluster(Drive drive) {
        this.drive = drive;
    }

    /** Starts a cluster that uses the machine's clock and a thread of its own. */
    public static EmbeddedCluster running() {
        return new EmbeddedCluster(Drive.Running.alone());
    }

    /**
     * Starts a cluster that uses a test's clock. Whatever takes time happens when the test advances the clock.
     *
     * @hidden
     */
    public static EmbeddedCluster on(VirtualTimers timers) {
        return new EmbeddedCluster(new Drive.Stepped(timers));
    }

    /**
     * Connects a client to the cluster.
     *
     * @hidden
     */
    public EmbeddedSynodClient connect() {
        return new EmbeddedSynodClient(new ClusterConnection(drive, closed, waiting), Repetition.NONE);
    }

    /**
     * Number of threads that wait in a request for a change.
     *
     * @hidden
     */
    public int waiting() {
        return waiting.get();
    }

    /** Closes the cluster. Waiting and later requests fail. */
    @Override
    public void close() {
        closed.complete(null);
        drive.close();
    }

    /** Runs the node: with the machine's clock or with a test's. */
    sealed interface Drive extends AutoCloseable {

        Coordinator node();

        /** The node's wall-clock time. */
        default Instant wall() {
            return Instant.now();
        }

        /** Monotonic nanoseconds of the clients' clock. */
        long nanos();

        /** Lets the node handle all requests, as far as that needs no time. */
        void settle();

        /** Waits until the future is complete, also exceptionally. Counts the waiting thread. */
        void await(CompletableFuture<?> ready, AtomicInteger waiting) throws InterruptedException;

        /** Called when a request is over that may have made this thread wait. */
        void answered();

        /** Called when a connection is cut. */
        default void cut() {}

        @Override
        void close();

        /** Uses the machine's clock and a thread, which {@code stop} ends. */
        record Running(Coordinator node, Runnable stop) implements Drive {

            static Running alone() {
                var clock = new HeadStart() {
                    @Override
                    long origin() {
                        return System.nanoTime();
                    }

                    @Override
                    public Instant wall() {
                        return Instant.now();
                    }
                };
                var node = presiding(clock);
                var loop = new NodeLoop(node, cause -> LOG.log(Level.ERROR, "the embedded cluster has stopped", cause));
                loop.startAsDaemon();
                return new Running(node, loop::close);
            }

            @Override
            public long nanos() {
                return System.nanoTime();
            }

            @Override
            public void settle() {
                // The loop's thread does this.
            }

            @Override
            public void await(CompletableFuture<?> ready, AtomicInteger waiting) throws InterruptedException {
                waiting.incrementAndGet();
                try {
                    ready.handle((value, failure) -> true).get();
                } catch (ExecutionException impossible) {
                    throw new IllegalStateException(impossible);
                } finally {
                    waiting.decrementAndGet();
                }
            }

            @Override
            public void answered() {
                // Only a test's clock needs this.
            }

            @Override
            public void close() {
                stop.run();
            }
        }

        /** Uses a test's clock, and runs the node in the test's thread. */
        final class Stepped implements Drive, VirtualTimers.Driven {

            private final VirtualTimers timers;
            private final HeadStart clock;
            private final Node node;

            Stepped(VirtualTimers timers) {
                this.timers = timers;
                clock = new HeadStart() {
                    @Override
                    long origin() {
                        return timers.nanos();
                    }

                    @Override
                    public Instant wall() {
                        return timers.clock().instant();
                    }
                };
                node = presiding(clock);
                timers.drive(this);
            }

            @Override
            public Instant wall() {
                return clock.wall();
            }

            @Override
            public Coordinator node() {
                return node;
            }

            @Override
            public long nanos() {
                return timers.nanos();
            }

            @Override
            public long dueNanos() {
                return node.dueNanos() - clock.ahead.get();
            }

            @Override
            public long skipIdleTime(Set<String> kept, long atMost) {
                return node.skipIdleTime(kept.stream().map(SessionId::parse).collect(Collectors.toSet()), atMost);
            }

            @Override
            public void cut() {
                timers.skipNothingYet();
            }

            @Override
            public synchronized void settle() {
                do {
                    node.turn();
                } while (node.dueNanos() <= clock.nanos());
            }

            @Override
            public void await(CompletableFuture<?> ready, AtomicInteger waiting) throws InterruptedException {
                timers.await(ready, waiting);
            }

            @Override
            public void answered() {
                timers.answered();
            }

            @Override
            public void close() {
                timers.leave(this);
            }
        }
    }

    /** A clock that can be moved forward, so that a new node becomes president without waiting. */
    private abstract static class HeadStart implements NodeClock {

        private final AtomicLong ahead = new AtomicLong();

        abstract long origin();

        @Override
        public long nanos() {
            return origin() + ahead.get();
        }

        /** Also under a test's clock, because a database may remember the fencing tokens of earlier runs. */
        @Override
        public long wallMicros() {
            return ChronoUnit.MICROS.between(Instant.ofEpochSecond(0), Instant.now());
        }
    }

    private static Node presiding(HeadStart clock) {
        var members = new TreeMap<>(Map.of(ALONE, "localhost:0"));
        var settings = NodeSettings.founding(ALONE, members, PACE, NodeSettings.Limits.STANDARD);
        var journal = MemoryJournal.ofTemporaryCluster();
        var node = new Node(settings, new NodePorts(journal, (to, message) -> {}, clock, bound -> 0, Runnable::run));
        for (int turns = 0; turns < TURNS_TO_PRESIDE; turns++) {
            node.turn();
            if (node.status().role() == NodeStatus.Role.PRESIDING && node.status().ready()) {
                return node;
            }
            clock.ahead.addAndGet(PACE.heartbeat().toNanos());
        }
        throw new IllegalStateException("the embedded cluster did not elect a president: " + node.status());
    }
}
