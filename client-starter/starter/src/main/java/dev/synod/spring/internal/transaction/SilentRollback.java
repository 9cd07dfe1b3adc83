package dev.synod.spring.internal.transaction;

import java.sql.SQLException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.springframework.jdbc.datasource.ConnectionHolder;

/**
 * After a failed statement, PostgreSQL answers a commit with a rollback, and its driver reports no error. Needs that
 * driver and Spring's JDBC on the class path.
 */
final class SilentRollback {

    private SilentRollback() {}

    /** Call this before a commit. After it, the result tells whether that commit has ended an aborted transaction. */
    static BooleanSupplier watch() {
        var aborted = JdbcTransactions.holders().stream()
                .flatMap(holder -> ofPostgres(holder).stream())
                .filter(SilentRollback::isAborted)
                .toList();
        return () -> !aborted.stream().allMatch(SilentRollback::isAborted);
    }

    /** Whether a transaction of this thread can only be rolled back. */
    static boolean isAhead() {
        return JdbcTransactions.holders().stream()
                .flatMap(holder -> ofPostgres(holder).stream())
                .anyMatch(SilentRollback::isAborted);
    }

    /** Whether it is a transaction of PostgreSQL that has made no statement yet, or can make no more. */
    static boolean isIdleOrAborted(ConnectionHolder holder) {
        return ofPostgres(holder).filter(it -> it.getTransactionState() != TransactionState.OPEN).isPresent();
    }

    private static boolean isAborted(BaseConnection connection) {
        return connection.getTransactionState() == TransactionState.FAILED;
    }

    private static Optional<BaseConnection> ofPostgres(ConnectionHolder holder) {
        try {
            var connection = holder.getConnection();
            return !JdbcTransactions.isUnused(connection) && connection.isWrapperFor(BaseConnection.class)
                    ? Optional.of(connection.unwrap(BaseConnection.class))
                    : Optional.empty();
        } catch (SQLException | RuntimeException noConnection) {
            return Optional.empty(); // if the commit needs one, it reports the failure
        }
    }
}
