package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.CandidateRequest;
import dev.synod.api.ClaimRequest;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.OutcomeRequest;
import dev.synod.api.Run;
import dev.synod.client.Leadership;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.CurrentLease;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Is a firing made up if Synod was away or its leader was dead, and no other? */
@SynodTest
@SpringBootTest(
        classes = MissedFiringsTest.Application.class, properties = "spring.datasource.generate-unique-name=true")
@Timeout(120)
class MissedFiringsTest {

    private static final String REPORT = "reports.dev.synod.test.MissedFiringsTest.Work.report";

    @Autowired
    private Work work;

    @Autowired
    private SynodControl synod;

    /** All methods fire at each full minute. This is the next, and the test begins 30 s before it. */
    private Instant firing = Instant.EPOCH;

    @BeforeEach
    void begin() {
        firing = synod.clock().instant().truncatedTo(ChronoUnit.MINUTES).plusSeconds(120);
        advanceTo(-30);
        work.calls().clear();
    }

    /** @param second counted from the firing */
    private void advanceTo(int second) {
        synod.advance(Duration.between(synod.clock().instant(), firing.plusSeconds(second)));
    }

    private List<String> calls(String method) {
        return work.calls().stream().filter(call -> call.startsWith(method)).toList();
    }

    @Test
    void ofTheFiringsOfAnOutageTheNewestRunsWhenSynodIsBack() {
        synod.cutOff();
        advanceTo(140);
        assertThat(work.calls()).isEmpty();

        synod.reconnect();
        advanceTo(145);

        assertThat(calls("settle")).containsExactly("settle " + firing.plusSeconds(120));
        assertThat(calls("both")).containsExactly("both " + firing.plusSeconds(120));
        advanceTo(175);
        assertThat(calls("settle")).hasSize(1);
    }

    @Test
    void aMissedFiringWaitsForARunThatIsInItsWay() {
        try (var theirs = synod.otherRuns("settle", firing.minusSeconds(45))) {
            advanceTo(-1);
            synod.cutOff();
            advanceTo(15);
            synod.reconnect();
            advanceTo(25);
            assertThat(calls("settle")).isEmpty();
            succeed("settle", firing.minusSeconds(45), theirs.fencingToken());
        }

        advanceTo(35);

        assertThat(calls("settle")).containsExactly("settle " + firing);
    }

    private void succeed(String job, Instant due, long token) {
        synod.client().finish(
                job, due, new OutcomeRequest(Optional.of(token), Optional.of("succeeded"), Optional.empty()));
    }

    @Test
    void aLeaderRecordsItsFiringsAndOtherCallsJustRun() {
        advanceTo(1);
        work.report();
        work.report();

        assertThat(calls("report")).containsExactly("report", "report", "report");
        assertThat(synod.client().run(REPORT, firing).map(Run::state)).contains(Run.State.succeeded);
    }

    @Test
    void theFiringOfADeadLeaderIsMadeUpOnce() {
        advanceTo(-5);
        leaderThatDies();

        advanceTo(4);
        assertThat(calls("report")).isEmpty();
        advanceTo(7);

        assertThat(calls("report")).hasSize(1);
        assertThat(calls("both")).containsExactly("both " + firing);
        advanceTo(59);
        assertThat(calls("report")).hasSize(1);
    }

    @Test
    void aFiringThatTheDeadLeaderHadBegunIsNotMadeUp() {
        advanceTo(-5);
        var session = leaderThatDies();
        advanceTo(0);
        synod.client().claim(REPORT, firing, new ClaimRequest(Optional.of(session), Optional.empty(), Optional.of(1)));

        advanceTo(30);

        assertThat(calls("report")).isEmpty();
    }

    @Test
    void aFiringThatALivingLeaderHasLeftOutIsMadeUpByTheNext() {
        try (var theirs = synod.otherLeads("reports")) {
            assertThat(theirs.fencingToken()).isPositive();
            advanceTo(10);
            assertThat(calls("report")).isEmpty();
        }

        advanceTo(11);

        assertThat(calls("report")).hasSize(1);
    }

    @Test
    void aFiringThatTheLeaderBeforeHasRunIsNotMadeUp() {
        advanceTo(-5);
        var session = leaderThatDies();
        advanceTo(0);
        var claim = new ClaimRequest(Optional.of(session), Optional.empty(), Optional.of(1));
        succeed(REPORT, firing, synod.client().claim(REPORT, firing, claim).fencingToken());

        advanceTo(30);
        assertThat(calls("report")).isEmpty();
        advanceTo(61);
        assertThat(calls("report")).hasSize(1);
    }

    /** If it ran without a record, and only this process were cut off, the next leader would repeat it. */
    @Test
    void aLeaderThatCannotRecordAFiringRunsItWhenItCan() {
        advanceTo(-1);
        synod.cutOff();
        advanceTo(20);
        assertThat(calls("report")).isEmpty();

        synod.reconnect();
        advanceTo(30);

        assertThat(calls("report")).hasSize(1);
    }

    /** Another process takes the lead, and sends no keep-alive. Returns its session, whose TTL is 10 s. */
    private String leaderThatDies() {
        var client = synod.client();
        var name = UUID.randomUUID().toString();
        Optional<String> none = Optional.empty();
        var request = new OpenSessionRequest(Optional.of("dying"), Optional.of("10s"), Optional.empty());
        var session = client.open(request, name).id();
        client.stand("reports", name, new CandidateRequest(Optional.of(session), none, none, none, Optional.empty()));
        client.transferLead("reports", name);
        return session;
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableScheduling
    static class Application {

        @Bean
        Work work() {
            return new Work();
        }
    }

    static class Work {

        private final List<String> calls = new CopyOnWriteArrayList<>();

        public List<String> calls() {
            return calls;
        }

        @OncePerCluster("settle")
        @Scheduled(cron = "0 * * * * *", zone = "UTC")
        public void settle() {
            calls.add("settle " + CurrentLease.run().firing());
        }

        @LeaderOnly("reports")
        @Scheduled(cron = "0 * * * * *", zone = "UTC")
        public void report() {
            calls.add(CurrentLease.current().orElseThrow() instanceof Leadership ? "report" : "report without a lead");
        }

        @LeaderOnly("reports")
        @OncePerCluster("both")
        @Scheduled(cron = "0 * * * * *", zone = "UTC")
        public void both() {
            calls.add("both " + CurrentLease.run().firing());
        }
    }
}
