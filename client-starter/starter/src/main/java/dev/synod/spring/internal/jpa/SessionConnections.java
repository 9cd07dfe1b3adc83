package dev.synod.spring.internal.jpa;

import java.sql.Connection;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SessionImplementor;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** When and where Hibernate connects. Needs Spring's transactions on the class path, and neither JPA nor Hibernate. */
public final class SessionConnections {

    private static final boolean HAS_HIBERNATE = Stream.of(
                    "org.springframework.orm.jpa.EntityManagerHolder", "org.hibernate.engine.spi.SessionImplementor")
            .allMatch(type -> ClassUtils.isPresent(type, SessionConnections.class.getClassLoader()));

    private SessionConnections() {}

    /** The connection that the thread's session keeps between its transactions, as with open-in-view. */
    public static Optional<Connection> idle(DataSource database) {
        return HAS_HIBERNATE ? WithHibernate.idle(database) : Optional.empty();
    }

    /** Whether the thread has a session that connects only with its first statement. */
    public static boolean isPutOff(DataSource database) {
        return HAS_HIBERNATE && WithHibernate.isPutOff(database);
    }

    /** Whether the sessions of this transaction manager ask for a tenant when they open. */
    public static boolean haveTenants(Object manager) {
        return HAS_HIBERNATE && WithHibernate.haveTenants(manager);
    }

    private static final class WithHibernate {

        static Optional<Connection> idle(DataSource database) {
            return sessions(database)
                    .filter(session -> isConnected(session) && !session.isTransactionInProgress())
                    .map(session -> session.getJdbcCoordinator().getLogicalConnection().getPhysicalConnection())
                    .findAny();
        }

        static boolean isPutOff(DataSource database) {
            return sessions(database).anyMatch(session -> !isConnected(session));
        }

        private static boolean isConnected(SessionImplementor session) {
            return session.getJdbcCoordinator().getLogicalConnection().isPhysicallyConnected();
        }

        private static Stream<SessionImplementor> sessions(DataSource database) {
            return TransactionSynchronizationManager.getResourceMap().entrySet().stream()
                    .flatMap(bound -> bound.getKey() instanceof EntityManagerFactoryInfo factory
                                    && database.equals(factory.getDataSource())
                                    && bound.getValue() instanceof EntityManagerHolder holder
                                    && holder.getEntityManager().isOpen()
                                    && holder.getEntityManager().getDelegate() instanceof SessionImplementor session
                            ? Stream.of(session)
                            : Stream.empty());
        }

        static boolean haveTenants(Object manager) {
            return manager instanceof JpaTransactionManager jpa
                    && jpa.getEntityManagerFactory() instanceof EntityManagerFactoryInfo info
                    && info.getNativeEntityManagerFactory() instanceof SessionFactoryImplementor factory
                    && factory.getCurrentTenantIdentifierResolver() != null;
        }
    }
}
