package dev.synod.spring.internal.transaction;

import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Throws if the transaction of a job would be rolled back without an exception. Loaded only if Spring's transactions
 * are on the class path.
 */
final class RequiredCommit implements TransactionSynchronization {

    private final String job;

    private RequiredCommit(String job) {
        this.job = job;
    }

    /** Checks now, before a further statement fails with a text that hides the cause. */
    static void of(String job) {
        if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            return;
        }
        var commit = new RequiredCommit(job);
        commit.requireNotAborted();
        if (isRollbackOnly()) {
            throw new UnexpectedRollbackException("the transaction of " + job + " is marked as rollback-only, so its"
                    + " work is not done. Do the part that may be rolled back in a transaction of its own");
        }
        TransactionSynchronizationManager.registerSynchronization(commit);
    }

    /** An earlier listener may have caught an error too. */
    @Override
    public void beforeCommit(boolean readOnly) {
        requireNotAborted();
    }

    private void requireNotAborted() {
        if (TransactionTasks.HAS_POSTGRESQL && SilentRollback.isAhead()) {
            throw new UnexpectedRollbackException("PostgreSQL rolls back the transaction of " + job + ", because a"
                    + " statement failed and its exception was caught. Avoid the error, for example with 'on conflict"
                    + " do nothing', or roll back to a savepoint");
        }
    }

    private static boolean isRollbackOnly() {
        try {
            return TransactionAspectSupport.currentTransactionStatus().isRollbackOnly();
        } catch (NoTransactionException ofTemplate) {
            return false; // the caller has begun it, and the run ends with its outcome
        }
    }
}
