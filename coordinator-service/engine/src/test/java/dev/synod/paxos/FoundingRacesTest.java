package dev.synod.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.paxos.Effect.Founded;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Effect.Send;
import dev.synod.paxos.Message.OfFounding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Foundings in which messages are lost, repeated and late, nodes restart, and disks are replaced. Fewer than half of
 * the nodes get new disks: more cannot be told apart from a new cluster.
 */
@Tag("long")
class FoundingRacesTest {

    private static final int RUNS = 500;
    private static final int STEPS = 300;
    private static final int HEARTBEATS = 20;

    /** Old disks go on as if nothing had happened: a machine that was cut off, for instance. */
    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void aClusterIsFoundedOnce(int nodes) {
        for (int seed = 0; seed < RUNS; seed++) {
            run(new Race(nodes, OldDisks.GO_ON, new Random(seed)), seed);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void noDiskIsLeftOut(int nodes) {
        for (int seed = 0; seed < RUNS; seed++) {
            var race = new Race(nodes, OldDisks.ARE_GONE, new Random(seed));
            run(race, seed);
            race.calmDown();
            assertThat(race.established()).as("seed %d", seed).hasSize(1);
            var initial = race.established().iterator().next();
            for (var disk : race.current.values()) {
                assertThat(disk.adopted().equals(Optional.of(initial)))
                        .as("seed %d: disk %s of node %s has adopted the record", seed, disk.id, disk.node)
                        .isEqualTo(initial.isVoter(disk.node, disk.id));
            }
        }
    }

    private static void run(Race race, int seed) {
        for (int step = 0; step < STEPS; step++) {
            race.step();
            assertThat(race.established()).as("seed %d", seed).hasSizeLessThanOrEqualTo(1);
        }
    }

    private enum OldDisks {
        GO_ON,
        ARE_GONE
    }

    /** A disk, and the node that runs on it. */
    private static final class Disk {

        private final NodeId node;
        private final DiskId id;
        private final List<Persist> journal = new ArrayList<>();
        private Founding founding;

        Disk(NodeId node, DiskId id) {
            this.node = node;
            this.id = id;
            founding = new Founding(node, id, FeatureLevel.NEWEST);
        }

        Optional<Configuration> adopted() {
            return founding.record().map(Founded::initial);
        }
    }

    private record Letter(NodeId from, NodeId to, OfFounding message) {}

    private static final class Race {

        private final Configuration members;
        private final OldDisks oldDisks;
        private final Random random;
        private final Map<NodeId, Disk> current = new HashMap<>();
        private final List<Disk> disks = new ArrayList<>();
        private final List<Disk> running = new ArrayList<>();
        private final List<Letter> letters = new ArrayList<>();
        private final Set<NodeId> replaced = new HashSet<>();

        Race(int nodes, OldDisks oldDisks, Random random) {
            this.oldDisks = oldDisks;
            members = Configuration.founding(Founders.addresses(nodes));
            this.random = random;
            members.members().keySet().forEach(this::insertDisk);
        }

        private void insertDisk(NodeId node) {
            var disk = new Disk(node, new DiskId(random.nextLong()));
            disks.add(disk);
            running.add(disk);
            var old = current.put(node, disk);
            if (oldDisks == OldDisks.ARE_GONE) {
                running.remove(old);
            }
            start(disk);
        }

        private void start(Disk disk) {
            disk.founding = new Founding(disk.node, disk.id, FeatureLevel.NEWEST);
            disk.journal.forEach(disk.founding::restore);
            if (disk.founding.record().isEmpty()) {
                perform(disk, disk.founding.begin(members, Slot.ZERO, 0));
            }
        }

        /** As a node does: the record that it has adopted is durable before anything is sent. */
        private void perform(Disk disk, List<Effect> effects) {
            disk.founding.record().filter(record -> !disk.journal.contains(record)).ifPresent(disk.journal::add);
            for (var effect : effects) {
                if (effect instanceof Persist record) {
                    disk.journal.add(record);
                } else if (effect instanceof Send(NodeId to, OfFounding message)) {
                    letters.add(new Letter(disk.node, to, message));
                }
            }
        }

        void step() {
            int chance = random.nextInt(100);
            if (chance < 2) {
                replaceDisk();
            } else if (chance < 4) {
                start(any(running));
            } else if (chance < 15) {
                var disk = any(running);
                perform(disk, disk.founding.onHeartbeatDue());
            } else if (!letters.isEmpty()) {
                var letter = any(letters);
                if (chance < 80) {
                    letters.remove(letter);
                }
                if (chance > 25) {
                    deliver(letter, any(running.stream().filter(disk -> disk.node.equals(letter.to)).toList()));
                }
            }
        }

        private void replaceDisk() {
            var node = any(List.copyOf(members.members().keySet()));
            if (replaced.contains(node) || 2 * (replaced.size() + 1) < members.members().size()) {
                replaced.add(node);
                insertDisk(node);
            }
        }

        private void deliver(Letter letter, Disk disk) {
            perform(disk, disk.founding.received(letter.from, letter.message));
        }

        private <T> T any(List<T> several) {
            return several.get(random.nextInt(several.size()));
        }

        /** The old disks are gone, and all messages arrive. */
        void calmDown() {
            for (int heartbeat = 0; heartbeat < HEARTBEATS; heartbeat++) {
                current.values().forEach(disk -> perform(disk, disk.founding.onHeartbeatDue()));
                while (!letters.isEmpty()) {
                    var letter = letters.removeFirst();
                    deliver(letter, Objects.requireNonNull(current.get(letter.to)));
                }
            }
        }

        /** The first configurations that a majority has adopted. */
        Set<Configuration> established() {
            Map<Configuration, Set<NodeId>> adopted = new HashMap<>();
            disks.forEach(disk -> disk.adopted()
                    .ifPresent(initial -> adopted.computeIfAbsent(initial, any -> new HashSet<>()).add(disk.node)));
            adopted.values().removeIf(nodes -> 2 * nodes.size() <= members.members().size());
            return adopted.keySet();
        }
    }
}
