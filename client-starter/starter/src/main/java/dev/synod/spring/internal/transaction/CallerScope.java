package dev.synod.spring.internal.transaction;

import java.util.List;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** What Spring keeps for a caller with {@code SUPPORTS}, {@code NOT_SUPPORTED} or another database's transaction. */
public final class CallerScope {

    private CallerScope() {}

    /**
     * Suspends it for the work, as Spring does for a new transaction. That returns the connections of the caller's
     * queries to their pools, so the work needs no second one. And a routing DataSource does not choose a standby.
     */
    public static void outside(Runnable work) {
        boolean isSynchronized = TransactionSynchronizationManager.isSynchronizationActive();
        List<TransactionSynchronization> suspended =
                isSynchronized ? TransactionSynchronizationManager.getSynchronizations() : List.of();
        suspended.forEach(TransactionSynchronization::suspend);
        // These stay set after a commit. Spring would also clear them if the work ran a transaction of its own.
        boolean isActive = TransactionSynchronizationManager.isActualTransactionActive();
        boolean isReadOnly = TransactionSynchronizationManager.isCurrentTransactionReadOnly();
        var name = TransactionSynchronizationManager.getCurrentTransactionName();
        var isolation = TransactionSynchronizationManager.getCurrentTransactionIsolationLevel();
        TransactionSynchronizationManager.clear();
        try {
            work.run();
        } finally {
            TransactionSynchronizationManager.setActualTransactionActive(isActive);
            TransactionSynchronizationManager.setCurrentTransactionReadOnly(isReadOnly);
            TransactionSynchronizationManager.setCurrentTransactionName(name);
            TransactionSynchronizationManager.setCurrentTransactionIsolationLevel(isolation);
            if (isSynchronized) {
                TransactionSynchronizationManager.initSynchronization();
            }
            for (var synchronization : suspended) {
                synchronization.resume();
                TransactionSynchronizationManager.registerSynchronization(synchronization);
            }
        }
    }
}
