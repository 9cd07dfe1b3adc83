package dev.synod.spring.internal.transaction;

import dev.synod.spring.internal.jdbc.Product;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * After a deadlock, MySQL and MariaDB roll the transaction back, and begin another one with the next statement. If the
 * application catches the exception, nothing shows that, except that a savepoint from the beginning is gone. Needs
 * Spring's JDBC on the class path.
 */
public final class DeadlockWatch {

    /** Watches nothing. */
    public static final DeadlockWatch NONE = new DeadlockWatch(Optional.empty(), "");

    private static final int NO_SUCH_SAVEPOINT = 1305;

    private final Optional<Connection> watched;
    private final String savepoint;

    private DeadlockWatch(Optional<Connection> watched, String savepoint) {
        this.watched = watched;
        this.savepoint = savepoint;
    }

    /**
     * Watches the thread's transaction in this database, which has just begun. A later savepoint would also go with an
     * earlier one of the application. It does not connect for a transaction that may still choose its tenant.
     *
     * @param savepoint a name that nothing else in the transaction uses
     */
    public static DeadlockWatch begin(DataSource database, String savepoint) {
        if (!(TransactionSynchronizationManager.getResource(database) instanceof ConnectionHolder holder)
                || JdbcTransactions.mayStillRoute(database)) {
            return NONE;
        }
        var connection = holder.getConnection();
        try {
            if (!Product.of(connection).isLikeMySql()) {
                return NONE;
            }
            execute(connection, "savepoint " + savepoint);
            return new DeadlockWatch(Optional.of(connection), savepoint);
        } catch (SQLException failed) {
            return NONE; // the transaction's own statements will report a connection that has failed
        }
    }

    /**
     * Call this once, before the commit.
     *
     * @throws UnexpectedRollbackException if the transaction is not the one that began
     */
    public void end() {
        try {
            if (watched.isPresent()) {
                execute(watched.get(), "release savepoint " + savepoint);
            }
        } catch (SQLException failed) {
            throw failed.getErrorCode() == NO_SUCH_SAVEPOINT
                    ? new UnexpectedRollbackException("the database has ended this transaction early: after a deadlock"
                            + " whose exception was caught, or with a statement that commits, such as TRUNCATE. Let the"
                            + " exception end the transaction, and retry outside of it. Run such a statement outside"
                            + " of it too")
                    : new DataAccessResourceFailureException("the connection does not answer", failed);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
