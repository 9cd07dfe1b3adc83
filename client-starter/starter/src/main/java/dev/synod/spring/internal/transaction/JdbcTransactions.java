package dev.synod.spring.internal.transaction;

import dev.synod.spring.internal.jdbc.Routing;
import dev.synod.spring.internal.jpa.SessionConnections;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The JDBC transactions of the current thread, also those of JPA. Needs Spring's JDBC on the class path. */
public final class JdbcTransactions {

    private JdbcTransactions() {}

    /**
     * Whether the thread has transactions in several databases, or may have one of another kind, such as MongoDB's.
     * Spring adds a listener to the one that began last, whichever the caller writes to, and does not say which one
     * that is.
     */
    public static boolean isBesideAnother() {
        return holders().size() > 1
                || TransactionSynchronizationManager.getResourceMap().values().stream()
                        .anyMatch(resource -> resource instanceof ResourceHolderSupport
                                && !(resource instanceof ConnectionHolder)
                                && !EarlierReads.isEntityManager(resource));
    }

    /** Whether the thread has a transaction in this database that is not suspended. */
    public static boolean isActiveIn(DataSource database) {
        return TransactionSynchronizationManager.getResource(database) instanceof ConnectionHolder holder
                && hasTransaction(database, holder);
    }

    /** Whether the thread's transaction has no connection yet, so that the application may still choose its tenant. */
    public static boolean mayStillRoute(DataSource database) {
        return TransactionSynchronizationManager.getResource(database) instanceof ConnectionHolder holder
                && (SessionConnections.isPutOff(database) || isUnused(holder.getConnection()))
                && Routing.isPossible(database);
    }

    private static boolean hasTransaction(DataSource database, ConnectionHolder holder) {
        boolean isOfJpa = !holder.isSynchronizedWithTransaction();
        return isOfJpa || new Probe().hasTransactionIn(database);
    }

    /** The database of a manager for JDBC or JPA. Both have this property, and no common type that says so. */
    public static Optional<DataSource> databaseOf(TransactionManager manager) {
        var properties = PropertyAccessorFactory.forBeanPropertyAccess(manager);
        return properties.isReadableProperty("dataSource")
                        && properties.getPropertyValue("dataSource") instanceof DataSource database
                ? Optional.of(database)
                : Optional.empty();
    }

    /** Only its text tells that a connection of a {@code LazyConnectionDataSourceProxy} was never used. */
    static boolean isUnused(Connection connection) {
        return connection.toString().contains("Lazy Connection proxy");
    }

    /** The connections that transaction managers have bound to this thread. */
    static List<ConnectionHolder> holders() {
        var holders = new ArrayList<ConnectionHolder>();
        TransactionSynchronizationManager.getResourceMap().forEach((key, resource) -> {
            if (key instanceof DataSource database
                    && resource instanceof ConnectionHolder holder
                    && hasTransaction(database, holder)) {
                holders.add(holder);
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
