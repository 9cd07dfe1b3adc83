package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.snapshot.SnapshotCodec;
import dev.synod.node.snapshot.SnapshotContents;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.Founding;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.SnapshotMetadata;
import dev.synod.server.cli.command.SnapshotTools.Wanted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotRestoreTest {

    @TempDir
    private Path directory;

    private Wanted snapshotOfLevel(int level) throws IOException {
        var members = new TreeMap<>(Map.of(new NodeId(1), "a:7172"));
        var founders = Configuration.founding(members).members();
        var metadata = SnapshotMetadata.of(new Configuration(level, founders, new TreeSet<>()));
        var file = directory.resolve("cluster.snapshot");
        Files.write(file, SnapshotCodec.encode(new SnapshotContents(metadata, new CoordinationState())));
        return new Wanted(file, directory.resolve("data"), "fresh", 1, "1=a:7172", 0);
    }

    @ParameterizedTest
    @CsvSource({"other, 1", "fresh, 2"})
    void theDirectoryOfAnotherNodeIsRefusedWithTheOnlyRemedy(String cluster, int node) throws Exception {
        var first = snapshotOfLevel(FeatureLevel.NEWEST);
        new SnapshotRestore().restore(first);

        var second = new Wanted(first.file(), first.directory(), cluster, node, node + "=a:7172", 0);
        assertThatThrownBy(() -> new SnapshotRestore().restore(second))
                .hasMessageEndingWith("already belongs to node 1. Set --data-dir to an empty or a new directory");
    }

    @Test
    void aMissingFileIsRefusedInWords() {
        var file = directory.resolve("mistyped.snapshot");

        assertThatThrownBy(() -> new SnapshotRestore().restore(new Wanted(file, directory, "fresh", 1, "1=a:7172", 0)))
                .hasMessage(file + " does not exist. Name a file that synod snapshot has written");
    }

    @Test
    void aSnapshotOfAHigherFeatureLevelIsRefusedInWords() throws Exception {
        assertThat(new SnapshotRestore().restore(snapshotOfLevel(FeatureLevel.NEWEST))).isPositive();

        var newer = snapshotOfLevel(FeatureLevel.NEWEST + 1);
        assertThatThrownBy(() -> new SnapshotRestore().restore(newer))
                .hasMessageContaining("feature level " + (FeatureLevel.NEWEST + 1))
                .hasMessageContaining("Use the release of that cluster");
        assertThat(new SnapshotRestore().check(Files.readAllBytes(newer.file()))).isZero();
    }

    @Test
    void aSnapshotOfALevelThatNoReleaseHadIsRefusedWithTheSteps() throws Exception {
        var older = snapshotOfLevel(FeatureLevel.OLDEST - 1);

        assertThatThrownBy(() -> new SnapshotRestore().restore(older))
                .hasMessageContainingAll("feature level 10", "0.1.0", "synod upgrade --finish", "synod snapshot");
    }

    private long restoreAbove(long token) throws Exception {
        var file = snapshotOfLevel(FeatureLevel.NEWEST).file();
        return new SnapshotRestore().restore(new Wanted(file, directory.resolve("" + token), "c", 1, "1=a:1", token));
    }

    @Test
    void aBackupOfLevel11LeapsByItselfSinceItsFounderMayNotLookAtTheClock() throws Exception {
        assertThat(new SnapshotRestore().restore(snapshotOfLevel(FeatureLevel.OLDEST))).isEqualTo(Founding.LEAP);
    }

    @Test
    void aRestoreStaysBehindTheClockUnlessATokenSaysOtherwise() throws Exception {
        assertThat(restoreAbove(0)).isOne();
        assertThat(restoreAbove(Founding.LATEST)).isEqualTo(Founding.LATEST);
        assertThatThrownBy(() -> restoreAbove(Long.MAX_VALUE)).hasMessageStartingWith("--above must be");
        assertThatThrownBy(() -> restoreAbove(-1)).hasMessageStartingWith("--above must be");
    }
}
