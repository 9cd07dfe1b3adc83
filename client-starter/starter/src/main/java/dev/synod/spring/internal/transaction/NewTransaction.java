package dev.synod.spring.internal.transaction;

import dev.synod.spring.internal.transaction.TransactionEnd.Status;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * The reactive transaction that a method begins, unless it joins that of its caller. Spring does not report the end of
 * a transaction that is suspended, or whose commit fails with a checked exception. Its locks would stay held. Needs
 * Reactor and Spring's transactions.
 */
public final class NewTransaction {

    /** Spring makes a new set of synchronizations for each transaction, so the set identifies it. */
    private final @Nullable Object ofCaller;

    /** @param outside the context before the transaction's advisor */
    public NewTransaction(ContextView outside) {
        ofCaller = outside.<TransactionContext>getOrEmpty(TransactionContext.class)
                .map(TransactionContext::getSynchronizations)
                .orElse(null);
    }

    /**
     * Ends what waits for the transaction when {@code end} completes, if Spring has not done so by then.
     *
     * @param inside the context after the transaction's advisor
     */
    @SuppressWarnings("ReferenceEquality")
    public void endAtTheLatest(ContextView inside, Mono<Status> end) {
        inside.<TransactionContext>getOrEmpty(TransactionContext.class)
                .filter(now -> now.isActualTransactionActive() && now.getSynchronizations() != null)
                .filter(now -> now.getSynchronizations() != ofCaller)
                .map(now -> ReactiveTransactionTasks.of(new TransactionSynchronizationManager(now)))
                .ifPresent(tasks -> end.flatMap(tasks::endAll).subscribe());
    }
}
