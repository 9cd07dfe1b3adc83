package dev.synod.spring.internal.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A transaction that a manager among the beans has begun in this thread. Spring itself tells neither which
 * transactions are around the newest one, nor whether one is finished while its listeners run. Loaded only if Spring's
 * transactions are on the class path.
 */
public final class ThreadTransaction {

    private static final ThreadLocal<ThreadTransaction> NEWEST = new ThreadLocal<>();

    private final TransactionExecution execution;
    private final ResourceTransactionManager manager;
    private final @Nullable Object resource;
    private final @Nullable ThreadTransaction outer = NEWEST.get();

    /** Empty if the application has one manager: a transaction is then either the newest one or suspended. */
    private final Optional<TransactionTasks> tasks;

    private boolean isEnding;

    /** The {@code @Transactional} call in which the thread was when the end began. */
    private Optional<Call> callAtEnd = Optional.empty();

    private ThreadTransaction(TransactionExecution execution, ResourceTransactionManager manager, boolean hasOthers) {
        this.execution = execution;
        this.manager = manager;
        resource = TransactionSynchronizationManager.getResource(manager.getResourceFactory());
        tasks = hasOthers && TransactionTasks.isPending() ? Optional.of(TransactionTasks.current()) : Optional.empty();
        tasks.ifPresent(own -> own.afterCompletion(status -> isEnding = true)); // some failures skip the listeners
    }

    /** Begins to watch the managers, when the application's beans have been created. */
    public static SmartInitializingSingleton forManagersIn(BeanFactory beans) {
        return () -> {
            var managers = beans.getBeanProvider(ConfigurableTransactionManager.class).stream().toList();
            for (var manager : managers) {
                if (manager instanceof ResourceTransactionManager ofResource) {
                    addListener(manager, new Listener(ofResource, managers.size() > 1));
                }
            }
        };
    }

    /** Copies the manager's listeners, which the application may have given as a list that cannot grow. */
    static void addListener(ConfigurableTransactionManager manager, TransactionExecutionListener listener) {
        var listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
        listeners.add(listener);
        manager.setTransactionExecutionListeners(listeners);
    }

    /** The newest first. */
    private static Stream<ThreadTransaction> all() {
        return Stream.iterate(NEWEST.get(), Objects::nonNull, transaction -> transaction.outer);
    }

    /** Runs tasks after the oldest transaction to which the thread can write. Empty if that is the current one. */
    static Optional<Executor> afterOutermost() {
        return all().filter(one -> one.tasks.isPresent() && !one.isEnding && one.canBeJoined())
                .reduce((newer, older) -> older)
                .flatMap(oldest -> oldest.tasks)
                .filter(tasks -> !TransactionTasks.isPending() || !TransactionTasks.find().equals(Optional.of(tasks)))
                .map(tasks -> task -> tasks.afterCompletion(status -> task.run()));
    }

    /** Those that are committed or rolled back, and that a call from their listeners would still join. */
    static List<ThreadTransaction> finished() {
        var ending = all().filter(one -> one.isEnding && one.canBeJoined()).toList();
        return ending.isEmpty() || ListenerPhase.isAfterEnd() ? ending : List.of();
    }

    /** False while it is suspended. */
    @SuppressWarnings("ReferenceEquality")
    private boolean canBeJoined() {
        return resource != null
                && resource == TransactionSynchronizationManager.getResource(manager.getResourceFactory());
    }

    /** The {@code @Transactional} call that has joined it since its end, if the thread is in one. */
    Optional<Call> lateCall() {
        return Calls.innermost()
                .filter(call -> call.manager().equals(manager) && !callAtEnd.equals(Optional.of(call)));
    }

    /** Whether the thread has neither begun nor joined a transaction since its end. */
    boolean isLast() {
        return equals(NEWEST.get()) && Calls.innermost().equals(callAtEnd);
    }

    ResourceTransactionManager manager() {
        return manager;
    }

    /** A call of a {@code @Transactional} method. Its status tells it from other calls of the method. */
    record Call(String method, TransactionManager manager, boolean isReadOnly, TransactionExecution status) {}

    /** Spring shows the current call only to subclasses of its advice. */
    private static final class Calls extends TransactionAspectSupport {

        static Optional<Call> innermost() {
            return Optional.ofNullable(currentTransactionInfo())
                    .filter(call -> call.hasTransaction())
                    .map(call -> new Call(
                            call.getJoinpointIdentification(),
                            call.getTransactionManager(),
                            Objects.requireNonNull(call.getTransactionAttribute()).isReadOnly(),
                            Objects.requireNonNull(call.getTransactionStatus())));
        }
    }

    /** Spring calls the listeners of a transaction between the two calls that a manager's listener gets at its end. */
    private record Listener(ResourceTransactionManager manager, boolean hasOthers)
            implements TransactionExecutionListener {

        @Override
        public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
            if (failure == null && transaction.isNewTransaction()) {
                NEWEST.set(new ThreadTransaction(transaction, manager, hasOthers));
            }
        }

        @Override
        public void beforeCommit(TransactionExecution transaction) {
            find(transaction).ifPresent(own -> {
                own.isEnding = true;
                own.callAtEnd = Calls.innermost();
            });
        }

        @Override
        public void beforeRollback(TransactionExecution transaction) {
            beforeCommit(transaction);
        }

        @Override
        public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
            find(transaction).ifPresent(own -> {
                if (own.outer == null) {
                    NEWEST.remove();
                } else {
                    NEWEST.set(own.outer);
                }
            });
        }

        @Override
        public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
            afterCommit(transaction, failure);
        }

        private static Optional<ThreadTransaction> find(TransactionExecution transaction) {
            return all().filter(one -> one.execution.equals(transaction)).findFirst();
        }
    }
}
