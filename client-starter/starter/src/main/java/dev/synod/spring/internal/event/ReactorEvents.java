package dev.synod.spring.internal.event;

import dev.synod.client.CausalContextHolder;
import dev.synod.spring.internal.call.InnerCommits;
import dev.synod.spring.internal.call.PublisherResults;
import dev.synod.spring.internal.call.ReactorThreads;
import dev.synod.spring.internal.transaction.CallerTransaction;
import dev.synod.spring.internal.transaction.ReactiveTransactionEnd;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Publishes each element before the subscriber gets it, or after the commit if the subscription is part of a
 * transaction. A reactive transaction counts before the blocking one of a caller that waits for it. Loaded only
 * if Reactor is on the class path.
 */
final class ReactorEvents {

    private ReactorEvents() {}

    static Object published(PublisherResults results, Object publisher, ResultPublisher.Call call) {
        var known = CausalContextHolder.current();
        return results.of(Flux.deferContextual(context -> {
            var transaction = CallerTransaction.of(context);
            var commits = InnerCommits.around(context);
            call.requireOutbox();
            return checkReactiveTransaction(call).thenMany(results.flux(publisher)).concatMap(value -> {
                var publish = call.prepare(known, value);
                var now = uncancellable(publish, commits);
                var otherwise = transaction.isPending()
                        ? Mono.<Void>fromRunnable(() -> transaction.commit().add(publish))
                        : now;
                return ReactiveTransactionEnd.afterCommit(now, otherwise).thenReturn(value);
            });
        }));
    }

    private static Mono<Boolean> checkReactiveTransaction(ResultPublisher.Call call) {
        return ReactiveTransactionEnd.isWriting()
                .filter(Boolean::booleanValue)
                .doOnNext(any -> call.requireLossAccepted());
    }

    /** Begins the task when it is requested. The work is done by then, so a later cancellation must not stop it. */
    private static Mono<Void> uncancellable(Runnable publish, Optional<InnerCommits> commits) {
        return Mono.just(publish)
                .hide() // else a subscription that is cancelled already would begin it too
                .map(task -> begin(task, commits))
                .flatMap(running -> Mono.fromFuture(running, /* suppressCancel= */ true));
    }

    private static CompletableFuture<Void> begin(Runnable publish, Optional<InnerCommits> commits) {
        var registered = new CompletableFuture<Void>();
        var running = registered.thenRunAsync(publish, ReactorThreads.PUBLISHING::schedule);
        commits.ifPresent(around -> around.add(running.exceptionally(failure -> null)));
        registered.complete(null); // from now on, the leases around it wait for the event
        return running;
    }
}
