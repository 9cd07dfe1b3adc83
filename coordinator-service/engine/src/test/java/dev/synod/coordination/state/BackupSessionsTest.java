package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.clock.FirstPositions;
import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.RunView.Verdict;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What can the sessions of a backup still do in the cluster that was restored from it? */
class BackupSessionsTest {

    private static final LockName LEDGER = new LockName("ledger");

    private final Play play = new Play();
    private final SessionId old = play.open("old");

    @Test
    void theyGetNothingNewAndNoTokenAgain() {
        play.ask(Ask.of("ledger", "a").in(old));
        play.enter("a", old, 0);

        play.beginCluster(500);

        var refusal = new Outcome.SessionOfBackup(old);
        assertThat(play.ask(Ask.of("ledger", "a").in(old))).isEqualTo(refusal);
        assertThat(play.ask(Ask.of("mail", "b").in(old))).isEqualTo(refusal);
        assertThat(play.enter("a", old, 0)).isEqualTo(refusal);
        assertThat(play.coordination.tokensOfHolders(LEDGER)).isEmpty();
    }

    @Test
    void onlyTheirExpiryFreesWhatTheyHave() {
        play.ask(Ask.of("ledger", "a").in(old));
        play.enter("a", old, 0);
        play.beginCluster(500);

        assertThat(List.of(play.release("ledger", "a"), play.withdraw("a"), play.close(old)))
                .containsOnly(new Outcome.Done());
        assertThat(play.holders("ledger")).containsExactly("a");
        assertThat(play.leader()).contains("a");

        play.expire(old);
        play.ask(Ask.of("ledger", "b").in(play.open("new")));
        assertThat(play.coordination.tokensOfHolders(LEDGER)).containsExactly(play.token("ledger", "b"));
        assertThat(play.token("ledger", "b").number()).isGreaterThan(500);
    }

    @Test
    void aHoldWithAnEndTimeCanStillBeEnded() {
        var mail = new LockName("mail");
        var hold = new HoldName("a");
        List.of(LEDGER, mail).forEach(lock -> play.say(new Command.AcquireTimed(lock, hold, old, Duration.ofHours(1))));
        play.beginCluster(500);
        assertThat(List.of(play.holders("ledger"), play.holders("mail"))).containsOnly(List.of("a"));

        play.release("ledger", "a");
        play.say(new Command.ShortenHold(mail, hold, Optional.empty(), Duration.ZERO));

        assertThat(List.of(play.holders("ledger"), play.holders("mail"))).containsOnly(List.of());
    }

    @Test
    void aHoldWithAnEndTimeIsNotConfirmedAfterItsSessionHasExpired() {
        var acquire = new Command.AcquireTimed(LEDGER, new HoldName("a"), old, Duration.ofHours(1));
        play.say(acquire);
        play.beginCluster(500);
        assertThat(play.say(acquire)).isEqualTo(new Outcome.SessionOfBackup(old));

        play.expire(old);

        assertThat(play.say(acquire)).isEqualTo(new Outcome.SessionOfBackup(old));
        assertThat(play.holders("ledger")).containsExactly("a");
    }

    @Test
    void theTokenOfTheirRunIsStaleForEachOutcome() {
        var job = new JobName("settle");
        var claim = new Command.ClaimRun(job, play.now(), old, "old", 3, Command.Overlap.ALLOWED);
        var token = ((Outcome.RunFound) play.say(claim)).run().token();
        play.beginCluster(500);

        var outcomes = List.of(
                play.say(new Command.FinishRun(job, claim.firing(), token, Verdict.SUCCEEDED, Optional.empty())),
                play.say(new Command.AbandonRun(job, claim.firing(), token)));

        assertThat(outcomes).containsOnly(new Outcome.StaleToken(Optional.empty()));
    }

    @Test
    void anOperatorCanBreakTheirLocks() {
        play.ask(Ask.of("ledger", "a").in(old));
        play.beginCluster(500);

        play.breakLock("ledger");

        assertThat(play.holders("ledger")).isEmpty();
    }

    @Test
    void theirIdempotencyKeysOpenNewSessionsAlsoAfterASnapshot() {
        var open = new Command.OpenSession(new ProcessName("keyed"), Play.TTL, Map.of(), Optional.of("1"));
        var first = play.say(open);
        play.beginCluster(500);

        var second = play.say(open);

        assertThat(second).isInstanceOf(Outcome.SessionOpened.class).isNotEqualTo(first);
        var copy = CoordinationState.read(ByteBuffer.wrap(play.coordination.write()));
        assertThat(copy.apply(new Position(600), play.now(), open).outcome()).isEqualTo(second);
        assertThat(copy.isOfBackup(old)).isTrue();
    }

    @Test
    void theStateKnowsWhereItsEarlierClustersBegan() {
        play.beginCluster(500);
        play.beginCluster(900);

        assertThat(play.coordination.firstPositions()).hasToString("900,500,1");
    }

    @Test
    void aRestoreAtLevel11KeepsItsSessionsAndShowsInTheFirstPosition() {
        assertThat(play.coordination.firstPositions()).isEqualTo(FirstPositions.ONE);

        play.coordination.raisePosition(new Position(2_000_000_000_007L));

        assertThat(play.coordination.firstPositions()).hasToString("2000000000000,1");
        assertThat(play.coordination.isOfBackup(old)).isFalse();
    }
}
