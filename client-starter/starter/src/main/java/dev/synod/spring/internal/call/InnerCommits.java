package dev.synod.spring.internal.call;

import dev.synod.client.Lease;
import dev.synod.client.LeaseLostException;
import dev.synod.spring.internal.transaction.CommitGuard;
import dev.synod.spring.internal.transaction.SubscriptionLocal;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * The reactive transactions inside a subscription whose work is done, but which have not ended. Spring goes on with a
 * commit if the subscriber cancels, so the subscription must keep its lease until then. The same holds for an event
 * that is being published, or the next holder's could overtake it. Needs Reactor.
 */
public final class InnerCommits {

    private static final SubscriptionLocal<InnerCommits> OUTER = new SubscriptionLocal<>(InnerCommits.class);

    private final Optional<InnerCommits> outer;
    private final Queue<CompletableFuture<?>> pending = new ConcurrentLinkedQueue<>();
    private volatile Optional<Lease> lease = Optional.empty();

    /** @param context the subscriber's, which may belong to another subscription with a lease or a transaction */
    InnerCommits(ContextView context) {
        outer = around(context);
    }

    /** Those of the subscription around the one that begins now. */
    public static Optional<InnerCommits> around(ContextView context) {
        return OUTER.around(context);
    }

    /** Subscribes to the work. Events that its subscriber begins meanwhile cannot be told apart, and count too. */
    void during(Runnable subscribing) {
        OUTER.during(this, subscribing);
    }

    /** Tells the lease of the subscription; empty when that has ended. */
    void under(Optional<Lease> current) {
        lease = current;
    }

    /** @throws LeaseLostException if this subscription, or one around it, is known to have lost its lease */
    void requireLeases() {
        lease.ifPresent(CommitGuard::requireNotLost);
        outer.ifPresent(InnerCommits::requireLeases);
    }

    /** Completes when the transactions that are about to commit now have ended. */
    Mono<Void> ended() {
        return Mono.defer(() -> Mono.fromFuture(
                CompletableFuture.allOf(pending.toArray(CompletableFuture<?>[]::new)), true));
    }

    public void add(CompletableFuture<?> end) {
        pending.add(end);
        var unused = end.thenRun(() -> pending.removeIf(CompletableFuture::isDone));
        outer.ifPresent(around -> around.add(end));
    }
}
