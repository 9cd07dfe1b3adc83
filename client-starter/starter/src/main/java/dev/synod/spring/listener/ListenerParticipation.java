package dev.synod.spring.listener;

import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.Elections;
import dev.synod.client.Leadership;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.leader.DrainedLead;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This process's part in a listener: it is a candidate for the listener's election, and reads while it leads. */
final class ListenerParticipation implements DrainedLead {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerLoop.class);

    private final Listener listener;
    private final ListenerDependencies dependencies;
    private final FirstCursor first;
    private final AtomicLong givenUp = new AtomicLong();
    private Optional<Elections.Candidacy> candidacy = Optional.empty();
    private volatile Optional<ListenerLoop> reading = Optional.empty();
    private boolean isBegun;

    /** @param all the listeners of this process */
    ListenerParticipation(Listener listener, List<Listener> all, ListenerDependencies dependencies) {
        first = new FirstCursor(listener, all, dependencies);
        this.listener = listener;
        this.dependencies = dependencies;
    }

    @Override
    public String name() {
        return listener.name();
    }

    synchronized Listeners.Progress progress() {
        return reading.filter(ListenerLoop::goesOn).map(ListenerLoop::progress).orElseGet(() -> new Listeners.Progress(
                listener.name(), listener.topic(), false, Optional.empty(), Optional.empty(), Optional.empty(),
                givenUp.get()));
    }

    /**
     * Creates the cursor if there is none, so that the topic keeps what is published while the application starts. If
     * that is not possible now, the first reader does it.
     *
     * @throws MisusedAnnotationException if the listener seems to have a cursor under another name
     */
    void prepare() {
        if (dependencies.session().session().isEmpty()) {
            return;
        }
        try {
            CausalContextHolder.runWith(CausalContext.EMPTY, first::prepare);
        } catch (MisusedAnnotationException renamed) {
            throw renamed;
        } catch (RuntimeException failed) {
            LOG.debug("listener {} cannot create its cursor yet", listener.name(), failed);
        }
    }

    synchronized void begin() {
        isBegun = true;
        if (candidacy.isPresent()) {
            candidacy.get().standAgain();
        } else {
            var mine = dependencies.elections().stand(listener.election());
            candidacy = Optional.of(mine);
            mine.keepLeadWhile(() -> reading.filter(loop -> !loop.awaitDone(Duration.ZERO)).isPresent());
            mine.onGranted(this::read);
        }
    }

    /** Reads until the lead is lost. Leads are reported one after the other, so two loops never run at once. */
    private void read(Leadership lead) {
        var mine = new ListenerLoop(listener, lead, first, givenUp, dependencies);
        synchronized (this) {
            if (!isBegun || !lead.isValid()) {
                return;
            }
            reading = Optional.of(mine);
        }
        lead.onLost(mine::end);
        mine.run();
    }

    /** Delivers no more events. */
    @Override
    public synchronized void refuseCalls() {
        isBegun = false;
        reading.ifPresent(ListenerLoop::end);
    }

    /** Waits for the running call. Returns whether it ended in time. */
    @Override
    public boolean drain(Duration patience) {
        var last = reading;
        return last.isEmpty() || last.get().awaitDone(patience);
    }

    /** Leaves the election, so that another process reads. Waits for Synod's answer. */
    @Override
    public void handOver() {
        Optional<Elections.Candidacy> mine;
        synchronized (this) {
            mine = isBegun ? Optional.empty() : candidacy;
        }
        mine.ifPresent(Elections.Candidacy::withdraw);
    }
}
