package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.LeaseLostException;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.WhenLost;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.internal.call.Polling;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** What a cancellation does to a publisher and its lock, and what it leaves alone. */
class CancelledPublisherTest {

    private static final Duration LONG_ENOUGH = Duration.ofSeconds(20);

    private final FakeCluster cluster = new FakeCluster();
    private final List<Integer> produced = new CopyOnWriteArrayList<>();
    private final List<Integer> seen = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Throwable> failed = new CompletableFuture<>();

    @Test
    void workThatNeverLeavesItsThreadStopsAtTheLoss() {
        var work = Flux.range(1, 100).doOnNext(step -> {
            produced.add(step);
            if (step == 3) {
                cluster.holdOf("import").lose();
            }
        });
        with(importer -> {
            importer.run(() -> work).subscribe(seen::add, failed::complete);

            assertThat(failed).succeedsWithin(LONG_ENOUGH).isInstanceOf(LeaseLostException.class);
            assertThat(produced).containsExactly(1, 2, 3);
            assertThat(seen).containsExactly(1, 2);
        });
    }

    /** An element that waited in a queue would be dropped at the loss, although its work was done. */
    @Test
    void noElementIsProducedBeforeTheSubscriberAsksForIt() {
        var requests = new CopyOnWriteArrayList<Long>();
        var work = Flux.range(1, 100).doOnNext(produced::add).doOnRequest(requests::add);
        with(importer -> {
            importer.run(() -> work).take(2).concatWith(Flux.never()).subscribe(seen::add);

            AnnotationsTest.await(() -> seen.size() == 2);
            assertThat(requests).containsExactly(2L);
            assertThat(produced).containsExactly(1, 2);
        });
    }

    @Test
    void workThatCompletesIsNotCancelled() {
        var signals = new CopyOnWriteArrayList<String>();
        var work = Flux.just(1, 2).doOnComplete(() -> signals.add("complete")).doOnCancel(() -> signals.add("cancel"));
        with(importer -> {
            assertThat(importer.run(() -> work).collectList().block(LONG_ENOUGH)).containsExactly(1, 2);
            assertThat(signals).containsExactly("complete");
        });
    }

    @Test
    void aLossWhileTheMethodRunsEndsTheCallWhenItHasReturned() {
        with(importer -> {
            importer.run(() -> {
                        cluster.holdOf("import").lose();
                        cluster.story.add("returned");
                        return Flux.range(1, 100).doOnNext(produced::add);
                    })
                    .subscribe(seen::add, failed::complete);

            assertThat(failed).succeedsWithin(LONG_ENOUGH).isInstanceOf(LeaseLostException.class);
            assertThat(cluster.story).containsExactly("acquired import", "returned", "released import");
            assertThat(produced).isEmpty();
        });
    }

    @Test
    void aMethodThatThrowsAfterTheLossKeepsItsOwnFailure() {
        var own = new IllegalStateException("the database refused the token");
        with(importer -> {
            importer.run(() -> {
                        cluster.holdOf("import").lose();
                        throw own;
                    })
                    .subscribe(seen::add, failed::complete);

            assertThat(failed).succeedsWithin(LONG_ENOUGH).isSameAs(own);
        });
    }

    @Test
    void aFailureOfTheWorkAfterTheLossComesWithTheLoss() {
        var own = new IllegalStateException("the database refused the token");
        var work = Flux.<Integer>defer(() -> {
            cluster.holdOf("import").lose();
            return Flux.error(own);
        });
        with(importer -> {
            importer.run(() -> work).subscribe(seen::add, failed::complete);

            assertThat(failed).succeedsWithin(LONG_ENOUGH).isInstanceOf(LeaseLostException.class);
            assertThat(failed.join().getSuppressed()).contains(own);
        });
    }

    /** The body of a suspending or a transactional method runs at that point. The caller may hold a valid lock. */
    @Test
    void theCallerLearnsOfALossOnlyAfterTheCodeThatRunsWhileItSubscribes() {
        var cancelling = new CompletableFuture<Thread>();
        var work = Mono.fromCallable(() -> {
                    cluster.candidacyIn("import").lose();
                    cancelling.get(20, TimeUnit.SECONDS).join(LONG_ENOUGH.toMillis());
                    cluster.story.add("worked");
                    return 1;
                })
                .doOnCancel(() -> cancelling.complete(Thread.currentThread()));
        with(importer -> {
            importer.lead(work).doOnError(lost -> cluster.story.add("told")).subscribe(seen::add, failed::complete);

            assertThat(failed).succeedsWithin(LONG_ENOUGH).isInstanceOf(LeaseLostException.class);
            assertThat(cluster.story).endsWith("worked", "told");
            assertThat(seen).isEmpty();
        });
    }

    /** A cancellation interrupts the thread, which JDBC and {@code join} ignore. */
    @ParameterizedTest
    @ValueSource(strings = {"in the method", "while it subscribes", "on a scheduler", "after a delay"})
    void aCancelledPublisherKeepsItsLockWhileItsCodeRuns(String where) {
        var step = new BlockingStep();
        var blocking = Mono.fromSupplier(step).flux();
        Supplier<Flux<Integer>> body = switch (where) {
            case "in the method" -> () -> Flux.just(step.get());
            case "while it subscribes" -> () -> blocking;
            case "on a scheduler" -> () -> blocking.subscribeOn(Schedulers.boundedElastic());
            default -> () -> Mono.delay(Duration.ofMillis(1))
                    .publishOn(Schedulers.boundedElastic())
                    .thenMany(blocking);
        };
        with(importer -> {
            var subscription = importer.run(body).subscribe(seen::add, failed::complete);
            step.hasBegun.join();

            subscription.dispose();

            isReleasedOnlyAfter(step);
        });
    }

    @Test
    void aPublisherThatALossHasCancelledKeepsItsLockWhileItsCodeRuns() {
        var step = new BlockingStep();
        with(importer -> {
            importer.run(() -> Mono.fromSupplier(step).subscribeOn(Schedulers.boundedElastic()).flux())
                    .subscribe(seen::add, failed::complete);
            step.hasBegun.join();

            cluster.holdOf("import").lose();

            isReleasedOnlyAfter(step);
            assertThat(failed).succeedsWithin(LONG_ENOUGH).isInstanceOf(LeaseLostException.class);
        });
    }

    /** The subscriber's task could wait for the same lock. */
    @Test
    void aCancelledPublisherDoesNotWaitForTheCodeOfItsSubscriber() {
        var step = new BlockingStep();
        with(importer -> {
            importer.run(() -> Flux.just(1).concatWith(Flux.never()))
                    .publishOn(Schedulers.boundedElastic())
                    .next()
                    .subscribe(first -> seen.add(step.get()));

            AnnotationsTest.await(() -> cluster.story.contains("released import"));
            assertThat(seen).isEmpty();
            step.mayEnd.complete(1);
        });
    }

    /** The release is asynchronous, so a look right after the cancellation would show nothing. */
    private void isReleasedOnlyAfter(BlockingStep step) {
        try {
            assertThat(Polling.until(() -> cluster.story.contains("released import"), Duration.ofMillis(200)))
                    .isFalse();
        } finally {
            step.mayEnd.complete(1);
        }
        AnnotationsTest.await(() -> cluster.story.contains("released import"));
    }

    private static final class BlockingStep implements Supplier<Integer> {

        final CompletableFuture<Boolean> hasBegun = new CompletableFuture<>();
        final CompletableFuture<Integer> mayEnd = new CompletableFuture<>();

        @Override
        public Integer get() {
            hasBegun.complete(true);
            return mayEnd.join();
        }
    }

    private void with(Consumer<Importer> test) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
                .withBean(FakeCluster.class, () -> cluster)
                .withBean(Importer.class)
                .withPropertyValues(SynodAutoConfigurationTest.NOBODY)
                .run(context -> {
                    context.getBean(SynodAdvisors.class).elections().begin();
                    cluster.candidacyIn("import").grant();
                    cluster.story.clear();
                    test.accept(context.getBean(Importer.class));
                });
    }

    static class Importer {

        @DistributedLock(name = "import", whenLost = WhenLost.CANCEL)
        public Flux<Integer> run(Supplier<Flux<Integer>> body) {
            return body.get();
        }

        @LeaderOnly(value = "import", whenLost = WhenLost.CANCEL)
        public Mono<Integer> lead(Mono<Integer> work) {
            return work;
        }
    }
}
