package dev.synod.spring.fence;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityTransaction;
import java.sql.Connection;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The connection that a thread's entity manager keeps between transactions, as in a web request with
 * {@code spring.jpa.open-in-view}. If all such requests asked for a second one, the pool would have none for any of
 * them. Loaded only if Spring's JPA is on the class path.
 */
final class JpaConnection {

    private JpaConnection() {}

    /** Runs the work on that connection to this database. Returns false if there is none, or it is in a transaction. */
    static boolean lend(Predicate<DataSource> isDatabase, Consumer<Connection> work) {
        var idle = entityManagers(isDatabase).filter(entities -> !entities.isJoinedToTransaction()).findFirst();
        return idle.isPresent() && lend(idle.get(), work);
    }

    private static boolean lend(EntityManager entities, Consumer<Connection> work) {
        // The provider would wrap an exception of the work, and the caller must see a stale token as such.
        var outcome = entities.<Object, Object>callWithConnection(lent -> {
            if (!(lent instanceof Connection connection)) {
                return false;
            }
            try {
                work.accept(connection);
                return true;
            } catch (RuntimeException failed) {
                return failed;
            }
        });
        if (outcome instanceof RuntimeException failed) {
            throw failed;
        }
        return outcome.equals(true);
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
