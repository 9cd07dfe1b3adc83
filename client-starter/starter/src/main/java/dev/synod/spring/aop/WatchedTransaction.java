package dev.synod.spring.aop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

/**
 * One subscription of a {@code @Transactional} method under a lease. If the subscriber cancels first, Spring rolls the
 * transaction back. If the work is done first, Spring commits anyway, and a cancellation is not passed on, so that the
 * end of the commit is seen. A {@code TransactionSynchronization} would not do: Spring does not call it if a commit
 * fails with a checked exception, or if the transaction is suspended. Needs Reactor.
 */
final class WatchedTransaction {

    private enum State {
        WORKING,
        DONE,
        CANCELLED
    }

    private final InnerCommits commits;
    private final AtomicReference<State> state = new AtomicReference<>(State.WORKING);
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    WatchedTransaction(InnerCommits commits) {
        this.commits = commits;
    }

    /** Watches the work together with its commit or rollback. */
    Flux<Object> around(Publisher<?> transaction) {
        return Flux.<Object>from(transaction)
                .contextWrite(context -> context.put(WatchedTransaction.class, this))
                .doOnTerminate(() -> end.complete(null))
                .hide() // so that the subscriber uses the subscription below
                .transform(Operators.<Object, Object>lift((source, next) -> new UntilEnd(next)));
    }

    /** Watches the work alone. Some of its exceptions let the transaction commit, too. */
    Flux<Object> inside(Publisher<?> work) {
        Mono<Object> done = Mono.defer(() -> {
            commits.add(end); // first, so that it is there for a cancellation that comes second
            return settle(State.DONE) ? Mono.empty() : Mono.never();
        });
        return Flux.<Object>from(work)
                .onErrorResume(failure -> done.then(Mono.error(failure)))
                .concatWith(done);
    }

    /** Leaves {@code WORKING} once. Returns whether it has been left for this state. */
    private boolean settle(State next) {
        state.compareAndSet(State.WORKING, next);
        return state.get() == next;
    }

    /** Passes everything on, except a cancellation after the work is done. */
    private final class UntilEnd implements CoreSubscriber<Object> {

        private final CoreSubscriber<? super Object> next;

        UntilEnd(CoreSubscriber<? super Object> next) {
            this.next = next;
        }

        @Override
        public void onSubscribe(Subscription source) {
            next.onSubscribe(new Subscription() {
                @Override
                public void request(long elements) {
                    source.request(elements);
                }

                @Override
                public void cancel() {
                    if (settle(State.CANCELLED)) {
                        end.complete(null);
                        source.cancel();
                    } else {
                        source.request(Long.MAX_VALUE); // the end may come after an element
                    }
                }
            });
        }

        @Override
        public Context currentContext() {
            return next.currentContext();
        }

        @Override
        public void onNext(Object value) {
            next.onNext(value);
        }

        @Override
        public void onError(Throwable failure) {
            next.onError(failure);
        }

        @Override
        public void onComplete() {
            next.onComplete();
        }
    }
}
