package dev.synod.coordination.state;

import static dev.synod.coordination.KeyReport.Stage.DONE;
import static dev.synod.coordination.KeyReport.Stage.DUE;
import static dev.synod.coordination.KeyReport.Stage.TAKEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.KeyFiringView;
import dev.synod.coordination.KeyReport;
import dev.synod.coordination.KeyReport.Stage;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The firing that is stored for each key. Spec: {@code KeyFirings.tla}. */
class KeyFiringTableTest {

    private static final String HOURLY = "cron 0 0 * * * * in UTC";
    private static final Optional<String> NONE = Optional.empty();

    private final Play play = new Play();
    private final Instant one = play.now().minusSeconds(7_200);
    private final Instant two = one.plusSeconds(3_600);
    private final Owned first = own("p", "acme");

    private record Owned(SessionId session, String key, FencingToken token) {}

    /** A state in which each field has several values. */
    static CoordinationState varied() {
        var test = new KeyFiringTableTest();
        test.report(test.first, DUE, test.one, Optional.of("no owner"));
        var other = test.own("q", "globex");
        test.report(other, DONE, test.two, Optional.of("no paper"));
        test.play.say(new Command.ReportKeys(other.session(), "tenants", new JobName("bill"), "every PT1M", List.of(
                new KeyReport("globex", other.token(), test.one, TAKEN, NONE, NONE))));
        var election = new ElectionName("shards:partitions:0");
        test.play.say(new Command.EnterElection(
                election, new CandidateName("c"), new Owner.InSession(other.session()), "", 0));
        test.play.say(new Command.ReportKeys(other.session(), "shards", new JobName("bill"), HOURLY, List.of(
                new KeyReport("0", FencingToken.grantedAt(test.play.position()), test.one, TAKEN, NONE, NONE))));
        test.play.close(test.first.session());
        test.sweepAfter(Duration.ofHours(2), other);
        test.play.coordination.logSealed();
        return test.play.coordination;
    }

    @Test
    void theNextOwnerFindsWhatIsDueAndTheEarlierOneChangesNothing() {
        assertThat(report(first, TAKEN, one)).extracting(KeyFiringView::firing).containsExactly(one);
        report(first, DUE, two);
        play.say(new Command.Withdraw(new ElectionName("tenants:partitions:acme"), new CandidateName("p")));
        var next = own("q", "acme");

        assertThat(report(first, DONE, two)).isEmpty();
        assertThat(report(new Owned(first.session(), "acme", next.token()), DONE, two)).isEmpty();
        assertThat(report(next, TAKEN, play.now()))
                .containsExactly(new KeyFiringView("acme", next.token(), HOURLY, two, true, NONE, NONE));
    }

    @Test
    void aLateOrRepeatedReportOpensNoFiringAgain() {
        report(first, DUE, two);
        var done = report(first, DONE, two, Optional.of("no paper"));

        assertThat(List.of(report(first, DUE, two), report(first, DUE, one), report(first, DONE, two)))
                .containsOnly(done);
        assertThat(done.getFirst().isDue()).isFalse();
    }

    @Test
    void aFailureStaysUntilACallSucceedsAndAMissUntilTheNextFiring() {
        report(first, DUE, one, Optional.of("no owner"));
        var failed = report(first, DONE, one, Optional.of("no paper")).getFirst();
        assertThat(List.of(failed.missed(), failed.failure()))
                .containsExactly(Optional.of("no owner"), Optional.of("no paper"));

        var due = report(first, DUE, two).getFirst();
        assertThat(List.of(due.missed(), due.failure())).containsExactly(NONE, Optional.of("no paper"));
        assertThat(report(first, DONE, two).getFirst().failure()).isEmpty();
    }

    @Test
    void anotherScheduleAndARestoredClusterBeginAgain() {
        report(first, DUE, one);
        var taken = new KeyReport("acme", first.token(), two, TAKEN, NONE, NONE);
        play.say(new Command.ReportKeys(first.session(), "tenants", new JobName("sync"), "every PT1M", List.of(taken)));
        assertThat(stored())
                .containsExactly(new KeyFiringView("acme", first.token(), "every PT1M", two, false, NONE, NONE));

        play.beginCluster(1_000);
        play.coordination.check();
        assertThat(stored()).isEmpty();
    }

    @Test
    void theClusterAfterASealedLogKeepsTheFirings() {
        var due = report(first, DUE, one);

        play.coordination.logSealed();
        play.beginCluster(1_000);

        assertThat(stored()).isEqualTo(due);
    }

    @Test
    void aFiringFarAheadIsRefusedAndNamesTheClock() {
        report(first, TAKEN, one);

        var stored = report(first, DUE, play.now().plus(Duration.ofDays(1))).getFirst();

        assertThat(stored.firing()).isEqualTo(one);
        assertThat(stored.isDue()).isFalse();
        assertThat(stored.missed().orElseThrow()).contains("The clock of " + first.session() + " is ahead");
    }

    @Test
    void aKeyIsForgottenAWeekAfterItsLastOwnerAndNotWhileItMoves() {
        var stays = own("q", "stays");
        var moves = own("r", "moves");
        List.of(first, stays, moves).forEach(key -> report(key, TAKEN, one));
        play.close(first.session());
        play.close(moves.session());
        sweepAfter(Duration.ofDays(400), stays);
        assertThat(stored()).hasSize(3);
        report(own("s", "moves"), TAKEN, two);

        sweepAfter(Duration.ofDays(8), stays);

        assertThat(stored()).extracting(KeyFiringView::key).containsExactly("moves", "stays");
        assertThat(stored()).extracting(KeyFiringView::firing).containsOnly(one);
    }

    @Test
    void aFullStateTakesNoNewKeyButEachResult() {
        report(first, DUE, one);
        var other = own("q", "globex");
        play.say(new Command.SetMemoryLimit(play.coordination.memory().used()));

        assertThat(play.say(command(other, TAKEN, one, NONE))).isInstanceOf(Outcome.QuotaReached.class);
        assertThat(report(first, DONE, one, Optional.of("no paper")))
                .containsExactly(new KeyFiringView("acme", first.token(), HOURLY, one, false, NONE, Optional.of("")));
    }

    /** The clock of a play has a second for each position. */
    private void sweepAfter(Duration time, Owned reporter) {
        play.skipTo(new Position(play.position().number() + time.toSeconds()));
        report(reporter, TAKEN, one);
    }

    private Owned own(String process, String key) {
        var session = play.open(process);
        var election = new ElectionName("tenants:partitions:" + key);
        play.say(new Command.EnterElection(election, new CandidateName(process), new Owner.InSession(session), "", 0));
        return new Owned(session, key, FencingToken.grantedAt(play.position()));
    }

    private List<KeyFiringView> report(Owned key, Stage stage, Instant firing) {
        return report(key, stage, firing, NONE);
    }

    private List<KeyFiringView> report(Owned key, Stage stage, Instant firing, Optional<String> cause) {
        return ((Outcome.KeysReported) play.say(command(key, stage, firing, cause))).firings();
    }

    /** @param cause of a miss if the firing is due, and else of a failure */
    private static Command command(Owned key, Stage stage, Instant firing, Optional<String> cause) {
        var report = new KeyReport(
                key.key(), key.token(), firing, stage, stage == DUE ? cause : NONE, stage == DUE ? NONE : cause);
        return new Command.ReportKeys(key.session(), "tenants", new JobName("sync"), HOURLY, List.of(report));
    }

    private List<KeyFiringView> stored() {
        return play.coordination.keyFirings("tenants").getOrDefault("sync", List.of());
    }
}
