package dev.synod.spring.fence;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;

/**
 * Repeats an early check when the innermost transaction ends, if the guard row may no longer be locked. That
 * transaction may be one of another database. So the fenced writes can commit even if it is read-only or rolls back.
 */
final class RepeatedCheck implements TransactionSynchronization {

    private static final Logger LOG = LoggerFactory.getLogger(FenceGuard.class);

    private final TransactionSynchronization check;
    private final Runnable setRollbackOnly;
    private boolean mayBeUnlocked;

    /**
     * @param isMySql there a deadlock ends all locks, and a method that catches it can write again
     * @param setRollbackOnly marks the transaction of the fenced writes, which an exception may not reach
     */
    RepeatedCheck(TransactionSynchronization check, boolean isMySql, Runnable setRollbackOnly) {
        this.check = check;
        this.mayBeUnlocked = isMySql;
        this.setRollbackOnly = setRollbackOnly;
    }

    @Override
    public void savepointRollback(Object savepoint) {
        mayBeUnlocked = true;
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        repeat();
    }

    /** Covers a rollback, and what later listeners have done. Spring passes no exception on from here. */
    @Override
    public void beforeCompletion() {
        try {
            repeat();
        } catch (RuntimeException failed) {
            LOG.warn("a fenced transaction must roll back: {}", failed.getMessage());
        }
    }

    private void repeat() {
        if (mayBeUnlocked) {
            try {
                check.beforeCommit(false);
            } catch (RuntimeException failed) {
                setRollbackOnly.run();
                throw failed;
            }
        }
    }

    /** Spring keeps only one of equal listeners. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RepeatedCheck that && check.equals(that.check);
    }

    @Override
    public int hashCode() {
        return check.hashCode();
    }
}
