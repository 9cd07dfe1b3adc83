package dev.synod.sharedlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.RequestView;
import dev.synod.coordination.ScheduleView;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.Answer;
import dev.synod.node.port.WatchKey;
import dev.synod.node.snapshot.SnapshotCodec;
import dev.synod.sharedlog.LogStore.NewRow;
import dev.synod.sharedlog.ReplicaHost.Fate;
import dev.synod.sharedlog.ReplicaStatus.Condition;
import dev.synod.sharedlog.RowEntry.Renewal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Two replicas over one simulated database, one situation at a time. */
class ReplicaTest extends ReplicaFixture {

    private final ReplicaHost one = start(settings);
    private final ReplicaHost other = start(settings);

    @Test
    void aLockOfOneReplicaIsTakenAtTheOther() {
        hold(one, open(one));

        assertThat(submit(other, acquire(open(other)))).isInstanceOf(Outcome.LockUnavailable.class);
        assertThat(other.replica().standing().memory().limit()).isEqualTo(16L << 20);
    }

    @Test
    void itKnowsTheDatabasesTimeOnlyFromItsOwnRows() {
        open(one);
        var written = answer(one.replica().read(state -> state.wallTime(), WITHIN));
        pass(Duration.ofMinutes(3));

        assertThat(Duration.between(written, one.replica().databaseTime().orElseThrow()).toSeconds()).isEqualTo(180);
        assertThat(start(settings).replica().databaseTime()).isEmpty();
    }

    @Test
    void allThatWaitsGoesIntoOneCall() {
        var session = open(one);
        other.crash();
        int before = log.calls();

        var answers = IntStream.range(0, 16).mapToObj(i -> one.replica().submit(acquire(session), WITHIN)).toList();
        renew(one, session);

        assertThat(answers).allMatch(CompletableFuture::isDone);
        assertThat(log.calls() - before).isOne();
    }

    @Test
    void anIdleReplicaCallsOnceASecondAlsoWhileItWatchesAnElectionAndATopic() {
        other.crash();
        var minute = Duration.ofMinutes(1);
        var waits = Stream.of(new WatchKey.OfElection(new ElectionName("e")), new WatchKey.OfTopic(new TopicName("t")))
                .map(key -> one.replica().await(key, state -> Optional.empty(), minute))
                .toList();
        int before = log.calls();

        waits.forEach(this::done);

        assertThat(log.calls() - before).isBetween(55, 65);
    }

    @Test
    void aWaiterAtAnotherReplicaGetsTheLockWithin100Milliseconds() {
        var held = hold(one, open(one));
        var wanted = acquire(open(other), new Command.Waiting.InQueue());
        submit(other, wanted);
        var granted = other.replica().await(
                new WatchKey.OfHold(LOCK, wanted.hold()),
                state -> state.hold(LOCK, wanted.hold()).filter(hold -> hold.state() instanceof HoldView.State.Held),
                TTL);
        pass(Duration.ofSeconds(3));

        submit(one, new Command.Release(LOCK, held.hold(), Optional.empty()));
        pass(Duration.ofMillis(100));

        assertThat(value(granted)).isPresent();
    }

    /** Nobody has ended the last session, so the next instance comes while that is still open. */
    @Test
    void aSilentLogMeansThatAJobHadNoInstance() {
        var job = new JobName("bill");
        var uses = List.of(new NameUse(NameUse.Kind.SCHEDULE, job.text(), "every PT1M"));
        var session = open(one);
        submit(one, new Command.UseNames(session, uses));
        pass(TTL.dividedBy(3));
        renew(one, session);
        one.crash();
        other.crash();
        pass(Duration.ofMinutes(3));

        var next = start(settings);
        submit(next, new Command.UseNames(open(next), uses));

        var history = answer(next.replica().read(state -> state.history(job, Optional.empty(), 1), WITHIN));
        assertThat(history.schedule().orElseThrow().gaps()).singleElement().satisfies(gap -> {
            assertThat(gap.cause()).isEqualTo(ScheduleView.Cause.NO_INSTANCE);
            assertThat(Duration.between(gap.from(), gap.until()).toMinutes()).isEqualTo(3);
        });
    }

    @Test
    void theSessionOfACrashedReplicaEndsAfterItsTimeToLive() {
        var session = open(one);
        one.crash();

        pass(TTL.minusMillis(100));
        assertThat(isOpen(other, session)).isTrue();
        pass(Duration.ofMillis(1_200));
        assertThat(isOpen(other, session)).isFalse();
    }

    @Test
    void anExpiryIsVoidIfItsWriterDidNotKnowOfARenewal() {
        var session = open(one);
        isOpen(other, session);
        one.crash();
        var third = start(settings);
        pass(TTL.minusMillis(300));
        other.writes(row -> { // the renewal overtakes the row
            other.writes(same -> same);
            log.append(new NewRow(7, row.seen(), row.digest(), RowEntry.encode(List.of(new Renewal(session)))), 1);
            third.crash();
            return row;
        });

        pass(TTL);
        assertThat(log.lastRow()).isEqualTo(5);
        assertThat(isOpen(other, session)).isTrue();
        pass(Duration.ofSeconds(1));
        assertThat(isOpen(other, session)).isFalse();
    }

    @Test
    void anOutageEndsNoSessionAndItsRequestsNameTheCause() {
        var session = open(one);
        List.of(one, other).forEach(host -> host.callsEnd(() -> Fate.REFUSED));

        var refused = done(one.replica().submit(acquire(session), WITHIN));
        pass(Duration.ofMinutes(2));
        assertThat(one.replica().standing().condition()).isEqualTo(Condition.UNREACHABLE);
        other.callsEnd(() -> Fate.ANSWERED);
        pass(Duration.ofSeconds(5));
        one.callsEnd(() -> Fate.ANSWERED);

        assertThat(refused).isEqualTo(new Answer.NotServing<>("the database is away"));
        assertThat(renew(one, session)).isTrue();
        assertThat(holders(one)).isEmpty();
    }

    @Test
    void aLostAnswerIsUnknownAndItsRepetitionFindsTheHold() {
        var wanted = acquire(open(one));
        one.callsEnd(() -> Fate.ANSWER_LOST);

        assertThat(done(one.replica().submit(wanted, WITHIN))).isInstanceOf(Answer.Unknown.class);
        one.callsEnd(() -> Fate.ANSWERED);
        var first = holders(other);

        assertThat(first).containsExactly(((Outcome.Held) submit(one, wanted)).hold());
    }

    @Test
    void aReplicaThatWasPausedAcrossATruncationGrantsNothing() {
        var sleeper = open(one);
        one.pause(Duration.ofSeconds(3).toNanos());
        var onWaking = one.replica().submit(acquire(sleeper), WITHIN);
        var held = hold(other, open(other));
        writeRows(other, 200);

        assertThat(done(onWaking)).isInstanceOf(Answer.Unknown.class);
        assertThat(one.brokenChains()).isOne();
        assertThat(holders(one)).containsExactly(held);
        assertThat(one.replica().firstPositions().all()).as("no other session ends").hasSize(1);
        assertThat(log.liveRows()).isLessThanOrEqualTo(110);
    }

    @Test
    void afterLostCommitsTokensGrowAndTheOldSessionsCanOnlyExpire() {
        var session = open(one);
        var unaffected = open(other);
        other.pause(Duration.ofSeconds(1).toNanos());
        var lost = hold(one, session);
        var before = one.replica().firstPositions();

        log.lose(1);
        log.setClockBack(Duration.ofHours(1).toNanos());
        pass(Duration.ofSeconds(3));

        assertThat(one.brokenChains()).isOne();
        assertThat(other.brokenChains()).isZero();
        assertThat(other.replica().firstPositions().all()).hasSize(2).endsWith(before.first());
        assertThat(submit(other, acquire(unaffected))).isInstanceOf(Outcome.SessionOfBackup.class);
        assertThat(token(hold(other, open(other)))).isGreaterThan(token(lost));
    }

    @Test
    void replicasThatApplyDifferentlyGiveUpTheirSessionsAndAgreeOnOneState() {
        var session = open(one);
        var held = hold(one, session);
        other.writes(row -> {
            other.writes(same -> same);
            return new NewRow(row.mark(), row.seen(), row.digest() + 1, row.entries());
        });

        assertThat(done(other.replica().submit(acquire(session), WITHIN))).isInstanceOf(Answer.Unknown.class);
        pass(Duration.ofSeconds(2));

        for (var host : List.of(one, other, start(settings))) {
            assertThat(holders(host)).containsExactly(held);
            assertThat(submit(host, acquire(session))).isInstanceOf(Outcome.SessionOfBackup.class);
        }
        assertThat(List.of(one.brokenChains(), other.brokenChains())).containsExactly(1, 1);
    }

    @Test
    void aLogWithoutItsSnapshotsIsRefusedWithTheRemedy() {
        writeRows(one, 200);
        pass(Duration.ofSeconds(1));
        log.deleteSnapshots();

        assertThat(start(settings).replica().standing().obstacle().orElseThrow()).contains("lacks row 0", "Restore");
    }

    @Test
    void aTimedHoldEndsByTheDatabasesClock() {
        submit(one, new Command.AcquireTimed(LOCK, new HoldName("timed"), open(one), Duration.ofSeconds(30)));
        one.crash();

        pass(Duration.ofSeconds(29));
        assertThat(holders(other)).hasSize(1);
        pass(Duration.ofSeconds(3));
        assertThat(holders(other)).isEmpty();
    }

    @Test
    void onlyTheClusterThatContinuesASealedLogKeepsItsSchedulesAndRequests() {
        var job = new JobName("bill");
        submit(one, new Command.UseNames(open(one), List.of(new NameUse(NameUse.Kind.SCHEDULE, "bill", "every PT1M"))));
        var asked = new RequestView.Asked("anna", Optional.empty(), Optional.empty(), RequestView.Force.NO);
        submit(one, new Command.RequestRun(job, Instant.EPOCH, asked));
        done(one.replica().seal());
        var state = SnapshotCodec.decode(done(one.replica().snapshot()).bytes()).state();

        state.beginCluster(new Position(state.applied().number() + 10));

        assertThat(state.history(job, Optional.empty(), 1).schedule()).isPresent();
        assertThat(state.hasWaitingRun(job)).isTrue();
        state.beginCluster(new Position(state.applied().number() + 10));
        assertThat(state.hasWaitingRun(job)).as("from a backup of that cluster").isFalse();
    }

    @Test
    void nothingAfterTheSealHasAnEffectAndTheBackupHasAllBefore() {
        var session = open(other);
        var held = hold(other, session);

        assertThat(done(one.replica().seal()).condition()).isEqualTo(Condition.SEALED);
        var late = other.replica().submit(new Command.Release(LOCK, held.hold(), Optional.empty()), WITHIN);

        assertThat(done(late)).isInstanceOf(Answer.NotServing.class);
        var later = start(settings);
        assertThat(List.of(one, other, later)).allMatch(host -> host.seals() == 1);
        byte[] backup = done(one.replica().snapshot()).bytes();
        assertThat(done(later.replica().snapshot()).bytes()).isEqualTo(backup);
        assertThat(SnapshotCodec.decode(backup).state().lock(LOCK).holders()).containsExactly(held);
    }
}
