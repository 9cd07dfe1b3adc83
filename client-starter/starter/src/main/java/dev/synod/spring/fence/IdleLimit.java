package dev.synod.spring.fence;

import java.time.Duration;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Lets PostgreSQL end a transaction that idles for a TTL between its last check and its commit. Its process is paused
 * then, and has lost its lease, but the next holder waits for the guard row. The setting ends with the transaction, so
 * it also works behind PgBouncer.
 */
record IdleLimit(Duration ttl) {

    private static final String SETTING = "'idle_in_transaction_session_timeout'";

    /** An expression that sets it, unless the database has a shorter limit. */
    String sql() {
        return "case when current_setting(" + SETTING + ")::interval not between '1 ms' and '" + ttl.toMillis()
                + " ms' then set_config(" + SETTING + ", '" + ttl.toMillis() + "', true) end";
    }

    /** Whether a listener of the application comes after this check. It may take long, with a valid lease. */
    static boolean isFollowedByApplication(TransactionSynchronization check) {
        return TransactionSynchronizationManager.getSynchronizations().stream()
                .dropWhile(other -> !other.equals(check))
                .anyMatch(later -> !later.getClass().getName().startsWith("dev.synod.spring."));
    }

    /** Runs the statement that sets it when all listeners have had their turn before the commit. */
    static void afterListeners(Runnable statement) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCompletion() {
                try {
                    statement.run();
                } catch (DataAccessException failed) {
                    LoggerFactory.getLogger(IdleLimit.class).debug("the transaction has failed already", failed);
                }
            }
        });
    }
}
