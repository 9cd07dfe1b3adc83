package dev.synod.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.LockUnavailableException;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.boot.SynodAutoConfiguration;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/** Asynchronous calls run in threads that also work for others. */
class BorrowedThreadsTest {

    private static final Duration LONG_ENOUGH = Duration.ofSeconds(10);

    @Test
    void aSubscriberThatTheHolderWakesDoesNotShareItsLock() {
        inShop(shop -> {
            var news = Sinks.<String>one();
            var woken = news.asMono().flatMap(any -> shop.sell(Mono.just("sold twice"))).toFuture();

            var holder = shop.sell(Mono.fromRunnable(() -> news.tryEmitValue("sold")).then(Mono.never())).subscribe();

            assertThat(woken)
                    .failsWithin(LONG_ENOUGH)
                    .withThrowableThat()
                    .withCauseInstanceOf(LockUnavailableException.class);
            holder.dispose();
        });
    }

    @Test
    void aBlockingCallInsideASubscriptionStillSharesTheLockWithWhatItWaitsFor() {
        inShop(shop -> {
            var work = Mono.fromCallable(() -> shop.sellNow(() -> shop.sell(Mono.just("sold")).blockOptional()));

            assertThat(shop.sell(work.flatMap(Mono::justOrEmpty)).block(LONG_ENOUGH)).isEqualTo("sold");
        });
    }

    @Test
    void aLockIsReleasedWhileTheApplicationUsesAllOfReactorsThreads() {
        var slowWork = new CompletableFuture<Boolean>();
        try {
            for (int thread = 0; thread < Schedulers.DEFAULT_BOUNDED_ELASTIC_SIZE; thread++) {
                Schedulers.boundedElastic().schedule(slowWork::join);
            }

            inShop(shop -> assertThat(shop.sell(Mono.just("sold")).toFuture()).succeedsWithin(LONG_ENOUGH));
        } finally {
            slowWork.complete(true);
        }
    }

    /** That thread may be an event loop, or the timer of all futures. */
    @Test
    void theThreadThatCompletesAStageLeavesTheReleaseAndItsCausalContextToAnother() {
        inShop(shop -> {
            var known = CausalContext.parse("lamport=7");
            var work = new CompletableFuture<String>();
            var completing = new Thread(() -> CausalContextHolder.with(known, () -> work.complete("sold")));
            var afterRelease = shop.sellLater(work).thenRun(() -> {
                assertThat(Thread.currentThread()).isNotSameAs(completing);
                assertThat(CausalContextHolder.current()).isEqualTo(known);
                assertThat(shop.sellNow(() -> "free")).isEqualTo("free");
            });

            completing.start();

            assertThat(afterRelease).succeedsWithin(LONG_ENOUGH);
        });
    }

    @Test
    void aShutdownWaitsForWhatDependsOnAStage() {
        application().run(context -> {
            var advice = context.getBean(SynodAdvisors.class);
            var work = new CompletableFuture<String>();
            var isOver = context.getBean(Shop.class).sellLater(work).thenApply(any -> advice.awaitCalls(Duration.ZERO));

            new Thread(() -> work.complete("sold")).start();

            assertThat(isOver).succeedsWithin(LONG_ENOUGH).isEqualTo(false);
            assertThat(advice.awaitCalls(LONG_ENOUGH)).isTrue();
        });
    }

    private static void inShop(Consumer<Shop> test) {
        application().run(context -> test.accept(context.getBean(Shop.class)));
    }

    private static ApplicationContextRunner application() {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
                .withBean(LocalLocks.class, LocalLocks::new)
                .withBean(Shop.class)
                .withPropertyValues("synod.client.start=lazy", "synod.client.endpoints=http://localhost:1");
    }

    static class Shop {

        @DistributedLock(name = "stock", waitAtMost = "0s")
        public Mono<String> sell(Mono<String> work) {
            return work;
        }

        @DistributedLock(name = "stock", waitAtMost = "0s")
        public <T> T sellNow(Supplier<T> work) {
            return work.get();
        }

        @DistributedLock(name = "stock", waitAtMost = "0s")
        public CompletableFuture<String> sellLater(CompletableFuture<String> work) {
            return work;
        }
    }
}
