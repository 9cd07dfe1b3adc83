package dev.synod.node.request;

import dev.synod.coordination.Command;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.SilentSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Everything that ends by time: sessions, waits in queues and lock delays. Every node knows them. The president
 * measures the time on its own monotonic clock and then proposes the end as a decree. A new president starts each time
 * from the beginning, so a session may live longer than its time to live, but never shorter. Only after an orderly
 * hand-over it continues from the ages that the president before has recorded.
 *
 * <p>Spec: {@code Sessions.tla}.
 */
public final class Expirations {

    /** Extra time after a request's wait, before the president removes its hold from the queue. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    /** No session ends sooner after a change of president, because its client had nobody to renew it. */
    private static final Duration SHORTEST_REST = Duration.ofSeconds(1);

    /** Up to this many deadlines, obsolete ones are not removed from the queue. */
    private static final int FEW = 1_000;

    sealed interface Expiring extends Comparable<Expiring> {

        record OfSession(SessionId session) implements Expiring {}

        record OfWait(LockName lock, HoldName hold) implements Expiring {}

        record OfManyWait(HoldName hold) implements Expiring {}

        record OfDelay(LockName lock) implements Expiring {}

        @Override
        default int compareTo(Expiring other) {
            return switch (this) {
                case OfSession one when other instanceof OfSession same -> one.session().compareTo(same.session());
                case OfWait one when other instanceof OfWait same -> one.lock().equals(same.lock())
                        ? one.hold().compareTo(same.hold())
                        : one.lock().compareTo(same.lock());
                case OfManyWait one when other instanceof OfManyWait same -> one.hold().compareTo(same.hold());
                case OfDelay one when other instanceof OfDelay same -> one.lock().compareTo(same.lock());
                default -> getClass().getName().compareTo(other.getClass().getName());
            };
        }
    }

    private static final class Running {

        private final Command end;
        private final long nanos;
        private final long begun;
        private long deadline;
        private boolean ending;
        private boolean renewed;

        Running(Command end, Duration length, long now) {
            this.end = end;
            nanos = length.toNanos();
            begun = now;
        }
    }

    /** A deadline, which includes an {@code extension} by {@link #SHORTEST_REST}. Both are in nanoseconds. */
    private record Due(long deadline, long extension, Expiring expiring, Running run) {

        /** Of those that were extended to the same deadline, the one that was due first comes first. */
        static int compare(Due one, Due other) {
            int order = Long.signum(one.deadline - other.deadline);
            return order != 0 ? order : Long.compare(other.extension, one.extension);
        }
    }

    /** No hash table: clients can give all their names one hash code. */
    private final SortedMap<Expiring, Running> running = new TreeMap<>();
    private final PriorityQueue<Due> queue = new PriorityQueue<>(Due::compare);
    private int tidyAt = FEW;
    private boolean counting;
    private boolean recorded;
    private SortedMap<Position, Duration> used = new TreeMap<>();
    private long stalled;
    private Predicate<SessionId> isNeverRenewed = session -> false;

    // ---- on every node

    public void onChange(StateChange change, long now) {
        switch (change) {
            case StateChange.SessionBegan began -> begin(
                    new Expiring.OfSession(began.session()),
                    new Running(new Command.ExpireSession(began.session()), began.ttl(), now),
                    now);
            case StateChange.SessionOver over -> running.remove(new Expiring.OfSession(over.session()));
            case StateChange.HoldWaits waits -> begin(
                    new Expiring.OfWait(waits.lock(), waits.hold()),
                    new Running(leave(waits.lock(), waits.hold(), waits.attempt()), waits.limit().plus(GRACE), now),
                    now);
            case StateChange.HoldSettled settled -> running.remove(new Expiring.OfWait(settled.lock(), settled.hold()));
            case StateChange.DelayBegan delay -> begin(
                    new Expiring.OfDelay(delay.lock()),
                    new Running(new Command.LiftDelay(delay.lock(), delay.since()), delay.delay(), now),
                    now);
            case StateChange.ManyWaits waits -> begin(
                    new Expiring.OfManyWait(waits.hold()),
                    new Running(
                            new Command.LeaveMany(waits.hold(), waits.attempt()), waits.limit().plus(GRACE), now),
                    now);
            case StateChange.ManySettled settled -> running.remove(new Expiring.OfManyWait(settled.hold()));
            case StateChange.LeadershipChanged leadership -> {} // leadership ends with its session
            case StateChange.PartitionsChanged partitions -> {} // and so does the ownership of a key
            case StateChange.TopicGrew grown -> {} // topics limit the number of events, not their age
        }
    }

    /** Notes what a command has begun and ended. */
    public void onApplied(Command command, List<StateChange> changes, long now) {
        changes.forEach(change -> onChange(change, now));
        if (command instanceof Command.LiftDelay lifted) {
            delayLifted(lifted.lock(), lifted.since());
        }
    }

    /** Replaces everything, because the state was replaced by a snapshot. */
    public void replaceAll(List<StateChange> beginnings, long now) {
        running.clear();
        queue.clear();
        forgetAges(); // the snapshot may cover the opening that they were for
        beginnings.forEach(change -> onChange(change, now));
    }

    /** Notes the ages that a president has recorded. The presidency that opens next continues from them. */
    public void onAges(SessionAges ages) {
        used = ages.used();
    }

    private static Command leave(LockName lock, HoldName hold, AttemptId attempt) {
        return new Command.LeaveQueue(lock, hold, attempt);
    }

    /** Removes the lock delay that began at {@code since}. */
    public void delayLifted(LockName lock, Position since) {
        var expiring = new Expiring.OfDelay(lock);
        var run = running.get(expiring);
        if (run != null && run.end.equals(new Command.LiftDelay(lock, since))) {
            running.remove(expiring);
        }
    }

    /** Estimates how long the lock delay still lasts, since this node applied its beginning. */
    public Duration remainingLockDelay(LockName lock, long now) {
        var run = running.get(new Expiring.OfDelay(lock));
        return run == null ? Duration.ZERO : Duration.ofNanos(Math.max(0, run.nanos - (now - run.begun)));
    }

    /** The time to live of a session, in nanoseconds; 0 if this node does not know it. */
    long timeToLive(SessionId session) {
        var run = running.get(new Expiring.OfSession(session));
        return run == null ? 0 : run.nanos;
    }

    private void begin(Expiring expiring, Running run, long now) {
        running.put(expiring, run);
        if (counting) {
            count(expiring, run, now);
        }
    }

    // ---- on the president

    public boolean isCounting() {
        return counting;
    }

    /**
     * Starts to measure, because this node now presides. Sessions continue from the recorded ages, if there are any.
     * Everything else gets its full time again.
     */
    public void start(long now) {
        counting = true;
        recorded = false;
        running.forEach((expiring, run) -> count(expiring, run, now));
    }

    /** Lets these sessions end after one time to live, whatever their clients send. */
    public void neverRenew(Predicate<SessionId> sessions) {
        isNeverRenewed = sessions;
    }

    /** Forgets the recorded ages, because a presidency has opened: its president may renew sessions. */
    public void forgetAges() {
        used = new TreeMap<>();
    }

    /**
     * Returns how much of its time each session has used. From now on this presidency renews and ends nothing: call
     * this only before a hand-over, and open a new ballot if no node takes over.
     */
    public SessionAges record(long now) {
        var ages = new TreeMap<Position, Duration>();
        running.forEach((expiring, run) -> {
            if (expiring instanceof Expiring.OfSession(SessionId session)) {
                long left = run.deadline - (now - stalled);
                ages.put(session.opened(), Duration.ofNanos(Math.max(0, run.nanos - left)));
            }
        });
        recorded = true;
        return new SessionAges(ages);
    }

    public void stop() {
        counting = false;
        recorded = false;
        queue.clear();
        running.values().forEach(run -> run.ending = false);
    }

    /** Excludes a pause of the loop from all times, because no session could be renewed during the pause. */
    public void excludePause(long nanos) {
        stalled += nanos;
    }

    private void count(Expiring expiring, Running run, long now) {
        run.ending = false;
        long rest = rest(expiring, run);
        long extended = Math.max(rest, Math.min(run.nanos, SHORTEST_REST.toNanos()));
        run.deadline = now - stalled + extended;
        queue.add(new Due(run.deadline, extended - rest, expiring, run));
        if (queue.size() >= tidyAt) {
            // Most sessions end long before their deadline. Without this, their deadlines would stay in the queue.
            queue.removeIf(this::isObsolete);
            tidyAt = Math.max(FEW, 2 * queue.size());
        }
    }

    /** Whether it has ended or begun again since. */
    private boolean isObsolete(Due due) {
        return !due.run().equals(running.get(due.expiring()));
    }

    private long rest(Expiring expiring, Running run) {
        if (used.isEmpty() || !(expiring instanceof Expiring.OfSession(SessionId session))) {
            return run.nanos;
        }
        return run.nanos - used.getOrDefault(session.opened(), Duration.ZERO).toNanos();
    }

    /** The number of deadlines in the queue. */
    int deadlines() {
        return queue.size();
    }

    /**
     * Renews sessions. Call this only after a quorum has confirmed the president since the clients' requests.
     *
     * @return those that {@link #mustWait}
     */
    public List<SessionId> renew(List<SessionId> sessions, long now) {
        var postponed = new ArrayList<SessionId>();
        for (var session : sessions) {
            var run = running.get(new Expiring.OfSession(session));
            if (mustWait(session)) {
                postponed.add(session);
            } else if (counting && run != null && !isNeverRenewed.test(session)) {
                run.deadline = now - stalled + run.nanos; // takeExpired() corrects the queue later
                run.renewed = true;
            }
        }
        return postponed;
    }

    /**
     * Returns the sessions that were renewed before and now have less than a third of their time left. A session that
     * is never renewed is meant to end.
     */
    public List<SilentSession> silentSessions(long now) {
        var silent = new ArrayList<SilentSession>();
        if (counting && !recorded) {
            running.forEach((expiring, run) -> {
                long left = run.deadline - (now - stalled);
                if (run.renewed && left < run.nanos / 3 && expiring instanceof Expiring.OfSession(SessionId session)) {
                    silent.add(new SilentSession(
                            session, Duration.ofNanos(run.nanos - left), Duration.ofNanos(Math.max(0, left))));
                }
            });
        }
        return silent;
    }

    /**
     * Whether a renewal must wait: the session's end is proposed and its outcome not known, or its age is recorded for
     * the next president.
     */
    private boolean mustWait(SessionId session) {
        var run = running.get(new Expiring.OfSession(session));
        return counting && (recorded || (run != null && run.ending));
    }

    /** Returns what has expired first. Each is returned only once, unless {@link #retryAfter} is called for it. */
    Optional<Map.Entry<Expiring, Command>> takeExpired(long now) {
        long counted = now - stalled;
        while (!recorded && !queue.isEmpty() && queue.element().deadline() - counted <= 0) {
            var due = queue.remove();
            var run = due.run();
            if (isObsolete(due) || run.ending) {
                continue;
            }
            if (run.deadline - counted > 0) {
                queue.add(new Due(run.deadline, 0, due.expiring(), run)); // renewed in the meantime
            } else {
                run.ending = true;
                return Optional.of(Map.entry(due.expiring(), run.end));
            }
        }
        return Optional.empty();
    }

    /** Lets {@link #takeExpired} return this again after {@code nanos}, because its end could not be proposed. */
    void retryAfter(Expiring expiring, long now, long nanos) {
        var run = running.get(expiring);
        if (counting && run != null && run.ending) {
            run.ending = false;
            run.deadline = now - stalled + nanos;
            queue.add(new Due(run.deadline, 0, expiring, run));
        }
    }

    // ---- under a test's clock

    /**
     * Lets these sessions count as renewed from now until something else expires, at most until {@code atLatest}.
     * Returns that time; now if one of them has ended.
     */
    public long keepUntilNext(Set<SessionId> sessions, long now, long atLatest) {
        var kept = new ArrayList<Running>();
        long until = atLatest;
        for (var entry : running.entrySet()) {
            var run = entry.getValue();
            if (entry.getKey() instanceof Expiring.OfSession(SessionId session) && sessions.contains(session)) {
                kept.add(run);
            } else if (run.deadline + stalled - until < 0) {
                until = run.deadline + stalled;
            }
        }
        long length = kept.size() < sessions.size() ? 0 : Math.max(0, until - now);
        kept.forEach(run -> run.deadline += length);
        return now + length;
    }

    // ---- where renewals are in the log, and everyone measures

    /** Returns the command that ends what has expired first. Each is returned once, or again after a renewal. */
    public Optional<Command> takeEnd(long now) {
        return takeExpired(now).map(Map.Entry::getValue);
    }

    /** Renews a session even if its end is taken, because the renewal makes that end void. */
    public void renewDespiteEnd(SessionId session, long now) {
        retryAfter(new Expiring.OfSession(session), now, timeToLive(session));
        renew(List.of(session), now);
    }

    /** Returns when something may expire next, but at most {@code atLatest}. */
    public long next(long atLatest) {
        var first = queue.peek();
        return first == null || first.deadline() + stalled - atLatest > 0 ? atLatest : first.deadline() + stalled;
    }
}
