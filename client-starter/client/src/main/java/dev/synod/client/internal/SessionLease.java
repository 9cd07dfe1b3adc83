package dev.synod.client.internal;

import dev.synod.client.Lease;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A lease that belongs to a session. It ends once: it is either lost or released, never both. */
class SessionLease implements Lease {

    private static final Logger LOG = LoggerFactory.getLogger(SessionLease.class);

    private final ActiveSession active;
    private final String name;
    private final long fencingToken;
    private final LeaseEnd end;

    /** The caller still has to add it to the session. {@code executor} runs the actions after a loss. */
    SessionLease(ActiveSession active, String name, long fencingToken, Executor executor) {
        this.active = active;
        this.name = name;
        this.fencingToken = fencingToken;
        end = new LeaseEnd(executor);
    }

    final ActiveSession session() {
        return active;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final long fencingToken() {
        return fencingToken;
    }

    @Override
    public final boolean isValid() {
        return !end.isOver() && active.isAlive();
    }

    @Override
    public final Duration remaining() {
        return end.isOver() ? Duration.ZERO : Duration.ofNanos(active.remaining());
    }

    @Override
    public final void onLost(Runnable action) {
        end.onLost(action);
    }

    /** Whether a session that has the holds with these ids still has this lease. */
    boolean isIn(Set<String> holds) {
        return true;
    }

    /** Whether the cluster knows this lease by the hold or the candidate with this name. */
    boolean restsOn(String holdOrCandidate) {
        return false;
    }

    /** Whether work runs under it. The holder of a lock or a run works until it gives that back. */
    boolean isInUse() {
        return true;
    }

    /** Whether listeners of its grant or its loss are running. They are expected to return once it is lost. */
    boolean hasCallbacks() {
        return false;
    }

    boolean hasLockDelay() {
        return false;
    }

    /** What a line of the log says about the loss, such as "lost the lock ledger". */
    String loss() {
        return "lost " + name;
    }

    /**
     * Ends the lease as lost, unless it is over.
     *
     * @param why for the log
     */
    final void lose(String why) {
        end.lose(() -> {
            active.forget(this);
            LOG.info(loss() + " with fencing token " + fencingToken + ": " + why);
        });
    }

    /** Ends the lease. Returns false if it was already lost or released. */
    final boolean giveBack() {
        boolean wasHeld = end.release();
        if (wasHeld) {
            active.forget(this);
        }
        return wasHeld;
    }
}
