package dev.synod.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.client.Locks;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.boot.SynodAutoConfiguration;
import io.reactivex.rxjava3.core.Single;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** A subscriber cancels while an event is on its way. The event of the lock's next holder must not overtake it. */
@Timeout(60)
class CancelledEventTest {

    private final LocalLocks cluster = new LocalLocks();
    private final Semaphore sent = new Semaphore(0);
    private final Semaphore answered = new Semaphore(0);

    /** RxJava's types pass no context from the lock to the event. */
    @ParameterizedTest
    @ValueSource(strings = {"Reactor", "RxJava", "RxJava in Reactor"})
    void theLockIsHeldUntilTheEventIsPublished(String library) {
        withTill(till -> {
            var sale = switch (library) {
                case "Reactor" -> till.sell();
                case "RxJava" -> Mono.from(till.sellOne().toFlowable());
                default -> till.locked(Mono.from(till.countOne().toFlowable()));
            };
            var subscription = sale.subscribe();
            sent.acquire();

            subscription.dispose();

            assertThat(cluster.tryAcquire("till", Duration.ofMillis(200))).isEmpty();
            answered.release();
            assertThat(cluster.tryAcquire("till", Duration.ofSeconds(30))).isPresent();
        });
    }

    /** Otherwise all would begin their time limits at once, and the last ones would be lost. */
    @Test
    void eventsOfABurstWaitForAFewThreads() {
        int threads = Schedulers.DEFAULT_BOUNDED_ELASTIC_SIZE;
        withTill(till -> {
            var all = Flux.range(0, 2 * threads).flatMap(any -> till.count(), 2 * threads).then().toFuture();
            sent.acquire(threads);

            boolean hasSentMore = sent.tryAcquire(200, TimeUnit.MILLISECONDS);
            answered.release(2 * threads);

            assertThat(hasSentMore).isFalse();
            assertThat(all).succeedsWithin(Duration.ofSeconds(30));
        });
    }

    private void withTill(ThrowingConsumer<Till> test) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
                .withPropertyValues("synod.client.start=lazy", "synod.client.endpoints=http://localhost:1")
                .withBean(Locks.class, () -> TransactionalLocks.of(cluster))
                .withBean(Events.class, SlowEvents::new)
                .withBean(Till.class)
                .run(context -> test.accept(context.getBean(Till.class)));
    }

    private final class SlowEvents implements Events {

        @Override
        @SuppressWarnings("NullAway") // the annotation does not look at the event
        public Event publish(String topic, Publication publication) {
            sent.release();
            answered.acquireUninterruptibly();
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

        @CausalEvent(topic = "visits")
        public Mono<String> count() {
            return Mono.just("counted");
        }

        @CausalEvent(topic = "visits")
        public Single<String> countOne() {
            return Single.just("counted");
        }

        @DistributedLock("till")
        public Mono<String> locked(Mono<String> work) {
            return work;
        }

        @DistributedLock("till")
        @CausalEvent(topic = "sales")
        public Mono<String> sell() {
            return Mono.just("sold");
        }

        @DistributedLock("till")
        @CausalEvent(topic = "sales")
        public Single<String> sellOne() {
            return Single.just("sold");
        }
    }
}
