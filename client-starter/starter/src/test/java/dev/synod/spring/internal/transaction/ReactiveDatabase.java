package dev.synod.spring.internal.transaction;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;

/** Stands for a transaction manager with R2DBC: it tells what it is asked to do. */
final class ReactiveDatabase extends AbstractReactiveTransactionManager {

    private static final long serialVersionUID = 1;

    private final transient List<String> story;

    /** What a commit waits for. */
    transient volatile Mono<Void> commit = Mono.empty();

    /** What the return to a suspended transaction waits for. */
    transient volatile Mono<Void> resume = Mono.empty();

    ReactiveDatabase(List<String> story) {
        this.story = story;
    }

    @Override
    protected Object doGetTransaction(TransactionSynchronizationManager manager) {
        return manager.getResource(this) == null ? new Object() : "existing";
    }

    @Override
    protected boolean isExistingTransaction(Object transaction) {
        return transaction.equals("existing");
    }

    @Override
    protected Mono<Void> doBegin(
            TransactionSynchronizationManager manager, Object transaction, TransactionDefinition definition) {
        return Mono.fromRunnable(() -> {
            manager.bindResource(this, "connection");
            story.add("begin");
        });
    }

    @Override
    protected Mono<Object> doSuspend(TransactionSynchronizationManager manager, Object transaction) {
        return Mono.fromSupplier(() -> manager.unbindResource(this));
    }

    @Override
    protected Mono<Void> doResume(
            TransactionSynchronizationManager manager, @Nullable Object transaction, Object connection) {
        return resume.then(Mono.fromRunnable(() -> manager.bindResource(this, connection)));
    }

    @Override
    protected Mono<Void> doCommit(TransactionSynchronizationManager manager, GenericReactiveTransaction transaction) {
        return commit.then(Mono.fromRunnable(() -> story.add("commit")));
    }

    @Override
    protected Mono<Void> doRollback(TransactionSynchronizationManager manager, GenericReactiveTransaction transaction) {
        return Mono.fromRunnable(() -> story.add("rollback"));
    }

    @Override
    protected Mono<Void> doCleanupAfterCompletion(TransactionSynchronizationManager manager, Object transaction) {
        return Mono.fromRunnable(() -> manager.unbindResourceIfPossible(this));
    }
}
