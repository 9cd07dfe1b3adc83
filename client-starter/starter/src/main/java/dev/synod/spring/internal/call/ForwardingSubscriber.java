package dev.synod.spring.internal.call;

import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.util.context.Context;

/** Passes every signal on to the next subscriber. Needs Reactor. */
abstract class ForwardingSubscriber implements CoreSubscriber<Object> {

    private final CoreSubscriber<? super Object> next;

    ForwardingSubscriber(CoreSubscriber<? super Object> next) {
        this.next = next;
    }

    @Override
    public Context currentContext() {
        return next.currentContext();
    }

    @Override
    public void onSubscribe(Subscription subscription) {
        next.onSubscribe(subscription);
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
