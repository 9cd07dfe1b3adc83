package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.snapshot.SnapshotCodec;
import dev.synod.node.snapshot.SnapshotContents;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.SnapshotMetadata;
import dev.synod.server.wiring.SnapshotRestore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Does a daily {@code synod snapshot} keep the last good backup after the cluster has lost its data? */
class BackupTest {

    @TempDir
    private Path directory;

    @Test
    void anInstanceThatKnowsNothingGivesNoBackup() {
        var run = backUp(0);

        assertThat(run.exitCode()).isOne();
        assertThat(run.said()).contains("has no state", "--url");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void anEarlierStateDoesNotReplaceALaterOne() throws IOException {
        Files.write(file(), snapshotThrough(500));

        var run = backUp(2);

        assertThat(run.exitCode()).isOne();
        assertThat(run.said()).contains("through slot 500", "only through slot 2", "another file");
        assertThat(file()).hasBinaryContent(snapshotThrough(500));
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 1_799_000_000_000_000L})
    void noStateReplacesTheBackupOfAnotherCluster(long slot) throws IOException {
        var others = snapshotThrough(500, new DiskId(8));
        Files.write(file(), others);

        var run = backUp(slot);

        assertThat(run.exitCode()).isOne();
        assertThat(run.said()).contains("backup of another cluster", "another file");
        assertThat(file()).hasBinaryContent(others);
    }

    @Test
    void aBackupThatThisReleaseCannotReadStays() throws IOException {
        var unknown = snapshotThrough(500);
        unknown[Long.BYTES]++; // its version
        Files.write(file(), unknown);

        assertThat(backUp(501).said()).contains("cannot be read", "another file");
        assertThat(file()).hasBinaryContent(unknown);
    }

    @ParameterizedTest
    @ValueSource(longs = {500, 501})
    void theSameOrALaterStateReplacesIt(long slot) throws IOException {
        Files.write(file(), snapshotThrough(500));

        assertThat(backUp(slot).exitCode()).isZero();
        assertThat(file()).hasBinaryContent(snapshotThrough(slot));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a file that is longer than the head of a snapshot"})
    void aFileThatIsNoSnapshotIsReplaced(String content) throws IOException {
        Files.writeString(file(), content);

        assertThat(backUp(2).exitCode()).isZero();
        assertThat(file()).hasBinaryContent(snapshotThrough(2));
    }

    @Test
    void datedBackupsDeleteOnlyTheOldestOfTheirOwnCluster() throws IOException {
        Files.write(directory.resolve("synod-20010101T000000Z.snapshot"), snapshotThrough(1, new DiskId(8)));
        Files.write(directory.resolve("synod-20020101T000000Z.snapshot"), snapshotThrough(2));
        Files.write(directory.resolve("synod-20030101T000000Z.snapshot"), snapshotThrough(900));
        Files.write(directory.resolve("synod-20040101T000000Z.snapshot"), snapshotThrough(4));
        Files.write(file(), snapshotThrough(3));

        var run = backUp(500, "snapshot", "--dated", "--keep=2", directory.toString());

        assertThat(run.exitCode()).as(run.said()).isZero();
        assertThat(Path.of(run.said().substring(0, run.said().indexOf(": ")))).hasBinaryContent(snapshotThrough(500));
        assertThat(directory.toFile().list()).hasSize(5).doesNotContain("synod-20020101T000000Z.snapshot");
    }

    @Test
    void aDatedBackupThatFailsDeletesNothing() throws IOException {
        var old = Files.write(directory.resolve("synod-20020101T000000Z.snapshot"), snapshotThrough(2));

        assertThat(backUp(0, "snapshot", "--dated", "--keep=1", directory.toString()).exitCode()).isOne();
        assertThat(backUp(5, "snapshot", "--dated", "--keep=0", directory.toString()).said()).contains("1 or more");
        assertThat(backUp(5, "snapshot", "--keep=1", old.toString()).said()).contains("needs --dated");
        assertThat(backUp(5, "snapshot", "--dated", old.toString()).said()).contains("is not a directory");
        assertThat(old).hasBinaryContent(snapshotThrough(2));
    }

    private Path file() {
        return directory.resolve("backup");
    }

    private FakeInstance.Run backUp(long slot) {
        return backUp(slot, "snapshot", file().toString());
    }

    private static FakeInstance.Run backUp(long slot, String... arguments) {
        try (var instance = new FakeInstance(new SnapshotRestore())) {
            return instance.serves("/v1/cluster/snapshot", snapshotThrough(slot)).run(arguments);
        }
    }

    private static byte[] snapshotThrough(long slot) {
        return snapshotThrough(slot, new DiskId(7));
    }

    private static byte[] snapshotThrough(long slot, DiskId disk) {
        var node = new NodeId(1);
        var members = Configuration.founding(new TreeMap<>(Map.of(node, "a:7172"))).withDisk(node, disk);
        var empty = new SnapshotContents(SnapshotMetadata.of(members), new CoordinationState());
        return SnapshotCodec.encode(slot == 0 ? empty : empty.raised(new Slot(slot), members));
    }
}
