package dev.synod.server.rest;

import static dev.synod.server.rest.EarlierBuilds.CLUSTER;
import static dev.synod.server.rest.EarlierBuilds.OF_EARLY_BUILD;
import static dev.synod.server.rest.EarlierBuilds.OF_LEVEL_12;
import static dev.synod.server.rest.EarlierBuilds.OF_RELEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.coordination.name.JobName;
import dev.synod.node.Node;
import dev.synod.node.NodeLoop;
import dev.synod.node.port.Transport;
import dev.synod.node.snapshot.SnapshotCodec;
import dev.synod.paxos.NodeId;
import dev.synod.server.cli.command.SnapshotTools;
import dev.synod.server.journal.FileJournal;
import dev.synod.server.journal.Identity;
import dev.synod.server.journal.storage.JournalRefusedException;
import dev.synod.server.wiring.SnapshotRestore;
import dev.synod.testreport.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** Nodes open what earlier builds wrote, and answer as those did. */
@RestDoorTest
class EarlierBuildsTest {

    private final Map<NodeId, Node> nodes = new ConcurrentSkipListMap<>();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    @TempDir
    private Path directory;

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    @AfterEach
    void close() throws Exception {
        coordinator.forget();
        for (var part : opened) {
            part.close();
        }
    }

    /** Reads the journals in the directories {@code prefix + id}. The nodes do not run yet. */
    private void open(String prefix, int... ids) {
        var members = IntStream.of(ids).mapToObj(NodeId::new).toList();
        for (var self : members) {
            var journal = FileJournal.open(directory.resolve(prefix + self), new Identity(CLUSTER, self));
            opened.push(journal);
            Transport direct = (to, message) ->
                    Optional.ofNullable(nodes.get(to)).ifPresent(peer -> peer.received(self, message));
            nodes.put(self, EarlierBuilds.node(self, members, journal, direct));
        }
    }

    private void assertEachAnswers(Path stored) throws Exception {
        for (var node : nodes.values()) {
            var loop = new NodeLoop(node, Throwable::printStackTrace);
            opened.push(loop);
            loop.start();
        }
        for (var node : nodes.values()) {
            Await.until("a ready node", () -> node.status().ready());
            coordinator.passTo(node);
            EarlierBuilds.assertAnswers(http, stored);
        }
    }

    private static void assertSnapshot(Node node, Path stored) {
        var made = node.snapshot();
        Await.until("a snapshot", () -> {
            node.turn();
            return made.isDone();
        });
        assertThat(stored).hasBinaryContent(made.join().bytes());
    }

    private void restore(Path backup) throws Exception {
        var data = directory.resolve("restored-1");
        new SnapshotRestore().restore(new SnapshotTools.Wanted(backup, data, CLUSTER, 1, "1=a:7172", 0));
        open("restored-", 1);
    }

    /** Nodes of both releases compare their states, so a journal must lead to the same bytes. */
    @ParameterizedTest
    @ValueSource(strings = {"before-snapshot", "after-snapshot"})
    void aClusterOfTheReleaseGoesOnFromTheSameState(String name) throws Exception {
        EarlierBuilds.unpack(OF_RELEASE.resolve(name + ".zip"), directory);
        open("node-", 2, 3, 4);

        nodes.forEach((id, node) -> assertSnapshot(node, OF_RELEASE.resolve(name + "-node-" + id + ".snapshot")));
        assertEachAnswers(OF_RELEASE.resolve(name + ".json"));
    }

    /** They have level 1 in their first byte, and get the rules of level 11. So their topic gets a creator. */
    @Test
    void commandsThatWaitedForTheFoundingGiveTheSameLocksAndTokens() throws Exception {
        EarlierBuilds.unpack(OF_RELEASE.resolve("founding.zip"), directory);
        open("founder-", 1, 2, 3);

        assertEachAnswers(OF_RELEASE.resolve("founding.json"));
        var state = SnapshotCodec.decode(coordinator.snapshot().join().bytes()).state();
        assertThat(state.topics().creators().of("early")).contains("shop");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void aBackupOfTheReleaseKeepsItsBytesAndIsRestored(int version) throws Exception {
        var backup = OF_RELEASE.resolve("state-" + version + ".snapshot");
        var contents = SnapshotCodec.decode(Files.readAllBytes(backup));

        assertThat(contents.state().write()).startsWith(version);
        assertThat(backup).hasBinaryContent(SnapshotCodec.encode(contents));
        restore(backup);
        assertEachAnswers(OF_RELEASE.resolve("state-" + version + ".json"));
    }

    /** The backup was taken after the journal's last decree. */
    @Test
    void aNodeOfLevel12GoesOnFromTheSameState() throws Exception {
        EarlierBuilds.unpack(OF_LEVEL_12.resolve("directory.zip"), directory);
        open("node-", 1);

        nodes.values().forEach(node -> assertSnapshot(node, OF_LEVEL_12.resolve("backup.snapshot")));
        assertEachAnswers(OF_LEVEL_12.resolve("answers.json"));
    }

    @Test
    void aBackupOfLevel12KeepsItsBytesAndIsRestored() throws Exception {
        var backup = OF_LEVEL_12.resolve("backup.snapshot");
        var contents = SnapshotCodec.decode(Files.readAllBytes(backup));

        assertThat(contents.state().hasWaitingRun(new JobName("settlement"))).isTrue();
        assertThat(backup).hasBinaryContent(SnapshotCodec.encode(contents));
        restore(backup);
        assertEachAnswers(OF_LEVEL_12.resolve("answers.json"));
    }

    @Test
    void aBackupOfTheEarlyBuildShowsItsLocksElectionJobsEventsAndCursor() throws Exception {
        restore(OF_EARLY_BUILD.resolve("backup.snapshot"));

        assertEachAnswers(OF_EARLY_BUILD.resolve("backup.json"));
    }

    @Test
    void aDamagedBackupOfTheEarlyBuildIsCalledDamaged() throws Exception {
        byte[] bytes = Files.readAllBytes(OF_EARLY_BUILD.resolve("backup.snapshot"));
        bytes[bytes.length / 2] ^= 1;
        var damaged = Files.write(directory.resolve("damaged.snapshot"), bytes);

        assertThatThrownBy(() -> restore(damaged)).hasMessageContaining("it is damaged or incomplete");
    }

    @Test
    void theDirectoryOfTheEarlyBuildIsRefusedWithTheSteps() throws Exception {
        EarlierBuilds.unpack(OF_EARLY_BUILD.resolve("directory.zip"), directory);

        assertThatThrownBy(() -> FileJournal.open(directory.resolve("early"), new Identity(CLUSTER, new NodeId(1))))
                .isInstanceOf(JournalRefusedException.class)
                .hasMessageContainingAll("before release 0.1.0", "d9be332", "synod snapshot", "synod restore")
                .hasMessageNotContaining("newer");
    }
}
