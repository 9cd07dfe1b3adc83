package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.PartitionGroup;
import dev.synod.api.PartitionGroup.KeyClaim;
import dev.synod.api.PartitionGroup.KeyOffer;
import dev.synod.api.PartitionGroup.Participant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Members follow their plans in a random order, each by a state that others have changed since, while calls keep keys
 * for a random time. Do the laws of {@code Partitions.tla} hold at rest? Repeat one seed with {@code -Dseed=}.
 */
class PartitionPlanTest {

    private static final int SEEDS = 300;

    @Test
    void afterAnyChangeEqualMembersAreEvenWithTheFewestMoves() {
        forEachSeed(group -> {
            var keys = keys(1 + group.random.nextInt(40));
            group.join(keys);
            for (int round = 0; round < 8; round++) {
                keys = group.change(keys);
                var before = group.owners();
                int fewest = group.fewestMoves(keys);

                group.comeToRest();

                var loads = group.loads();
                assertThat(group.owners().keySet()).as("ALL_OWNED").isEqualTo(keys);
                assertThat(Collections.max(loads) - Collections.min(loads)).as("EVEN").isLessThanOrEqualTo(1);
                assertThat(group.grants).as("NO_NEEDLESS_MOVE, from %s", before).isEqualTo(fewest);
            }
        });
    }

    @Test
    void membersWithDifferentKeysThatChangeAtAnyTimeComeToAnEvenRest() {
        forEachSeed(group -> {
            var all = keys(1 + group.random.nextInt(30));
            var releases = List.of(all, group.some(all), group.some(all));
            for (int change = 0; change < 20; change++) {
                var keys = releases.get(group.random.nextInt(releases.size()));
                switch (group.members().isEmpty() ? 0 : group.random.nextInt(5)) {
                    case 0, 1 -> group.join(keys);
                    case 2 -> group.any().offer(keys);
                    case 3 -> group.any().leave();
                    default -> group.any().die();
                }
                IntStream.range(0, group.random.nextInt(40)).forEach(step -> group.step());
                if (change % 5 == 4) {
                    group.comeToRest();
                    group.members().forEach(group::assertCoveredAndEven);
                }
            }
        });
    }

    private static void forEachSeed(Consumer<Group> test) {
        var one = Optional.ofNullable(Long.getLong("seed"));
        one.map(LongStream::of).orElseGet(() -> LongStream.range(0, SEEDS)).forEach(seed -> {
            try {
                test.accept(new Group(new Random(seed)));
            } catch (AssertionError | RuntimeException failed) {
                throw new AssertionError("-Dseed=" + seed, failed);
            }
        });
    }

    private static SortedSet<String> keys(int count) {
        return IntStream.range(0, count).mapToObj(key -> "k" + key).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The elections of a group, and its instances. */
    private static final class Group {

        private final Random random;
        private final List<Instance> instances = new ArrayList<>();

        /** The candidates for each key, the owner first. */
        private final Map<String, List<Instance>> standing = new TreeMap<>();

        private int grants;
        private int changes;
        private int names;

        Group(Random random) {
            this.random = random;
        }

        List<Instance> members() {
            return instances.stream().filter(instance -> instance.isMember).toList();
        }

        Instance any() {
            return members().get(random.nextInt(members().size()));
        }

        SortedSet<String> some(Set<String> keys) {
            return keys.stream().filter(key -> random.nextInt(4) > 0).collect(Collectors.toCollection(TreeSet::new));
        }

        void join(SortedSet<String> keys) {
            instances.add(new Instance(this, "i" + ++names, keys));
        }

        /** Up to three things happen at once. Returns the keys that all members know then. */
        SortedSet<String> change(SortedSet<String> keys) {
            var now = random.nextInt(4) == 0 ? some(keys(40)) : keys;
            members().forEach(member -> member.offer(now));
            for (int things = 1 + random.nextInt(3); things > 0; things--) {
                switch (members().size() == 1 ? 0 : random.nextInt(4)) {
                    case 0, 1 -> join(now);
                    case 2 -> any().leave();
                    default -> any().die();
                }
            }
            return now;
        }

        /** All keys must move but those that can stay: the members that have most may keep one more than the others. */
        int fewestMoves(Set<String> keys) {
            var had = members().stream()
                    .map(member -> (int) keys.stream().filter(member::owns).count())
                    .sorted(Comparator.reverseOrder())
                    .toList();
            return keys.size() - IntStream.range(0, had.size())
                    .map(rank -> Math.min(
                            had.get(rank), keys.size() / had.size() + (rank < keys.size() % had.size() ? 1 : 0)))
                    .sum();
        }

        Map<String, String> owners() {
            var owners = new TreeMap<String, String>();
            standing.forEach((key, candidates) -> owners.put(key, candidates.get(0).session));
            return owners;
        }

        List<Long> loads() {
            return members().stream().map(Instance::load).toList();
        }

        void assertCoveredAndEven(Instance member) {
            assertThat(standing.keySet()).as("ALL_OWNED").containsAll(member.keys);
            for (var key : member.keys) {
                var owner = standing.getOrDefault(key, List.of()).get(0);
                assertThat(owner.keys).as("ALL_OWNED").contains(key);
                assertThat(owner.load()).as("EVEN").isLessThanOrEqualTo(member.load() + 1);
            }
        }

        void step() {
            if (!instances.isEmpty()) {
                instances.get(random.nextInt(instances.size())).step();
            }
        }

        void comeToRest() {
            grants = 0;
            for (int step = 0; !instances.stream().allMatch(Instance::isAtRest); step++) {
                assertThat(step).as("steps without rest").isLessThan(100_000);
                step();
            }
            assertThat(standing.values()).allMatch(candidates -> candidates.size() == 1, "nobody waits");
        }

        void stand(String key, Instance instance) {
            var candidates = standing.computeIfAbsent(key, first -> new ArrayList<>());
            candidates.add(instance);
            grants += candidates.size() == 1 ? 1 : 0;
            changes++;
        }

        void withdraw(String key, Instance instance) {
            var candidates = standing.getOrDefault(key, new ArrayList<>());
            grants += instance.owns(key) && candidates.size() > 1 ? 1 : 0;
            candidates.remove(instance);
            standing.remove(key, List.of());
            changes++;
        }

        PartitionGroup read() {
            var claims = new HashMap<Instance, List<KeyClaim>>();
            standing.forEach((key, candidates) -> candidates.forEach(instance -> {
                int place = candidates.indexOf(instance);
                claims.computeIfAbsent(instance, first -> new ArrayList<>())
                        .add(new KeyClaim(
                                key,
                                "c",
                                place == 0 ? Optional.of(1L) : Optional.empty(),
                                place == 0 ? Optional.empty() : Optional.of(place),
                                Optional.empty()));
            }));
            return new PartitionGroup("g", "v", instances.stream()
                    .map(instance -> new Participant(
                            instance.session,
                            Optional.of(new KeyOffer(instance.keys.size(), instance.keys.toString()))
                                    .filter(offer -> instance.isMember),
                            claims.getOrDefault(instance, List.of())))
                    .toList());
        }
    }

    /** Acts as {@link KeyClaims} does: it reads, sends each request, and reads again. Its calls end at any time. */
    private static final class Instance {

        private final Group group;
        private final String session;
        private final Deque<Runnable> requests = new ArrayDeque<>();
        private final List<String> giving = new ArrayList<>();
        private SortedSet<String> keys;
        private boolean isMember = true;
        private int changesRead = -1;

        Instance(Group group, String session, SortedSet<String> keys) {
            this.group = group;
            this.session = session;
            this.keys = keys;
            group.changes++;
        }

        boolean owns(String key) {
            return group.standing.getOrDefault(key, List.of()).indexOf(this) == 0;
        }

        long load() {
            return group.standing.keySet().stream().filter(this::owns).count();
        }

        boolean isAtRest() {
            return changesRead == group.changes && requests.isEmpty() && giving.isEmpty();
        }

        void offer(SortedSet<String> offered) {
            keys = offered;
            group.changes++;
        }

        void leave() {
            isMember = false;
            offer(new TreeSet<>());
        }

        void die() {
            List.copyOf(group.standing.keySet()).forEach(key -> group.withdraw(key, this));
            group.instances.remove(this);
            group.changes++;
        }

        void step() {
            if (!giving.isEmpty() && group.random.nextInt(3) == 0) {
                group.withdraw(giving.remove(group.random.nextInt(giving.size())), this);
            } else if (!requests.isEmpty()) {
                requests.remove().run();
            } else if (changesRead != group.changes) {
                changesRead = group.changes;
                follow(group.read());
            }
        }

        private void follow(PartitionGroup seen) {
            var self = seen.instances().get(group.instances.indexOf(this));
            var plan = isMember ? PartitionPlan.of(seen, session, keys) : new PartitionPlan(Set.of(), List.of());
            var wanted = new TreeSet<>(plan.wanted());
            var steps = new ArrayList<Runnable>();
            for (var claim : self.claims()) {
                if (claim.fencingToken().isEmpty() && !wanted.remove(claim.key())) {
                    steps.add(() -> group.withdraw(claim.key(), this));
                } else if (!keys.contains(claim.key()) && !giving.contains(claim.key())) {
                    giving.add(claim.key());
                }
            }
            giving.addAll(plan.toGiveUp(self, keys, key -> !giving.contains(key)));
            wanted.forEach(key -> steps.add(() -> group.stand(key, this)));
            Collections.shuffle(steps, group.random);
            requests.addAll(steps);
        }
    }
}
