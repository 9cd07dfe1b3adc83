package dev.synod.spring.internal.transaction;

import dev.synod.spring.internal.transaction.TransactionEnd.Status;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;

/** The end of a reactive transaction, as {@link TransactionEnd} is that of a thread's. Needs Reactor. */
public final class ReactiveTransactionEnd {

    private static final boolean HAS_TRANSACTIONS = ClassUtils.isPresent(
            "org.springframework.transaction.reactive.TransactionSynchronization",
            ReactiveTransactionEnd.class.getClassLoader());

    private ReactiveTransactionEnd() {}

    /**
     * Runs the task after the commit of the subscriber's transaction. If none is pending, it runs {@code otherwise}
     * now, which then completes before this does.
     */
    public static Mono<Void> afterCommit(Mono<Void> task, Mono<Void> otherwise) {
        return HAS_TRANSACTIONS ? ReactiveTransactionTasks.afterCommit(task, otherwise) : otherwise;
    }

    /** Runs a check before the subscriber's transaction commits, if one is pending. An exception rolls it back. */
    public static Mono<Void> beforeCommit(Runnable check) {
        return HAS_TRANSACTIONS ? ReactiveTransactionTasks.beforeCommit(check) : Mono.empty();
    }

    /** Whether the subscriber has a pending transaction that is not read-only. */
    public static Mono<Boolean> isWriting() {
        return HAS_TRANSACTIONS ? ReactiveTransactionTasks.isWriting() : Mono.just(false);
    }

    /** The locks that a call has from its caller: those of the subscriber's transaction, if one is pending. */
    public static Mono<Optional<Deque<LockUse>>> locks(Deque<LockUse> outer) {
        return HAS_TRANSACTIONS ? ReactiveTransactionTasks.locks(outer) : Mono.just(Optional.empty());
    }

    /** Runs the task after the subscriber's transaction, however it ended; now, with COMMITTED, if none is pending. */
    public static Mono<Void> afterCompletion(Function<Status, Mono<Void>> task) {
        return HAS_TRANSACTIONS ? ReactiveTransactionTasks.afterCompletion(task) : task.apply(Status.COMMITTED);
    }
}
