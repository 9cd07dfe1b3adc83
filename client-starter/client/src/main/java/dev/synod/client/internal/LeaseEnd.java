package dev.synod.client.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/** Knows whether a lease is over. It ends once: it is either lost, which runs actions, or released, never both. */
public final class LeaseEnd {

    private final Executor executor;
    private final List<Runnable> actions = new ArrayList<>();
    private boolean isLost;
    private volatile boolean isOver;

    /** @param executor runs the actions after a loss */
    public LeaseEnd(Executor executor) {
        this.executor = executor;
    }

    public boolean isOver() {
        return isOver;
    }

    /** Runs the action when the lease is lost, or at once if it was lost before. */
    public void onLost(Runnable action) {
        synchronized (actions) {
            if (!isOver) {
                actions.add(action);
                return;
            }
            if (!isLost) {
                return;
            }
        }
        // In this thread: a listener must hear of the lead and of its loss before it hears of the next lead.
        SerialExecutor.guarded(action).run();
    }

    /** Marks the lease as lost, and runs {@code first} and then the actions. Does nothing if it is over. */
    public void lose(Runnable first) {
        List<Runnable> due;
        synchronized (actions) {
            if (isOver) {
                return;
            }
            isLost = true;
            due = List.copyOf(actions);
            release();
        }
        first.run();
        due.forEach(action -> executor.execute(SerialExecutor.guarded(action)));
    }

    /** Marks the lease as released. Returns false if it was over. */
    public boolean release() {
        synchronized (actions) {
            boolean wasOver = isOver;
            isOver = true;
            actions.clear();
            return !wasOver;
        }
    }
}
