package dev.synod.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.DistributedLock;
import dev.synod.spring.boot.SynodAutoConfiguration;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Do subscriptions that wait for a lock leave threads for its holder, and for everybody else? */
class ManyWaitersTest {

    private static final Duration LONG_ENOUGH = Duration.ofSeconds(10);

    /** More than Reactor has threads for blocking work, on all but the largest machines. */
    private static final int WAITERS = Math.min(Schedulers.DEFAULT_BOUNDED_ELASTIC_SIZE + 1, 500);

    private final CompletableFuture<String> holder = new CompletableFuture<>();
    private CompletableFuture<@Nullable Long> served = new CompletableFuture<>();

    @Test
    void theHolderReleasesItsLockAndAllAreServed() {
        whileManyWait(shop -> {
            holder.complete("sold");

            assertThat(served).succeedsWithin(LONG_ENOUGH).isEqualTo((long) WAITERS);
        });
    }

    @Test
    void anotherLockIsGranted() {
        whileManyWait(shop -> assertThat(shop.sell("pear", Mono.just("sold")).toFuture())
                .succeedsWithin(LONG_ENOUGH));
    }

    @Test
    void theBlockingWorkOfTheApplicationGoesOn() {
        var read = Mono.fromCallable(() -> "read").subscribeOn(Schedulers.boundedElastic());

        whileManyWait(shop -> assertThat(read.toFuture()).succeedsWithin(LONG_ENOUGH));
    }

    private void whileManyWait(Consumer<Shop> test) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
                .withBean(LocalLocks.class, LocalLocks::new)
                .withBean(Shop.class)
                .withPropertyValues("synod.client.start=lazy", "synod.client.endpoints=http://localhost:1")
                .run(context -> {
                    var shop = context.getBean(Shop.class);
                    var begun = new CompletableFuture<Boolean>();
                    shop.sell("apple", Mono.fromFuture(holder).doOnSubscribe(any -> begun.complete(true)))
                            .subscribe();
                    assertThat(begun).succeedsWithin(LONG_ENOUGH);
                    served = Flux.range(0, WAITERS)
                            .flatMap(order -> shop.sell("apple", Mono.just("sold")), WAITERS)
                            .count()
                            .toFuture();
                    try {
                        test.accept(shop);
                    } finally {
                        served.cancel(true);
                        holder.complete("sold");
                    }
                });
    }

    static class Shop {

        @DistributedLock(name = "stock-#{#article}", waitAtMost = "1m")
        public Mono<String> sell(String article, Mono<String> work) {
            return work;
        }
    }
}
