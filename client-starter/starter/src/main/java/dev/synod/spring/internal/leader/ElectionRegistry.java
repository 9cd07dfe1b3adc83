package dev.synod.spring.internal.leader;

import dev.synod.client.Elections;
import dev.synod.client.internal.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The elections of the application's methods with {@code @LeaderOnly}. */
public final class ElectionRegistry {

    private final Supplier<Elections> elections;
    private final Map<String, ElectionParticipation> byElection = new ConcurrentSkipListMap<>();
    private Consumer<ElectionParticipation> start = election -> {};
    private boolean begun;

    public ElectionRegistry(Supplier<Elections> elections) {
        this.elections = elections;
    }

    /** All elections, sorted by name. */
    public List<ElectionParticipation> all() {
        return List.copyOf(byElection.values());
    }

    /** Returns the part in an election. Enters the election at once if the application is already ready. */
    public synchronized ElectionParticipation of(String election) {
        var status = byElection.computeIfAbsent(election, name -> {
            var created = new ElectionParticipation(name, elections);
            start.accept(created);
            return created;
        });
        if (begun) {
            status.join();
        }
        return status;
    }

    /**
     * Called when the application's context starts. From now on, a call of a leader's method may enter its election,
     * and waits at most {@code patience} for the first answer.
     */
    public synchronized void start(Timers timers, Duration patience) {
        start = election -> election.start(timers, patience);
        byElection.values().forEach(start);
    }

    /** Enters all elections: the application is ready. */
    public synchronized void begin() {
        begun = true;
        byElection.values().forEach(ElectionParticipation::join);
    }

    /**
     * Leaves each election when its running calls have ended, and waits for that at most {@code patience} in all.
     * Returns the elections with calls that are still running.
     */
    public synchronized List<String> end(Duration patience) {
        begun = false;
        start = election -> {};
        return DrainedLead.handOverAll(byElection.values(), patience);
    }
}
