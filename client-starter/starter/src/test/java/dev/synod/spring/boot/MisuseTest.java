package dev.synod.spring.boot;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.CausalEvent;
import dev.synod.spring.ClusterConcurrencyLimit;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Otherwise;
import dev.synod.spring.WhenLost;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.PhasedLifecycle;
import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.parallel.ParallelFlowable;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.ResponseEntity;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.resilience.annotation.RetryAnnotationBeanPostProcessor;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Does an annotation that could not do what it says keep the application from starting, with a sentence? */
@ExtendWith(OutputCaptureExtension.class)
class MisuseTest {

    @ParameterizedTest
    @MethodSource("misused")
    <T> void isSaidAtTheStart(Class<T> type, Supplier<T> bean, String sentence) {
        runner().withBean(type, bean).run(context -> {
            assertThat(context).hasFailed();
            var failure = requireNonNull(context.getStartupFailure());
            var analysis =
                    requireNonNull(new StartupFailureAnalyzers.OfAnnotations().analyze(failure), failure::toString);
            assertThat(analysis.getDescription()).contains(sentence);
            assertThat(analysis.getAction()).endsWith(".");
        });
    }

    static Stream<Arguments> misused() {
        return Stream.of(
                of(Final.class, Final::new, "is final"),
                of(Private.class, Private::new, "is private"),
                of(Static.class, Static::new, "is static"),
                of(Primitive.class, Primitive::new, "returns int"),
                of(Unknown.class, Unknown::new, "uses #acount in '#{#acount}'"),
                of(NoName.class, NoName::new, "has the invalid name 'not a name'"),
                of(ReservedElection.class, ReservedElection::new, "has the name 'synod.reports'"),
                of(ReservedJob.class, ReservedJob::new, "has the name 'synod.nightly'"),
                of(ReservedLock.class, ReservedLock::new, "has the name 'synod.#{#p0}'"),
                of(ReservedTopic.class, ReservedTopic::new, "has the name 'synod.orders'"),
                of(NoSpel.class, NoSpel::new, "is not valid SpEL"),
                of(PerCall.class, PerCall::new, "uses a parameter, but the name is needed before any call"),
                of(NoFallback.class, NoFallback::new, "has otherwise = FALL_BACK, but no fallback"),
                of(OtherFallback.class, OtherFallback::new, "has the fallback instead()"),
                of(NoDuration.class, NoDuration::new, "has waitAtMost = 'soon'"),
                of(NoUnit.class, NoUnit::new, "has waitAtMost = '5', a number without a unit"),
                of(LedFactory.class, LedFactory::new, "is a @Bean method"),
                of(LedClass.class, LedClass::new, "has @LeaderOnly, but is no SmartLifecycle"),
                of(LedStop.class, LedStop::new, "must run after the lead is lost"),
                of(LedFinal.class, LedFinal::new, "is final, so a Spring proxy cannot let it follow the lead"),
                of(LedListener.class, LedListener::new, "is a message listener"),
                of(LedInterface.class, LedInterface::new, "is a message listener"),
                of(SkippingListener.class, SkippingListener::new, "is a message listener"),
                of(ScheduledRequest.class, ScheduledRequest::new, "answers web requests and is @Scheduled"),
                of(NoPermits.class, NoPermits::new, "permits is 3"),
                of(NoRefresh.class, NoRefresh::new, "has refreshVersions = true, but"),
                of(LongDelay.class, LongDelay::new, "the lock delay is PT2M"),
                of(NoLimit.class, NoLimit::new, "has limit = 0"),
                of(UnnamedLimit.class, UnnamedLimit::new, "has an annotation without a name"),
                of(NothingToCancel.class, NothingToCancel::new, "whenLost = CANCEL"),
                of(OwnStage.class, OwnStage::new, "has whenLost = CANCEL, but returns Stage, which is no Future"),
                of(Unscheduled.class, Unscheduled::new, "with no @Scheduled"),
                of(Delayed.class, Delayed::new, "fixedDelay"),
                of(Tireless.class, Tireless::new, "has maxAttempts = 2147483647"),
                of(Boundless.class, Boundless::new, "has catchUp = 'all'"),
                of(Ancient.class, Ancient::new, "has catchUp = '400d'"),
                of(Stubborn.class, Stubborn::new, "has retries = -1"),
                of(Restless.class, Restless::new, "has retryPause = '0s'"),
                of(FencedByNothing.class, FencedByNothing::new, "is @Fenced, but nothing checks its token"),
                of(TellsNothingLater.class, TellsNothingLater::new, "returns nothing, so there is nothing to publish"),
                of(Completes.class, Completes::new, "returns nothing, so there is nothing to publish"),
                of(WorksInRails.class, WorksInRails::new, "returns ParallelFlowable, whose end cannot be observed"),
                of(TellsNothing.class, TellsNothing::new, "returns nothing, so there is nothing to publish"),
                of(TellsNobodyWhen.class, TellsNobodyWhen::new, "returns Stream, and nobody can tell when"),
                of(BeginsSeveral.class, BeginsSeveral::new, "returns List<CompletableFuture<Long>>, and"),
                of(BeginsInAnArray.class, BeginsInAnArray::new, "returns Future<?>[], and nobody can tell"),
                of(BeginsPerhaps.class, BeginsPerhaps::new, "returns Optional<Mono<Long>>, and nobody can tell"),
                of(Streams.class, Streams::new, "returns ResponseEntity<Flux<Long>>, and nobody can tell"),
                of(StreamsLater.class, StreamsLater::new, "returns Mono<ResponseEntity<Flux<Long>>>, and nobody can"),
                of(ReadsLater.class, ReadsLater::new, "returns CompletableFuture<Stream<Long>>, and nobody can tell"),
                of(TellsOfUnknown.class, TellsOfUnknown::new, "uses #reslt in '#{#reslt.id}'"),
                of(TellsNowhere.class, TellsNowhere::new, "has the invalid name 'not a topic'"),
                of(TellsInTwoLines.class, TellsInTwoLines::new, "a type that has a control character"),
                of(AtItsInit.class, AtItsInit::new, "is called by Spring on the bean itself"),
                of(AtItsEnd.class, AtItsEnd::new, "is called by Spring on the bean itself"),
                of(WhenItIsSet.class, WhenItIsSet::new, "is called by Spring on the bean itself"));
    }

    private static <T> Arguments of(Class<T> type, Supplier<T> bean, String sentence) {
        return Arguments.of(type, bean, sentence);
    }

    /** Spring retries from outside, when the run has failed already. */
    @Test
    void aRunCannotBeRetried() {
        runner().withBean(RetryAnnotationBeanPostProcessor.class)
                .withBean(Retried.class)
                .run(context -> assertThat(requireNonNull(context.getStartupFailure()))
                        .isInstanceOf(MisusedAnnotationException.class)
                        .hasMessageContaining("is @OncePerCluster, but is retried from outside"));
        runner().withBean(Retried.class).run(context -> assertThat(context).hasNotFailed());
        runner().withBean(RetryAnnotationBeanPostProcessor.class)
                .withBean(RetriedLocked.class)
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void aBeanThatWasMadeBeforeTheProxiesIsAccused() {
        runner().withBean(
                        "early",
                        LeadsTooEarly.class,
                        LeadsTooEarly::new,
                        definition -> definition.setRole(org.springframework.beans.factory.config.BeanDefinition
                                .ROLE_INFRASTRUCTURE))
                .run(context -> assertThat(context)
                        .getFailure()
                        .isInstanceOf(MisusedAnnotationException.class)
                        .hasMessageContaining("belongs to a bean without a Spring proxy"));
    }

    /** Spring takes it for the end of the bean, because of its name. */
    @Test
    void aMethodThatSpringAlsoCallsAtTheEndIsToldOf(CapturedOutput output) {
        runner().withUserConfiguration(Billing.class).run(context -> assertThat(context).hasNotFailed());

        assertThat(output)
                .containsOnlyOnce("MisuseTest$Invoices.close() also when the application stops, without its annotation")
                .doesNotContain("MisuseTest$Books");
    }

    @Test
    void aJobWhoseRepeatCannotOutwaitItsLockDelayIsToldOf(CapturedOutput output) {
        runner().withBean(DelayedJobs.class).run(context -> assertThat(context).hasNotFailed());

        assertThat(output).containsOnlyOnce("lockDelay").contains("MisuseTest$DelayedJobs.impatient() is not repeated");
    }

    static ApplicationContextRunner runner() {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
                .withBean(FakeCluster.class)
                .withPropertyValues(SynodAutoConfigurationTest.NOBODY);
    }

    /** Spring makes what post-processes beans before it makes what proxies them. */
    static class LeadsTooEarly implements org.springframework.beans.factory.config.BeanPostProcessor,
            org.springframework.core.PriorityOrdered {

        @LeaderOnly("reports")
        public void run() {}

        @Override
        public int getOrder() {
            return 0;
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Billing {
        @Bean
        Invoices invoices() {
            return new Invoices();
        }

        @Bean(destroyMethod = "")
        Books books() {
            return new Books();
        }
    }

    static class Invoices {
        @DistributedLock("invoices")
        public void close() {}
    }

    static class Books {
        @DistributedLock("books")
        public void close() {}
    }

    static class Final {
        @LeaderOnly("reports")
        public final void run() {}
    }

    static class Private {
        public void outer() {
            Runnable later = this::run;
            later.run();
        }

        @LeaderOnly("reports")
        private void run() {}
    }

    static class Static {
        @LeaderOnly("reports")
        public static void run() {}
    }

    static class Primitive {
        @LeaderOnly("reports")
        public int run() {
            return 1;
        }
    }

    static class Unknown {
        @DistributedLock(name = "payout-#{#acount}")
        public void run(String account) {}
    }

    static class NoName {
        @DistributedLock(name = "not a name")
        public void run() {}
    }

    static class NoSpel {
        @DistributedLock(name = "payout-#{#account..}")
        public void run(String account) {}
    }

    static class PerCall {
        @LeaderOnly("reports-#{#account}")
        public void run(String account) {}
    }

    static class NoFallback {
        @LeaderOnly(value = "reports", otherwise = Otherwise.FALL_BACK)
        public void run() {}
    }

    static class OtherFallback {
        @LeaderOnly(value = "reports", otherwise = Otherwise.FALL_BACK, fallback = "instead")
        public String run(String account) {
            return account;
        }

        public String instead(int account) {
            return "" + account;
        }
    }

    static class NoDuration {
        @DistributedLock(name = "payout", waitAtMost = "soon")
        public void run() {}
    }

    static class NoUnit {
        @DistributedLock(name = "a", waitAtMost = "5")
        public void work() {}
    }

    static class LedFactory {
        @Bean
        @LeaderOnly("seed")
        public Runnable seed() {
            return () -> {};
        }
    }

    @LeaderOnly("reports")
    static class LedClass {}

    static class LedStop implements Lifecycle {
        @Override
        public void start() {}

        @Override
        @LeaderOnly("reports")
        public void stop() {}

        @Override
        public boolean isRunning() {
            return false;
        }
    }

    @LeaderOnly("reports")
    static class LedFinal extends PhasedLifecycle {
        LedFinal() {
            super(0);
        }

        @Override
        protected void end() {}
    }

    static class LedListener {
        @KafkaListener(topics = "payments")
        @KafkaListener(topics = "refunds")
        @LeaderOnly(value = "payments", otherwise = Otherwise.FAIL)
        public void book(String payment) {}
    }

    static class LedInterface implements MessageListener<String, String> {
        @Override
        @LeaderOnly("payments")
        public void onMessage(ConsumerRecord<String, String> payment) {}
    }

    static class SkippingListener {
        @KafkaListener(topics = "payments")
        @DistributedLock(name = "payments", otherwise = Otherwise.SKIP)
        public void book(String payment) {}
    }

    static class ScheduledRequest {
        @PostMapping("/settle")
        @Scheduled(cron = "0 0 0 * * *")
        @OncePerCluster
        public void settle() {}
    }

    static class NoPermits {
        @DistributedLock(name = "a", permits = 3)
        public void build() {}
    }

    static class NoRefresh {
        @DistributedLock(name = "a", refresh = false, refreshVersions = true)
        public void build() {}
    }

    static class LongDelay {
        @DistributedLock(name = "a", lockDelay = "2m")
        public void build() {}
    }

    static class NoLimit {
        @ClusterConcurrencyLimit(name = "a", limit = 0)
        public void build() {}
    }

    static class UnnamedLimit {
        @ClusterConcurrencyLimit(limit = 3)
        public void build() {}
    }

    static class NothingToCancel {
        @DistributedLock(name = "payout", whenLost = WhenLost.CANCEL)
        public void run() {}
    }

    static class OwnStage {
        interface Stage extends CompletionStage<String> {}

        @DistributedLock(name = "payout", whenLost = WhenLost.CANCEL)
        public Stage run(Stage work) {
            return work;
        }
    }

    static class Unscheduled {
        @OncePerCluster
        public void run() {}
    }

    static class ReservedElection {
        @LeaderOnly("synod.reports")
        public void run() {}
    }

    static class ReservedJob {
        @OncePerCluster("synod.nightly")
        @Scheduled(fixedRate = 1_000)
        public void run() {}
    }

    static class ReservedLock {
        @DistributedLock("synod.#{#p0}")
        public void run(String account) {}
    }

    static class ReservedTopic {
        @CausalEvent(topic = "synod.orders")
        public String run() {
            return "order";
        }
    }

    static class Delayed {
        @OncePerCluster
        @Scheduled(fixedDelay = 1_000)
        public void run() {}
    }

    static class Tireless {
        @OncePerCluster(maxAttempts = Integer.MAX_VALUE)
        @Scheduled(fixedRate = 1_000)
        public void run() {}
    }

    static class Boundless {
        @OncePerCluster(catchUp = "all")
        @Scheduled(fixedRate = 1_000)
        public void run() {}
    }

    static class Ancient {
        @OncePerCluster(catchUp = "400d")
        @Scheduled(fixedRate = 1_000)
        public void run() {}
    }

    static class Stubborn {
        @OncePerCluster(retries = -1)
        @Scheduled(fixedRate = 1_000)
        public void run() {}
    }

    static class Restless {
        @OncePerCluster(retries = 3, retryPause = "0s")
        @Scheduled(fixedRate = 1_000)
        public void run() {}
    }

    static class FencedByNothing {
        @Fenced
        public void run() {}
    }

    static class Completes {

        @CausalEvent(topic = "orders")
        public Completable work() {
            return Completable.complete();
        }
    }

    static class WorksInRails {

        @DistributedLock("ledger")
        public ParallelFlowable<Long> work() {
            return Flowable.just(1L).parallel();
        }
    }

    static class TellsNothingLater {

        @CausalEvent(topic = "sales")
        public CompletableFuture<Void> sell() {
            return CompletableFuture.allOf();
        }
    }

    static class TellsNothing {
        @CausalEvent(topic = "orders")
        public void run() {}
    }

    static class TellsNobodyWhen {
        @CausalEvent(topic = "orders")
        public Stream<String> run() {
            return Stream.of("placed");
        }
    }

    static class BeginsSeveral {
        @DistributedLock("import")
        public List<CompletableFuture<Long>> run() {
            return List.of();
        }
    }

    static class BeginsInAnArray {
        @LeaderOnly("import")
        public Future<?>[] run() {
            return new Future<?>[0];
        }
    }

    static class BeginsPerhaps {
        @ClusterConcurrencyLimit(name = "import", limit = 2)
        public Optional<Mono<Long>> run() {
            return Optional.empty();
        }
    }

    static class Streams {
        @DistributedLock("import")
        public ResponseEntity<Flux<Long>> run() {
            return ResponseEntity.noContent().build();
        }
    }

    static class StreamsLater {
        @DistributedLock("import")
        public Mono<ResponseEntity<Flux<Long>>> run() {
            return Mono.empty();
        }
    }

    static class ReadsLater {
        @CausalEvent(topic = "import")
        public CompletableFuture<Stream<Long>> run() {
            return CompletableFuture.completedFuture(Stream.of());
        }
    }

    static class TellsOfUnknown {
        @CausalEvent(topic = "orders", key = "#{#reslt.id}")
        public String run() {
            return "placed";
        }
    }

    static class TellsNowhere {
        @CausalEvent(topic = "not a topic")
        public String run() {
            return "placed";
        }
    }

    static class TellsInTwoLines {
        @CausalEvent(topic = "orders", type = "placed\n")
        public String run() {
            return "placed";
        }
    }

    static class AtItsInit {
        @PostConstruct
        @LeaderOnly("reports")
        public void run() {}
    }

    static class AtItsEnd {
        @PreDestroy
        @DistributedLock("reports")
        public void run() {}
    }

    static class WhenItIsSet implements InitializingBean {
        @Override
        @DistributedLock("reports")
        public void afterPropertiesSet() {}
    }

    static class Retried {
        @OncePerCluster("reports")
        @Scheduled(cron = "0 0 2 * * *")
        @Retryable
        public void run() {}
    }

    static class DelayedJobs {
        @OncePerCluster("impatient")
        @Scheduled(cron = "0 0 2 * * *")
        @DistributedLock(name = "reports", lockDelay = "30s")
        public void impatient() {}

        @OncePerCluster("patient")
        @Scheduled(cron = "0 0 2 * * *")
        @DistributedLock(name = "reports", lockDelay = "30s", waitAtMost = "40s")
        public void patient() {}
    }

    static class RetriedLocked {
        @DistributedLock("reports")
        @Retryable
        public void run() {}
    }
}
