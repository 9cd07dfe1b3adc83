package dev.synod.sharedlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.JobHistory;
import dev.synod.coordination.KeyReport;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.RequestView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.ScheduleView;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.sharedlog.LogStore.NewRow;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of a job's schedule and of its retry if the database loses commits, or is restored? */
class LogRecoveryTest extends ReplicaFixture {

    private static final JobName JOB = new JobName("bill");
    private static final Instant FIRING = Instant.parse("2026-01-01T00:00:00Z");

    private void declare(ReplicaHost host, SessionId session) {
        var schedule = new NameUse(NameUse.Kind.SCHEDULE, JOB.text(), "every PT1M");
        submit(host, new Command.UseNames(session, List.of(schedule)));
    }

    private ReplicaHost withAWaitingRetry(int level) {
        var host = start(settings.withLevel(level));
        var session = open(host);
        declare(host, session);
        var claim = new Command.ClaimRun(JOB, FIRING, session, "shop", 3, Command.Overlap.REFUSED);
        var run = ((Outcome.RunFound) submit(host, claim)).run();
        var end = new Command.FinishRun(JOB, FIRING, run.token(), RunView.Verdict.FAILED, Optional.empty());
        submit(host, new Command.FailRun(end, 5, Duration.ofMinutes(1)));
        assertThat(history(host).waiting()).hasSize(1);
        return host;
    }

    private JobHistory history(ReplicaHost host) {
        return answer(host.replica().read(state -> state.history(JOB, Optional.empty(), 1), WITHIN));
    }

    private void loseARow(ReplicaHost... readers) {
        writeRows(readers[0], 1);
        Stream.of(readers).forEach(this::holders);
        log.lose(1);
        pass(Duration.ofSeconds(3));
    }

    private Instant databaseTime(ReplicaHost host) {
        pass(Duration.ofSeconds(1));
        writeRows(host, 1);
        return LogState.timeOf(log.read(log.lastRow(), 1).getFirst());
    }

    @Test
    void lostCommitsLeaveTheScheduleAndTheRetry() {
        var one = withAWaitingRetry(13);
        var before = history(one);

        loseARow(one);

        assertThat(one.brokenChains()).isOne();
        var after = history(start(settings));
        assertThat(after.schedule().map(ScheduleView::since)).contains(before.schedule().orElseThrow().since());
        assertThat(after.waiting()).isEqualTo(before.waiting());
    }

    @Test
    void replicasThatHaveDifferedKeepThemToo() {
        var one = withAWaitingRetry(13);
        var before = history(one);
        log.append(new NewRow(7, LogStore.RowId.ORIGIN, 0, RowEntry.encode(List.of(new RowEntry.Freeze()))), 1);
        pass(Duration.ofSeconds(3));

        assertThat(one.brokenChains()).isOne();
        assertThat(history(one).waiting()).isEqualTo(before.waiting());
    }

    @Test
    void atLevel12TheRetryIsRequestedAgain() {
        var one = withAWaitingRetry(12);

        loseARow(one, start(settings));

        assertThat(history(one).schedule()).isEmpty();
        assertThat(history(one).waiting()).extracting(RequestView::firing).containsExactly(FIRING);
    }

    @ParameterizedTest
    @ValueSource(ints = {12, 13})
    void aRestoredDatabaseDropsThemOnceHoweverManyStartWithTheSetting(int level) {
        var original = withAWaitingRetry(level);
        var restored = settings.restoredAt(databaseTime(original));
        original.crash();

        var first = start(restored);
        assertThat(history(first).schedule()).isEmpty();
        assertThat(history(first).waiting()).isEmpty();
        var session = open(first);
        declare(first, session);
        var second = start(restored);

        assertThat(history(second).schedule()).isPresent();
        assertThat(submit(first, acquire(session))).isInstanceOf(Outcome.Held.class);
    }

    @Test
    void theFiringOfAKeyOutlivesLostCommitsButNoRestore() {
        var one = start(settings);
        var session = open(one);
        var key = new ElectionName("tenants:partitions:acme");
        var owner = new Command.Owner.InSession(session);
        submit(one, new Command.EnterElection(key, new CandidateName("c"), owner, "", 0));
        var token = FencingToken.grantedAt(one.replica().applied());
        var due = new KeyReport("acme", token, FIRING, KeyReport.Stage.DUE, Optional.empty(), Optional.empty());
        submit(one, new Command.ReportKeys(session, "tenants", JOB, "every PT1M", List.of(due)));

        loseARow(one);
        assertThat(answer(one.replica().read(CoordinationState::groupsWithFirings, WITHIN))).containsExactly("tenants");

        var restored = start(settings.restoredAt(databaseTime(one)));
        assertThat(answer(restored.replica().read(CoordinationState::groupsWithFirings, WITHIN))).isEmpty();
    }

    @Test
    void theSettingActsAlsoIfAnotherReplicaHasNoticedTheLossFirst() {
        var server = withAWaitingRetry(13);
        var restored = settings.restoredAt(databaseTime(server));
        loseARow(server);

        assertThat(history(start(restored)).schedule()).isEmpty();
    }

    @Test
    void aSettingThatWasLeftOnDropsNothingAtALaterFailover() {
        var restored = settings.restoredAt(databaseTime(start(settings)));
        var one = start(restored);
        declare(one, open(one));

        loseARow(one);

        assertThat(history(start(restored)).schedule()).isPresent();
    }
}
