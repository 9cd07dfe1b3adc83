package dev.synod.spring.fence;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** What Spring keeps for a caller with {@code SUPPORTS}, {@code NOT_SUPPORTED} or another database's transaction. */
final class CallerScope {

    private CallerScope() {}

    /**
     * Suspends it for the work, as Spring does for a new transaction. That returns the connections of the caller's
     * queries to their pools, so the work needs no second one. And a routing DataSource does not choose a standby.
     */
    static void outside(Runnable work) {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            work.run();
            return;
        }
        var suspended = TransactionSynchronizationManager.getSynchronizations();
        boolean wasReadOnly = TransactionSynchronizationManager.isCurrentTransactionReadOnly();
        suspended.forEach(TransactionSynchronization::suspend);
        TransactionSynchronizationManager.clearSynchronization();
        TransactionSynchronizationManager.setCurrentTransactionReadOnly(false);
        try {
            work.run();
        } finally {
            TransactionSynchronizationManager.setCurrentTransactionReadOnly(wasReadOnly);
            TransactionSynchronizationManager.initSynchronization();
            for (var synchronization : suspended) {
                synchronization.resume();
                TransactionSynchronizationManager.registerSynchronization(synchronization);
            }
        }
    }
}
