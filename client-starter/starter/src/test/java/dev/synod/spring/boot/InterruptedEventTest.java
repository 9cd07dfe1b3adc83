package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.client.SynodException;
import dev.synod.spring.CausalEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** A method may finish its work although its thread was interrupted. Is its event published? */
class InterruptedEventTest {

    private final List<String> topics = new ArrayList<>();

    @AfterEach
    void clearTheFlag() {
        Thread.interrupted();
    }

    @Test
    void theEventIsPublishedAndTheThreadStaysInterrupted() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
                .withBean(Events.class, RestEvents::new)
                .withBean(Till.class)
                .withPropertyValues(SynodAutoConfigurationTest.NOBODY)
                .run(context -> {
                    context.getBean(Till.class).sell();

                    assertThat(Thread.interrupted()).describedAs("the flag afterwards").isTrue();
                    assertThat(topics).containsExactly("sales");
                });
    }

    /** As the REST client, whose connection closes in an interrupted thread. */
    private final class RestEvents implements Events {

        @Override
        @SuppressWarnings("NullAway") // the annotation does not look at the event
        public Event publish(String topic, Publication publication) {
            if (Thread.currentThread().isInterrupted()) {
                throw new SynodException.UnknownOutcome("the connection was closed by an interrupt");
            }
            topics.add(topic);
            return null;
        }

        @Override
        public List<Event> after(String topic, long sequence, Duration wait) {
            return List.of();
        }
    }

    static class Till {

        @CausalEvent(topic = "sales")
        public String sell() {
            Thread.currentThread().interrupt();
            return "sold";
        }
    }
}
