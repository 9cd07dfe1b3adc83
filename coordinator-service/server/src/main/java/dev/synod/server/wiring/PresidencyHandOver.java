package dev.synod.server.wiring;

import dev.synod.node.port.ClusterNode;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.context.SmartLifecycle;

/**
 * Hands the presidency over when the instance stops, before anything else stops. Otherwise the other nodes would notice
 * only after {@code synod.consensus.patience} that the president is gone.
 */
final class PresidencyHandOver implements SmartLifecycle {

    private static final Duration BOUND = Duration.ofSeconds(2);

    private final ClusterNode coordinator;
    private volatile boolean running;

    PresidencyHandOver(ClusterNode coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public void start() {
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        if (coordinator.status().membership().governing().members().size() == 1) {
            return; // There is no other member.
        }
        try {
            var handedOver = coordinator.handOver(Optional.empty(), BOUND);
            // If this takes too long, the others elect a president by timeout. That is slower, but as safe.
            handedOver.get(BOUND.toMillis() + 500, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            // The node has ended or is too busy: the others elect a president by timeout.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
