package dev.synod.server.ops;

import dev.synod.node.port.NodeStatus;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.springframework.context.SmartLifecycle;

/** Polls the node's status, and updates logs and metrics, so that the loop need not call them. */
public final class StatusReporter implements SmartLifecycle {

    /** Changes that last for less are not worth a line in the log. */
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final StatusLogger log;
    private final StatusMetrics meters;
    private final Runnable also;
    private volatile boolean running;

    /** @param also called in each round too; must not block */
    public StatusReporter(Supplier<NodeStatus> node, StatusMetrics meters, Runnable also) {
        log = new StatusLogger(node);
        this.meters = meters;
        this.also = also;
    }

    @Override
    public void start() {
        running = true;
        // A virtual thread would wake three others for each round.
        Thread.ofPlatform().daemon().name("synod-standing").start(() -> {
            while (running) {
                log.look();
                meters.look();
                also.run();
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        });
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
