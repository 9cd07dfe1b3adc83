package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.synod.client.Events;
import dev.synod.client.Events.Publication;
import dev.synod.client.Leadership;
import dev.synod.client.LeaseLostException;
import dev.synod.client.LockOptions;
import dev.synod.client.LockUnavailableException;
import dev.synod.spring.CausalListener;
import dev.synod.spring.ClusterConcurrencyLimit;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Jobs;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.NotLeaderException;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Otherwise;
import dev.synod.spring.advisor.SynodAdvisors;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import reactor.core.publisher.Mono;

/** A call waits for the lock of one annotation, and meanwhile loses the lease of another. */
@SynodTest
@SpringBootTest(
        classes = LostWhileWaitingTest.Application.class,
        properties = {"spring.datasource.generate-unique-name=true", "synod.client.listener.cursor=cluster"})
@Timeout(60)
class LostWhileWaitingTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final SynodControl synod;
    private final Books books;

    LostWhileWaitingTest(@Autowired SynodControl synod, @Autowired Books books) {
        this.synod = synod;
        this.books = books;
        books.begun().clear();
    }

    /** Lets the call wait for a lock while something happens. */
    private <T> CompletableFuture<T> waiting(Supplier<T> call, Runnable meanwhile) {
        var holder = synod.otherTakesLock("books");
        int before = synod.waiting();
        var result = CompletableFuture.supplyAsync(call, synod.executor());
        await().until(() -> synod.waiting() > before);
        meanwhile.run();
        holder.close();
        synod.advance(SECOND);
        return result;
    }

    private void depose() {
        synod.otherLeads("keeper");
    }

    static void pauseTooLong(SynodControl synod) {
        synod.pause();
        synod.advance(Duration.ofSeconds(30));
        synod.resume();
        synod.advance(Duration.ofSeconds(5));
    }

    @Test
    void aLeaderThatStillLeadsBegins() {
        assertThat(waiting(books::lead, () -> synod.advance(MINUTE))).succeedsWithin(MINUTE).isEqualTo("lead");
    }

    @Test
    void aDeposedLeaderFallsBackWithoutTheLock() {
        assertThat(waiting(books::lead, this::depose)).succeedsWithin(MINUTE).isEqualTo("fallback");
        assertThat(books.begun()).isEmpty();
    }

    @ParameterizedTest(name = "reactive: {0}")
    @ValueSource(booleans = {false, true})
    void aFallbackDoesNotGetTheLostLead(boolean isReactive) {
        assertThat(signWhileDeposed(isReactive)).succeedsWithin(MINUTE).isEqualTo("fallback with null");
    }

    private CompletableFuture<String> signWhileDeposed(boolean isReactive) {
        if (!isReactive) {
            return waiting(() -> books.sign(null), this::depose);
        }
        var result = new CompletableFuture<String>();
        waiting(() -> books.signLater(null).subscribe(result::complete, result::completeExceptionally), this::depose)
                .join();
        return result;
    }

    @ParameterizedTest(name = "reactive: {0}")
    @ValueSource(booleans = {false, true})
    void theCallOfADeposedLeaderCountsAsRefused(boolean isReactive, @Autowired SynodAdvisors advisors) {
        var keeper = advisors.elections().all().iterator().next();
        long ran = keeper.ended();
        long refused = keeper.refused();

        signWhileDeposed(isReactive).join();

        assertThat(List.of(keeper.ended() - ran, keeper.refused() - refused)).containsExactly(0L, 1L);
    }

    @Test
    void aDeposedLeaderDoesNotReachTheFallbackOfTheLock() {
        var result = waiting(books::hurry, () -> {
            depose();
            synod.advance(MINUTE);
        });

        assertThat(result).succeedsWithin(MINUTE).isNull();
    }

    @Test
    void aPublisherOfADeposedLeaderFails() {
        var result = new CompletableFuture<String>();
        waiting(() -> books.publish().subscribe(result::complete, result::completeExceptionally), this::depose).join();

        assertThat(result).failsWithin(MINUTE).withThrowableThat().withCauseInstanceOf(NotLeaderException.class);
        assertThat(books.begun()).isEmpty();
        synod.otherTakesLock("books");
    }

    @Test
    void aLostRunDoesNotBeginWithALockOfTheNextSession(@Autowired Jobs jobs) {
        var result = waiting(() -> catchThrowable(() -> jobs.runNow("close")), () -> pauseTooLong(synod));

        assertThat(result).succeedsWithin(MINUTE).isInstanceOf(LeaseLostException.class);
        assertThat(books.begun()).as("only the attempt that took the run over").containsExactly("close");
    }

    @Test
    void theRunOfADeposedLeaderIsSkipped(@Autowired Jobs jobs) {
        var result = waiting(() -> catchThrowable(() -> jobs.runNow("audit")), this::depose);

        assertThat(result).succeedsWithin(MINUTE).asString().contains("keeper", "before the method began");
        assertThat(books.begun()).isEmpty();
    }

    @Test
    void aCallThatHasLostItsLockDoesNotBeginWithAPermit() {
        var others = Bridged.begin(synod).locks();
        var permit = others.tryAcquire("limit.printer", LockOptions.permits(1), Duration.ZERO);
        var result = CompletableFuture.supplyAsync(books::print, synod.executor());
        synod.advance(SECOND);
        assertThat(permit).isPresent();
        assertThat(result).isNotDone();

        pauseTooLong(synod); // the session of the permit ends too

        assertThat(result).failsWithin(MINUTE).withThrowableThat().withCauseInstanceOf(LockUnavailableException.class);
        assertThat(books.begun()).isEmpty();
    }

    @Test
    void aDeposedListenerLeavesTheEventToTheNextReader(@Autowired Events events) {
        var holder = synod.otherTakesLock("books");
        events.publish("orders", new Publication("placed", Optional.empty(), "order"));
        synod.advance(SECOND);
        var reader = synod.otherLeads("listener:orders");
        holder.close();
        synod.advance(SECOND);
        assertThat(books.begun()).isEmpty();

        reader.close();
        synod.advance(MINUTE);
        assertThat(books.begun()).containsExactly("order");
    }

    @Test
    void aCallThatHasBegunMayCallOtherMethods() {
        assertThat(books.around(() -> {
                    depose();
                    return books.print();
                }))
                .isEqualTo("print");
    }

    static class Books {

        private final List<String> begun = new CopyOnWriteArrayList<>();
        private final SynodControl synod;

        Books(SynodControl synod) {
            this.synod = synod;
        }

        public List<String> begun() {
            return begun;
        }

        private String begin(String work) {
            begun.add(work);
            return work;
        }

        @LeaderOnly(value = "keeper", otherwise = Otherwise.FALL_BACK, fallback = "askTheLeader")
        @DistributedLock(name = "books", waitAtMost = "5m")
        public String lead() {
            return begin("lead");
        }

        public String askTheLeader() {
            synod.otherTakesLock("books");
            return "fallback";
        }

        @LeaderOnly(value = "keeper", otherwise = Otherwise.FALL_BACK, fallback = "decline")
        @DistributedLock(name = "books", waitAtMost = "5m")
        public String sign(@Nullable Leadership lead) {
            return begin("sign");
        }

        public String decline(@Nullable Leadership lead) {
            return "fallback with " + lead;
        }

        @LeaderOnly(value = "keeper", otherwise = Otherwise.FALL_BACK, fallback = "declineLater")
        @DistributedLock(name = "books", waitAtMost = "5m")
        public Mono<String> signLater(@Nullable Leadership lead) {
            return Mono.just(begin("sign"));
        }

        public Mono<String> declineLater(@Nullable Leadership lead) {
            return Mono.just(decline(lead));
        }

        @LeaderOnly("keeper")
        @DistributedLock(name = "books", waitAtMost = "30s", otherwise = Otherwise.FALL_BACK, fallback = "postpone")
        public String hurry() {
            return begin("hurry");
        }

        public String postpone() {
            return begin("postpone");
        }

        @LeaderOnly(value = "keeper", otherwise = Otherwise.FAIL)
        @DistributedLock(name = "books", waitAtMost = "5m")
        public Mono<String> publish() {
            return Mono.just(begin("publish"));
        }

        @Scheduled(cron = "0 0 0 29 2 *")
        @OncePerCluster("close")
        @DistributedLock(name = "books", waitAtMost = "5m")
        public void closeYear() {
            begin("close");
        }

        @Scheduled(cron = "0 0 0 29 2 *")
        @LeaderOnly("keeper")
        @OncePerCluster("audit")
        @DistributedLock(name = "books", waitAtMost = "5m")
        public void audit() {
            begin("audit");
        }

        @DistributedLock(name = "paper")
        @ClusterConcurrencyLimit(name = "printer", limit = 1, waitAtMost = "5m")
        public String print() {
            return begin("print");
        }

        @CausalListener(topic = "orders", name = "orders")
        @Retryable(delay = 0) // each attempt must notice the loss
        @DistributedLock(name = "books", waitAtMost = "5m")
        public void book(String order) {
            begin(order);
        }

        @LeaderOnly("keeper")
        @DistributedLock(name = "books")
        public String around(Supplier<String> work) {
            return work.get();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableScheduling
    @EnableResilientMethods
    @Import(Books.class)
    static class Application {}
}
