package dev.synod.test.manual;

import dev.synod.spring.LeaderOnly;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

@Component
@LeaderOnly("payments")
class PaymentConsumer implements SmartLifecycle {

    private final PaymentFeed feed;

    PaymentConsumer(PaymentFeed feed) {
        this.feed = feed;
    }

    @Override
    public void start() {
        feed.subscribe();
    }

    @Override
    public void stop() {
        feed.unsubscribe(); // returns when the last message is processed
    }

    @Override
    public boolean isRunning() {
        return feed.isSubscribed();
    }
}
