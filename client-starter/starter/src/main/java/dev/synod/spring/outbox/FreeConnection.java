package dev.synod.spring.outbox;

import dev.synod.spring.internal.jpa.SessionConnections;
import dev.synod.spring.internal.transaction.JdbcTransactions;
import dev.synod.spring.internal.transaction.ListenerPhase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A connection on which no transaction is open. It is the one that the thread keeps anyway, if it keeps one: threads
 * that all wait for a second one would block the pool.
 */
record FreeConnection(Connection connection, boolean isBorrowed) implements AutoCloseable {

    /** For a thread whose transaction in this database has just committed. Hibernate may have closed its connection. */
    static FreeConnection afterCommit(DataSource database) throws SQLException {
        return keptOrBorrowed(bound(database), database);
    }

    /** For a thread in which no transaction is pending. One that has only hidden its transaction keeps it open. */
    static FreeConnection outsideTransaction(DataSource database) throws SQLException {
        boolean isOpen = JdbcTransactions.isActiveIn(database)
                && (!ListenerPhase.isAfterCompletion() || JdbcTransactions.isBesideAnother());
        return keptOrBorrowed(
                isOpen ? Optional.empty() : bound(database).or(() -> SessionConnections.idle(database)), database);
    }

    private static Optional<Connection> bound(DataSource database) {
        try {
            return TransactionSynchronizationManager.getResource(database) instanceof ConnectionHolder holder
                    ? Optional.of(holder.getConnection())
                    : Optional.empty();
        } catch (IllegalStateException released) {
            return Optional.empty(); // Spring has given it back, and keeps the holder for the next one
        }
    }

    private static FreeConnection keptOrBorrowed(Optional<Connection> kept, DataSource database) throws SQLException {
        return kept.isPresent() && !kept.get().isClosed()
                ? new FreeConnection(kept.get(), false)
                : new FreeConnection(database.getConnection(), true);
    }

    @Override
    public void close() throws SQLException {
        if (isBorrowed) {
            connection.close();
        }
    }
}
