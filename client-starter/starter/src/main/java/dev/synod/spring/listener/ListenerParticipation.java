package dev.synod.spring.listener;

import dev.synod.client.Elections;
import dev.synod.client.Leadership;
import dev.synod.spring.leader.DrainedLead;
import java.time.Duration;
import java.util.Optional;

/** This process's part in a listener: it is a candidate for the listener's election, and reads while it leads. */
final class ListenerParticipation implements DrainedLead {

    private final Listener listener;
    private final ListenerDependencies dependencies;
    private Optional<Elections.Candidacy> candidacy = Optional.empty();
    private volatile Optional<ListenerLoop> reading = Optional.empty();
    private boolean isBegun;

    ListenerParticipation(Listener listener, ListenerDependencies dependencies) {
        this.listener = listener;
        this.dependencies = dependencies;
    }

    @Override
    public String name() {
        return listener.name();
    }

    synchronized Listeners.Progress progress() {
        var reads = reading.filter(ListenerLoop::goesOn);
        return new Listeners.Progress(
                listener.name(), listener.topic(), reads.isPresent(), reads.flatMap(ListenerLoop::passed));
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
        var mine = new ListenerLoop(listener, lead, dependencies);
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
