package dev.synod.spring.internal.call;

import dev.synod.spring.internal.transaction.NewTransaction;
import dev.synod.spring.internal.transaction.ReactiveTransactionEnd;
import dev.synod.spring.internal.transaction.TransactionEnd.Status;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.ContextView;

/**
 * One subscription of a {@code @Transactional} method. If the subscriber cancels first, Spring rolls the transaction
 * back. If the work is done first, Spring commits anyway, and a cancellation is not passed on, so that the end of the
 * commit is seen. Leases around the method wait for that end, and those inside it are not kept beyond it.
 * It is rolled back if one of these leases is known to be lost. Needs Reactor.
 */
final class WatchedTransaction {

    private enum State {
        WORKING,
        DONE,
        CANCELLED
    }

    /** Its own commit, and those of new transactions inside it. */
    private final InnerCommits commits;

    private final NewTransaction begun;
    private final AtomicReference<State> state = new AtomicReference<>(State.WORKING);

    /** Completes when the transaction has ended, however it did, or when it can only be rolled back. */
    private final CompletableFuture<Status> end = new CompletableFuture<>();

    WatchedTransaction(ContextView outside) {
        commits = new InnerCommits(outside);
        begun = new NewTransaction(outside);
    }

    /** Watches the work together with its commit or rollback. */
    Flux<Object> around(Publisher<?> transaction) {
        return Flux.<Object>from(transaction)
                .contextWrite(context -> context.put(WatchedTransaction.class, this).put(InnerCommits.class, commits))
                .doOnTerminate(() -> end.complete(Status.UNKNOWN))
                .hide() // so that the subscriber uses the subscription below
                .transform(Operators.<Object, Object>lift((source, next) -> new UntilEnd(next)));
    }

    /** Watches the work alone. Some of its exceptions let the transaction commit, too. */
    Flux<Object> inside(ContextView context, Publisher<?> work) {
        begun.endAtTheLatest(context, Mono.fromFuture(end).delayUntil(status -> commits.ended()));
        Mono<Object> done = Mono.defer(() -> {
            commits.add(end); // first, so that it is there for a cancellation that comes second
            return settle(State.DONE) ? Mono.empty() : Mono.never();
        });
        return ReactiveTransactionEnd.beforeCommit(commits::requireLeases)
                .<Object>thenMany(Flux.from(work))
                .onErrorResume(failure -> done.then(Mono.error(failure)))
                .concatWith(done);
    }

    /** Leaves {@code WORKING} once. Returns whether it has been left for this state. */
    private boolean settle(State next) {
        state.compareAndSet(State.WORKING, next);
        return state.get() == next;
    }

    /** Passes everything on, except a cancellation after the work is done. */
    private final class UntilEnd extends ForwardingSubscriber {

        UntilEnd(CoreSubscriber<? super Object> next) {
            super(next);
        }

        @Override
        public void onSubscribe(Subscription source) {
            super.onSubscribe(new Subscription() {
                @Override
                public void request(long elements) {
                    source.request(elements);
                }

                @Override
                public void cancel() {
                    if (settle(State.CANCELLED)) {
                        source.cancel();
                        end.complete(Status.ROLLED_BACK);
                    } else {
                        source.request(Long.MAX_VALUE); // the end may come after an element
                    }
                }
            });
        }
    }
}
