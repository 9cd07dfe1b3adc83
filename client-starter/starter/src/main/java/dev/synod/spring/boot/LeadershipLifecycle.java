package dev.synod.spring.boot;

import dev.synod.api.DurationText;
import dev.synod.client.internal.Timers;
import dev.synod.spring.internal.leader.ElectionRegistry;
import dev.synod.spring.internal.wiring.ReadyLifecycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this process a candidate when the application is ready, or earlier if it calls a leader's method, and withdraws
 * it on shutdown. The shutdown first waits for running calls of leader-only methods. It comes before the web server
 * waits for its requests, so another process can lead early.
 */
final class LeadershipLifecycle extends ReadyLifecycle {

    /**
     * The web server's graceful shutdown begins 1024 below the default phase. Spring's schedulers wait for their tasks
     * much later, at half the default phase, so scheduled methods may still run here.
     */
    static final int PHASE = DEFAULT_PHASE - 512;

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipLifecycle.class);

    private final ElectionRegistry registry;
    private final Timers timers;
    private final SynodProperties settings;

    LeadershipLifecycle(ElectionRegistry registry, Timers timers, SynodProperties settings) {
        super(PHASE);
        this.registry = registry;
        this.timers = timers;
        this.settings = settings;
    }

    @Override
    protected void prepare() {
        registry.start(timers, settings.leaderWait());
    }

    @Override
    protected void join() {
        registry.begin();
    }

    @Override
    protected void leave() {
        var late = registry.end(settings.drainTimeout());
        if (!late.isEmpty()) {
            LOG.warn("calls of the leader of {} are still running after {}; the lead is handed over when they end",
                    late, DurationText.format(settings.drainTimeout()));
        }
    }
}
