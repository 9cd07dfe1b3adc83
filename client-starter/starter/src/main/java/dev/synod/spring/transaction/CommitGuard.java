package dev.synod.spring.transaction;

import java.util.ArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Keeps the transactions of a thread from committing, for example after its call was aborted. It sees the transactions
 * of all managers that are beans, but no reactive ones. Spring's transactions need not be on the class path.
 */
public final class CommitGuard {

    private static final ThreadLocal<Runnable> CHECK = new ThreadLocal<>();

    private CommitGuard() {}

    /** What a thread does under the guard. */
    public interface Work<T extends @Nullable Object, E extends Throwable> {
        T run() throws E;
    }

    /**
     * Does the work. Each transaction that this thread commits meanwhile runs the check as its last step. An exception
     * from it rolls the transaction back, and reaches its caller. In nested calls, the outer checks run too.
     */
    public static <T extends @Nullable Object, E extends Throwable> T during(Runnable check, Work<T, E> work) throws E {
        var outer = CHECK.get();
        CHECK.set(outer == null ? check : () -> {
            outer.run();
            check.run();
        });
        try {
            return work.run();
        } finally {
            if (outer == null) {
                CHECK.remove();
            } else {
                CHECK.set(outer);
            }
        }
    }

    /** The guard's part in a transaction manager. Loaded only if Spring's transactions are on the class path. */
    public static final class Listener implements TransactionExecutionListener {

        private Listener() {}

        /** Adds one to each manager, when the application's beans have been created. */
        public static SmartInitializingSingleton forManagersIn(BeanFactory beans) {
            return () -> beans.getBeanProvider(ConfigurableTransactionManager.class).forEach(Listener::addTo);
        }

        /** Copies the manager's listeners, which the application may have given as a list that cannot grow. */
        private static void addTo(ConfigurableTransactionManager manager) {
            if (manager instanceof PlatformTransactionManager) {
                var listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
                listeners.add(new Listener());
                manager.setTransactionExecutionListeners(listeners);
            }
        }

        /** JPA would write its entities after the check, and may then wait for a row for any time. */
        @Override
        public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
            if (CHECK.get() != null && failure == null && transaction.isNewTransaction() && !transaction.isReadOnly()
                    && TransactionEnd.isPending() && transaction instanceof TransactionStatus status) {
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) {
                        status.flush();
                    }
                });
            }
        }

        @Override
        public void beforeCommit(TransactionExecution transaction) {
            var check = CHECK.get();
            if (check != null && transaction.isNewTransaction()) {
                check.run();
            }
        }
    }
}
