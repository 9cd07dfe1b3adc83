package dev.synod.spring.listener;

import dev.synod.api.DurationText;
import dev.synod.spring.boot.PhasedLifecycle;
import dev.synod.spring.leader.DrainedLead;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;

/** Starts the listeners when the application is ready. On shutdown, waits for running calls and hands over. */
final class ListenerLifecycle extends PhasedLifecycle
        implements Listeners, ApplicationListener<ApplicationReadyEvent> {

    /**
     * The same phase as for {@code @LeaderOnly}: before the web server and the schedulers wait for their work.
     */
    static final int PHASE = DEFAULT_PHASE - 512;

    private static final Logger LOG = LoggerFactory.getLogger(ListenerLifecycle.class);

    private final Supplier<List<ListenerParticipation>> listeners;
    private final Duration patience;

    /** Read without a lock, so that nobody has to wait for a running shutdown. */
    private volatile List<ListenerParticipation> begun = List.of();
    private boolean isReady;

    ListenerLifecycle(Supplier<List<ListenerParticipation>> listeners, Duration patience) {
        super(PHASE);
        this.listeners = listeners;
        this.patience = patience;
    }

    /** Only creates the cursors the first time, since the application is not ready yet. */
    @Override
    protected synchronized void begin() {
        if (begun.isEmpty()) {
            begun = listeners.get();
            begun.forEach(ListenerParticipation::prepare);
        }
        if (isReady) {
            listen();
        }
    }

    @Override
    public synchronized void onApplicationEvent(ApplicationReadyEvent ready) {
        isReady = true;
        if (isRunning()) {
            listen();
        }
    }

    private void listen() {
        begun.forEach(ListenerParticipation::begin);
    }

    @Override
    protected synchronized void end() {
        var late = DrainedLead.handOverAll(begun, patience);
        if (!late.isEmpty()) {
            LOG.warn("calls of the listeners {} are still running after {}; they are handed over when the calls end",
                    late, DurationText.format(patience));
        }
    }

    @Override
    public List<Progress> progress() {
        return begun.stream().map(ListenerParticipation::progress).toList();
    }
}
