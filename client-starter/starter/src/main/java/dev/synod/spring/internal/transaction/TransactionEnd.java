package dev.synod.spring.internal.transaction;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.util.ClassUtils;

/**
 * The end of the transaction in which the current thread works. Without Spring's transactions on the class path, none
 * is ever pending. Transactions that Spring does not know, such as {@code Connection.setAutoCommit(false)}, are not
 * seen.
 *
 * <p>After a commit, the events are published first, then the application's own listeners run, and then the leases end.
 */
public final class TransactionEnd {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionEnd.class);

    private static final boolean HAS_TRANSACTIONS = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronization",
            TransactionEnd.class.getClassLoader());

    private TransactionEnd() {}

    /** How a transaction ended. */
    public enum Status {
        COMMITTED,
        ROLLED_BACK,
        /** The transaction manager does not know it, for example because the connection broke during the commit. */
        UNKNOWN;

        /** @param status as Spring reports it; reactive transactions use the same numbers */
        static Status of(int status) {
            return switch (status) {
                case TransactionSynchronization.STATUS_COMMITTED -> COMMITTED;
                case TransactionSynchronization.STATUS_ROLLED_BACK -> ROLLED_BACK;
                default -> UNKNOWN;
            };
        }
    }

    /** Whether the current thread works in a transaction that has not ended. */
    public static boolean isPending() {
        return HAS_TRANSACTIONS && TransactionTasks.isPending();
    }

    /** Whether one is pending that is not read-only. */
    public static boolean isWriting() {
        return HAS_TRANSACTIONS && TransactionTasks.isWriting();
    }

    /**
     * Checks that this thread's transaction, if there is one, tells when it ends.
     *
     * @throws IllegalStateException if not
     */
    static void requireKnown() {
        if (HAS_TRANSACTIONS && UnsynchronizedTransactions.isCurrent()) {
            throw new IllegalStateException("nobody is told when the current transaction ends, so no lock can be kept"
                    + " and no event can wait until then. " + UnsynchronizedTransactions.REMEDY);
        }
    }

    /**
     * Reports work that the thread has just done, once it is committed, or now if no transaction is pending. Does
     * nothing more if the work is rolled back, also to a savepoint.
     *
     * @param check runs in a transaction: now, and when its commit begins. An exception prevents the commit
     */
    public static void whenCommitted(Runnable check, Runnable report) {
        if (isPending()) {
            TransactionTasks.current().whenCommitted(check, report);
            check.run();
        } else {
            report.run();
        }
    }

    /**
     * Makes this thread's transaction, if it has one, either commit or fail with an exception: now, or at its commit.
     *
     * @param job for the exception's text
     */
    public static void requireCommit(Supplier<String> job) {
        if (isPending()) {
            RequiredCommit.of(job.get());
        }
    }

    /**
     * Runs the task after the commit, or now if no transaction is pending. The tasks of a transaction run in the order
     * of these calls, before its other listeners. Exceptions reach the caller of the transaction. The task does not run
     * if the transaction, or the part of it since a savepoint, is rolled back. If nobody knows how the transaction
     * ended, a warning with the task's {@code toString} is logged instead.
     *
     * @throws IllegalStateException if this thread's transaction does not tell when it ends
     */
    public static void afterCommit(Runnable task) {
        if (isPending()) {
            TransactionTasks.current().afterCommit(task);
        } else {
            requireKnown();
            task.run();
        }
    }

    /**
     * Runs the tasks that wait for this thread's commit now, before it. For an outbox: the tasks are events, which then
     * commit with the transaction.
     */
    public static void runTasksEarly() {
        TransactionTasks.find().ifPresent(TransactionTasks::runEarly);
    }

    /** Whether the tasks of this thread's transaction run, or have run, after its commit. */
    public static boolean hasCommitted() {
        return !isPending() || TransactionTasks.find().filter(TransactionTasks::isCommitted).isPresent();
    }

    /** No exception: a listener that catches the duplicate key of a repeated event would never get past it. */
    public static void warnOfSilentRollback(List<?> events) {
        LOG.warn("PostgreSQL has rolled a transaction back, because a statement failed and its exception was"
                + " caught. Its tasks do not count as done, and its events are not published: {}. Avoid the error,"
                + " for example with 'on conflict do nothing', or roll back to a savepoint", events);
    }

    /**
     * Runs tasks when the transactions of other databases around the current one have ended. Empty if the thread can
     * write to none.
     */
    static Optional<Executor> afterOuter() {
        return HAS_TRANSACTIONS ? ThreadTransaction.afterOutermost() : Optional.empty();
    }

    /** The end of this thread's transaction, for work that ends in other threads. Complete if none is pending. */
    public static CompletableFuture<Status> ofThread() {
        var end = new CompletableFuture<Status>();
        afterCompletion(end::complete);
        return end;
    }

    /**
     * Runs the task after the transaction and its listeners, however it ended. Runs it now, with COMMITTED, if none is
     * pending. The status is also ROLLED_BACK after a rollback to a savepoint from before this call. The task must not
     * wait for anything that the caller of the transaction does later.
     */
    public static void afterCompletion(Consumer<Status> task) {
        if (isPending()) {
            TransactionTasks.current().afterCompletion(task);
        } else {
            task.accept(Status.COMMITTED);
        }
    }
}
