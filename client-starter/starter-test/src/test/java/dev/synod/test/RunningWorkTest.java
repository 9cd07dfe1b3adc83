package dev.synod.test;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.Run;
import dev.synod.api.Session;
import dev.synod.api.event.Event;
import dev.synod.client.Elections;
import dev.synod.client.Lease;
import dev.synod.client.Locks;
import dev.synod.client.Runs;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.SynodSession;
import dev.synod.client.internal.Timers;
import dev.synod.embedded.EmbeddedCluster;
import dev.synod.embedded.EmbeddedSynodClient;
import dev.synod.embedded.VirtualTimers;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.CausalListener;
import dev.synod.spring.ClusterConcurrencyLimit;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Jobs;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.adapter.SynodLeaderInitiator;
import dev.synod.spring.adapter.SynodLockRegistry;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.internal.wiring.ClientExecutors;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.scheduling.annotation.Scheduled;

/** Does a process keep from others what protects its running work, and nothing else? */
@Timeout(120)
class RunningWorkTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration MOMENT = Duration.ofSeconds(1);

    /** The work of {@link #beginAll}, by a part of the name of its lock or election. */
    private static final List<String> TAKEN =
            List.of("locked", "limited", "by-hand", "registry", "led", "listener", "granted");

    private final VirtualTimers timers = new VirtualTimers();
    private final EmbeddedCluster cluster = EmbeddedCluster.on(timers);
    private final EmbeddedSynodClient mine = cluster.connect();
    private final EmbeddedSynodClient others = cluster.connect();
    private final Work work = new Work(timers);
    private final ConfigurableApplicationContext context = start();
    private final Tasks tasks = context.getBean(Tasks.class);
    private final Locks locks = context.getBean(Locks.class);
    private final String session = context.getBean(SynodSession.class).session().orElseThrow();
    private final Instant firing = timers.clock().instant();

    @AfterEach
    void end() {
        work.ends.values().forEach(end -> end.complete(true));
        timers.settle();
        context.close();
        cluster.close();
    }

    @Test
    void anOutageFreesNothingUnderWhichWorkRunsAndEverythingElse() {
        beginAll();
        var brief = locks.acquire("brief", Duration.ZERO);
        mine.cutOff();
        begin(brief::close);

        outage();

        assertThat(work.leases.values()).isNotEmpty().noneMatch(Lease::isValid);
        assertThat(context.getBean(SynodSession.class).session()).isPresent().get().isNotEqualTo(session);
        assertThatEachIsFreedWhenItsWorkEnds();
    }

    @Test
    void aShutdownFreesNothingUnderWhichWorkRunsAndEverythingElse() {
        beginAll();

        context.close();

        assertThatThrownBy(() -> locks.acquire("new", Duration.ZERO)).isInstanceOf(SynodException.Unavailable.class);
        assertThatEachIsFreedWhenItsWorkEnds();
    }

    @Test
    void aRoleIsKeptAfterAnOutageUntilItsEndpointsHaveStopped() {
        var role = new SynodLeaderInitiator(context.getBean(Elections.class), "role", event -> {
            if (event instanceof OnRevokedEvent) {
                work.on("role");
            }
        });
        role.start();
        role.stand();
        timers.advance(MOMENT);

        outage();
        timers.advance(MINUTE);
        assertThat(taken()).containsExactly("role");

        work.end("role");
        timers.advance(MOMENT);
        assertThat(role.leadership()).isPresent();
    }

    @Test
    void aLeadThatIsGivenUpGoesToNobodyUntilItsCallsHaveEnded() {
        begin(tasks::led);
        timers.settle();
        var candidacy = context.getBean(Elections.class).stand("led");

        candidacy.withdraw();
        candidacy.standAgain();
        timers.advance(MINUTE);
        assertThat(candidacy.leadership()).isEmpty();
        assertThat(others.election("led", 0, Duration.ZERO).term()).contains(work.lease("led").fencingToken());

        work.end("led");
        timers.advance(MOMENT);
        assertThat(candidacy.leadership()).isPresent();
    }

    /** A failed run is not repeated. */
    @Test
    void aLostRunThatFailsHasFailedUnlessTheLossIsTheCause() {
        var jobs = context.getBean(Jobs.class);
        Stream.of("fails", "checks").forEach(job -> begin(() -> jobs.runNow(job)));
        timers.settle();
        outage();

        work.end("fails");
        work.end("checks");
        timers.advance(MOMENT);

        assertThat(others.run("fails", firing).map(Run::state)).contains(Run.State.failed);
        assertThat(others.run("checks", firing).map(Run::attempt)).contains(2);
    }

    /** Its failures count only through what the cluster says. */
    private void begin(Runnable task) {
        var unused = CompletableFuture.runAsync(task, timers.executor());
    }

    private void beginAll() {
        var jobs = context.getBean(Jobs.class);
        var runs = context.getBean(Runs.class);
        var registry = context.getBean(SynodLockRegistry.class);
        var elections = context.getBean(Elections.class);
        elections.stand("idle");
        elections.stand("granted").onGranted(lead -> work.on("granted"));
        Stream.<Runnable>of(
                        tasks::locked,
                        tasks::limited,
                        tasks::led,
                        tasks::publish,
                        () -> jobs.runNow("job"),
                        () -> jobs.once("once", () -> work.on("once")),
                        () -> {
                            var run = runs.claim("claimed", firing, 3).orElseThrow();
                            work.on("claimed");
                            run.succeeded();
                        },
                        () -> {
                            try (var held = locks.acquire("by-hand", Duration.ZERO)) {
                                work.on(held.name());
                            }
                        },
                        () -> {
                            var lock = registry.obtain("registry");
                            lock.lock();
                            try {
                                work.on("registry");
                            } finally {
                                lock.unlock();
                            }
                        })
                .forEach(this::begin);
        timers.advance(MOMENT);
        assertThat(taken()).hasSize(TAKEN.size() + 1).contains("idle");
    }

    private void assertThatEachIsFreedWhenItsWorkEnds() {
        timers.advance(MINUTE);
        assertThat(taken()).hasSize(TAKEN.size()).doesNotContain("idle");
        for (var name : TAKEN) {
            assertThat(taken()).as("while it runs").anyMatch(taken -> taken.contains(name));
            work.end(name);
            timers.advance(MOMENT);
            assertThat(taken()).as("after it").noneMatch(taken -> taken.contains(name));
        }
        Map.of("job", firing, "claimed", firing, "once", Instant.EPOCH).forEach((job, at) -> {
            assertThat(others.run(job, at).map(Run::state)).contains(Run.State.claimed);
            work.end(job);
            timers.advance(MOMENT);
            assertThat(others.run(job, at).map(Run::state)).contains(Run.State.succeeded);
        });
        assertThatThrownBy(this::taken).as("the session is closed").isInstanceOf(SynodException.Refused.class);
    }

    /** The locks and elections of the first session. This renews it, so wait for more than a TTL before it. */
    private List<String> taken() {
        var now = others.keepAlive(session);
        return Stream.concat(
                        now.holds().stream().map(Session.HeldLock::lock),
                        now.candidacies().stream().map(Session.Candidacy::election))
                .toList();
    }

    /** Twice the TTL, after which the cluster counts the TTL again, as a node that is started again does. */
    private void outage() {
        mine.cutOff();
        for (int second = 0; second < 20; second++) {
            others.keepAlive(session);
            timers.advance(MOMENT);
        }
        mine.reconnect();
        timers.advance(Duration.ofSeconds(3));
    }

    private ConfigurableApplicationContext start() {
        var started = new SpringApplicationBuilder(Application.class, Tasks.class)
                .web(WebApplicationType.NONE)
                .properties("synod.client.drain-timeout=10ms", "spring.datasource.generate-unique-name=true")
                .initializers((GenericApplicationContext fresh) -> {
                    fresh.registerBean(Work.class, () -> work);
                    fresh.registerBean(SynodClient.class, () -> mine);
                    fresh.registerBean(Timers.class, () -> timers);
                    fresh.registerBean(ClientExecutors.class, () -> ClientExecutors.of(timers.executor()));
                    fresh.registerBean(SynodAutoConfiguration.CLOCK, Clock.class, timers::clock);
                })
                .run();
        timers.settle();
        return started;
    }

    /** Work that goes on until the test ends it. */
    static final class Work {

        private final Timers timers;
        private final Map<String, CompletableFuture<Boolean>> ends = new ConcurrentHashMap<>();
        private final Map<String, Lease> leases = new ConcurrentHashMap<>();

        Work(Timers timers) {
            this.timers = timers;
        }

        void on(String name) {
            CurrentLease.current().ifPresent(lease -> leases.putIfAbsent(name, lease));
            timers.await(ends.computeIfAbsent(name, begun -> new CompletableFuture<>()));
        }

        Lease lease(String name) {
            return requireNonNull(leases.get(name));
        }

        void end(String name) {
            requireNonNull(ends.get(name), name).complete(true);
        }
    }

    static class Tasks {

        private final Work work;

        Tasks(Work work) {
            this.work = work;
        }

        @DistributedLock("locked")
        public void locked() {
            work.on("locked");
        }

        @ClusterConcurrencyLimit(name = "limited", limit = 2)
        public void limited() {
            work.on("limited");
        }

        @LeaderOnly("led")
        public void led() {
            work.on("led");
        }

        @CausalEvent(topic = "orders")
        public String publish() {
            return "order";
        }

        @CausalListener(topic = "orders", name = "listener")
        public void listen(Event event) {
            work.on("listener");
        }

        @OncePerCluster("job")
        @Scheduled(cron = "0 0 2 * * *")
        public void job() {
            work.on("job");
        }

        @OncePerCluster("fails")
        @Scheduled(cron = "0 0 2 * * *")
        public void fails() {
            work.on("fails");
            throw new IllegalStateException("no paper");
        }

        @OncePerCluster("checks")
        @Scheduled(cron = "0 0 2 * * *")
        public void checks() {
            work.on("checks");
            CurrentLease.run().requireValid();
        }
    }

    @EnableAutoConfiguration
    static class Application {}
}
