package dev.synod.spring.listener;

import dev.synod.api.DurationText;
import dev.synod.spring.internal.leader.DrainedLead;
import dev.synod.spring.internal.wiring.ReadyLifecycle;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the listeners when the application is ready. On shutdown, waits for running calls and hands over. */
final class ListenerLifecycle extends ReadyLifecycle implements Listeners {

    /**
     * The same phase as for {@code @LeaderOnly}: before the web server and the schedulers wait for their work.
     */
    static final int PHASE = DEFAULT_PHASE - 512;

    private static final Logger LOG = LoggerFactory.getLogger(ListenerLifecycle.class);

    private final Supplier<List<ListenerParticipation>> listeners;
    private final Duration patience;

    /** Read without a lock, so that nobody has to wait for a running shutdown. */
    private volatile List<ListenerParticipation> begun = List.of();

    ListenerLifecycle(Supplier<List<ListenerParticipation>> listeners, Duration patience) {
        super(PHASE);
        this.listeners = listeners;
        this.patience = patience;
    }

    /** Only creates the cursors the first time, since the application is not ready yet. */
    @Override
    protected void prepare() {
        if (begun.isEmpty()) {
            begun = listeners.get();
            begun.forEach(ListenerParticipation::prepare);
        }
    }

    @Override
    protected void join() {
        begun.forEach(ListenerParticipation::begin);
    }

    @Override
    protected void leave() {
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
