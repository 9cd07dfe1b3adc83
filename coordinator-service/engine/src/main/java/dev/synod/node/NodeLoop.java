package dev.synod.node;

import dev.synod.node.metrics.CpuStopwatch;
import dev.synod.node.metrics.LoopTimings;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The thread that runs a node until it is closed. If a turn throws, because an invariant or the journal failed, the
 * node ends without a retry: the loop answers all pending requests and calls {@code ended}.
 */
public final class NodeLoop implements AutoCloseable {

    private final Node node;
    private final Thread thread;
    private final Consumer<Throwable> ended;
    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final LoopTimings cpu = new LoopTimings(System.nanoTime());
    private volatile boolean closing;
    private volatile long mostCpu;

    /** Creates the loop of {@code node}. If a turn throws, {@code ended} gets the exception on the loop's thread. */
    public NodeLoop(Node node, Consumer<Throwable> ended) {
        this.node = node;
        this.ended = ended;
        thread = Thread.ofPlatform().name("synod-node").unstarted(this::run);
    }

    /**
     * Lets the thread of the transport run short turns. Then a message is read, handled and answered in one thread. If
     * that thread is busy or has ended, inputs wait at most until the next heartbeat.
     */
    public void shareTurnsWith(Executor transport) {
        var stopwatch = stopwatch();
        node.shareTurns(transport, () -> turn(stopwatch));
    }

    public void start() {
        thread.start();
    }

    /** Starts the loop in a thread that does not keep the JVM alive. */
    public void startAsDaemon() {
        thread.setDaemon(true);
        thread.start();
    }

    public boolean isAlive() {
        return thread.isAlive();
    }

    /**
     * The most CPU time of a turn in the last 10 to 20 seconds, up to 5 ms too high. A turn also takes longer because
     * of a slow disk, the garbage collector or other processes.
     */
    public Duration mostCpuOfTurn() {
        return Duration.ofNanos(mostCpu);
    }

    private void run() {
        try {
            var stopwatch = stopwatch();
            while (!closing) {
                turn(stopwatch);
                if (!closing) { // a wait within the turn may have used up the wake-up
                    node.sleep();
                }
            }
        } catch (Throwable cause) {
            ended.accept(cause);
        } finally {
            node.end();
        }
    }

    private CpuStopwatch stopwatch() {
        return new CpuStopwatch(System::nanoTime, threads::getCurrentThreadCpuTime);
    }

    private void turn(CpuStopwatch stopwatch) {
        long used = stopwatch.measure(node::turn);
        synchronized (cpu) {
            cpu.record(System.nanoTime(), used);
            mostCpu = cpu.longestNanos();
        }
    }

    /** Ends the loop after the current turn, and waits for its end. */
    @Override
    public void close() {
        closing = true;
        LockSupport.unpark(thread);
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
