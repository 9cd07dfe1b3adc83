package dev.synod.spring.internal.transaction;

import dev.synod.spring.internal.jdbc.Product;
import java.sql.Connection;
import java.sql.SQLException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.util.ClassUtils;

/** Finds transactions that do not see the commits of others. Needs Spring's JDBC on the class path. */
final class Snapshots {

    private static final boolean HAS_POSTGRESQL =
            ClassUtils.isPresent("org.postgresql.core.TransactionState", Snapshots.class.getClassLoader());

    private static final String TRANSACTION_IN_PROGRESS = "25001";

    private Snapshots() {}

    /** Whether the transaction may have its snapshot. It takes that at its first statement, not when it begins. */
    static boolean isTaken(ConnectionHolder transaction) {
        var connection = transaction.getConnection();
        if (JdbcTransactions.isUnused(connection)
                || (HAS_POSTGRESQL && SilentRollback.isIdleOrAborted(transaction))) {
            return false;
        }
        try {
            int isolation = connection.getTransactionIsolation();
            if (isolation <= Connection.TRANSACTION_READ_COMMITTED) {
                return false;
            }
            return switch (Product.of(connection)) {
                // With SERIALIZABLE, InnoDB locks what it reads, and so reads the newest rows.
                case MYSQL, MARIADB -> isolation == Connection.TRANSACTION_REPEATABLE_READ && hasBegun(connection);
                case POSTGRESQL, H2, OTHER -> true;
            };
        } catch (SQLException failed) {
            throw new DataAccessResourceFailureException("the connection does not answer", failed);
        }
    }

    /** MySQL tells this only to users with the right PROCESS. But it refuses this statement, which changes nothing. */
    private static boolean hasBegun(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("set transaction isolation level repeatable read");
            return false;
        } catch (SQLException refused) {
            if (TRANSACTION_IN_PROGRESS.equals(refused.getSQLState())) {
                return true;
            }
            throw refused;
        }
    }
}
