package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.StateMeter;
import dev.synod.node.port.NodeStatus;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** When a removed node gives up its journal: only after the others go on without it. */
class RemovedNodeCheckTest {

    private static final NodeId SELF = new NodeId(1);
    private static final NodeId OTHER = new NodeId(2);
    private static final Configuration WITHOUT_SELF =
            Configuration.founding(new TreeMap<>(Map.of(SELF, "a:1", OTHER, "b:1"))).without(SELF);

    @TempDir
    private Path directory;

    private final AtomicReference<NodeStatus> status = new AtomicReference<>();
    private RemovedNodeCheck check;

    @BeforeEach
    void createCheck() {
        var environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("written", Map.of(
                "synod.node.id", "1",
                "synod.cluster.members", "1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103",
                "synod.node.data-dir", directory.toString(),
                "synod.node.on-damage", "replace")));
        check = new RemovedNodeCheck(SettingsReader.read(environment, "pod"), status::get, () -> {});
    }

    @Test
    void itStaysWhileNoOtherNodePresides() {
        look(Optional.of(SELF));
        look(Optional.empty());

        assertThat(RemovedNodeCheck.isNotedIn(directory)).isFalse();
    }

    @Test
    void itLeavesWhenItHearsAnotherPresident() {
        look(Optional.of(OTHER));

        assertThat(RemovedNodeCheck.isNotedIn(directory)).isTrue();
    }

    private void look(Optional<NodeId> president) {
        var slot = new Slot(41);
        var memory = new StateMeter.Memory(10, 100, 0);
        status.set(new NodeStatus(
                SELF,
                NodeStatus.Role.OBSERVING,
                president,
                new Ballot(7, president.orElse(SELF)),
                slot,
                slot,
                slot,
                president.isPresent(),
                new NodeStatus.Membership(
                        WITHOUT_SELF, WITHOUT_SELF, false, true, Optional.empty(), Optional.empty(), false),
                new NodeStatus.Storage(new Slot(1), Slot.ZERO, 0, false, false, false, false, Duration.ZERO, memory),
                List.of(),
                0,
                0,
                0,
                0));
        check.look();
    }
}
