package dev.synod.test;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.ClaimRequest;
import dev.synod.api.Firing;
import dev.synod.api.Run;
import dev.synod.api.StartRunRequest;
import dev.synod.client.internal.Timers;
import dev.synod.spring.Jobs;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.CurrentLease;
import java.net.ConnectException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.Scheduled;

/** Are firings made up, retried and repeated as a job says, by several instances? All jobs fire every ten minutes. */
@Timeout(120)
class OperatedJobsTest {

    private static final String CRON = "0 */10 * * * *";
    private static final String REPORT = "boss.dev.synod.test.OperatedJobsTest.Work.report";
    private static final Instant MIDNIGHT = Instant.parse("2026-01-01T00:00:00Z");
    private static final List<Call> CALLS = new CopyOnWriteArrayList<>();

    /** The firings for which {@code settle} throws. */
    private static final Set<Instant> FAILING = ConcurrentHashMap.newKeySet();

    private final Town town = new Town();

    private record Call(String job, Instant firing, Instant begun) {}

    @BeforeEach
    void forget() {
        CALLS.clear();
        FAILING.clear();
    }

    @AfterEach
    void close() {
        town.close();
    }

    @Test
    void firingsAtWhichNoInstanceRanAreMadeUpAsEachJobSays() {
        downOverThreeFirings();

        start("c");
        start("d");
        advanceTo(49);

        assertThat(minutes("all")).containsExactly(10L, 20L, 30L, 40L);
        assertThat(calls("all")).extracting(Call::begun).as("one after the other").doesNotHaveDuplicates();
        assertThat(minutes("both")).containsExactly(10L, 20L, 30L, 40L);
        assertThat(minutes("recent")).containsExactly(10L, 30L, 40L);
        assertThat(minutes("last")).containsExactly(10L, 40L);
        assertThat(firing("last", 30).state()).isEqualTo(Firing.State.missed);
        assertThat(town.operator().job("last").orElseThrow().missed()).as("its last run did their work").isZero();
        assertThat(town.operator().job("none").orElseThrow().missed()).isEqualTo(3);
        assertThat(minutes("none")).containsExactly(10L);
        assertThat(firing(REPORT, 40).state()).isEqualTo(Firing.State.succeeded);
        Map.of("none", List.of(at(40), at(30), at(20)), REPORT, List.of(at(30), at(20)))
                .forEach((job, missed) -> assertThat(firings(job))
                        .filteredOn(firing -> firing.state() == Firing.State.missed)
                        .allMatch(firing -> firing.cause().equals(Optional.of(Firing.Cause.no_instance)))
                        .extracting(Firing::firing)
                        .isEqualTo(missed));
    }

    /** The run for minute 20 ends at 50:00, in the moment in which the scheduler calls. */
    @Test
    void aNewFiringWaitsForThoseThatAreMadeUp() {
        downOverThreeFirings();
        advanceTo(49);

        start("c");
        start("d");
        advanceTo(59);

        assertThat(minutes("all")).containsExactly(10L, 20L, 30L, 40L, 50L);
    }

    @Test
    void aFiringThatWasAbandonedLongAgoIsMadeUpFirst() {
        start("a").close();
        advanceTo(10);
        var session = town.session("dying");
        town.operator().claim("all", at(10), new ClaimRequest(Optional.of(session), Optional.empty(), Optional.of(3)));
        town.operator().close(session);
        advanceTo(81);

        start("b");
        advanceTo(89);

        assertThat(minutes("all")).containsExactly(10L, 20L, 30L, 40L, 50L, 60L, 70L, 80L);
    }

    @Test
    void aJobFailsIsRetriedFailsForGoodAndIsRepeatedOnRequest() {
        FAILING.add(at(10));
        start("a");
        start("b");

        advanceTo(25);

        assertThat(calls("settle")).containsExactly(
                new Call("settle", at(10), at(10)),
                new Call("settle", at(10), at(10).plusSeconds(30)),
                new Call("settle", at(10), at(10).plusSeconds(90)),
                new Call("settle", at(20), at(20)));
        assertThat(firing("settle", 10).state()).isEqualTo(Firing.State.failed);
        assertThat(firing("settle", 10).waiting()).isEmpty();

        FAILING.clear();
        town.operator().requestRun("settle", StartRunRequest.of(at(10)));
        town.advance(Duration.ZERO);

        assertThat(calls("settle")).hasSize(5).endsWith(new Call("settle", at(10), at(25)));
        assertThat(firing("settle", 10).run().orElseThrow())
                .returns(Run.State.succeeded, Run::state)
                .returns(4, Run::attempt);
        assertThat(firing("settle", 10).earlier()).hasSize(3).allSatisfy(run -> assertThat(run.detail().orElseThrow())
                .contains("IllegalStateException: not settled", "ConnectException: bank is down"));
    }

    @Test
    void aRetryOutlivesItsInstance() {
        FAILING.add(at(10));
        var first = start("a");
        advanceTo(10);
        first.close();
        FAILING.clear();
        advanceTo(15);

        start("b");

        assertThat(calls("settle")).hasSize(2).endsWith(new Call("settle", at(10), at(15)));
    }

    @Test
    void oneInstanceRunsARequestAndForALeadersJobThatIsTheLeader() {
        start("a");
        start("b");
        advanceTo(5);

        for (var job : List.of("none", "both", "manual", REPORT)) {
            town.operator().requestRun(job, StartRunRequest.now());
        }
        town.advance(Duration.ZERO);
        assertThat(CALLS).hasSize(4);
        advanceTo(9);

        assertThat(CALLS).extracting(Call::job).containsExactlyInAnyOrder("none", "both", "manual", "report");
        assertThat(firing(REPORT, 5).state()).isEqualTo(Firing.State.succeeded);
    }

    @Test
    void theApplicationRepeatsAFiringWithItsTimeAndOneThatSucceededOnlyByForce() {
        FAILING.add(at(10));
        var jobs = start("a").bean(Jobs.class);
        advanceTo(10);
        FAILING.clear();

        jobs.runAgain("settle", at(10));
        assertThatThrownBy(() -> jobs.runAgain("settle", at(10))).hasMessageContaining("call forceAgain");
        advanceTo(15);
        assertThat(minutes("settle")).as("without the retry that waited").containsExactly(10L, 10L);

        jobs.forceAgain("settle", at(10));
        assertThat(minutes("settle")).containsExactly(10L, 10L, 10L);
    }

    @Test
    void theApplicationRunsAMissedFiringButNoTimeThatIsNone() {
        downOverThreeFirings();
        var jobs = start("c").bean(Jobs.class);

        jobs.runAgain("none", at(30));

        assertThatThrownBy(() -> jobs.runAgain("none", at(31))).hasMessageContaining("no firing of its schedule");
        assertThatThrownBy(() -> jobs.forceAgain("none", at(50))).hasMessageContaining("is in the future");
        assertThat(minutes("none")).containsExactly(10L, 30L);
    }

    @Test
    void theApplicationRunsAFiringOfAnEarlierScheduleByForce() {
        var jobs = start("a").bean(Jobs.class);
        advanceTo(5);

        jobs.forceAgain("none", at(-7));

        assertThatThrownBy(() -> jobs.runAgain("none", at(-8))).hasMessageContaining("call forceAgain");
        assertThat(minutes("none")).contains(-7L);
    }

    private void downOverThreeFirings() {
        var instances = List.of(start("a"), start("b"));
        advanceTo(15);
        instances.forEach(Town.Instance::close);
        advanceTo(45);
    }

    private Town.Instance start(String name) {
        return town.starts(name, Scheduling.class);
    }

    private static Instant at(int minute) {
        return MIDNIGHT.plus(ofMinutes(minute));
    }

    private void advanceTo(int minute) {
        town.advance(Duration.between(town.timers().clock().instant(), at(minute)));
    }

    private static List<Call> calls(String job) {
        return CALLS.stream().filter(call -> call.job().equals(job)).toList();
    }

    private static List<Long> minutes(String job) {
        return calls(job).stream().map(call -> Duration.between(MIDNIGHT, call.firing()).toMinutes()).toList();
    }

    private List<Firing> firings(String job) {
        return town.operator().firings(job, Optional.empty(), 100).firings();
    }

    private Firing firing(String job, int minute) {
        return firings(job).stream().filter(one -> one.firing().equals(at(minute))).findFirst().orElseThrow();
    }

    @Import({Work.class, Town.VirtualScheduling.class})
    static class Scheduling {}

    static class Work {

        private final Timers timers;
        private final Clock clock;

        Work(Timers timers, Clock clock) {
            this.timers = timers;
            this.clock = clock;
        }

        /** Takes a minute if it is made up, and may overlap otherwise. */
        @Scheduled(cron = CRON, zone = "UTC")
        @OncePerCluster(value = "all", catchUp = "1d", overlap = true)
        public void all() {
            var over = new CompletableFuture<Boolean>();
            timers.after(ofSeconds(note("all").isBefore(clock.instant()) ? 60 : 1), () -> over.complete(true));
            timers.await(over);
        }

        @Scheduled(cron = CRON, zone = "UTC")
        @OncePerCluster(value = "recent", catchUp = "${window:20m}")
        public void recent() {
            note("recent");
        }

        @Scheduled(cron = CRON, zone = "UTC")
        @OncePerCluster(value = "last", catchUp = "last")
        public void last() {
            note("last");
        }

        @Scheduled(cron = CRON, zone = "UTC")
        @OncePerCluster(value = "none", catchUp = "none")
        public void none() {
            note("none");
        }

        @Scheduled(cron = Scheduled.CRON_DISABLED)
        @OncePerCluster(value = "manual", catchUp = "1d")
        public void manual() {
            note("manual");
        }

        @Scheduled(cron = CRON, zone = "UTC")
        @OncePerCluster(value = "settle", retries = 2, retryPause = "30s")
        public void settle() {
            if (FAILING.contains(note("settle"))) {
                throw new IllegalStateException("not settled", new ConnectException("bank is down"));
            }
        }

        @Scheduled(cron = CRON, zone = "UTC")
        @LeaderOnly("boss")
        @OncePerCluster(value = "both", catchUp = "1d")
        public void both() {
            note("both");
        }

        @Scheduled(cron = CRON, zone = "UTC")
        @LeaderOnly("boss")
        public void report() {
            CALLS.add(new Call("report", clock.instant(), clock.instant()));
        }

        private Instant note(String job) {
            var firing = CurrentLease.run().firing();
            CALLS.add(new Call(job, firing, clock.instant()));
            return firing;
        }
    }
}
