package dev.synod.server.wiring;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import tools.jackson.databind.json.JsonMapper;

/**
 * Lets the JVM compile the code of frequent requests before the first clients come. It sends such requests to a {@link
 * WarmUpCluster}, never to this instance's node. Decision 32 has the reasons and the costs.
 */
final class WarmUp implements ApplicationListener<ApplicationReadyEvent> {

    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);

    /** A system property. The launcher and the image set it to {@code true} if the JVM has profiles of methods. */
    private static final String ENABLED = "dev.synod.warm-up";

    /** The launcher's options let the JVM compile a method with a profile after 64 calls. */
    static final int ROUNDS = 72;

    /** The election and the first requests of waiting clients come first. */
    private static final Duration DELAY = Duration.ofSeconds(1);

    /** If the node applies this many slots meanwhile, it has work. That warms it up, and needs the processor. */
    static final int BUSY_SLOTS = 100;

    private final JsonMapper mapper;
    private final LongSupplier appliedSlot;

    /** @param appliedSlot returns the last slot that this instance's node has applied, counted from the first */
    WarmUp(JsonMapper mapper, LongSupplier appliedSlot) {
        this.mapper = mapper;
        this.appliedSlot = appliedSlot;
    }

    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        if (Boolean.getBoolean(ENABLED)) {
            Thread.ofPlatform().daemon().name("synod-warm-up").start(this::runLater);
        }
    }

    private void runLater() {
        LockSupport.parkNanos(DELAY.toNanos());
        try {
            LOG.debug("warmed up with {} of {} rounds", run(), ROUNDS);
        } catch (RuntimeException | AssertionError failed) { // also a broken invariant: that is not of the real node
            LOG.warn("the warm-up failed because of a defect, so the first requests may be slow", failed);
        }
    }

    /** Returns how many rounds it has sent. */
    int run() {
        long before = appliedSlot.getAsLong();
        var cluster = new WarmUpCluster();
        var clients = cluster.nodes().stream().map(node -> new WarmUpClient(node, cluster, mapper)).toList();
        int round = 0;
        for (; round < ROUNDS && appliedSlot.getAsLong() - before < BUSY_SLOTS; round++) {
            clients.get(round % clients.size()).send(round);
        }
        return round;
    }
}
