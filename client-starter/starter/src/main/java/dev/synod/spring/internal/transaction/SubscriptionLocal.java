package dev.synod.spring.internal.transaction;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import reactor.util.context.ContextView;

/**
 * A value that a subscription hands to those inside it. It is in Reactor's context, under its class. RxJava's types
 * pass no context on, so the thread that subscribes has it too. Needs Reactor.
 */
public final class SubscriptionLocal<T> {

    private final Class<T> key;

    @SuppressWarnings("ThreadLocalUsage") // each instance of this class is in a static field
    private final ThreadLocal<@Nullable T> ofThread = new ThreadLocal<>();

    public SubscriptionLocal(Class<T> key) {
        this.key = key;
    }

    /** The value of the subscription around the one that begins now. */
    public Optional<T> around(ContextView context) {
        return Optional.ofNullable(context.getOrDefault(key, ofThread.get()));
    }

    /** Gives the value to the subscriptions that this task begins in the current thread. */
    public void during(T value, Runnable task) {
        var before = ofThread.get();
        ofThread.set(value);
        try {
            task.run();
        } finally {
            ofThread.set(before);
        }
    }
}
