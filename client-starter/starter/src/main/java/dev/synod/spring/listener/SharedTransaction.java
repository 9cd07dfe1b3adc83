package dev.synod.spring.listener;

import dev.synod.spring.internal.jdbc.Routing;
import dev.synod.spring.internal.jpa.SessionConnections;
import dev.synod.spring.internal.transaction.JdbcTransactions;
import java.lang.reflect.Method;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.StringUtils;

/** Tells whether a listener can share a transaction with its cursor, and still gets what it has asked for. */
final class SharedTransaction {

    private final AnnotationTransactionAttributeSource annotations = new AnnotationTransactionAttributeSource(false);

    SharedTransaction() {
        // It only matters whether a manager or a timeout is named, so any placeholder gives a number.
        annotations.setEmbeddedValueResolver(text -> text.isEmpty() ? text : "1");
    }

    /** What the method's {@code @Transactional} says, or that of its class. */
    Optional<TransactionAttribute> wantedBy(Method method, Class<?> target) {
        return Optional.ofNullable(annotations.getTransactionAttribute(method, target));
    }

    /** Whether the method writes in a transaction of the default manager, and would lose nothing by joining one. */
    boolean suits(Method method, Class<?> target) {
        return !StringUtils.hasText(BeanFactoryAnnotationUtils.getQualifierValue(target)) // it may name a manager
                && wantedBy(method, target)
                        .filter(wanted -> !StringUtils.hasText(wanted.getQualifier()) && !wanted.isReadOnly())
                        .filter(wanted -> wanted.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRED)
                        .filter(wanted -> wanted.getTimeout() == TransactionDefinition.TIMEOUT_DEFAULT)
                        .isPresent();
    }

    /** The shared transaction begins before any advice of the method, which might choose a tenant. */
    static boolean isAlwaysIn(DataSource database, PlatformTransactionManager manager) {
        return JdbcTransactions.databaseOf(manager).filter(database::equals).isPresent()
                && !Routing.isPossible(database)
                && !SessionConnections.haveTenants(manager);
    }
}
