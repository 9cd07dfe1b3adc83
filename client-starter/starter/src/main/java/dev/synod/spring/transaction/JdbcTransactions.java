package dev.synod.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The JDBC transactions of the current thread, also those of JPA. Needs Spring's JDBC on the class path. */
public final class JdbcTransactions {

    /** Only its text tells that a connection of a {@code LazyConnectionDataSourceProxy} was never used. */
    private static final String UNUSED = "Lazy Connection proxy";

    private JdbcTransactions() {}

    /**
     * Whether the thread has transactions in several databases. Spring adds a listener to the one that began last,
     * whichever the caller writes to, and does not say which one that is.
     */
    public static boolean areSeveral() {
        return holders().size() > 1;
    }

    /**
     * Whether PostgreSQL will answer the commit with a rollback, because a statement has failed. Its driver knows that,
     * but reports no error. False if transactions {@link #areSeveral}. Needs that driver on the class path.
     */
    static boolean isAborted() {
        var holders = holders();
        try {
            return holders.size() == 1 && isAborted(holders.get(0).getConnection());
        } catch (SQLException | RuntimeException noConnection) {
            return false; // if the commit needs one, it reports the failure
        }
    }

    private static boolean isAborted(Connection connection) throws SQLException {
        return !connection.toString().contains(UNUSED)
                && connection.isWrapperFor(BaseConnection.class)
                && connection.unwrap(BaseConnection.class).getTransactionState() == TransactionState.FAILED;
    }

    private static List<ConnectionHolder> holders() {
        var holders = new ArrayList<ConnectionHolder>();
        TransactionSynchronizationManager.getResourceMap().forEach((key, resource) -> {
            if (key instanceof DataSource database && resource instanceof ConnectionHolder holder) {
                boolean isOfJpa = !holder.isSynchronizedWithTransaction();
                if (isOfJpa || new Probe().hasTransactionIn(database)) {
                    holders.add(holder);
                }
            }
        });
        return holders;
    }

    /** Spring also binds the connections of other DataSources during a transaction. Only a manager can tell them. */
    private static final class Probe extends DataSourceTransactionManager {

        private static final long serialVersionUID = 1;

        boolean hasTransactionIn(DataSource database) {
            setDataSource(database);
            return !(database instanceof TransactionAwareDataSourceProxy) && isExistingTransaction(doGetTransaction());
        }
    }
}
