package dev.synod.test.manual;

import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.stereotype.Component;

/** Stands for the client of a message broker. */
@Component
class PaymentFeed {

    private final AtomicBoolean subscribed = new AtomicBoolean();

    void subscribe() {
        subscribed.set(true);
    }

    void unsubscribe() {
        subscribed.set(false);
    }

    boolean isSubscribed() {
        return subscribed.get();
    }
}
