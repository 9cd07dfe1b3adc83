package dev.synod.spring.internal.call;

import dev.synod.client.Lease;
import dev.synod.client.LeaseLostException;
import java.util.concurrent.CompletableFuture;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Operators;

/**
 * A subscription that cancels its work when the lease is lost, and then fails. Needs Reactor.
 *
 * <p>Reactor's operators do not fit: {@code merge} has a queue, and {@code takeUntilOther} may end in one thread while
 * another is still in {@code onSubscribe}.
 */
final class UntilLost extends ForwardingSubscriber {

    private final CompletableFuture<LeaseLostException> lost;

    /** Completes after the loss, when the work is cancelled and the subscriber has its subscription. */
    private final CompletableFuture<LeaseLostException> cancelled = new CompletableFuture<>();

    private UntilLost(CoreSubscriber<? super Object> next, CompletableFuture<LeaseLostException> lost) {
        super(Operators.serialize(next));
        this.lost = lost;
    }

    static Flux<Object> of(Flux<Object> work, LeaseSource source, Lease lease) {
        return Flux.defer(() -> {
            var lost = new CompletableFuture<LeaseLostException>();
            var reason = new LeaseLostException(lease.name(), lease.fencingToken());
            var unwatch = source.onLost(lease, () -> lost.complete(reason));
            Publisher<Object> watched = next -> new UntilLost(Operators.toCoreSubscriber(next), lost).run(work);
            return Flux.from(watched).doFinally(signal -> unwatch.run());
        });
    }

    private void run(Flux<Object> work) {
        work.subscribe(this);
        // Not earlier: the method's code may run during the subscription, and the failure ends valid leases around it.
        var unused = cancelled.thenAccept(super::onError);
    }

    @Override
    public void onSubscribe(Subscription source) {
        var stopped = lost.thenRun(source::cancel); // first: the work may run as soon as the subscriber requests
        super.onSubscribe(source);
        var unused = stopped.whenComplete((done, failure) -> cancelled.complete(lost.join()));
    }

    @Override
    public void onNext(Object value) {
        if (lost.isDone()) {
            Operators.onDiscard(value, currentContext());
        } else {
            super.onNext(value);
        }
    }

    /** After the loss, a failure may come from the cancellation, such as an interrupt. The subscriber gets the loss. */
    @Override
    public void onError(Throwable failure) {
        if (lost.isDone()) {
            lost.join().addSuppressed(failure);
        } else {
            super.onError(failure);
        }
    }

    @Override
    public void onComplete() {
        if (!lost.isDone()) {
            super.onComplete();
        }
    }
}
