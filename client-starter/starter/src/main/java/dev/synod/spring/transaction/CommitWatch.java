package dev.synod.spring.transaction;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Follows work that the current transaction has just done. Needs Spring's transactions on the class path. */
final class CommitWatch implements TransactionSynchronization {

    private final Runnable check;
    private final Runnable report;
    private final Set<Object> laterSavepoints = Collections.newSetFromMap(new IdentityHashMap<>());
    private boolean isUndone;

    private CommitWatch(Runnable check, Runnable report) {
        this.check = check;
        this.report = report;
    }

    static void register(Runnable check, Runnable report) {
        TransactionSynchronizationManager.registerSynchronization(new CommitWatch(check, report));
    }

    @Override
    public void savepoint(Object savepoint) {
        laterSavepoints.add(savepoint);
    }

    @Override
    public void savepointRollback(Object savepoint) {
        isUndone |= !laterSavepoints.contains(savepoint);
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        if (!isUndone) {
            check.run();
        }
    }

    /** Not in {@code afterCommit}, which Spring skips after another listener's exception. */
    @Override
    public void afterCompletion(int status) {
        if (status == STATUS_COMMITTED && !isUndone) {
            report.run();
        }
    }
}
