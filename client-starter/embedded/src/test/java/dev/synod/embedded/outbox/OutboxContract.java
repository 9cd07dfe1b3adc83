package dev.synod.embedded.outbox;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.api.clock.Relation;
import dev.synod.api.event.Event;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.Events;
import dev.synod.client.Events.Publication;
import dev.synod.client.SynodException;
import dev.synod.embedded.EmbeddedCluster;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Does an event exist exactly if its transaction committed, once and behind its causes? Two instances, a database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
abstract class OutboxContract {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int CONNECTIONS = 3;

    private EmbeddedCluster cluster;
    private Shop one;
    private Shop other;
    private String topic;
    private int topics;

    abstract String url();

    private Shop start(String... more) {
        var settings = Stream.concat(
                Stream.of(
                        "spring.datasource.url=" + url(),
                        "spring.datasource.hikari.maximum-pool-size=" + CONNECTIONS),
                Stream.of(more));
        return new Shop(cluster, List.of(), settings.toArray(String[]::new));
    }

    @BeforeAll
    void startTwoInstances() {
        cluster = EmbeddedCluster.running();
        one = start();
        other = start();
    }

    @AfterAll
    void stop() {
        one.close();
        other.close();
        cluster.close();
    }

    @BeforeEach
    void takeANewTopic(TestInfo test) {
        topic = test.getTestMethod().orElseThrow().getName() + topics++;
        one.link = Shop.DIRECT;
        other.link = Shop.DIRECT;
    }

    private List<Event> events(String name) {
        return CausalContextHolder.with(CausalContextHolder.current(), () ->
                cluster.connect().events(name, 0, 1_000, Duration.ZERO));
    }

    private List<Object> stored() {
        return events(topic).stream().map(Event::data).toList();
    }

    private void awaitEmptyOutbox() {
        await().atMost(PATIENCE).until(() -> one.rows() == 0);
    }

    private static void beforeCommit(Runnable task) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                task.run();
            }
        });
    }

    @Test
    void theEventIsStoredWhenTheCallReturnsAndTheCallersNextStepComesAfterIt() {
        one.orders().place(topic, "a");
        var next = other.context.getBean(Events.class).publish("next", new Publication("step", Optional.empty(), 1));

        assertThat(stored()).containsExactly("a");
        assertThat(events(topic).get(0).stamp().vector().compare(next.stamp().vector())).isEqualTo(Relation.BEFORE);
        awaitEmptyOutbox();
    }

    @Test
    void aTransactionThatFailsAfterWritingItsRowHasNoEvent() {
        assertThatIllegalStateException().isThrownBy(() -> one.transaction().executeWithoutResult(status -> {
            one.orders().place(topic, "undone");
            beforeCommit(() -> {
                assertThat(one.rows()).isPositive();
                throw new IllegalStateException("no");
            });
        }));
        one.orders().place(topic, "done");

        assertThat(stored()).containsExactly("done");
    }

    @Test
    void aCallerThatReadsUncommittedRowsDoesNotSendThem() {
        var dirty = other.transaction();
        dirty.setIsolationLevel(TransactionDefinition.ISOLATION_READ_UNCOMMITTED);
        Runnable beside = () -> dirty.executeWithoutResult(status -> other.orders().place(topic, "done"));

        assertThatIllegalStateException().isThrownBy(() -> one.transaction().executeWithoutResult(status -> {
            one.orders().place(topic, "undone");
            beforeCommit(() -> {
                CompletableFuture.runAsync(beside).join();
                throw new IllegalStateException("no");
            });
        }));

        assertThat(stored()).containsExactly("done");
    }

    @Test
    void whileSynodIsAwayWorkCommitsAndItsEventsComeLaterInOrder() {
        var nested = one.transaction();
        nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
        var own = one.transaction();
        own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        one.link = Shop.AWAY;

        one.transaction().executeWithoutResult(status -> {
            one.orders().placeLater(topic, "stage").join();
            one.orders().placeOnSubscription(topic, "element").block();
            nested.executeWithoutResult(inner -> {
                one.orders().place(topic, "undone");
                inner.setRollbackOnly();
            });
            own.executeWithoutResult(inner -> one.orders().place(topic, "own"));
            one.outbox().publish(topic, new Publication("order.placed", Optional.empty(), "by hand"));
            beforeCommit(() -> one.orders().place(topic, "late"));
        });
        assertThat(stored()).isEmpty();
        one.link = Shop.DIRECT;

        awaitEmptyOutbox();
        assertThat(stored()).containsExactly("own", "stage", "element", "by hand", "late");
    }

    @Test
    void aBatchWhoseAnswerIsLostIsStoredOnceAlsoIfAnotherInstanceRepeatsIt() {
        one.link = (name, batch, request) -> {
            assertThat(request.get()).isNotNull();
            throw new SynodException.UnknownOutcome("no answer");
        };

        one.orders().place(topic, Map.of("price", new BigDecimal("1.10"), "note", "\"ü\"\n\0😀"));
        other.orders().place(topic, "b");

        awaitEmptyOutbox();
        assertThat(stored()).containsExactly(Map.of("price", new BigDecimal("1.10"), "note", "\"ü\"\n\0😀"), "b");
    }

    @Test
    void anEventDoesNotOvertakeOneThatAnotherInstanceHasLeftAndKeepsWhatThatKnew() {
        var third = new Publication("cause", Optional.empty(), 1);
        var cause = CausalContextHolder.with(CausalContextHolder.current(), () -> {
            var known = one.context.getBean(Events.class).publish("causes", third);
            one.link = Shop.AWAY;
            one.orders().place(topic, "first");
            return known;
        });

        other.orders().place(topic, "second");

        assertThat(stored()).containsExactly("first", "second");
        assertThat(cause.stamp().vector().compare(events(topic).get(0).stamp().vector())).isEqualTo(Relation.BEFORE);
    }

    @Test
    void aRowThatCommitsAfterOneWithAHigherIdIsSent() {
        one.transaction().executeWithoutResult(status -> {
            one.orders().place(topic, "lower");
            beforeCommit(() -> CompletableFuture.runAsync(() -> IntStream.range(0, 40)
                    .forEach(n -> other.orders().place(topic, "higher"))).join());
        });

        assertThat(stored()).hasSize(41).endsWith("lower");
    }

    @Test
    void aSenderThatWakesUpBesideItsSuccessorStoresNothingAgain() {
        var paused = new CompletableFuture<Void>();
        var resumed = new CompletableFuture<Void>();
        one.link = (name, batch, request) -> {
            paused.complete(null);
            resumed.join();
            return request.get();
        };
        var first = CompletableFuture.supplyAsync(() -> {
            one.orders().place(topic, "a");
            return CausalContextHolder.current();
        });
        paused.join();
        other.orders().place(topic, "b");
        other.orders().place(topic, "c");
        awaitEmptyOutbox();

        resumed.complete(null);
        var known = first.join();
        one.orders().place(topic, "d");

        assertThat(stored()).containsExactly("a", "b", "c", "d");
        assertThat(known.vector().dominates(events(topic).get(0).stamp().vector())).isTrue();
    }

    @Test
    void aFullTopicHoldsUpNoOther() {
        var full = ProblemType.TOO_MANY_REQUESTS;
        one.link = (name, batch, request) -> {
            if (name.equals(topic)) {
                throw new SynodException.Refused(full, Problem.of(full, "a listener is behind", Map.of()));
            }
            return request.get();
        };

        one.transaction().executeWithoutResult(status -> {
            one.orders().place(topic, "held");
            one.orders().place(topic + "-free", "passed");
        });

        assertThat(events(topic + "-free")).hasSize(1);
        assertThat(stored()).isEmpty();
        one.link = Shop.DIRECT;
        awaitEmptyOutbox();
        assertThat(stored()).containsExactly("held");
    }

    /** With one batch since the backup, the next has the cluster's last number. With two, it has an older one. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aDatabaseThatWasSetBackLosesNoNewEvent(int since) {
        one.orders().place(topic, "same");
        awaitEmptyOutbox();
        var read = "select batch_number from synod_outbox_topic where topic = ?";
        IntStream.range(0, since).forEach(n -> one.orders().place(topic, "same"));
        awaitEmptyOutbox();
        long number = requireNonNull(one.jdbc().queryForObject(read, Long.class, topic));
        one.jdbc().update("update synod_outbox_topic set batch_number = ?, mark = 7 where topic = ?",
                number - 1 - since, topic);

        one.orders().place(topic, "same");

        assertThat(stored()).hasSize(since + 2);
    }

    @Test
    void moreThreadsThanConnectionsAllFindTheirEventStored() {
        try (var threads = Executors.newFixedThreadPool(4 * CONNECTIONS)) {
            var calls = IntStream.range(0, 120)
                    .mapToObj(n -> CompletableFuture.runAsync(() -> {
                        (n % 3 == 0 ? other : one).orders().place(topic, n);
                        assertThat(stored()).contains(n);
                    }, threads))
                    .toList();
            calls.forEach(CompletableFuture::join);
        }

        assertThat(stored()).hasSize(120).doesNotHaveDuplicates();
    }

    @Test
    void aTransactionMayHaveMoreThanOneRequestTakes() {
        var orders = new ArrayList<Object>(IntStream.range(0, 600).boxed().toList());
        IntStream.range(0, 5).forEach(n -> orders.add(n + "x".repeat(250_000)));

        one.transaction().executeWithoutResult(status -> orders.forEach(order -> one.orders().place(topic, order)));

        assertThat(stored().equals(orders)).isTrue();
    }

    @Test
    void whatSynodWouldRefuseRollsTheWorkBack() {
        var isCommitted = new AtomicBoolean();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> one.transaction().executeWithoutResult(status -> {
                    one.orders().place(topic, "fits");
                    one.orders().place(topic, "x".repeat(300_000));
                    TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                        @Override
                        public void afterCommit() {
                            isCommitted.set(true);
                        }
                    });
                }))
                .withMessageContaining("more than 262144 bytes");

        assertThat(isCommitted).isFalse();
        assertThat(stored()).isEmpty();
    }

    @Test
    void immediateEventsWithOneKeyAreStoredOnce() {
        var publication = new Publication("order.placed", Optional.empty(), "a");

        Stream.of(one, other).forEach(shop -> shop.context.getBean(Events.class).publish(topic, publication, "7"));

        assertThat(stored()).containsExactly("a");
    }

    @Test
    void withoutATransactionTheEventWaitsInTheOutboxToo() {
        one.orders().report(topic, "at once");
        assertThat(stored()).containsExactly("at once");
        one.link = Shop.AWAY;

        one.orders().report(topic, "later");
        one.orders().placeLater(topic, "of a stage").join();
        one.orders().placeOnSubscription(topic, "of a publisher").block();

        assertThat(stored()).hasSize(1);
        one.link = Shop.DIRECT;
        awaitEmptyOutbox();
        assertThat(stored()).containsExactly("at once", "later", "of a stage", "of a publisher");
    }

    @Test
    void aReadOnlyTransactionPublishesAfterItsEnd() {
        var reading = one.transaction();
        reading.setReadOnly(true);

        reading.executeWithoutResult(status -> {
            one.orders().report(topic, "seen");
            assertThat(stored()).isEmpty();
            assertThatIllegalStateException()
                    .isThrownBy(() -> one.outbox().publish(topic, new Publication("seen", Optional.empty(), 1)));
        });

        assertThat(stored()).containsExactly("seen");
    }

    @Test
    void aCallerWaitsOnlyForTheStatedTimeAndARelaySendsWhatAHaltedInstanceHasLeft() {
        var never = new CompletableFuture<Object>();
        try (var halting = start("synod.client.outbox.wait-at-most=100ms")) {
            halting.link = (name, batch, request) -> never.join();
            halting.orders().place(topic, "a");
            halting.orders().place(topic, "b");
        }
        assertThat(stored()).isEmpty();

        try (var next = start()) {
            await().atMost(PATIENCE).until(() -> next.rows() == 0);
        } finally {
            never.cancel(false);
        }

        assertThat(stored()).containsExactly("a", "b");
    }
}
