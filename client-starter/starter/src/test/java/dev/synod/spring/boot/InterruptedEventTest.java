package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.client.SynodException;
import dev.synod.spring.CausalEvent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import reactor.core.publisher.Mono;

/** A method may finish its work although its thread was interrupted. Is its event published? */
class InterruptedEventTest {

    private final CountDownLatch mayAnswer = new CountDownLatch(1);
    private final CompletableFuture<String> published = new CompletableFuture<>();
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
            .withBean(Events.class, RestEvents::new)
            .withBean(Till.class)
            .withPropertyValues(SynodAutoConfigurationTest.NOBODY);

    @AfterEach
    void clearTheFlag() {
        Thread.interrupted();
    }

    @Test
    void theEventIsPublishedAndTheThreadStaysInterrupted() {
        mayAnswer.countDown();
        application.run(context -> {
            context.getBean(Till.class).sell();

            assertThat(Thread.interrupted()).describedAs("the flag afterwards").isTrue();
            assertThat(published).isCompletedWithValue("sales");
        });
    }

    @Test
    void aSubscriberThatCancelsDoesNotStopTheEventOfFinishedWork() {
        application.run(context -> {
            context.getBean(Till.class).sellLater().subscribe().dispose();
            mayAnswer.countDown();

            assertThat(published).succeedsWithin(Duration.ofSeconds(10)).isEqualTo("sales");
        });
    }

    /** As the REST client, whose connection closes in an interrupted thread. */
    private final class RestEvents implements Events {

        @Override
        @SuppressWarnings("NullAway") // the annotation does not look at the event
        public Event publish(String topic, Publication publication) {
            try {
                mayAnswer.await();
            } catch (InterruptedException interrupted) {
                throw new SynodException.UnknownOutcome("the connection was closed by an interrupt", interrupted);
            }
            published.complete(topic);
            return null;
        }

        @Override
        public Event publish(String topic, Publication publication, String idempotencyKey) {
            throw new UnsupportedOperationException();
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

        @CausalEvent(topic = "sales")
        public Mono<String> sellLater() {
            return Mono.just("sold");
        }
    }
}
