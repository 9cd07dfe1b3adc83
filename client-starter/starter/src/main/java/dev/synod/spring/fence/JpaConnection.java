package dev.synod.spring.fence;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityTransaction;
import java.sql.Connection;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hibernate.Session;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * The connection that a thread's entity manager keeps between transactions, as in a web request with
 * {@code spring.jpa.open-in-view}. If all such requests asked for a second one, the pool would have none for any of
 * them. Loaded only if Spring's JPA is on the class path.
 */
final class JpaConnection {

    /** Other providers give their connection back after each transaction. */
    private static final boolean HAS_HIBERNATE =
            ClassUtils.isPresent("org.hibernate.Session", JpaConnection.class.getClassLoader());

    private JpaConnection() {}

    /** Runs work on a connection that the thread has already. */
    interface Lender {

        /** Returns false, and does not run the work, if there is no connection that may write and commit. */
        boolean lend(Consumer<Connection> work);
    }

    /** Lends the connection to this database, also if its entity manager has been suspended in between. */
    static Lender lender(Predicate<DataSource> isDatabase) {
        var idle = entityManagers(isDatabase).filter(JpaConnection::isIdle).findFirst();
        return work -> HAS_HIBERNATE && idle.isPresent() && lend(idle.get(), work);
    }

    /** Not {@code isJoinedToTransaction}: Spring's proxy in a web request denies that also during a transaction. */
    private static boolean isIdle(EntityManager entities) {
        try {
            return !entities.getTransaction().isActive();
        } catch (IllegalStateException managedByJta) {
            return false;
        }
    }

    private static boolean lend(EntityManager entities, Consumer<Connection> work) {
        // The provider would wrap an exception of the work, and the caller must see a stale token as such.
        Object outcome = entities.getDelegate() instanceof Session session
                ? session.doReturningWork(connection -> connection.isReadOnly() ? false : attempt(work, connection))
                : false;
        if (outcome instanceof RuntimeException failed) {
            throw failed;
        }
        return outcome.equals(true);
    }

    private static Object attempt(Consumer<Connection> work, Connection connection) {
        try {
            work.accept(connection);
            return true;
        } catch (RuntimeException failed) {
            return failed;
        }
    }

    /** Marks the thread's JPA transaction in this database, if there is one. */
    static void setRollbackOnly(Predicate<DataSource> isDatabase) {
        entityManagers(isDatabase)
                .map(EntityManager::getTransaction)
                .filter(EntityTransaction::isActive)
                .forEach(EntityTransaction::setRollbackOnly);
    }

    private static Stream<EntityManager> entityManagers(Predicate<DataSource> isDatabase) {
        return TransactionSynchronizationManager.getResourceMap().entrySet().stream().mapMulti((bound, found) -> {
            if (bound.getKey() instanceof EntityManagerFactoryInfo factory
                    && Optional.ofNullable(factory.getDataSource()).filter(isDatabase).isPresent()
                    && bound.getValue() instanceof EntityManagerHolder holder) {
                found.accept(holder.getEntityManager());
            }
        });
    }
}
