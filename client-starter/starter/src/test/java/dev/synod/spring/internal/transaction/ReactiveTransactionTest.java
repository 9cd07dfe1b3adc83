package dev.synod.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.VectorClock;
import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.client.Events.Publication;
import dev.synod.client.LeaseLostException;
import dev.synod.client.LockUnavailableException;
import dev.synod.client.Locks;
import dev.synod.client.SynodException;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.boot.SynodAutoConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.SimpleTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingSupplier;
import reactor.core.publisher.ConnectableFlux;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Locks and events in reactive transactions, whose state is in Reactor's context and not in a thread. */
@Timeout(60)
@ExtendWith(OutputCaptureExtension.class)
class ReactiveTransactionTest {

    private final LocalLocks cluster = new LocalLocks();

    /** What happened, in order: the database's steps, and the events. */
    private final List<String> story = new CopyOnWriteArrayList<>();

    private final ReactiveDatabase database = new ReactiveDatabase(story);

    private boolean needsOutbox;

    @Test
    void anEventIsRefusedUnlessTheApplicationAcceptsItsLoss() {
        needsOutbox = true;
        with((shop, transaction) -> {
            assertThatThrownBy(() -> shop.sellAll().blockLast()).hasMessageContaining("outbox.enabled=false");

            assertThat(story).containsExactly("begin", "rollback");
        });
    }

    @Test
    void nothingOfARolledBackFluxIsPublished() {
        with((shop, transaction) -> {
            assertThatThrownBy(() -> shop.sellAllAndFail().collectList().block()).hasMessage("the third fails");

            assertThat(story).containsExactly("begin", "rollback");
        });
    }

    @Test
    void theEventsOfAFluxArePublishedInOrderAfterItsCommit() {
        with((shop, transaction) -> {
            assertThat(shop.sellAll().collectList().block()).containsExactly("one", "two");

            assertThat(story).containsExactly("begin", "commit", "published one", "published two");
        });
    }

    @Test
    void aTransactionWithThousandsOfEventsEndsAndReleasesItsLock() {
        with((shop, transaction) -> {
            var sales = Flux.range(0, 10_000).concatMap(sale -> shop.sell("sale " + sale));

            transaction.transactional(shop.lockedFlux(sales)).blockLast(Duration.ofSeconds(30));

            assertThat(story).hasSize(10_002).endsWith("published sale 9999");
            assertThat(cluster.isAnyHeld()).isFalse();
        });
    }

    @Test
    void theCallersTransactionCountsToo() {
        with((shop, transaction) -> {
            transaction.transactional(shop.sell("one").then(shop.sell("two"))).block();
            assertThat(story).containsExactly("begin", "commit", "published one", "published two");
            story.clear();

            var failing = transaction.transactional(
                    shop.sell("three").then(Mono.<String>error(new IllegalStateException("no"))));
            assertThatThrownBy(failing::block).hasMessage("no");
            assertThat(story).containsExactly("begin", "rollback");
        });
    }

    @Test
    void eventsWaitForTheReactiveTransactionInsideABlockingOne() {
        var h2 = new DriverManagerDataSource("jdbc:h2:mem:");
        with((shop, transaction) -> {
            new TransactionTemplate(new JdbcTransactionManager(h2)).executeWithoutResult(outer -> {
                shop.lockedFlux(shop.sellAllAndFail()).onErrorComplete().blockLast();
                shop.lockedFlux(shop.sellAll()).blockLast();
                shop.sell("three").block();
                story.add("outer commit");
            });

            assertThat(story).containsExactly("begin", "rollback", "begin", "commit", "published one", "published two",
                    "outer commit", "published three");
        });
    }

    @Test
    void withoutATransactionEachElementIsPublishedBeforeItsSubscriberGetsIt() {
        with((shop, transaction) -> {
            shop.sell("one").doOnNext(value -> story.add("got " + value)).block();

            assertThat(story).containsExactly("published one", "got one");
        });
    }

    @Test
    void aFailureToPublishEndsNeitherTheTransactionNorTheOtherEvents(CapturedOutput output) {
        with((shop, transaction) -> {
            transaction.transactional(shop.sell("refused").then(shop.sell("two"))).block();

            assertThat(story).containsExactly("begin", "commit", "published two");
            assertThat(output).contains("after a commit, an event could not be published: no coordinator answers");
        });
    }

    @Test
    void aLockIsHeldUntilTheOuterTransactionHasEndedHoweverItEnds() {
        with((shop, transaction) -> {
            Function<Mono<?>, Mono<?>> held = end ->
                    transaction.transactional(shop.locked(Mono.just("done"))
                            .doOnNext(value -> story.add("held " + cluster.isAnyHeld()))
                            .then(Mono.fromRunnable(() -> story.add("still " + cluster.isAnyHeld())))
                            .then(end));
            held.apply(Mono.empty()).block();
            assertThat(story).containsExactly("begin", "held true", "still true", "commit");
            assertThat(cluster.isAnyHeld()).isFalse();
            story.clear();

            assertThatThrownBy(() -> held.apply(Mono.error(new IllegalStateException("no"))).block())
                    .hasMessage("no");
            assertThat(story).containsExactly("begin", "held true", "still true", "rollback");
            assertThat(cluster.isAnyHeld()).isFalse();
        });
    }

    @Test
    void aCallInsideAnotherSharesItsLock() {
        with((shop, transaction) -> {
            assertThat(shop.locked(shop.locked(Mono.just("done"))).block()).isEqualTo("done");
            assertThat(shop.lockedInItsThread(() -> shop.locked(Mono.just("done")).block())).isEqualTo("done");

            assertThat(cluster.isAnyHeld()).isFalse();
            assertThat(cluster.granted()).isEqualTo(2);
        });
    }

    @Test
    void aSecondCallInTheSameTransactionReusesTheHold() {
        with((shop, transaction) -> {
            transaction.transactional(shop.locked(Mono.just("one")).then(shop.locked(Mono.just("two")))).block();

            assertThat(cluster.granted()).isEqualTo(1);
            assertThat(cluster.isAnyHeld()).isFalse();
        });
    }

    /** A commit that has begun goes on. The next holder would read what it is about to overwrite. */
    @Test
    void aLockOutlastsTheCommitOfItsMethodAlthoughTheSubscriberCancels() {
        with((shop, transaction) -> cancelInCommit(shop.lockedTransaction(Mono.just("done"))));
    }

    @Test
    void aLockOutlastsTheCommitOfAMethodInsideItAlthoughTheSubscriberCancels() {
        with((shop, transaction) -> cancelInCommit(shop.locked(shop.sellAll().last())));
    }

    private void cancelInCommit(Mono<String> call) throws Exception {
        var commit = new CompletableFuture<Void>();
        var isCommitting = new CompletableFuture<Void>();
        database.commit = Mono.fromRunnable(() -> isCommitting.complete(null)).then(Mono.fromFuture(commit));
        var subscription = call.subscribe();
        isCommitting.get();

        subscription.dispose();

        assertThat(cluster.tryAcquire("shop", Duration.ofMillis(500))).as("during the commit").isEmpty();
        commit.complete(null);
        assertThat(cluster.tryAcquire("shop", Duration.ofSeconds(20))).as("after it").isPresent();
        assertThat(story).contains("commit");
    }

    @Test
    void aLockIsReleasedIfTheSubscriberCancelsBeforeTheCommit() {
        with((shop, transaction) -> {
            var isWorking = new CompletableFuture<Void>();
            var work = Mono.<String>never().doOnSubscribe(begun -> isWorking.complete(null));
            var subscription = shop.lockedTransaction(work).subscribe();
            isWorking.get();

            subscription.dispose();

            assertThat(cluster.tryAcquire("shop", Duration.ofSeconds(20))).isPresent();
            assertThat(story).doesNotContain("commit");
        });
    }

    @Test
    void aTransactionalMethodInTheCallersTransactionKeepsItsLockUntilThatEnds() {
        with((shop, transaction) -> {
            transaction.transactional(shop.lockedTransaction(Mono.just("done"))
                            .doOnNext(value -> story.add("held " + cluster.isAnyHeld())))
                    .block();

            assertThat(story).containsExactly("begin", "held true", "commit");
            assertThat(cluster.isAnyHeld()).isFalse();
        });
    }

    @Test
    void aTransactionInsideOrAroundALostLockIsRolledBack() {
        with((shop, transaction) -> {
            var losing = Mono.fromRunnable(() -> cluster.lose("shop")).thenReturn("done");
            var inside = shop.lockedTransaction(losing);
            var around = shop.inTransaction(shop.locked(Mono.just("read")).then(losing));

            assertThatThrownBy(inside::block).isInstanceOf(LeaseLostException.class);
            assertThatThrownBy(around::block).isInstanceOf(LeaseLostException.class);
            assertThat(story).containsExactly("begin", "rollback", "begin", "rollback");
        });
    }

    /** Spring then tells no synchronization that the transaction has ended. */
    @Test
    void aLockIsReleasedIfItsCommitFailsWithACheckedException() {
        with((shop, transaction) -> {
            database.commit = Mono.error(new IOException("the connection is lost"));

            assertThatThrownBy(() -> shop.lockedTransaction(Mono.just("done")).block(Duration.ofSeconds(20)))
                    .hasCauseInstanceOf(IOException.class);
            assertThat(cluster.isAnyHeld()).isFalse();
        });
    }

    @Test
    void aLockIsReleasedIfItsCommitFailsAfterTheSubscriberHasCancelled() {
        with((shop, transaction) -> {
            var commit = new CompletableFuture<Void>();
            var isCommitting = new CompletableFuture<Void>();
            database.commit = Mono.fromRunnable(() -> isCommitting.complete(null)).then(Mono.fromFuture(commit));
            var subscription = shop.lockedTransaction(Mono.just("done")).subscribe();
            isCommitting.get();

            subscription.dispose();
            commit.completeExceptionally(new IOException("the connection is lost"));

            assertThat(cluster.tryAcquire("shop", Duration.ofSeconds(20))).isPresent();
        });
    }

    @Test
    void aLockIsReleasedIfTheCallersCommitFailsWithACheckedException(CapturedOutput output) {
        with((shop, transaction) -> {
            database.commit = Mono.error(new IOException("the connection is lost"));
            var call = shop.inTransaction(shop.locked(shop.sell("one")));

            assertThatThrownBy(call::block).hasCauseInstanceOf(IOException.class);
            assertThat(cluster.tryAcquire("shop", Duration.ofSeconds(20))).isPresent();
            assertThat(output).contains("so 1 events are not published");
        });
    }

    /** Spring ends both at once, and tells no synchronization of the suspended one. */
    @Test
    void aLockIsReleasedIfTheSubscriberCancelsWhileTheCallersTransactionIsSuspended() {
        with((shop, transaction) -> {
            database.resume = Mono.never();
            var isWorking = new CompletableFuture<Void>();
            var inner = shop.inNewTransaction(Mono.<String>never().doOnSubscribe(begun -> isWorking.complete(null)));
            var subscription = shop.inTransaction(shop.locked(Mono.just("done")).then(inner)).subscribe();
            isWorking.get();

            subscription.dispose();

            assertThat(cluster.tryAcquire("shop", Duration.ofSeconds(20))).isPresent();
            assertThat(story).startsWith("begin", "begin").doesNotContain("commit");
        });
    }

    @Test
    void aLockOutlastsTheCallersCommitAlthoughTheSubscriberCancels() {
        with((shop, transaction) -> cancelInCommit(shop.inTransaction(shop.locked(Mono.just("done")))));
    }

    @Test
    void aLockOutlastsTheCommitOfANewTransactionInsideTheCallers() {
        with((shop, transaction) -> cancelInCommit(
                shop.inTransaction(shop.locked(Mono.just("one")).then(shop.inNewTransaction(Mono.just("two"))))));
    }

    @Test
    void aMethodThatJoinsATransactionDoesNotEndItsLocks() {
        with((shop, transaction) -> cancelInCommit(
                transaction.transactional(shop.inTransaction(shop.locked(Mono.just("done"))))));
    }

    @Test
    void aTransactionalMethodMayReturnASubclassOfFlux() {
        with((shop, transaction) ->
                assertThat(shop.offers().autoConnect().blockFirst()).isEqualTo("one"));
    }

    @Test
    void callsOfTheSubscriberDoNotShareTheLockOfAFluxWithALockedFluxInside() {
        with((shop, transaction) -> {
            var calls = shop.lockedFlux(shop.lockedStock()).flatMap(item -> shop.locked(Mono.just(item)));

            assertThatThrownBy(calls::blockFirst).isInstanceOf(LockUnavailableException.class);
        });
    }

    @Test
    void aFluxKeepsItsLockForARequestThatItsSubscriberMakesInOnNext() {
        with((shop, transaction) -> {
            var pages = Flux.just("one", "two").hide().doOnRequest(count -> story.add(
                    ThrowingSupplier.of(() -> shop.lockedInItsThread(() -> "page")).get()));

            shop.lockedFlux(pages).concatMap(Mono::just).blockLast();

            assertThat(story).hasSizeGreaterThan(1).containsOnly("page");
        });
    }

    /** If they shared it, calls that exclude each other would run side by side. */
    @Test
    void callsOfTheSubscriberDoNotShareTheLockOfAFlux() {
        with((shop, transaction) -> {
            var calls = shop.lockedStock().flatMap(item -> shop.locked(Mono.just(item)));

            assertThatThrownBy(calls::blockFirst).isInstanceOf(LockUnavailableException.class);
        });
    }

    private interface Trial {
        void run(Shop shop, TransactionalOperator transaction) throws Exception;
    }

    private void with(Trial trial) {
        new ApplicationContextRunner()
                .withPropertyValues("synod.client.start=lazy", "synod.client.endpoints=http://localhost:1")
                .withPropertyValues("synod.client.outbox.enabled=" + needsOutbox)
                .withBean(Locks.class, () -> TransactionalLocks.of(cluster))
                .withBean(Events.class, () -> new Told(story))
                .withBean(ReactiveTransactionManager.class, () -> database, bean -> bean.setPrimary(true))
                .withBean("blocking", PlatformTransactionManager.class, Blocking::new)
                .withBean(Shop.class)
                .withUserConfiguration(Managed.class)
                .withConfiguration(AutoConfigurations.of(
                        AopAutoConfiguration.class, TransactionAutoConfiguration.class, SynodAutoConfiguration.class))
                .run(context -> trial.run(
                        context.getBean(Shop.class),
                        TransactionalOperator.create(context.getBean(ReactiveTransactionManager.class))));
    }

    @EnableTransactionManagement(proxyTargetClass = true)
    static class Managed {}

    /** An application may have both kinds. */
    private static final class Blocking implements PlatformTransactionManager {

        @Override
        public TransactionStatus getTransaction(@Nullable TransactionDefinition definition) {
            return new SimpleTransactionStatus();
        }

        @Override
        public void commit(TransactionStatus status) {}

        @Override
        public void rollback(TransactionStatus status) {}
    }

    private record Told(List<String> story) implements Events {

        @Override
        public Event publish(String topic, Publication publication) {
            if ("refused".equals(publication.data())) {
                throw new SynodException.Unavailable("no coordinator answers");
            }
            story.add("published " + publication.data());
            return new Event(
                    "app:1",
                    topic,
                    1,
                    publication.type(),
                    publication.key(),
                    publication.data(),
                    1,
                    List.of(),
                    new CausalStamp("app", new LamportClock(1), VectorClock.EMPTY.tick("app")),
                    Instant.EPOCH);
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

    static class Shop {

        @CausalEvent(topic = "shop")
        @Transactional
        public Flux<String> sellAll() {
            return Flux.just("one", "two");
        }

        @CausalEvent(topic = "shop")
        @Transactional
        public Flux<String> sellAllAndFail() {
            return Flux.just("one", "two").concatWith(Mono.error(new IllegalStateException("the third fails")));
        }

        @CausalEvent(topic = "shop")
        public Mono<String> sell(String what) {
            return Mono.just(what);
        }

        @DistributedLock(name = "shop", waitAtMost = "10ms")
        public Mono<String> locked(Mono<String> work) {
            return work;
        }

        @DistributedLock(name = "shop", waitAtMost = "10ms")
        @Transactional
        public Mono<String> lockedTransaction(Mono<String> work) {
            return work;
        }

        @Transactional
        public Mono<String> inTransaction(Mono<String> work) {
            return work;
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public Mono<String> inNewTransaction(Mono<String> work) {
            return work;
        }

        @Transactional("blocking")
        public ConnectableFlux<String> offers() {
            return Flux.just("one").publish();
        }

        @DistributedLock(name = "shop", waitAtMost = "10ms")
        public Flux<String> lockedFlux(Flux<String> work) {
            return work;
        }

        @DistributedLock(name = "shop", waitAtMost = "10ms")
        public Flux<String> lockedStock() {
            return Flux.just("one").concatWith(Mono.never());
        }

        @DistributedLock(name = "shop", waitAtMost = "10ms")
        public String lockedInItsThread(Callable<String> work) throws Exception {
            return work.call();
        }
    }
}
