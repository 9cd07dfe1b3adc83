package dev.synod.spring.internal.transaction;

import java.util.regex.Pattern;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Finds database transactions whose end nobody is told, because their manager has {@code SYNCHRONIZATION_NEVER}. For
 * the managers of Kafka, JMS and RabbitMQ this is the default, since they are used beside that of a database. Loaded
 * only if Spring's transactions are on the class path.
 */
public final class UnsynchronizedTransactions {

    /** What to do about it. */
    public static final String REMEDY = "Call setTransactionSynchronization(SYNCHRONIZATION_ALWAYS) on the transaction"
            + " manager, or remove the call that changes this default.";

    /** The packages of Spring's transaction managers for databases, and of the connections that these bind. */
    private static final Pattern DATABASES =
            Pattern.compile("org\\.springframework\\.(jdbc|orm|data|transaction\\.jta)\\..+");

    /** What the transaction managers of Kafka, JMS and RabbitMQ bind. */
    private static final Pattern MESSAGES = Pattern.compile("org\\.springframework\\.(kafka|jms|amqp)\\..+");

    private UnsynchronizedTransactions() {}

    /** Whether a resource of the thread is a transaction of messages. */
    static boolean isOfMessages(Object resource) {
        return resource instanceof ResourceHolderSupport holder
                && holder.isSynchronizedWithTransaction()
                && MESSAGES.matcher(holder.getClass().getName()).matches();
    }

    /**
     * Checks that work under a lock has another transaction than one of messages that began before the lock.
     *
     * @throws IllegalStateException if not
     */
    static void requireNotAlone() {
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException("the lock is acquired in a transaction of Kafka, JMS or RabbitMQ, whose end"
                    + " nobody is told. It would be released before the messages are committed. Acquire it before that"
                    + " transaction begins, or call setTransactionSynchronization(SYNCHRONIZATION_ALWAYS) on its"
                    + " transaction manager. If the lock only protects a database, make the locked method"
                    + " @Transactional with the manager of that database");
        }
    }

    /** Whether this manager begins such transactions. */
    public static boolean areBegunBy(AbstractPlatformTransactionManager manager) {
        return manager.getTransactionSynchronization() == AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER
                && isOfDatabase(manager.getClass());
    }

    /**
     * Whether the current thread works in one. The listeners at the end of any other transaction see the same state,
     * once one of them has had a transaction of its own.
     */
    static boolean isCurrent() {
        return !TransactionSynchronizationManager.isSynchronizationActive()
                && !TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.getResourceMap().values().stream()
                        .anyMatch(resource -> resource instanceof ResourceHolderSupport holder
                                && holder.isSynchronizedWithTransaction()
                                && isOfDatabase(holder.getClass()))
                && !ListenerPhase.isAfterCompletion();
    }

    private static boolean isOfDatabase(Class<?> type) {
        var parent = type.getSuperclass();
        return DATABASES.matcher(type.getName()).matches() || (parent != null && isOfDatabase(parent));
    }
}
