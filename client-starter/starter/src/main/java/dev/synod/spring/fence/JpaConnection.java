package dev.synod.spring.fence;

import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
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
        for (var bound : TransactionSynchronizationManager.getResourceMap().entrySet()) {
            if (bound.getKey() instanceof EntityManagerFactoryInfo factory
                    && Optional.ofNullable(factory.getDataSource()).filter(isDatabase).isPresent()
                    && bound.getValue() instanceof EntityManagerHolder holder
                    && !holder.getEntityManager().isJoinedToTransaction()) {
                return lend(holder.getEntityManager(), work);
            }
        }
        return false;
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
}
