package dev.synod.client.internal;

import dev.synod.api.Session;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.SynodSession.Tenure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One session from its opening to its end, by this process's clock, with the leases that belong to it. */
class ActiveSession {

    private final String session;
    private final long openedPosition;
    private final Timers timers;
    private final LateRequests late = new LateRequests();
    private final SessionClock clock = new SessionClock();
    private final PublishLanes lanes = new PublishLanes();
    private final PendingReleases releases = new PendingReleases();

    /** The leases, each with the time at which it was added. */
    private final Map<SessionLease, Long> leases = new LinkedHashMap<>();

    /** The requests with outcomes of runs that Synod has not confirmed. */
    private final Map<SessionLease, Runnable> outcomes = new ConcurrentHashMap<>();

    /** Synod grants a run again to the session that has it. This set keeps a second thread from getting it. */
    private final Set<SessionRuns.Named> claimed = ConcurrentHashMap.newKeySet();

    /** The claims that may have succeeded after their callers gave up, each with the requests that undo that. */
    private final Map<SessionRuns.Named, Runnable> unanswered = new ConcurrentHashMap<>();

    /** The leases that are over in this process, but under which work may still run. */
    private final Set<SessionLease> unfinished = new LinkedHashSet<>();

    /** The locks with a delay that were lost when the session ended. A release would skip the delay. */
    private List<SessionLease> delayed = List.of();

    /** Held while leases are being lost, so that {@link #work} sees the actions that their loss has begun. */
    private final Object losing = new Object();

    /** Present if the process is leaving. Tells whether the calling thread does work that is running already. */
    private volatile Optional<BooleanSupplier> closing = Optional.empty();

    private boolean hasEnded;
    private boolean hasExpired;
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

    Set<SessionRuns.Named> claimed() {
        return claimed;
    }

    Map<SessionRuns.Named, Runnable> unanswered() {
        return unanswered;
    }

    SessionClock clock() {
        return clock;
    }

    PublishLanes lanes() {
        return lanes;
    }

    PendingReleases releases() {
        return releases;
    }

    boolean isAlive() {
        return remaining() > 0;
    }

    /** In nanoseconds; zero if the session is over, and then for ever. */
    long remaining() {
        long left = deadline - timers.nanos();
        if (left > 0) {
            return left;
        }
        synchronized (this) { // a renewal that came in time may be about to move the deadline
            return Math.max(0, deadline - timers.nanos());
        }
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

    /** Adds a lease to this session. Returns false if the session is over, or closing for this thread. */
    synchronized boolean admit(SessionLease lease) {
        return !hasEnded && isAlive() && isOpen() && leases.putIfAbsent(lease, timers.nanos()) == null;
    }

    /** From now on, only threads for which {@code isAtWork} is true get leases. */
    synchronized void beginClosing(BooleanSupplier isAtWork) {
        closing = Optional.of(isAtWork);
    }

    boolean isClosing() {
        return closing.isPresent();
    }

    private boolean isOpen() {
        var isAtWork = closing;
        return isAtWork.isEmpty() || isAtWork.get().getAsBoolean();
    }

    /** Throws if the session is closing, unless this thread does work that is running already. */
    void requireOpen() {
        if (!isOpen()) {
            throw new SynodException.Unavailable("this process is shutting down, and begins no new work");
        }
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
        synchronized (losing) {
            List<SessionLease> lost;
            synchronized (this) {
                if (hasEnded) {
                    return;
                }
                hasEnded = true;
                long now = timers.nanos();
                deadline = deadline - now > 0 ? now : deadline;
                lost = new ArrayList<>(leases.keySet());
                lost.forEach(this::keepFor);
                leases.clear();
                delayed = lost.stream().filter(SessionLease::hasLockDelay).toList();
            }
            lost.forEach(lease -> lease.lose("the session " + session + " has ended"));
        }
    }

    /** Notes that the cluster no longer has this session, so that it protects no work. */
    void markExpired() {
        synchronized (this) {
            hasExpired = true;
            unfinished.clear();
        }
        end();
    }

    /** Keeps the session in the cluster for the work under this lease, although the lease is over or about to be. */
    synchronized void keepFor(SessionLease lease) {
        if (!hasExpired && !isRestored) {
            unfinished.add(lease);
        }
    }

    synchronized boolean isKeptFor(SessionLease lease) {
        return unfinished.contains(lease) && !isRestored;
    }

    /** Notes that the work under this lease has ended. */
    synchronized void finished(SessionLease lease) {
        unfinished.remove(lease);
    }

    /** The leases under which work runs, valid or not. In a closing session, the others are lost first. */
    List<SessionLease> work() {
        synchronized (losing) {
            for (var lease : leases()) {
                if (isClosing() && !lease.isInUse()) {
                    keepFor(lease);
                    lease.lose("this process is shutting down");
                }
            }
            var work = new ArrayList<SessionLease>();
            for (var lease : all()) {
                if (lease.isInUse() || lease.hasCallbacks()) {
                    work.add(lease);
                } else {
                    finished(lease);
                }
            }
            return work;
        }
    }

    /** Whether work runs that does not end with the loss of its lease. */
    boolean isInUse() {
        return work().stream().anyMatch(SessionLease::isInUse);
    }

    private synchronized List<SessionLease> all() {
        return Stream.concat(leases.keySet().stream(), unfinished.stream()).distinct().toList();
    }

    /** Returns the requests that remove from Synod's answer what protects no work. */
    List<Runnable> surplus(Session answer, SynodClient client) {
        boolean mayStillAcquire = isAlive();
        var needed = new ArrayList<>(all());
        synchronized (this) {
            needed.addAll(delayed);
        }
        Predicate<String> isNeeded = name -> needed.stream().anyMatch(lease -> lease.restsOn(name));
        var removals = new ArrayList<>(unanswered.values());
        if (!mayStillAcquire) {
            removals.addAll(late.releases(answer, client, isNeeded));
        }
        answer.candidacies().stream()
                .filter(idle -> !isNeeded.test(idle.candidate()))
                .forEach(idle -> removals.add(() -> client.withdraw(idle.election(), idle.candidate())));
        return removals;
    }

    /** Whether a lock with a delay was lost when the session ended. */
    synchronized boolean hadLockDelay() {
        return !delayed.isEmpty();
    }

    void markRestored() {
        isRestored = true;
    }

    /** Whether the cluster has this session only from a backup. */
    boolean isRestored() {
        return isRestored;
    }
}
