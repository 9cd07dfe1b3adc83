package dev.synod.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.Rules;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.HandClock;
import dev.synod.node.Node;
import dev.synod.node.ReplayableJournal;
import dev.synod.node.Table;
import dev.synod.node.metrics.NodeCounters;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.PeerMessage.RequestId;
import dev.synod.node.port.Snapshot;
import dev.synod.node.port.Timeouts;
import dev.synod.node.request.CommandEnvelope;
import dev.synod.node.request.CommandEnvelope.EncodedCommand;
import dev.synod.node.request.PendingCommands;
import dev.synod.node.snapshot.SnapshotCodec;
import dev.synod.node.snapshot.SnapshotContents;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Decree;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.Founders;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.SnapshotMetadata;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** Two releases run side by side, until an operator finishes the upgrade. */
class UpgradeTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final Command HARMLESS = new Command.BreakLock(new LockName("ledger"));
    private static final int OLD = FeatureLevel.NEWEST;
    private static final int NEW = OLD + 1;

    private final Table table = new Table(3);

    UpgradeTest() {
        table.advance(Duration.ofSeconds(2));
    }

    private void restart(int node, int level) {
        var id = new NodeId(node);
        table.kill(id);
        table.install(id, level);
        table.start(id);
        table.advance(Duration.ofSeconds(2));
    }

    private AdminDecision finish() {
        var answer = table.wait(table.node(2).administer(new AdminRequest.Upgrade(), WITHIN));
        table.advance(Duration.ofSeconds(1));
        return ((Answer.Done<AdminDecision>) answer).value();
    }

    private void upgrade() {
        List.of(1, 2, 3).forEach(node -> restart(node, NEW));
        assertThat(finish()).isEqualTo(new AdminDecision.Accepted(NEW, new TreeSet<>()));
        passAlpha();
    }

    /** A raise takes effect alpha slots later. */
    private void passAlpha() {
        for (int left = NodeSettings.Limits.STANDARD.inFlight(); left > 0; left--) {
            var unused = table.node(1).submit(HARMLESS, WITHIN);
        }
        assertThat(submit(1)).isInstanceOf(Answer.Done.class);
        table.advance(Duration.ofSeconds(1));
    }

    private Answer<Outcome> submit(int node) {
        return table.wait(table.node(node).submit(HARMLESS, WITHIN));
    }

    private int level(int node) {
        return table.node(node).status().membership().governing().level();
    }

    @Test
    void theLevelIsRaisedOnlyWhenAnOperatorAsksAndAllVotersSupportIt() {
        restart(1, NEW);
        restart(2, NEW);

        assertThat(finish().toString())
                .contains("node 3 runs an older release, which supports only feature level " + OLD)
                .contains("Start the newer release on it first");
        restart(3, NEW);
        passAlpha();
        assertThat(level(1)).isEqualTo(OLD);
        restart(3, OLD);
        assertThat(submit(3)).isInstanceOf(Answer.Done.class);

        restart(3, NEW);
        assertThat(finish()).isEqualTo(new AdminDecision.Accepted(NEW, new TreeSet<>()));
        passAlpha();
        assertThat(List.of(level(1), level(2), level(3))).containsOnly(NEW);
    }

    @Test
    void aVoterThatIsSilentStopsTheUpgradeAndIsNamed() {
        restart(1, NEW);
        restart(2, NEW);
        table.kill(new NodeId(3));
        table.advance(Duration.ofSeconds(3));

        assertThat(finish().toString()).contains("node 3 has not said which release it runs");
    }

    @Test
    void aNodeThatLacksTheLevelNeitherVotesNorAppliesNorAnswersAndSaysWhatItNeeds() {
        upgrade();
        restart(3, OLD);

        var status = table.node(3).status();
        assertThat(status.ready()).isFalse();
        assertThat(status.membership().voting()).isFalse();
        assertThat(status.membership().obstacle().orElseThrow())
                .contains("upgraded to feature level " + NEW)
                .contains("supports only " + OLD);
        assertThat(submit(3).toString()).contains("Start the newer release on it");
        var applied = status.appliedThrough();
        assertThat(submit(1)).isInstanceOf(Answer.Done.class);
        assertThat(table.node(3).status().appliedThrough()).isEqualTo(applied);
        table.kill(new NodeId(2));
        table.advance(Duration.ofSeconds(2));
        assertThat(submit(1)).isNotInstanceOf(Answer.Done.class);

        table.start(new NodeId(2));
        restart(3, NEW);
        assertThat(submit(3)).isInstanceOf(Answer.Done.class);
    }

    /** A release that has this level may write the state in a form that the one before cannot read. */
    @Test
    void aSnapshotThatItsReleaseCannotReadEndsNoNode() {
        upgrade();
        var made = table.node(1).snapshot();
        table.advance(Duration.ofMillis(10));
        var whole = SnapshotCodec.decode(made.join().bytes());
        var journal = new ReplayableJournal();
        journal.storeSnapshot(new Snapshot(whole.through(), withUnknownState(made.join().bytes(), whole)));
        journal.compactTo(whole.through(), List.of());

        var settings = NodeSettings.founding(
                new NodeId(1),
                Founders.addresses(whole.foundation().latest().voters().nodes()),
                new NodeSettings.Pace(Duration.ofMillis(50), Duration.ofMillis(400)),
                NodeSettings.Limits.STANDARD);
        var clock = new HandClock(() -> 0);
        var node = new Node(settings, new NodePorts(journal, (to, message) -> {}, clock, bound -> 0, Runnable::run));
        node.turn();

        assertThat(node.status().membership().obstacle().orElseThrow()).contains("Start the newer release on it");
        assertThat(node.snapshot()).satisfies(refused -> {
            node.turn();
            assertThat(refused).isCompletedExceptionally();
        });
    }

    @Test
    void aJournalOfALevelThatNoReleaseHadIsRefusedWithTheSteps() {
        var addresses = Founders.addresses(List.of(new NodeId(1)));
        var old = new Configuration(10, Configuration.founding(addresses).members(), new TreeSet<>());
        var contents = new SnapshotContents(SnapshotMetadata.of(old), new CoordinationState()).raised(new Slot(5), old);
        var journal = new ReplayableJournal();
        journal.storeSnapshot(new Snapshot(contents.through(), SnapshotCodec.encode(contents)));
        journal.compactTo(contents.through(), List.of());
        var settings = NodeSettings.founding(
                new NodeId(1),
                addresses,
                new NodeSettings.Pace(Duration.ofMillis(50), Duration.ofMillis(400)),
                NodeSettings.Limits.STANDARD);
        var ports = new NodePorts(journal, (to, message) -> {}, new HandClock(() -> 0), bound -> 0, Runnable::run);

        assertThatThrownBy(() -> new Node(settings, ports))
                .hasMessageContainingAll("feature level 10", "0.1.0", "synod upgrade --finish", "synod restore")
                .hasMessageNotContaining("damaged");
    }

    /** The state's first byte is its version. */
    private static byte[] withUnknownState(byte[] snapshot, SnapshotContents whole) {
        int length = whole.state().write().length;
        byte[] changed = Arrays.copyOf(snapshot, snapshot.length);
        changed[snapshot.length - Integer.BYTES - length] = 99;
        var checksum = new CRC32C();
        checksum.update(changed, 0, changed.length - Integer.BYTES);
        ByteBuffer.wrap(changed).putInt(changed.length - Integer.BYTES, (int) checksum.getValue());
        return changed;
    }

    /** Without TLS, anybody who reaches the port can say that the cluster has another level. */
    @Test
    void noMessageAboutAHigherLevelEndsTheVotersForGood() {
        table.all().forEach(node -> node.levelNeeded(99));
        assertThat(submit(1)).isInstanceOf(Answer.Done.class);

        List.of(1, 2, 3).forEach(node -> table.kill(new NodeId(node)));
        List.of(1, 2, 3).forEach(node -> table.start(new NodeId(node)));
        table.all().forEach(node -> node.levelNeeded(99));
        table.advance(Duration.ofSeconds(12));
        assertThat(submit(1)).isInstanceOf(Answer.Done.class);
    }

    /** Journals and nodes of earlier releases depend on this. */
    @Test
    void eachLevelKeepsItsRules() {
        var id = new RequestId(new NodeId(2), 7, 1);

        assertThat(List.of(1, 10, 11, 12, 13))
                .map(level -> new CommandEnvelope(level, id, Instant.EPOCH, HARMLESS).rules())
                .containsExactly(Rules.LEVEL_11, Rules.LEVEL_11, Rules.LEVEL_11, Rules.LEVEL_12, Rules.LEVEL_13);
    }

    @Test
    void aCommandThatNeedsMoreThanTheLevelInForceChangesNothingAndItsSenderHears() {
        var early = new CommandEnvelope(NEW, new RequestId(new NodeId(2), 7, 1), Instant.EPOCH, HARMLESS).encode();

        assertThat(CommandEnvelope.read(early, OLD)).isEmpty();
        assertThat(CommandEnvelope.tooNew(early, OLD)).contains(new RequestId(new NodeId(2), 7, 1));
        assertThat(CommandEnvelope.read(early, NEW)).isPresent();
        assertThat(CommandEnvelope.tooNew(early, NEW)).isEmpty();
        var pending = new PendingCommands(
                NodeSettings.founding(
                        new NodeId(2),
                        Founders.addresses(List.of(new NodeId(2))),
                        new NodeSettings.Pace(Duration.ofMillis(50), Duration.ofMillis(400)),
                        NodeSettings.Limits.STANDARD),
                (to, message) -> {},
                new Timeouts(),
                new NodeCounters(),
                7,
                () -> false);
        var answer = new CompletableFuture<Answer<Outcome>>();
        pending.submit(HARMLESS, Instant.EPOCH, Long.MAX_VALUE, answer);
        pending.notUpgraded(new RequestId(new NodeId(2), 7, 1));
        assertThat(answer.join()).isEqualTo(new Answer.NotUpgraded<>());
    }

    /** So the sender learns why, whichever release presides. */
    @Test
    void aPresidentOfTheOldReleaseProposesWhatOnlyTheNewOneCanRead() {
        byte[] later = new CommandEnvelope(NEW, new RequestId(new NodeId(2), 7, 1), Instant.EPOCH, HARMLESS)
                .encode()
                .bytes();
        later[later.length - 1] = -1;

        assertThat(EncodedCommand.read(new Decree.Payload(later))).isPresent();
        later[0] = OLD;
        assertThat(EncodedCommand.read(new Decree.Payload(later))).as("no command of any release").isEmpty();
    }

    @Test
    void afterTheUpgradeCommandsAreWrittenForTheNewLevel() {
        upgrade();

        var made = table.node(1).snapshot();
        table.advance(Duration.ofMillis(10));
        assertThat(SnapshotCodec.decode(made.join().bytes()).foundation().latest().level()).isEqualTo(NEW);
        assertThat(submit(2)).isInstanceOf(Answer.Done.class);
        assertThat(table.lastCommand().bytes()[0]).isEqualTo((byte) NEW);
    }

    @Test
    void aNewClusterBeginsAtTheHighestCommonLevel() {
        var fresh = new Table(3, 1);
        fresh.loseDisk(new NodeId(1));
        fresh.install(new NodeId(1), NEW + 1);
        fresh.install(new NodeId(2), NEW);
        fresh.install(new NodeId(3), NEW + 1);
        List.of(1, 2, 3).forEach(node -> fresh.start(new NodeId(node)));
        fresh.advance(Duration.ofSeconds(2));

        assertThat(fresh.node(3).status().membership().configuration().level()).isEqualTo(NEW);
        assertThat(fresh.node(3).status().appliedThrough().isAbove(Slot.ZERO)).isTrue();
    }
}
