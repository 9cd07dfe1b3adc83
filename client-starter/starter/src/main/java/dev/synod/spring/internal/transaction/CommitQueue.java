package dev.synod.spring.internal.transaction;

import dev.synod.client.SynodException;
import java.util.ArrayList;
import java.util.List;

/** Tasks that belong to the transaction of one thread, but come from other threads, and perhaps after its end. */
public final class CommitQueue implements Runnable {

    private final Object what;
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean isPending = true;
    private boolean isCommitted;

    private CommitQueue(Object what) {
        this.what = what;
    }

    /**
     * The queue for the current thread's transaction. Without one, tasks run at once.
     *
     * @param what describes the tasks, for log lines
     */
    public static CommitQueue ofThread(Object what) {
        var queue = new CommitQueue(what);
        TransactionEnd.afterCommit(queue);
        TransactionEnd.afterCompletion(status -> queue.end(false));
        return queue;
    }

    /**
     * Leaves the task to the transaction's thread, which runs it after the commit, or drops it.
     *
     * @return false if the commit is over: then the caller must run the task
     */
    public synchronized boolean defer(Runnable task) {
        if (isPending) {
            waiting.add(task);
        }
        return !isCommitted;
    }

    /** As {@link #defer}, but runs the task now if the commit is over. */
    public void add(Runnable task) {
        if (!defer(task)) {
            task.run();
        }
    }

    /** Called in the transaction's thread, after the commit. */
    @Override
    public void run() {
        runAll(end(true));
    }

    /**
     * Runs all tasks, and then throws the last failure. If Synod cannot be reached, the other tasks are not tried: the
     * transaction's connection is still in use, and each of them would wait as long.
     */
    static void runAll(List<Runnable> tasks) {
        RuntimeException failure = null;
        for (var task : tasks) {
            try {
                task.run();
            } catch (RuntimeException e) {
                if (failure != null) {
                    e.addSuppressed(failure);
                }
                failure = e;
            }
            if (failure instanceof SynodException.Unavailable) {
                break;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Does nothing the second time: after a rollback, also to a savepoint, there was no first. */
    private synchronized List<Runnable> end(boolean committed) {
        if (!isPending) {
            return List.of();
        }
        isCommitted = committed;
        isPending = false;
        return takeWaiting();
    }

    synchronized List<Runnable> takeWaiting() {
        var tasks = List.copyOf(waiting);
        waiting.clear();
        return tasks;
    }

    @Override
    public String toString() {
        return what.toString();
    }
}
