package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.Relation;
import dev.synod.api.event.Event;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.Events;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.internal.call.KeyNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Does what an annotated method returns become an event, once, when it holds, and after what was known? */
@SynodTest
@SpringBootTest(
        classes = CausalEventTest.Application.class,
        properties = "spring.datasource.generate-unique-name=true")
@Timeout(60)
class CausalEventTest {

    @Autowired
    private Till till;

    @Autowired
    private Events events;

    @Autowired
    private TransactionTemplate transaction;

    private long before;

    @BeforeEach
    void lookWhereTheTopicEnds() {
        before = told(0).stream().mapToLong(Event::sequence).max().orElse(0);
    }

    @Test
    void whatIsReturnedIsPublished() {
        till.sell("anna", 700);

        assertThat(told(before)).singleElement().satisfies(event -> {
            assertThat(event.type()).isEqualTo("sale");
            assertThat(event.key()).contains("anna-700");
            assertThat(event.data()).hasToString("{account=anna, cents=700}");
        });
    }

    @Test
    void nothingIsPublishedWhereThereIsNothingOrItFails() {
        till.find("nobody");
        assertThatThrownBy(() -> till.sell("anna", -1)).isInstanceOf(IllegalArgumentException.class);
        assertThat(told(before)).isEmpty();

        assertThat(till.find("anna")).isPresent();

        assertThat(told(before)).extracting(Event::type).containsExactly("find");
    }

    @Test
    void aStageIsPublishedWhenItIsComplete() {
        var later = new CompletableFuture<Sale>();
        var sold = till.sellLater(later);
        assertThat(told(before)).isEmpty();

        later.complete(new Sale("bob", 300));

        assertThat(sold.join().account()).isEqualTo("bob");
        assertThat(told(before)).hasSize(1);
    }

    /** Of which a small machine has a single thread. */
    @Test
    void aStageNeedsNoThreadOfTheCommonPool() {
        var busy = new CountDownLatch(1);
        var pool = ForkJoinPool.commonPool();
        try {
            for (int thread = 0; thread < pool.getParallelism(); thread++) {
                pool.execute(() -> waitFor(busy));
            }
            var later = new CompletableFuture<Sale>();
            var sold = till.sellLater(later);
            later.complete(new Sale("bob", 300));

            assertThat(sold).succeedsWithin(Duration.ofSeconds(20));
        } finally {
            busy.countDown();
        }
    }

    private static void waitFor(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void inATransactionItWaitsForThat() {
        transaction.executeWithoutResult(status -> {
            till.sellInTransaction("anna");
            assertThat(told(before)).isEmpty();
        });
        assertThat(told(before)).hasSize(1);

        transaction.executeWithoutResult(status -> {
            till.sellInTransaction("anna");
            status.setRollbackOnly();
        });

        assertThat(told(before)).hasSize(1);
        till.sellInTransaction("anna");
        assertThat(told(before)).hasSize(2);
    }

    /** Also where another thread completes it. */
    @Test
    void itHappensAfterAllThatTheCallerKnew(SynodControl synod) {
        synod.otherTakesLock("till");
        var locks = events.after("synod.locks", 0, Duration.ZERO);
        var known = locks.get(locks.size() - 1);

        var later = new CompletableFuture<Sale>();
        var sold = till.sellLater(later);
        CompletableFuture.runAsync(() -> later.complete(new Sale("bob", 1))).join();
        sold.join();

        assertThat(told(before).get(0).stamp().vector().compare(known.stamp().vector()))
                .isEqualTo(Relation.AFTER);
    }

    /** A listener has a context of its own, which ends before the transaction of its cursor does. */
    @Test
    void itHappensAfterWhatTheCallKnewAlthoughTheCommitKnowsLess(SynodControl synod) {
        var known = new ArrayList<Event>();
        synod.otherTakesLock("safe");

        transaction.executeWithoutResult(status -> CausalContextHolder.runWith(CausalContext.EMPTY, () -> {
            known.addAll(events.after("synod.locks", 0, Duration.ZERO));
            till.sellInTransaction("anna");
        }));

        assertThat(told(before).get(0).stamp().vector().compare(known.get(known.size() - 1).stamp().vector()))
                .isEqualTo(Relation.AFTER);
    }

    @Test
    void aTopicWithoutANameStopsTheCallBeforeItDoesAnything() {
        var done = till.done();

        assertThatThrownBy(() -> till.sellAt(null)).isInstanceOf(IllegalArgumentException.class);

        assertThat(till.done()).isEqualTo(done);
    }

    @Test
    void aTopicMayBeNamedByAnyText() {
        till.sellAt("Café Ä");
        till.sellAt("Café Ö");

        assertThat(events.after(KeyNames.of("till-Café Ä"), 0, Duration.ZERO)).hasSize(1);
    }

    private List<Event> told(long after) {
        return events.after("till", after, Duration.ZERO);
    }

    /** What is published. */
    record Sale(String account, long cents) {}

    static class Till {

        private int done;

        int done() {
            return done;
        }

        @CausalEvent(topic = "till", type = "sale", key = "#{#account}-#{#result.cents}")
        public Sale sell(String account, long cents) {
            if (cents < 0) {
                throw new IllegalArgumentException("less than nothing");
            }
            return new Sale(account, cents);
        }

        @CausalEvent(topic = "till")
        public Optional<Sale> find(String account) {
            return Optional.of(new Sale(account, 0)).filter(sale -> !sale.account().equals("nobody"));
        }

        @CausalEvent(topic = "till")
        public CompletableFuture<Sale> sellLater(CompletableFuture<Sale> later) {
            return later;
        }

        @CausalEvent(topic = "till")
        @Transactional
        public Sale sellInTransaction(String account) {
            return new Sale(account, 1);
        }

        @CausalEvent(topic = "till-#{#shop}")
        public Sale sellAt(@Nullable String shop) {
            done++;
            return new Sale(String.valueOf(shop), 1);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {

        @Bean
        Till till() {
            return new Till();
        }
    }
}
