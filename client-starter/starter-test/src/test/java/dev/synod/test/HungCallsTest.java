package dev.synod.test;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.AbortRequest;
import dev.synod.api.AbortedCalls;
import dev.synod.api.Run;
import dev.synod.api.StartRunRequest;
import dev.synod.client.internal.Timers;
import dev.synod.spring.Fenced;
import dev.synod.spring.JobDefinition;
import dev.synod.spring.Jobs;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Partitioned;
import dev.synod.spring.aop.CurrentLease;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Mono;

/** Does a hung call end when its time is over or an operator says so, and does nothing run beside it until it has? */
@Timeout(120)
class HungCallsTest {

    private static final Instant FIRING = Instant.parse("2026-01-01T00:01:00Z");
    private static final String POLLER = "boss.dev.synod.test.HungCallsTest.Poller.poll";
    private static final String IMPORT = "tenants.dev.synod.test.HungCallsTest.TenantImport.run";
    private static final List<String> CALLS = new CopyOnWriteArrayList<>();

    /** The calls that hang, each until its future is complete. They ignore interrupts, as a read of a socket does. */
    private static final Map<String, CompletableFuture<Boolean>> HANGING = new ConcurrentHashMap<>();

    private static final List<String> INTERRUPTED = new CopyOnWriteArrayList<>();

    private final Town town = new Town();

    @BeforeEach
    void forget() {
        CALLS.clear();
        HANGING.clear();
        INTERRUPTED.clear();
    }

    @AfterEach
    void close() {
        HANGING.values().forEach(end -> end.complete(true));
        town.advance(Duration.ZERO);
        town.close();
    }

    private static void hang(String call) {
        HANGING.put(call, new CompletableFuture<>());
    }

    private void end(String call) {
        requireNonNull(HANGING.remove(call)).complete(true);
        town.advance(Duration.ZERO);
    }

    private static void work(String call, Timers timers) {
        CALLS.add(call);
        var end = HANGING.get(call);
        while (end != null && !end.isDone()) {
            try {
                timers.await(end);
            } catch (CompletionException interrupted) {
                INTERRUPTED.add(call + " " + Thread.interrupted());
            }
        }
    }

    private Run run() {
        return town.operator().run("settle", FIRING).orElseThrow();
    }

    private List<String> aborted(String job, boolean force) {
        var calls = town.operator().abort(job, new AbortRequest(Optional.of(force))).calls();
        town.advance(ofSeconds(1));
        return calls.stream().map(AbortedCalls.Call::what).toList();
    }

    @Test
    void aRunPastItsTimeoutKeepsItsLeaseUntilItsThreadHasEndedAndCannotCommit() {
        hang("settle 1");
        town.starts("a", Settling.class, "limit=30s");
        town.starts("b", Settling.class, "limit=30s");

        town.advance(ofSeconds(89));
        assertThat(INTERRUPTED).isEmpty();
        town.advance(ofMinutes(5));
        assertThat(INTERRUPTED).containsExactly("settle 1 true");
        assertThat(run().state()).isEqualTo(Run.State.claimed);
        assertThat(CALLS).containsExactly("settle 1");

        end("settle 1");
        assertThat(run().detail()).get().asString().contains("its timeout of 30s is over");
        assertThat(town.booked()).isEmpty();

        town.advance(ofSeconds(10));
        assertThat(town.booked()).as("the retry").containsExactly(2L);
    }

    @Test
    void anAbortedRunFailsWhenItsThreadHasEnded() {
        hang("settle 1");
        town.starts("a", Settling.class);
        town.advance(ofSeconds(70));

        assertThat(aborted("settle", false)).hasSize(1);
        assertThat(INTERRUPTED).containsExactly("settle 1 true");
        assertThat(run().state()).isEqualTo(Run.State.claimed);

        end("settle 1");
        assertThat(run().detail()).get().asString().contains("test has aborted it");
        assertThat(town.booked()).isEmpty();
    }

    /** Without a fence, the repetition would wait for the transaction that hangs. */
    @Test
    void forceFreesAJobInTheInstanceInWhichItHangs() {
        hang("settle 1");
        town.starts("a", FencedSettlement.class);
        town.advance(ofSeconds(70));

        aborted("settle", true);
        assertThat(run().state()).isEqualTo(Run.State.failed);
        town.operator().requestRun("settle", StartRunRequest.of(FIRING));
        town.advance(ofSeconds(1));
        end("settle 1");

        assertThat(run().state()).isEqualTo(Run.State.succeeded);
        assertThat(town.booked()).containsExactly(2L);
    }

    @Test
    void aRunWithoutATransactionThatReturnsAfterItsTimeoutHasFailed() {
        hang("batch");
        town.starts("a", Batch.class);
        town.advance(ofSeconds(95));

        end("batch");

        assertThat(run().state()).isEqualTo(Run.State.failed);
    }

    @Test
    void aTimeoutOfWorkInOtherThreadsIsRefused() {
        assertThatThrownBy(() -> town.starts("a", Elsewhere.class)).hasStackTraceContaining("but returns a future");
    }

    @Test
    void aPublisherIsCancelled() {
        town.starts("a", Publishing.class);

        town.advance(ofSeconds(91));

        assertThat(town.timers().await(Publishing.CANCELLED)).isTrue();
    }

    @Test
    void aPollerThatTakesFarLongerThanUsualIsReportedAndGoesOnAfterForce() {
        town.starts("a", Leading.class);
        town.advance(ofSeconds(5));
        hang("poll");
        town.advance(ofSeconds(70));
        assertThat(CALLS).hasSize(2);

        assertThat(aborted(POLLER, false)).containsExactly("the call");
        town.advance(ofSeconds(30));
        assertThat(CALLS).hasSize(2);

        var hung = requireNonNull(HANGING.remove("poll"));
        aborted(POLLER, true);
        town.advance(ofSeconds(15));
        hung.complete(true);
        assertThat(CALLS).hasSize(3);
    }

    @Test
    void aHungKeyDoesNotStopTheOthersAndIsNotCalledBesideItself() {
        hang("north");
        town.starts("a", Importing.class, "limit=5s");

        town.advance(ofSeconds(30));

        assertThat(CALLS).containsExactly("north", "south", "south", "south");
        assertThat(aborted(IMPORT, false)).containsExactly("the call for the key north");
        end("north");
        town.advance(ofSeconds(10));
        assertThat(CALLS).endsWith("north", "south");
    }

    @Test
    void severalKeysAreWorkedOnAtOnce() {
        Stream.of("a", "b", "c").forEach(HungCallsTest::hang);
        town.starts("a", ImportingTwo.class);
        town.advance(ofSeconds(5));
        assertThat(CALLS).containsExactlyInAnyOrder("a", "b");

        end("b");

        assertThat(CALLS).containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    void theStatedNumberOfRunsIsAtWorkNotCountingHungOnes() {
        var jobs = town.starts("a", Nothing.class, "synod.client.scheduling.concurrency=2").bean(Jobs.class);
        for (var name : List.of("a", "b", "c", "d", "e")) {
            hang(name);
            var job = JobDefinition.cron(name, "0 1 0 * * *", ZoneOffset.UTC).timeout(ofSeconds(30));
            jobs.schedule(job, () -> work(name, town.timers()));
        }

        town.advance(ofSeconds(70));
        assertThat(CALLS).hasSize(2);
        end(CALLS.get(0));
        assertThat(CALLS).hasSize(3);
        town.advance(ofSeconds(33));
        assertThat(CALLS).hasSize(5);
    }

    static class Nothing {}

    @Import(Town.VirtualScheduling.class)
    @Transactional
    static class Batch {

        private final Timers timers;

        Batch(Timers timers) {
            this.timers = timers;
        }

        @Scheduled(cron = "0 1 0 * * *", zone = "UTC")
        @OncePerCluster(value = "settle", timeout = "30s")
        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public void settle() {
            work("batch", timers);
        }
    }

    static class Elsewhere {

        @Scheduled(cron = "0 1 0 * * *")
        @OncePerCluster(value = "settle", timeout = "30s")
        public CompletableFuture<String> settle() {
            return new CompletableFuture<>();
        }
    }

    @Import({Settlement.class, Town.VirtualScheduling.class})
    static class Settling {}

    static class Settlement {

        private final JdbcTemplate jdbc;
        private final Timers timers;

        Settlement(JdbcTemplate jdbc, Timers timers) {
            this.jdbc = jdbc;
            this.timers = timers;
        }

        @Scheduled(cron = "0 1 0 * * *", zone = "UTC")
        @OncePerCluster(value = "settle", retries = 1, timeout = "${limit:}")
        @Transactional
        public void settle() {
            jdbc.update("insert into booking (sequence) values (?)", CurrentLease.run().attempt());
            work("settle " + CurrentLease.run().attempt(), timers);
        }
    }

    @Import(Town.VirtualScheduling.class)
    static class FencedSettlement extends Settlement {

        FencedSettlement(JdbcTemplate jdbc, Timers timers) {
            super(jdbc, timers);
        }

        @Scheduled(cron = "0 1 0 * * *", zone = "UTC")
        @OncePerCluster(value = "settle", retries = 1)
        @Transactional
        @Fenced
        @Override
        public void settle() {
            super.settle();
        }
    }

    @Import(Town.VirtualScheduling.class)
    static class Publishing {

        private static final CompletableFuture<Boolean> CANCELLED = new CompletableFuture<>();

        @Scheduled(cron = "0 1 0 * * *", zone = "UTC")
        @OncePerCluster(value = "settle", timeout = "30s")
        public Mono<Void> publish() {
            return Mono.<Void>never().doOnCancel(() -> CANCELLED.complete(true));
        }
    }

    @Import({Poller.class, Town.VirtualScheduling.class})
    static class Leading {}

    static class Poller {

        private final Timers timers;

        Poller(Timers timers) {
            this.timers = timers;
        }

        @Scheduled(fixedDelay = 10_000)
        @LeaderOnly("boss")
        public void poll() {
            work("poll", timers);
        }
    }

    @Import({TenantImport.class, Town.VirtualScheduling.class})
    static class Importing {}

    static class TenantImport {

        private final Timers timers;

        TenantImport(Timers timers) {
            this.timers = timers;
        }

        @Scheduled(fixedDelay = 10_000)
        @Partitioned(name = "tenants", keys = {"north", "south"}, timeout = "${limit}")
        public void run() {
            work(CurrentLease.partition().key(), timers);
        }
    }

    @Import(Town.VirtualScheduling.class)
    static class ImportingTwo {

        private final Timers timers;

        ImportingTwo(Timers timers) {
            this.timers = timers;
        }

        @Scheduled(fixedDelay = 10_000)
        @Partitioned(name = "tenants", keys = {"a", "b", "c"}, concurrency = 2)
        public void run() {
            work(CurrentLease.partition().key(), timers);
        }
    }
}
