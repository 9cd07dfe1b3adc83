package dev.synod.spring.internal.call;

import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.internal.lease.ThreadLeases;
import dev.synod.spring.internal.lease.ThreadLeases.Scope;
import dev.synod.spring.internal.transaction.LockUse;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;

/**
 * Hides a publisher's {@link CurrentLease} and its locks from its subscriber. The thread has them while it subscribes,
 * and a synchronous source runs the subscriber's steps meanwhile. Needs Reactor.
 */
final class OutsideLease extends ForwardingSubscriber {

    /** A call of {@link #onNext} in progress, with the leases and locks that its thread had before. */
    private record Emission(Thread thread, @Nullable Scope scope, Deque<LockUse> locks) {}

    private final Supplier<@Nullable Scope> ofPublisher;
    private final Deque<LockUse> publisherLocks;
    private final Deque<LockUse> subscriberLocks;
    private final RunningCode code;
    private volatile @Nullable Emission emission;

    OutsideLease(
            CoreSubscriber<? super Object> next,
            Supplier<@Nullable Scope> ofPublisher,
            Deque<LockUse> publisherLocks,
            Deque<LockUse> subscriberLocks,
            RunningCode code) {
        super(next);
        this.ofPublisher = ofPublisher;
        this.publisherLocks = publisherLocks;
        this.subscriberLocks = subscriberLocks;
        this.code = code;
    }

    /** Whether the current thread is passing an element to the subscriber. */
    boolean isInOnNext() {
        return emissionOfThread().isPresent();
    }

    @Override
    public void onSubscribe(Subscription source) {
        super.onSubscribe(new Subscription() {
            @Override
            public void request(long count) {
                inside(() -> code.run(() -> source.request(count)));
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
        emission = new Emission(Thread.currentThread(), ThreadLeases.scope(), LockUse.ofThread());
        try {
            LockUse.runWith(locksOutside(), () -> outside(() -> super.onNext(value)));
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
        ThreadLeases.runIn(ThreadLeases.outside(ofPublisher.get()), () -> code.runOutside(step));
    }

    /** A subscriber that requests or cancels in {@code onNext} runs the publisher's code again. */
    private void inside(Runnable step) {
        emissionOfThread().ifPresentOrElse(
                now -> LockUse.runWith(now.locks(), () -> ThreadLeases.runIn(now.scope(), step)), step);
    }

    private Optional<Emission> emissionOfThread() {
        return Optional.ofNullable(emission).filter(now -> now.thread().equals(Thread.currentThread()));
    }

    /** The thread's locks, unless they are the publisher's. A subscription inside the publisher has a copy of them. */
    @SuppressWarnings("ReferenceEquality")
    private Deque<LockUse> locksOutside() {
        var locks = LockUse.ofThread();
        boolean isOfPublisher = locks == publisherLocks
                || locks.stream().anyMatch(use -> publisherLocks.contains(use) && !subscriberLocks.contains(use));
        return isOfPublisher ? subscriberLocks : locks;
    }
}
