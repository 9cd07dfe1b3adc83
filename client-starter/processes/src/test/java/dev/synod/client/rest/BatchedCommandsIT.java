package dev.synod.client.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.event.Event;
import dev.synod.api.event.PublishRequest;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.Events;
import dev.synod.client.Events.Publication;
import dev.synod.client.Locks;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.rest.CommandProxy.Passed;
import dev.synod.spring.ClusterConcurrencyLimit;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.boot.SynodAutoConfiguration;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.util.RawValue;

/** What does an application send if its threads ask at once, and what holds if a call does not await its release? */
@Timeout(120)
@Tag("long")
class BatchedCommandsIT {

    private static final Duration LONG = Duration.ofSeconds(60);

    private static ServerProcess server;
    private static Synod other;

    private final String lock = "lock-" + UUID.randomUUID();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private CommandProxy proxy;
    private ConfigurableApplicationContext application;
    private Work work;

    static class Work {

        @DistributedLock(name = "#{#lock}", waitAtMost = "20s")
        public void patiently(String lock, Runnable work) {
            work.run();
        }

        @DistributedLock(name = "#{#lock}", waitAtMost = "0s")
        public void atOnce(String lock) {}

        @ClusterConcurrencyLimit(name = "#{#lock}", limit = 1, waitAtMost = "20s")
        public void limited(String lock) {}
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({SynodAutoConfiguration.class, AopAutoConfiguration.class})
    @Import(Work.class)
    static class Application {}

    static ConfigurableApplicationContext application(List<URI> endpoints) {
        return new SpringApplicationBuilder(Application.class)
                .properties(
                        "synod.client.ttl=60s",
                        "synod.client.endpoints=" + String.join(",", endpoints.stream().map(URI::toString).toList()))
                .run();
    }

    @BeforeAll
    static void startServer(@TempDir Path directory) {
        server = new ServerProcess(directory);
        other = Synod.connect("other", server.awaitReady().address().toString());
    }

    @AfterAll
    static void stopServer() {
        other.close();
        server.close();
    }

    @BeforeEach
    void start() throws IOException {
        CausalContextHolder.replace(CausalContext.EMPTY);
        proxy = new CommandProxy(server.address());
        application = application(List.of(proxy.address()));
        work = application.getBean(Work.class);
    }

    @AfterEach
    void stop() {
        application.close();
        proxy.close();
        threads.shutdownNow();
    }

    private CompletableFuture<Void> elsewhere(Runnable task) {
        return CompletableFuture.runAsync(task, threads);
    }

    private void inEightThreadsUntil(BooleanSupplier isEnough, IntConsumer call) {
        IntStream.range(0, 8)
                .mapToObj(thread -> elsewhere(() -> {
                    while (!isEnough.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
                        call.accept(thread);
                    }
                }))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static void until(BooleanSupplier condition) {
        await().atMost(LONG).pollInterval(Duration.ofMillis(5)).until(condition::getAsBoolean);
    }

    private boolean isFreeForOthers() {
        return other.locks().tryAcquire(lock, Duration.ZERO).isPresent();
    }

    /** What the other process knows when it has got the lock. */
    private CausalContext knownByNextHolder() {
        return CausalContextHolder.with(CausalContext.EMPTY, () -> {
            other.locks().acquire(lock, Duration.ofSeconds(20));
            return CausalContextHolder.current();
        });
    }

    /** Lets the thread know of an event that neither its session nor that of the other process knows. */
    private Event learnFromThirdProcess() {
        try (var third = application(List.of(server.address()))) {
            return third.getBean(Events.class).publish(lock, new Publication("told", Optional.empty(), 1));
        }
    }

    @Test
    void aCallWithAWaitReturnsBeforeItsReleaseWhichTellsWhatItKnew() {
        var gate = proxy.keepReleasesBack();
        var told = new ArrayList<Event>();

        work.patiently(lock, () -> told.add(learnFromThirdProcess()));

        assertThat(isFreeForOthers()).isFalse();
        gate.complete(null);
        assertThat(knownByNextHolder().vector().dominates(told.get(0).stamp().vector())).isTrue();
    }

    @Test
    void allOtherCallsAwaitTheirRelease() {
        var locks = application.getBean(Locks.class);
        List<Runnable> calls = List.of(
                () -> work.atOnce(lock),
                () -> work.limited(lock),
                () -> work.patiently(lock, () -> work.atOnce(lock)),
                () -> locks.acquire(lock, LONG).close());

        for (var call : calls) {
            int before = proxy.keptBack();
            var gate = proxy.keepReleasesBack();
            var running = elsewhere(call);
            until(() -> proxy.keptBack() > before);
            other.client().isCurrent(lock, 1); // time enough to return
            assertThat(running).isNotDone();
            gate.complete(null);
            running.join();
        }
    }

    @Test
    void theNextCallOfTheProcessFindsTheLockFreeEvenIfItOvertakesTheRelease() {
        var gate = proxy.keepReleasesBack();
        work.patiently(lock, () -> {});
        until(() -> proxy.keptBack() == 1);

        var next = elsewhere(() -> work.atOnce(lock));
        until(() -> proxy.passed().stream().anyMatch(one -> one.status() == 409));
        gate.complete(null);

        assertThat(next).succeedsWithin(LONG);
    }

    @Test
    void aShutdownSendsThePendingReleaseBeforeItClosesTheSession() {
        var gate = proxy.keepReleasesBack();
        var told = new ArrayList<Event>();
        work.patiently(lock, () -> told.add(learnFromThirdProcess()));

        var closing = elsewhere(application::close);
        await().during(Duration.ofMillis(500)).until(() -> !closing.isDone());
        gate.complete(null);
        closing.join();

        assertThat(knownByNextHolder().vector().dominates(told.get(0).stamp().vector())).isTrue();
    }

    @Test
    void aReleaseWithoutAnAnswerIsSentAgain() {
        proxy.lose(one -> releases() == 1);

        work.patiently(lock, () -> {});

        until(() -> releases() == 2);
        until(this::isFreeForOthers);
    }

    private long releases() {
        return proxy.passed().stream().filter(one -> one.line().startsWith("DELETE /v1/locks/")).count();
    }

    @Test
    void aLoneCallIsAnOrdinaryRequest() {
        work.atOnce(lock);
        application.getBean(Events.class).publish(lock, new Publication("t", Optional.empty(), 1));

        assertThat(proxy.passed()).noneMatch(Passed::hasCommands);
    }

    @Test
    void eachHolderOfAHotLockHasItsOwnToken() {
        var tokens = new ConcurrentLinkedQueue<Long>();

        inEightThreadsUntil(
                () -> tokens.size() >= 100 && proxy.passed().stream().anyMatch(Passed::hasCommands),
                thread -> work.patiently(lock, () -> tokens.add(CurrentLease.fencingToken())));

        assertThat(List.copyOf(tokens)).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void aCallThatWaitsDelaysNoOtherAndLeavesTheQueueInItsTime() {
        var locks = application.getBean(Locks.class);
        var held = other.locks().acquire(lock, LONG);
        var patient = elsewhere(() -> work.patiently(lock, () -> {}));

        inEightThreadsUntil(
                () -> proxy.passed().stream().anyMatch(one -> one.hasCommands() && one.answer().contains("waiting")),
                thread -> {
                    work.patiently(lock + thread, () -> {});
                    assertThat(locks.tryAcquire(lock, Duration.ofMillis(1 + thread))).isEmpty();
                });

        assertThat(patient).isNotDone();
        held.close();
        patient.join();
        work.atOnce(lock);
    }

    @Test
    void anEventThatIsNoValidJsonFailsNoOtherCommand() {
        var events = application.getBean(Events.class);
        var session = other.session().session().orElseThrow();
        var client = application.getBean(SynodClient.class);
        var twice = new PublishRequest(
                Optional.of(session),
                Optional.of("t"),
                Optional.empty(),
                new RawValue("{\"a\":1,\"a\":2}"),
                Optional.empty());

        inEightThreadsUntil(
                () -> proxy.passed().stream().anyMatch(one -> one.hasCommands() && one.status() == 400), thread -> {
                    if (thread == 0) {
                        assertThatThrownBy(() -> client.publish(lock, List.of(twice), "k"))
                                .isInstanceOf(SynodException.Refused.class);
                    } else {
                        events.publish(lock, new Publication("t", Optional.empty(), thread));
                    }
                });
    }
}
