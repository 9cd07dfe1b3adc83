package dev.synod.spring.aop;

import dev.synod.spring.aop.CurrentLease.Scope;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;

/**
 * Hides a publisher's {@link CurrentLease} from its subscriber. The thread has that lease while it subscribes, and a
 * synchronous source runs the subscriber's steps meanwhile. Needs Reactor.
 */
final class OutsideLease extends ForwardingSubscriber {

    /** A call of {@link #onNext} in progress, with the leases that its thread had before. */
    private record Emission(Thread thread, @Nullable Scope scope) {}

    private final Supplier<@Nullable Scope> ofPublisher;
    private volatile @Nullable Emission emission;

    OutsideLease(CoreSubscriber<? super Object> next, Supplier<@Nullable Scope> ofPublisher) {
        super(next);
        this.ofPublisher = ofPublisher;
    }

    @Override
    public void onSubscribe(Subscription source) {
        super.onSubscribe(new Subscription() {
            @Override
            public void request(long count) {
                inside(() -> source.request(count));
            }

            @Override
            public void cancel() {
                inside(source::cancel);
            }
        });
    }

    @Override
    public void onNext(Object value) {
        var before = emission;
        emission = new Emission(Thread.currentThread(), CurrentLease.scope());
        try {
            outside(() -> super.onNext(value));
        } finally {
            emission = before;
        }
    }

    @Override
    public void onError(Throwable failure) {
        outside(() -> super.onError(failure));
    }

    @Override
    public void onComplete() {
        outside(super::onComplete);
    }

    private void outside(Runnable step) {
        CurrentLease.runIn(CurrentLease.outside(ofPublisher.get()), step);
    }

    /** A subscriber that requests or cancels in {@code onNext} runs the publisher's code again. */
    private void inside(Runnable step) {
        var now = emission;
        if (now != null && now.thread().equals(Thread.currentThread())) {
            CurrentLease.runIn(now.scope(), step);
        } else {
            step.run();
        }
    }
}
