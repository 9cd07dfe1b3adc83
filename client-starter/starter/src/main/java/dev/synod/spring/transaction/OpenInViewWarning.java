package dev.synod.spring.transaction;

import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Warns once if an entity manager lives longer than a lock, as in a web request with Spring Boot's default settings.
 * To clear it would be no remedy: changes to the entities that the caller already has would no longer be stored.
 */
final class OpenInViewWarning {

    private static final Logger LOG = LoggerFactory.getLogger(OpenInViewWarning.class);

    private static final boolean HAS_JPA = ClassUtils.isPresent(
            "org.springframework.orm.jpa.EntityManagerHolder", OpenInViewWarning.class.getClassLoader());

    private final AtomicBoolean isLogged = new AtomicBoolean();

    /** Call this in the thread that asks for the locks. */
    void check(Set<String> locks) {
        if (HAS_JPA && !isLogged.get() && isOpen() && isLogged.compareAndSet(false, true)) {
            LOG.warn("the lock {} is acquired while an EntityManager is open without a transaction. Entities that it"
                    + " has loaded before, also under an earlier lock, keep their old values. So updates can be lost,"
                    + " even with @Fenced. Set spring.jpa.open-in-view=false, or give these entities a @Version."
                    + " This is logged only once", String.join(",", locks));
        }
    }

    private static boolean isOpen() {
        var resources = TransactionSynchronizationManager.getResourceMap();
        return !resources.isEmpty()
                && !TransactionSynchronizationManager.isActualTransactionActive()
                && resources.values().stream().anyMatch(resource ->
                        resource instanceof EntityManagerHolder holder && !holder.isSynchronizedWithTransaction());
    }
}
