package dev.synod.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The JDBC transactions of the current thread, also those of JPA. Needs Spring's JDBC on the class path. */
public final class JdbcTransactions {

    /** PostgreSQL's answer to each statement of a transaction after one that has failed. */
    public static final String EARLIER_STATEMENT_FAILED = "25P02";

    private JdbcTransactions() {}

    /**
     * Whether the thread has transactions in several databases. Spring adds a listener to the one that began last,
     * whichever the caller writes to, and does not say which one that is.
     */
    public static boolean areSeveral() {
        return connections().size() > 1;
    }

    /**
     * After a failed statement, PostgreSQL answers a commit with a rollback, and its driver reports no error. This
     * finds that out with one query. It does nothing for other products, or if transactions {@link #areSeveral}.
     *
     * @throws UnexpectedRollbackException if the transaction cannot commit
     */
    static void requireCommittable() {
        var open = connections();
        if (open.size() != 1 || !isPostgres(open.get(0))) {
            return;
        }
        try (var statement = open.get(0).createStatement()) {
            statement.execute("select 1");
        } catch (SQLException failed) {
            if (!EARLIER_STATEMENT_FAILED.equals(failed.getSQLState())) {
                throw new DataAccessResourceFailureException("the database does not answer before a commit", failed);
            }
            throw new UnexpectedRollbackException("PostgreSQL rolls this transaction back, because a statement has"
                    + " failed and its exception was caught. Its events are not published. Avoid the error, for example"
                    + " with 'on conflict do nothing', or run that statement with Propagation.NESTED", failed);
        }
    }

    private static boolean isPostgres(Connection connection) {
        try {
            return "PostgreSQL".equals(connection.getMetaData().getDatabaseProductName());
        } catch (SQLException broken) {
            return false; // the commit reports that
        }
    }

    private static List<Connection> connections() {
        return TransactionSynchronizationManager.getResourceMap().values().stream()
                .filter(ConnectionHolder.class::isInstance)
                .map(ConnectionHolder.class::cast)
                .filter(holder -> holder.getConnectionHandle() != null)
                .map(ConnectionHolder::getConnection)
                .filter(JdbcTransactions::hasTransaction)
                .toList();
    }

    /** During a transaction, Spring also binds the connections to other databases, which have none. */
    private static boolean hasTransaction(Connection connection) {
        try {
            return !connection.getAutoCommit();
        } catch (SQLException closed) {
            return true;
        }
    }
}
