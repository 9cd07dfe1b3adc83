package dev.synod.spring.internal.transaction;

import dev.synod.spring.internal.transaction.TransactionEnd.Status;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * What waits for the end of one transaction. It is the first of the transaction's listeners, and has a second one that
 * is the last. Loaded only if Spring's transactions are on the class path.
 */
final class TransactionTasks implements TransactionSynchronization, PriorityOrdered {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionEnd.class);

    static final boolean HAS_POSTGRESQL = Stream.of(
                    "org.springframework.jdbc.datasource.ConnectionHolder", "org.postgresql.core.TransactionState")
            .allMatch(type -> ClassUtils.isPresent(type, TransactionTasks.class.getClassLoader()));

    private final List<Runnable> afterCommit = new ArrayList<>();
    private final List<Consumer<Status>> afterCompletion = new ArrayList<>();

    /** The indexes in {@link #afterCompletion} whose work was rolled back to a savepoint. */
    private final BitSet undone = new BitSet();

    private final IdentityHashMap<Object, TaskCounts> savepoints = new IdentityHashMap<>();

    private boolean hasReport;
    private BooleanSupplier silentRollback = () -> false;

    /** Whether the database has rolled back, although Spring reports a commit. */
    private boolean isAborted;

    private boolean isCommitted;
    private boolean hasLast;
    private @Nullable RuntimeException failure;

    private TransactionTasks() {}

    private record TaskCounts(int afterCommit, int afterCompletion) {}

    /** False in the listeners' {@code afterCompletion}, too: the transaction is over then. */
    static boolean isPending() {
        return TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.isSynchronizationActive();
    }

    static boolean isWriting() {
        return isPending() && !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
    }

    /** The tasks of the current transaction. */
    static TransactionTasks current() {
        return find().orElseGet(() -> {
            var tasks = new TransactionTasks();
            TransactionSynchronizationManager.registerSynchronization(tasks);
            return tasks;
        });
    }

    /** Empty if nothing waits for the current transaction. */
    static Optional<TransactionTasks> find() {
        for (var listener : TransactionSynchronizationManager.getSynchronizations()) {
            if (listener instanceof TransactionTasks tasks) {
                return Optional.of(tasks);
            }
        }
        return Optional.empty();
    }

    boolean isCommitted() {
        return isCommitted;
    }

    /** A queue stays for the tasks that come later. */
    void runEarly() {
        var tasks = List.copyOf(afterCommit);
        afterCommit.removeIf(task -> !(task instanceof CommitQueue));
        for (var task : tasks) {
            (task instanceof CommitQueue queue ? queue.takeWaiting() : List.of(task)).forEach(Runnable::run);
        }
    }

    void afterCommit(Runnable task) {
        if (isCommitted) {
            task.run();
        } else {
            afterCommit.add(task);
        }
    }

    void afterCompletion(Consumer<Status> task) {
        afterCompletion.add(task);
    }

    /** The report is no task after the commit: those are dropped if an earlier one cannot reach Synod. */
    void whenCommitted(Runnable check, Runnable report) {
        int index = afterCompletion.size();
        afterCompletion(status -> {}); // so that savepoints count this work
        hasReport = true;
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                if (!undone.get(index)) {
                    check.run();
                }
            }

            @Override
            public void afterCompletion(int status) {
                if (statusOf(index, status) == Status.COMMITTED) {
                    report.run();
                }
            }
        });
    }

    private Status statusOf(int index, int ofTransaction) {
        return isAborted || undone.get(index) ? Status.ROLLED_BACK : Status.of(ofTransaction);
    }

    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }

    @Override
    public void savepoint(Object savepoint) {
        savepoints.put(savepoint, new TaskCounts(afterCommit.size(), afterCompletion.size()));
    }

    /** Undoes the work since that savepoint. A savepoint that is not known is older than all tasks. */
    @Override
    public void savepointRollback(Object savepoint) {
        var before = savepoints.getOrDefault(savepoint, new TaskCounts(0, 0));
        if (before.afterCommit() < afterCommit.size()) {
            afterCommit.subList(before.afterCommit(), afterCommit.size()).clear();
        }
        undone.set(before.afterCompletion(), afterCompletion.size());
    }

    /** Listeners of equal order are called in the order in which they were registered, so the last comes late. */
    @Override
    public void beforeCompletion() {
        TransactionSynchronizationManager.registerSynchronization(new Last());
        hasLast = true;
        boolean needsCommit = hasReport || !afterCommit.isEmpty();
        if (HAS_POSTGRESQL && needsCommit && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            silentRollback = SilentRollback.watch();
        }
    }

    @Override
    public void afterCommit() {
        isAborted = silentRollback.getAsBoolean();
        if (isAborted) {
            TransactionEnd.warnOfSilentRollback(afterCommit);
        } else {
            publish();
        }
    }

    /** Runs all tasks, and keeps their exception until the other listeners have run. */
    private void publish() {
        isCommitted = true; // what a task calls need not wait
        try {
            CommitQueue.runAll(afterCommit);
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    /** If the first task came when the listeners of the commit had been called, it runs here. */
    @Override
    public void afterCompletion(int status) {
        if (status == STATUS_COMMITTED && !isCommitted && !isAborted) {
            publish();
            if (failure != null) {
                LOG.error("after a commit, this could not be done: {}", failure.getMessage(), failure);
            }
        } else if (status == STATUS_UNKNOWN && !afterCommit.isEmpty()) {
            LOG.warn("nobody knows whether a transaction was committed, so this was not done: {}", afterCommit);
        }
        if (!hasLast) {
            end(status);
        }
    }

    private void end(int status) {
        for (int i = 0; i < afterCompletion.size(); i++) {
            try {
                afterCompletion.get(i).accept(statusOf(i, status));
            } catch (RuntimeException e) {
                LOG.error("after a transaction, a lease could not be ended: {}", e.getMessage(), e);
            }
        }
    }

    /** Called after the application's own listeners. */
    private final class Last implements TransactionSynchronization {

        @Override
        public void afterCommit() {
            if (failure != null) {
                throw failure;
            }
        }

        @Override
        public void afterCompletion(int status) {
            end(status);
        }
    }
}
