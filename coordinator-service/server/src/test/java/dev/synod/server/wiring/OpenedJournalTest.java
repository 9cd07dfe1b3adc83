package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.node.port.MemoryJournal;
import dev.synod.node.port.Snapshot;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Decree;
import dev.synod.paxos.Effect;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.server.journal.FileJournal;
import dev.synod.server.journal.jpa.Postgres;
import dev.synod.server.journal.storage.DamagedJournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** Who begins in a directory: the node of the settings, its successor, or nobody that votes. */
class OpenedJournalTest {

    private static final NodeId THREE = new NodeId(3);
    private static final Persist VOTED =
            new Effect.Voted(new Ballot(1, THREE), new Slot(1), List.of(new Decree.NoOp()));

    @TempDir
    private Path directory;

    @Test
    void aWholeJournalIsRememberedByItsNode() {
        vote("stop");
        var memory = OpenedJournal.open(plan("stop"));

        assertThat(memory.plan().self()).isEqualTo(THREE);
        assertThat(memory.damage()).isEmpty();
        assertThat(remembered(memory)).contains(VOTED);
    }

    @Test
    void aDamagedJournalMakesAnObserverThatSaysWhatToDo() throws IOException {
        vote("stop");
        damage();
        var memory = OpenedJournal.open(plan("stop"));

        assertThat(memory.plan().role()).isEqualTo(NodeConfiguration.Role.OBSERVER);
        assertThat(memory.plan().self()).isNotEqualTo(THREE);
        assertThat(memory.plan().peers()).isEmpty();
        assertThat(memory.plan().settings().members()).doesNotContainKey(THREE);
        assertThat(memory.journal()).isInstanceOf(MemoryJournal.class);
        assertThat(memory.damage().orElseThrow())
                .contains(directory.toString(), "is damaged", "on-damage=replace", "/v1/cluster/members");
    }

    /** As after a restore. With empty journals, the nodes would found a cluster whose tokens begin again. */
    @Test
    void aNodeWithADatabaseDoesNotIgnoreItsJournalInFiles() {
        vote("stop");
        var plan = read(List.of(
                "synod.node.id=3",
                "synod.cluster.members=1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103",
                "synod.node.data-dir=" + directory,
                "synod.journal.type=jpa",
                "synod.journal.url=jdbc:postgresql://127.0.0.1:1/synod"));

        assertThatThrownBy(() -> OpenedJournal.open(plan))
                .isInstanceOf(InvalidServerSettingException.class)
                .hasMessageContainingAll(directory.toString(), "leave out the settings synod.journal.*");
    }

    @Test
    void aNodeWithADatabaseIsNotToldToReplaceItself() {
        var plan = read(List.of(
                "synod.node.id=3",
                "synod.cluster.members=1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103",
                "synod.journal.type=jpa",
                "synod.journal.url=jdbc:postgresql://db:5432/synod",
                "synod.journal.username=synod"));

        assertThat(OpenedJournal.remedy(plan))
                .doesNotContain("on-damage")
                .contains("new synod.node.id", "synod.peer.advertised", "DELETE /v1/cluster/members/3");
    }

    @Test
    void aDamagedJournalIsSetAsideForAReplacement() throws IOException {
        vote("replace");
        damage();
        var first = OpenedJournal.open(plan("replace"));
        var successor = first.plan().self();
        assertThat(successor.number() % 1000).isEqualTo(3);
        assertThat(successor.number()).isGreaterThan(1000);
        assertThat(first.plan().settings().replaces()).contains(THREE);
        assertThat(first.plan().settings().address()).contains("127.0.0.1:7103");
        assertThat(first.plan().settings().members()).doesNotContainKey(THREE);
        assertThat(remembered(first)).isEmpty();
        assertThat(directory.resolve("damaged-1/identity")).exists();
        first.journal().close();

        for (var onDamage : List.of("replace", "stop")) {
            var again = OpenedJournal.open(plan(onDamage));
            assertThat(again.plan().self()).isEqualTo(successor);
            assertThat(again.plan().settings().replaces()).contains(THREE);
            again.journal().close();
        }
    }

    @Test
    void anIdWhoseMemoryIsSetAsideIsNeverUsedAgain() throws IOException {
        vote("replace");
        damage();
        FileJournal.setAside(directory); // and then the power is cut

        assertThatThrownBy(() -> OpenedJournal.open(plan("stop")))
                .isInstanceOf(InvalidServerSettingException.class)
                .hasMessageContaining("on-damage=replace");
        var memory = OpenedJournal.open(plan("replace"));
        assertThat(memory.plan().self()).isNotEqualTo(THREE);
        assertThat(memory.plan().settings().replaces()).contains(THREE);
        memory.journal().close();
    }

    @Test
    void whoWasRemovedGetsAnotherIdEachTime() throws IOException {
        vote("replace");
        var before = new ArrayList<>(List.of(THREE));
        for (int time = 1; time <= 2; time++) {
            Files.writeString(directory.resolve("removed"), "");
            var memory = OpenedJournal.open(plan("replace"));
            assertThat(before).doesNotContain(memory.plan().self());
            assertThat(memory.plan().self().number() % 1000).isEqualTo(3);
            assertThat(remembered(memory)).isEmpty();
            before.add(memory.plan().self());
            memory.journal().close();
        }
    }

    @Test
    void whoIsAloneIsNotReplacedByNobody() throws IOException {
        var alone = read(List.of("synod.node.data-dir=" + directory, "synod.node.on-damage=replace"));
        var memory = OpenedJournal.open(alone);
        memory.journal().replay(record -> {});
        memory.journal().append(VOTED);
        assertThat(memory.journal().sync()).isTrue();
        memory.journal().close();
        damage();

        assertThatThrownBy(() -> OpenedJournal.open(alone)).isInstanceOf(DamagedJournalException.class);
    }

    /** As the image; as a node that wants to grow on one machine; and on several. */
    @ParameterizedTest
    @ValueSource(strings = {
        "synod.cluster.alone=false", "synod.peer.port=7101", "synod.cluster.members=1=127.0.0.1:7101"
    })
    void aClusterOfOneIsFoundedOnlyIfAskedAndThenAlwaysStarts(String setting) {
        var id = setting.contains("members") ? "synod.node.id=1" : "synod.node.role=voter";
        var data = "synod.node.data-dir=" + directory;
        var unasked = read(List.of(data, id, setting));

        assertThatThrownBy(() -> OpenedJournal.open(unasked))
                .isInstanceOf(InvalidServerSettingException.class)
                .hasMessageContainingAll("synod.cluster.members", "synod.cluster.alone=true", "observer");
        assertThat(directory).isEmptyDirectory();

        OpenedJournal.open(read(List.of(data, id, setting, "synod.cluster.alone=true"))).journal().close();
        OpenedJournal.open(unasked).journal().close();
    }

    @Test
    void theSameHoldsForAJournalInADatabase() {
        var name = "alone_" + UUID.randomUUID().toString().replace("-", "");
        Postgres.shared().execute("create database " + name);
        var url = Postgres.shared().at("/" + name).url();
        BiFunction<String, Boolean, NodeConfiguration> plan = (cluster, alone) -> read(List.of(
                "synod.journal.type=jpa", "synod.journal.url=" + url, "synod.journal.username=postgres",
                "synod.node.data-dir=" + directory, "synod.cluster.id=" + cluster, "synod.cluster.alone=" + alone));

        assertThatThrownBy(() -> OpenedJournal.open(plan.apply("shop", false))).hasMessageContaining("has no data");
        OpenedJournal.open(plan.apply("shop", true)).journal().close();
        OpenedJournal.open(plan.apply("shop", false)).journal().close();
        assertThatThrownBy(() -> OpenedJournal.open(plan.apply("other", false))).hasMessageContaining("has no data");
    }

    @Test
    void anObserverKeepsNoSnapshot() {
        var journal = MemoryJournal.ofObserver();

        assertThat(journal.storeSnapshot(new Snapshot(new Slot(7), new byte[] {1}))).isTrue();
        assertThat(journal.compactTo(new Slot(7), List.of())).isTrue();

        assertThat(journal.snapshot()).isEmpty();
    }

    @Test
    void anEmbeddedNodeRemembersNothingButItsNewestSnapshot() {
        var journal = MemoryJournal.ofTemporaryCluster();
        var snapshot = new Snapshot(new Slot(7), new byte[] {1});
        assertThat(journal.storeSnapshot(snapshot)).isTrue();
        assertThat(journal.snapshot()).isEmpty();
        assertThatThrownBy(() -> journal.compactTo(new Slot(8), List.of())).isInstanceOf(IllegalStateException.class);
        assertThat(journal.storeSnapshot(snapshot)).isTrue();
        assertThat(journal.compactTo(new Slot(7), List.of())).isTrue();
        assertThat(journal.snapshot()).contains(snapshot);
        journal.replay(record -> {
            throw new AssertionError("told " + record);
        });
    }

    private void vote(String onDamage) {
        var memory = OpenedJournal.open(plan(onDamage));
        assertThat(remembered(memory)).isEmpty();
        memory.journal().append(VOTED);
        assertThat(memory.journal().sync()).isTrue();
        memory.journal().append(VOTED);
        assertThat(memory.journal().sync()).isTrue();
        memory.journal().close();
    }

    private static List<Persist> remembered(OpenedJournal memory) {
        var told = new ArrayList<Persist>();
        memory.journal().replay(told::add);
        return told;
    }

    /** In the head of the first segment: what is there was durable before anything else. */
    private void damage() throws IOException {
        Path segment;
        try (var segments = Files.list(directory.resolve("journal"))) {
            segment = segments.sorted().findFirst().orElseThrow();
        }
        var bytes = Files.readAllBytes(segment);
        bytes[9] ^= 1;
        Files.write(segment, bytes);
    }

    private NodeConfiguration plan(String onDamage) {
        return read(List.of(
                "synod.node.id=3",
                "synod.cluster.members=1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103",
                "synod.node.data-dir=" + directory,
                "synod.node.on-damage=" + onDamage));
    }

    private static NodeConfiguration read(List<String> settings) {
        var written = new HashMap<String, Object>();
        settings.forEach(setting -> written.put(
                setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1)));
        var environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("written", written));
        return SettingsReader.read(environment, "pod");
    }
}
