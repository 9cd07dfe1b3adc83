package dev.synod.spring.adapter;

import dev.synod.client.HeldLock;
import dev.synod.client.Lease;
import dev.synod.client.internal.LeaseEnd;
import dev.synod.client.internal.Timers;
import dev.synod.spring.internal.transaction.LockUse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * A held lock with an optional time limit, as Spring Integration and ShedLock define it. The limit is measured by this
 * process's monotonic clock. If the process is paused beyond the limit, the lock is lost for the process, but the
 * cluster keeps it until the process continues or its session ends.
 */
final class LimitedHold implements Lease {

    private final HeldLock held;
    private final Timing timing;
    private final LeaseEnd end;
    private volatile Optional<Limit> limit = Optional.empty();

    LimitedHold(HeldLock held, Timing timing) {
        this.held = held;
        this.timing = timing;
        end = new LeaseEnd(timing.executor());
        held.onLost(this::lose);
    }

    /** The clock for the limits, and the threads that release locks. */
    record Timing(Timers timers, Executor executor) {}

    private record Limit(long deadline, Duration length, Timers.Timer timer) {}

    /** Sets a new limit, which begins now. Does nothing if the lock is over. */
    synchronized void limit(Duration wanted) {
        if (!isValid()) {
            return;
        }
        var length = Timers.finite(wanted);
        limit.ifPresent(before -> before.timer().cancel());
        long deadline = timing.timers().nanos() + length.toNanos();
        limit = Optional.of(new Limit(deadline, length, timing.timers().after(length, this::endAtLimit)));
    }

    /** As {@link #limit}, but never shortens the current limit. */
    synchronized void prolong(Duration length) {
        if (limit.isPresent() && length.compareTo(left(limit.get())) > 0) {
            limit(length);
        }
    }

    /** Restarts the current limit. Does nothing without one, since the session renews itself. */
    synchronized void renew() {
        limit.ifPresent(now -> limit(now.length()));
    }

    /** Releases the lock. Returns whether it was still valid. */
    boolean giveBack() {
        boolean wasValid;
        synchronized (this) {
            wasValid = isValid();
            wasValid = end.release() && wasValid; // it may be lost at this moment
            limit.ifPresent(now -> now.timer().cancel());
        }
        held.close();
        return wasValid;
    }

    /** Ends the lock at its limit, also a lost one, unless the limit has been extended in the meantime. */
    private void endAtLimit() {
        synchronized (this) {
            if (limit.filter(now -> left(now).isZero()).isEmpty()) {
                return;
            }
        }
        lose();
        if (held instanceof LockUse use) {
            use.expire();
        }
        timing.executor().execute(held::close);
    }

    private void lose() {
        end.lose(() -> {});
    }

    @Override
    public String name() {
        return held.name();
    }

    @Override
    public long fencingToken() {
        return held.fencingToken();
    }

    @Override
    public boolean isValid() {
        return !end.isOver() && held.isValid() && limit.filter(now -> left(now).isZero()).isEmpty();
    }

    @Override
    public Duration remaining() {
        if (end.isOver()) {
            return Duration.ZERO;
        }
        var session = held.remaining();
        return limit.map(this::left).filter(left -> left.compareTo(session) < 0).orElse(session);
    }

    private Duration left(Limit now) {
        return Duration.ofNanos(Math.max(0, now.deadline() - timing.timers().nanos()));
    }

    @Override
    public void onLost(Runnable action) {
        end.onLost(action);
    }
}
