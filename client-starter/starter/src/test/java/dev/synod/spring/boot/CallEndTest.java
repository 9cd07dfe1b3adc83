package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.VectorClock;
import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.client.Events.Publication;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.advisor.SynodAdvisors;
import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.core.Maybe;
import io.reactivex.rxjava3.core.Observable;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.reactivestreams.Publisher;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.annotation.Scheduled;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** For each annotation, a call is over when its work is, whatever the method returns to tell of it. */
@Timeout(60)
@SuppressWarnings({"FutureReturnValueIgnored", "ImmutableEnumChecker"}) // it is about results of any type
class CallEndTest {

    private final FakeCluster cluster = new FakeCluster();
    private final List<Object> published = new CopyOnWriteArrayList<>();

    /** What methods return whose work continues after the return. */
    enum Returned {
        COMPLETABLE_FUTURE(Importer::completableFuture),
        COMPLETION_STAGE(Importer::completionStage),
        FUTURE(Importer::future),
        OBJECT(Importer::object),
        TYPE_PARAMETER(Importer::inherited),
        MONO(importer -> importer.mono().toFuture()),
        FLUX(importer -> importer.flux().collectList().toFuture()),
        PUBLISHER(importer -> Mono.from(importer.publisher()).toFuture()),
        FLOW_PUBLISHER(importer ->
                JdkFlowAdapter.flowPublisherToFlux(importer.flowPublisher()).collectList().toFuture()),
        MAYBE(importer -> importer.maybe().toCompletionStage()),
        FLOWABLE(importer -> importer.flowable().toList().toCompletionStage()),
        OBSERVABLE(importer -> importer.observable().toList().toCompletionStage());

        private final Function<Importer, Object> call;

        Returned(Function<Importer, Object> call) {
            this.call = call;
        }

        Object call(Importer importer) {
            return call.apply(importer);
        }
    }

    @ParameterizedTest
    @EnumSource
    void itIsOverWhenItsWorkIs(Returned returned) {
        with((importer, advice) -> {
            var result = returned.call(importer);
            AnnotationsTest.await(() -> importer.hasBegun() && cluster.held.containsKey("import"));

            assertThat(cluster.held).as("the lock, while it works").containsKey("import");
            assertThat(ended(advice)).as("calls of the leader that have ended").isZero();
            assertThat(cluster.story).as("the run's outcome").noneMatch(line -> line.startsWith("succeeded"));
            assertThat(published).as("the event").isEmpty();

            importer.work().complete("imported");

            AnnotationsTest.await(() -> cluster.held.isEmpty() && ended(advice) == 1);
            AnnotationsTest.await(() -> cluster.story.stream().anyMatch(line -> line.startsWith("succeeded")));
            AnnotationsTest.await(() -> !published.isEmpty());
            assertThat(published).containsExactly("imported");
            assertThat(result).isNotNull();
        });
    }

    @ParameterizedTest
    @EnumSource
    void itIsOverWhenItsWorkFails(Returned returned) {
        with((importer, advice) -> {
            var result = returned.call(importer);
            AnnotationsTest.await(importer::hasBegun);

            importer.work().completeExceptionally(new IllegalStateException("no file"));

            AnnotationsTest.await(() -> cluster.held.isEmpty() && ended(advice) == 1);
            AnnotationsTest.await(() -> cluster.story.stream()
                    .anyMatch(line -> line.startsWith("failed") && line.contains("no file")));
            assertThat(published).isEmpty();
            assertThat(result).isNotNull();
        });
    }

    /** A plain future asks the failure for its text when it builds the {@code ExecutionException}. */
    @Test
    void itIsOverAlthoughItsFailureHasNoEndOfText() {
        with((importer, advice) -> {
            importer.endlessFailure();

            AnnotationsTest.await(() -> cluster.story.stream().anyMatch(line -> line.startsWith("failed")));
            AnnotationsTest.await(() -> cluster.held.isEmpty() && ended(advice) == 1);
            assertThat(published).isEmpty();
        });
    }

    @Test
    void aRunFailsAlthoughItsExceptionHasNoEndOfText() {
        with((importer, advice) -> {
            var thrown = catchThrowable(importer::endlessException);

            assertThat(thrown.getClass()).isEqualTo(EndlessException.class);
            assertThat(cluster.story).anyMatch(line -> line.startsWith("failed") && line.contains("EndlessException"));
        });
    }

    /** Its text contains itself. */
    private static final class EndlessException extends RuntimeException {

        private static final long serialVersionUID = 1;

        @Override
        public String getMessage() {
            return "failed: " + this;
        }
    }

    /** The JDK skips the action of a dependent stage that is already complete. */
    @ParameterizedTest
    @EnumSource(names = {"COMPLETABLE_FUTURE", "COMPLETION_STAGE", "OBJECT"})
    void itIsOverWhenItsWorkIsAlthoughTheCallerHasGivenUp(Returned returned) {
        with((importer, advice) -> {
            ((Future<?>) returned.call(importer)).cancel(true);
            assertThat(cluster.held).as("the lock, while it works").containsKey("import");

            importer.work().complete("imported");

            AnnotationsTest.await(() -> cluster.held.isEmpty() && ended(advice) == 1);
            assertThat(cluster.story).anyMatch(line -> line.startsWith("succeeded"));
        });
    }

    @Test
    void aResultIsPublishedAlthoughTheCallerHasGivenUp() {
        with((importer, advice) -> {
            importer.onlyPublished().completeExceptionally(new TimeoutException());

            importer.work().complete("imported");

            AnnotationsTest.await(() -> published.contains("imported"));
        });
    }

    /** As Spring's scheduler does when the application stops. */
    @Test
    void aRunThatIsCancelledHasNotSucceeded() {
        with((importer, advice) -> {
            var subscription = importer.flux().subscribe();
            AnnotationsTest.await(importer::hasBegun);

            subscription.dispose();

            AnnotationsTest.await(() -> cluster.held.isEmpty() && ended(advice) == 1);
            AnnotationsTest.await(() -> cluster.story.stream()
                    .anyMatch(line -> line.startsWith("failed") && line.contains("the subscriber has cancelled")));
        });
    }

    /** Nobody has subscribed to it yet, so the work has not even begun. */
    @Test
    void aPublisherThatIsDeclaredAsAnyObjectIsRefusedAndGivesEverythingBack() {
        with((importer, advice) -> {
            assertThatThrownBy(importer::undeclared)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("Declare Mono, Flux or Publisher");
            assertThat(cluster.held).isEmpty();
            assertThat(ended(advice)).isEqualTo(1);
        });
    }

    private static long ended(SynodAdvisors advice) {
        return advice.elections().all().stream().mapToLong(each -> each.ended()).sum();
    }

    private interface Trial {
        void run(Importer importer, SynodAdvisors advice) throws Exception;
    }

    /** Waits for what a method has begun. */
    static Object join(Object result) {
        try {
            return ((Future<?>) result).get(20, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new IllegalStateException(e);
        }
    }

    static ApplicationContextRunner application(FakeCluster cluster, List<Object> published) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
                .withBean(FakeCluster.class, () -> cluster)
                .withBean(Events.class, () -> new Told(published))
                .withBean(Importer.class, () -> new Importer(new CompletableFuture<>()))
                .withPropertyValues(SynodAutoConfigurationTest.NOBODY);
    }

    private void with(Trial trial) {
        application(cluster, published).run(context -> {
            var advice = context.getBean(SynodAdvisors.class);
            lead(advice, cluster);
            trial.run(context.getBean(Importer.class), advice);
        });
    }

    static void lead(SynodAdvisors advice, FakeCluster cluster) {
        advice.elections().of("import").serve(() -> true, () -> {}); // as if Spring had scheduled the methods
        advice.elections().begin();
        cluster.candidacyIn("import").grant();
    }

    private record Told(List<Object> published) implements Events {

        @Override
        public Event publish(String topic, Publication publication) {
            published.add(String.valueOf(publication.data()));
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

    /** All annotations, one within the other. */
    @LeaderOnly("import")
    @OncePerCluster
    @Scheduled(cron = "0 0 2 * * *")
    @DistributedLock(name = "import")
    @CausalEvent(topic = "import")
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.METHOD)
    @interface Guarded {}

    /** Whose subclass says what it returns. */
    static class Imports<T> {

        final CompletableFuture<String> work;
        volatile boolean hasBegun;

        Imports(CompletableFuture<String> work) {
            this.work = work;
        }

        CompletableFuture<String> begin() {
            hasBegun = true;
            return work;
        }

        @Guarded
        @SuppressWarnings("unchecked")
        public T inherited() {
            return (T) begin();
        }
    }

    static class Importer extends Imports<CompletableFuture<String>> {

        Importer(CompletableFuture<String> work) {
            super(work);
        }

        public boolean hasBegun() {
            return hasBegun;
        }

        public CompletableFuture<String> work() {
            return work;
        }

        private Mono<String> whenSubscribed() {
            return Mono.defer(() -> Mono.fromFuture(begin(), true));
        }

        @Guarded
        public CompletableFuture<String> completableFuture() {
            return begin();
        }

        @CausalEvent(topic = "import")
        public CompletableFuture<String> onlyPublished() {
            return begin();
        }

        @Guarded
        public CompletionStage<String> completionStage() {
            return begin();
        }

        @Guarded
        public Future<String> future() {
            var task = new FutureTask<>(() -> begin().get());
            var thread = new Thread(task);
            thread.setDaemon(true);
            thread.start();
            return task;
        }

        @Guarded
        public Future<String> endlessFailure() {
            var task = new FutureTask<String>(() -> {
                throw new EndlessException();
            });
            task.run();
            return task;
        }

        @Guarded
        public String endlessException() {
            throw new EndlessException();
        }

        @Guarded
        public Object object() {
            return begin();
        }

        @DistributedLock(name = "import")
        @LeaderOnly("import")
        public Object undeclared() {
            return Mono.just("imported");
        }

        @Guarded
        public Mono<String> mono() {
            return whenSubscribed();
        }

        @Guarded
        public Flux<String> flux() {
            return whenSubscribed().flux();
        }

        @Guarded
        public Publisher<String> publisher() {
            return whenSubscribed();
        }

        @Guarded
        public Flow.Publisher<String> flowPublisher() {
            return JdkFlowAdapter.publisherToFlowPublisher(whenSubscribed());
        }

        @Guarded
        public Maybe<String> maybe() {
            return Maybe.fromPublisher(whenSubscribed());
        }

        @Guarded
        public Flowable<String> flowable() {
            return Flowable.fromPublisher(whenSubscribed());
        }

        @Guarded
        public Observable<String> observable() {
            return Observable.fromPublisher(whenSubscribed());
        }
    }
}
