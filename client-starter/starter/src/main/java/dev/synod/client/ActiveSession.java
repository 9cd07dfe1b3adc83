package dev.synod.client;

import dev.synod.api.Session;
import dev.synod.client.SynodSession.Tenure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** One session from its opening to its end, by this process's clock, with the leases that belong to it. */
class ActiveSession {

    private final String session;
    private final long openedPosition;
    private final Timers timers;
    private final LateRequests late = new LateRequests();
    private final SessionClock clock = new SessionClock();

    /** The leases, each with the time at which it was added. */
    private final Map<SessionLease, Long> leases = new LinkedHashMap<>();

    /** The requests with outcomes of runs that Synod has not confirmed. */
    private final Map<SessionLease, Runnable> outcomes = new ConcurrentHashMap<>();

    private boolean hasEnded;
    private boolean hadLockDelay;
    private volatile boolean isRestored;

    /** Read without a lock. It moves backwards only when the session ends. */
    private volatile long deadline;

    ActiveSession(Session session, Timers timers, long deadline) {
        this.session = session.id();
        openedPosition = session.openedPosition();
        this.timers = timers;
        this.deadline = deadline;
    }

    String session() {
        return session;
    }

    long openedPosition() {
        return openedPosition;
    }

    Timers timers() {
        return timers;
    }

    LateRequests late() {
        return late;
    }

    Map<SessionLease, Runnable> outcomes() {
        return outcomes;
    }

    SessionClock clock() {
        return clock;
    }

    boolean isAlive() {
        return deadline - timers.nanos() > 0;
    }

    /** In nanoseconds; zero if the session is over. */
    long remaining() {
        return Math.max(0, deadline - timers.nanos());
    }

    /** Moves the deadline, unless the session is over: a lease reported as lost stays lost, whatever Synod answers. */
    synchronized boolean extend(long until) {
        if (hasEnded || !isAlive()) {
            return false;
        }
        if (until - deadline > 0) {
            deadline = until;
        }
        return true;
    }

    /** Adds a lease to this session. Returns false if the session is over. */
    synchronized boolean admit(SessionLease lease) {
        return !hasEnded && isAlive() && leases.putIfAbsent(lease, timers.nanos()) == null;
    }

    /** The leases that are neither lost nor released. */
    synchronized List<SessionLease> leases() {
        return List.copyOf(leases.keySet());
    }

    synchronized void forget(SessionLease lease) {
        leases.remove(lease);
    }

    /** Empty if the session is over. */
    synchronized List<Tenure> tenures() {
        long now = timers.nanos();
        return isAlive()
                ? leases.entrySet().stream()
                        .map(had -> new Tenure(had.getKey(), Duration.ofNanos(now - had.getValue())))
                        .toList()
                : List.of();
    }

    /** Ends the session. All its leases are lost. */
    void end() {
        List<SessionLease> lost;
        synchronized (this) {
            if (hasEnded) {
                return;
            }
            hasEnded = true;
            long now = timers.nanos();
            deadline = deadline - now > 0 ? now : deadline;
            lost = new ArrayList<>(leases.keySet());
            leases.clear();
            hadLockDelay = lost.stream().anyMatch(SessionLease::hasLockDelay);
        }
        lost.forEach(lease -> lease.lose("the session " + session + " has ended"));
    }

    /** Whether a lock with a delay was lost when the session ended. */
    synchronized boolean hadLockDelay() {
        return hadLockDelay;
    }

    void markRestored() {
        isRestored = true;
    }

    /** Whether the cluster has this session only from a backup. */
    boolean isRestored() {
        return isRestored;
    }
}
