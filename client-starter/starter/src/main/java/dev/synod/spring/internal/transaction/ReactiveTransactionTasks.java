package dev.synod.spring.internal.transaction;

import dev.synod.spring.internal.transaction.TransactionEnd.Status;
import java.util.Deque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;

/**
 * What waits for the end of one reactive transaction, as {@link TransactionTasks} does for a thread's. Reactive
 * transactions have no savepoints. Loaded only if Reactor and Spring's transactions are on the class path.
 */
final class ReactiveTransactionTasks implements TransactionSynchronization, PriorityOrdered {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionEnd.class);

    private final TransactionSynchronizationManager transaction;
    private final Queue<Runnable> checks = new ConcurrentLinkedQueue<>();
    private final Queue<Mono<Void>> afterCommit = new ConcurrentLinkedQueue<>();
    private final Queue<Function<Status, Mono<Void>>> afterCompletion = new ConcurrentLinkedQueue<>();
    private volatile boolean isCommitted;
    private volatile boolean hasLast;

    /** How the transaction has ended; null while it is pending. */
    private final AtomicReference<@Nullable Status> ended = new AtomicReference<>();

    /** The locks of all calls in this transaction. */
    private @Nullable Deque<LockUse> locks;

    private ReactiveTransactionTasks(TransactionSynchronizationManager transaction) {
        this.transaction = transaction;
    }

    static Mono<Void> beforeCommit(Runnable check) {
        return current().doOnNext(pending -> pending.ifPresent(tasks -> tasks.checks.add(check))).then();
    }

    static Mono<Void> afterCommit(Mono<Void> task, Mono<Void> otherwise) {
        return current().flatMap(tasks -> {
            if (tasks.isEmpty() || tasks.get().isCommitted) {
                return otherwise;
            }
            tasks.get().afterCommit.add(task);
            return Mono.empty();
        });
    }

    static Mono<Boolean> isWriting() {
        return current().map(tasks ->
                tasks.filter(it -> !it.isCommitted && !it.transaction.isCurrentTransactionReadOnly()).isPresent());
    }

    static Mono<Void> afterCompletion(Function<Status, Mono<Void>> task) {
        return current().flatMap(tasks -> {
            if (tasks.isEmpty()) {
                return task.apply(Status.COMMITTED);
            }
            tasks.get().afterCompletion.add(task);
            return tasks.get().runAfterCompletion();
        });
    }

    /** The locks of the subscriber's transaction, which begins with those of its caller; empty if none is pending. */
    static Mono<Optional<Deque<LockUse>>> locks(Deque<LockUse> outer) {
        return current().map(pending -> pending.map(tasks -> tasks.locksWith(outer)));
    }

    private synchronized Deque<LockUse> locksWith(Deque<LockUse> outer) {
        var own = locks == null ? new ConcurrentLinkedDeque<>(outer) : locks;
        locks = own;
        return own;
    }

    /** The tasks of the subscriber's transaction; empty if none is pending. */
    private static Mono<Optional<ReactiveTransactionTasks>> current() {
        return TransactionSynchronizationManager.forCurrentTransaction()
                .filter(transaction ->
                        transaction.isActualTransactionActive() && transaction.isSynchronizationActive())
                .map(transaction -> Optional.of(of(transaction)))
                .onErrorComplete(NoTransactionException.class)
                .defaultIfEmpty(Optional.empty());
    }

    static ReactiveTransactionTasks of(TransactionSynchronizationManager transaction) {
        for (var listener : transaction.getSynchronizations()) {
            if (listener instanceof ReactiveTransactionTasks tasks) {
                return tasks;
            }
        }
        var tasks = new ReactiveTransactionTasks(transaction);
        transaction.registerSynchronization(tasks);
        return tasks;
    }

    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }

    @Override
    public Mono<Void> beforeCommit(boolean readOnly) {
        return readOnly ? Mono.empty() : Mono.fromRunnable(() -> checks.forEach(Runnable::run));
    }

    @Override
    public Mono<Void> beforeCompletion() {
        return Mono.fromRunnable(() -> {
            transaction.registerSynchronization(new Last());
            hasLast = true;
        });
    }

    @Override
    public Mono<Void> afterCommit() {
        return publish();
    }

    /** Runs all tasks in order. A failure is logged: Spring does not pass exceptions of these listeners on. */
    private Mono<Void> publish() {
        return Mono.fromSupplier(afterCommit::poll)
                .flatMap(task -> task.onErrorResume(e -> {
                    LOG.error("after a commit, an event could not be published: {}", e.getMessage(), e);
                    return Mono.empty();
                }))
                .repeat(() -> !afterCommit.isEmpty()) // a recursion would overflow the stack
                .then(Mono.fromRunnable(() -> isCommitted = true));
    }

    @Override
    public Mono<Void> afterCompletion(int status) {
        var published = status == STATUS_COMMITTED && !isCommitted ? publish() : Mono.<Void>empty();
        return hasLast ? published : published.then(endAll(Status.of(status)));
    }

    /** Runs what waits for the end. Only the first call has an effect. */
    Mono<Void> endAll(Status status) {
        return Mono.defer(() -> {
            if (!ended.compareAndSet(null, status)) {
                return Mono.empty();
            }
            if (status == Status.UNKNOWN && !afterCommit.isEmpty()) {
                LOG.warn("nobody knows whether a transaction was committed, so {} events are not published",
                        afterCommit.size());
            }
            return runAfterCompletion();
        });
    }

    /** Does nothing while the transaction is pending. */
    private Mono<Void> runAfterCompletion() {
        var status = ended.get();
        if (status == null) {
            return Mono.empty();
        }
        return Mono.fromSupplier(afterCompletion::poll)
                .flatMap(task -> task.apply(status).onErrorResume(e -> {
                    LOG.error("after a transaction, a lease could not be ended: {}", e.getMessage(), e);
                    return Mono.empty();
                }))
                .repeat(() -> !afterCompletion.isEmpty())
                .then();
    }

    /** Called after the application's own listeners. */
    private final class Last implements TransactionSynchronization {

        @Override
        public Mono<Void> afterCompletion(int status) {
            return endAll(Status.of(status));
        }
    }
}
