package dev.synod.spring.internal.transaction;

import dev.synod.spring.internal.transaction.TransactionEnd.Status;
import java.util.concurrent.CompletableFuture;
import reactor.util.context.ContextView;

/**
 * The transaction of the thread that has subscribed to a publisher, and may wait for it. The work behind the publisher
 * belongs to it, whatever thread it runs in. Loaded only if Reactor is on the class path.
 *
 * @param isPending whether there was one
 * @param end complete if there was none
 */
public record CallerTransaction(boolean isPending, CompletableFuture<Status> end, CommitQueue commit) {

    private static final SubscriptionLocal<CallerTransaction> OUTER = new SubscriptionLocal<>(CallerTransaction.class);

    /** That of the current thread, or else that of the subscription around this one. */
    public static CallerTransaction of(ContextView context) {
        return TransactionEnd.isPending() ? ofThread() : OUTER.around(context).orElseGet(CallerTransaction::ofThread);
    }

    /** Runs a part of a subscription that belongs to this transaction. */
    public void during(Runnable part) {
        OUTER.during(this, part);
    }

    private static CallerTransaction ofThread() {
        return new CallerTransaction(
                TransactionEnd.isPending(), TransactionEnd.ofThread(), CommitQueue.ofThread("events of a publisher"));
    }
}
