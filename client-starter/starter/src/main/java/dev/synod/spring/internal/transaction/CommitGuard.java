package dev.synod.spring.internal.transaction;

import dev.synod.client.Lease;
import dev.synod.client.LeaseLostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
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
 * Keeps the transactions of a thread from committing: if a lock, lead or run under which one has written is known to be
 * lost, or after its call was aborted. It sees the transactions of all managers that are beans, but no reactive ones.
 * Spring's transactions need not be on the class path.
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

    /** Lets this thread's transaction, if it has one, commit only while a lease lasts that is kept until its end. */
    public static void dependOn(Lease lease) {
        if (TransactionEnd.isPending()) {
            Dependencies.add(lease);
        }
    }

    /**
     * Checks a lease before a commit. A lock that was released on purpose, a permit and a lock of ShedLock always pass.
     *
     * @throws LeaseLostException if it is known to be lost
     */
    public static void requireNotLost(Lease lease) {
        if (lease instanceof LockUse lock ? lock.forbidsCommits() : !lease.isValid()) {
            throw new LeaseLostException(lease.name(), lease.fencingToken());
        }
    }

    /** The leases on which one transaction depends, although its thread may have left them before the commit. */
    private static final class Dependencies implements TransactionSynchronization {

        private final List<Lease> leases = new ArrayList<>();

        static Optional<Dependencies> find() {
            return TransactionSynchronizationManager.isSynchronizationActive()
                    ? TransactionSynchronizationManager.getSynchronizations().stream()
                            .filter(Dependencies.class::isInstance)
                            .map(Dependencies.class::cast)
                            .findFirst()
                    : Optional.empty();
        }

        static void add(Lease lease) {
            var own = find().orElseGet(Dependencies::new);
            own.leases.add(lease);
            TransactionSynchronizationManager.registerSynchronization(own); // Spring keeps it once
        }
    }

    /** The guard's part in a transaction manager. Loaded only if Spring's transactions are on the class path. */
    public static final class Listener implements TransactionExecutionListener {

        private final Supplier<Stream<Lease>> ofCalls;

        /** JPA would write its entities after the checks, and may then wait for a row for any time. */
        private final boolean flushes;

        private Listener(Supplier<Stream<Lease>> ofCalls, boolean flushes) {
            this.ofCalls = ofCalls;
            this.flushes = flushes;
        }

        /**
         * Adds one to each manager, when the application's beans have been created.
         *
         * @param ofCalls gives the leases of the calls in which the current thread is
         */
        public static SmartInitializingSingleton forManagersIn(BeanFactory beans, Supplier<Stream<Lease>> ofCalls) {
            return () -> beans.getBeanProvider(ConfigurableTransactionManager.class)
                    .forEach(manager -> new Listener(ofCalls, isOfEntities(manager.getClass())).addTo(manager));
        }

        /** Another manager would flush sessions that Spring has closed by then. */
        private static boolean isOfEntities(@Nullable Class<?> manager) {
            return manager != null
                    && (manager.getName().startsWith("org.springframework.orm.")
                            || isOfEntities(manager.getSuperclass()));
        }

        private void addTo(ConfigurableTransactionManager manager) {
            if (manager instanceof PlatformTransactionManager) {
                ThreadTransaction.addListener(manager, this);
            }
        }

        /**
         * A lock in code that is lost by now does not count. The thread may have handed it to another one long ago, and
         * could commit nothing until that closes it.
         */
        @Override
        public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
            if (failure == null && transaction.isNewTransaction() && !transaction.isReadOnly()) {
                LockUse.ofThread().stream()
                        .filter(lock -> !lock.isShareable() && lock.isValid())
                        .forEach(CommitGuard::dependOn);
            }
        }

        @Override
        public void beforeCommit(TransactionExecution transaction) {
            if (!transaction.isNewTransaction()) {
                return;
            }
            var check = Optional.ofNullable(CHECK.get());
            boolean mayWrite = !transaction.isReadOnly();
            if (flushes && mayWrite && (check.isPresent() || !leases().isEmpty())
                    && transaction instanceof TransactionStatus status) {
                status.flush();
            }
            check.ifPresent(Runnable::run);
            if (mayWrite) {
                leases().forEach(CommitGuard::requireNotLost);
            }
        }

        private List<Lease> leases() {
            var leases = new ArrayList<Lease>();
            ofCalls.get().forEach(leases::add);
            LockUse.ofThread().stream().filter(LockUse::isShareable).forEach(leases::add);
            Dependencies.find().ifPresent(own -> leases.addAll(own.leases));
            return leases;
        }
    }
}
