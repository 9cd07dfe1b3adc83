package dev.synod.sharedlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.Answer;
import dev.synod.paxos.FeatureLevel;
import dev.synod.sharedlog.LogStore.NewRow;
import dev.synod.sharedlog.RowEntry.Renewal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which feature level does a log have, and when is it raised? */
class LogUpgradeTest extends ReplicaFixture {

    private static int level(ReplicaHost host) {
        return host.replica().standing().level();
    }

    /** Its marks are not negative. */
    private void appendAsEarlierRelease(RowEntry entry) {
        log.append(new NewRow(7, LogStore.RowId.ORIGIN, 0, RowEntry.encode(List.of(entry))), 1);
    }

    private SessionId openAsEarlierRelease(ReplicaHost reader) {
        appendAsEarlierRelease(RowEntry.OfCommand.of(
                new Command.OpenSession(new ProcessName("shop-old"), TTL, Map.of(), Optional.empty())));
        return answer(reader.replica().read(state -> state.sessions("shop-old", "", 1).getFirst().id(), WITHIN));
    }

    @Test
    void aNewLogBeginsAtTheNewestLevel() {
        var standing = start(settings).replica().standing();

        assertThat(standing.level()).isEqualTo(FeatureLevel.NEWEST);
        assertThat(standing.levelObstacle()).isEmpty();
        assertThat(level(start(settings.withLevel(12)))).as("it is never lowered").isEqualTo(FeatureLevel.NEWEST);
    }

    @Test
    void aLogKeepsItsLevelUntilASettingRaisesIt() {
        start(settings.withLevel(12)).crash();
        var one = start(settings);
        var session = open(one);
        var held = hold(one, session);
        assertThat(level(one)).isEqualTo(12);
        assertThat(one.replica().levelRemedy()).contains("has feature level 12", "synod.client.database.level=13");

        start(settings.withLevel(13));
        pass(Duration.ofSeconds(2));

        assertThat(renew(one, session)).isTrue();
        assertThat(holders(one)).containsExactly(held);
        assertThat(level(one)).isEqualTo(13);
    }

    @Test
    void theRaiseWaitsForTheLastSessionOfTheEarlierRelease() {
        var session = openAsEarlierRelease(start(settings.withLevel(12)));

        var raising = start(settings.withLevel(13));
        for (int i = 0; i < 10; i++) {
            appendAsEarlierRelease(new Renewal(session));
            pass(TTL.dividedBy(3));
        }

        assertThat(holders(raising)).as("it serves meanwhile").isEmpty();
        assertThat(raising.replica().levelRemedy()).contains("level 12, because release 0.2.0 still serves shop-old");
        pass(TTL);
        assertThat(level(raising)).isEqualTo(13);
    }

    @Test
    void aSessionFromASnapshotHoldsUpTheRaiseUntilThisReleaseRenewsIt() {
        var one = start(settings.withLevel(12));
        var session = open(one);
        writeRows(one, 200);

        var raising = start(settings.withLevel(13));
        pass(Duration.ofSeconds(2));
        assertThat(level(raising)).isEqualTo(12);
        renew(one, session);
        pass(Duration.ofSeconds(2));

        assertThat(level(raising)).isEqualTo(13);
    }

    /** A release that gives another digest here stops all sessions while it runs beside this one. */
    @Test
    void theDigestOfLevel12NeverChanges() {
        var one = start(settings.withLevel(12));
        start(settings);
        var session = open(one);
        hold(one, session);
        submit(one, acquire(session));
        submit(one, new Command.CloseSession(session));
        writeRows(one, 1);

        assertThat(log.read(log.lastRow(), 1).getFirst().digest()).isEqualTo(-6451677904064333841L);
    }

    /** The digest has these names. A new outcome needs a new level, and none of these may be renamed. */
    @Test
    void theOutcomesOfLevel12KeepTheirNames() {
        var names = """
                SessionOpened Done Held Waits LockUnavailable Conflict HoldReleased NoSuchSession SessionEnded
                SessionOfBackup SessionForgotten NotOwner StaleToken KeyReused QuotaReached Entered NoSuchCandidate
                Transferred ManyHeld ManyWaits LocksUnavailable RunFound AlreadyClaimed JobPaused RunRequested
                NoSuchRun NameInUse Published NoSuchEvent InvalidContext KeyForgotten BacklogFull BatchStored
                PublishedBefore NumberReused NumberPassed TopicFull CursorStands NoSuchCursor BeyondLast""";

        assertThat(Outcome.class.getPermittedSubclasses())
                .extracting(Class::getSimpleName)
                .contains(names.split("\\s"));
    }

    @Test
    void aReplicaThatLacksTheLevelRefusesInWords() {
        var one = start(settings);
        start(settings.withLevel(FeatureLevel.NEWEST + 1));

        assertThat(done(one.replica().read(state -> true, WITHIN)))
                .isInstanceOfSatisfying(Answer.NotServing.class, refused -> assertThat(refused.reason())
                        .contains("feature level " + (FeatureLevel.NEWEST + 1), "Run the newer release"));
    }
}
