package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.DistributedLock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/** Do locks and events work in a listener of a commit, if an earlier listener had a transaction of its own? */
@SynodTest
@SpringBootTest(
        classes = AfterCommitListenersTest.Application.class,
        properties = "spring.datasource.generate-unique-name=true")
@Timeout(60)
class AfterCommitListenersTest {

    @Autowired
    private Listeners listeners;

    @Autowired
    private Events events;

    @BeforeEach
    void placeAnOrder(@Autowired TransactionTemplate transaction, @Autowired ApplicationEventPublisher application) {
        listeners.calls().clear();
        transaction.executeWithoutResult(status -> application.publishEvent(new Placed("order-7")));
    }

    @Test
    void aLockedListenerRuns() {
        assertThat(listeners.calls()).containsExactly("audited order-7", "reserved order-7");
    }

    @Test
    void theEventOfAListenerIsPublished() {
        assertThat(events.after("mail", 0, Duration.ZERO)).extracting(Event::type).contains("mail.sent");
    }

    record Placed(String order) {}

    static class Listeners {

        private final List<String> calls = new ArrayList<>();

        public List<String> calls() {
            return calls;
        }

        @Order(1)
        @TransactionalEventListener
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void audit(Placed placed) {
            calls.add("audited " + placed.order());
        }

        @Order(2)
        @TransactionalEventListener
        @DistributedLock("stock")
        public void reserve(Placed placed) {
            calls.add("reserved " + placed.order());
        }

        @Order(3)
        @TransactionalEventListener
        @CausalEvent(topic = "mail", type = "mail.sent")
        public String mail(Placed placed) {
            return placed.order();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(Listeners.class)
    static class Application {}
}
