package dev.synod.test;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.synod.api.PartitionGroup;
import dev.synod.api.PartitionGroup.KeyClaim;
import dev.synod.client.Partition;
import dev.synod.client.PartitionListener;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.PartitionKeys;
import dev.synod.spring.Partitioned;
import dev.synod.spring.WhenLost;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.fence.StaleFencingTokenException;
import dev.synod.test.Town.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** Several instances of an application spread keys among themselves, in virtual time. */
@ExtendWith(OutputCaptureExtension.class)
class PartitionedTest {

    private static final Duration TTL = Duration.ofSeconds(10);
    private static final Duration MOMENT = Duration.ofMillis(500);

    private final Town town = new Town("tenants=" + String.join(",", keys(12)));

    @AfterEach
    void close() {
        town.close();
    }

    /** The application's keys, and what its work does and has heard. */
    static class Tenants implements PartitionKeys {

        final List<String> heard = new CopyOnWriteArrayList<>();
        volatile List<String> keys;
        volatile Consumer<Partition> onCall = partition -> {};
        volatile Consumer<Partition> onAssigned = partition -> {};
        volatile boolean isDown;

        Tenants(@Value("${tenants}") List<String> keys) {
            this.keys = keys;
        }

        @Override
        public Collection<String> keys() {
            if (isDown) {
                throw new IllegalStateException("no connection");
            }
            return keys;
        }
    }

    @Import(Tenants.class)
    static class Sync implements PartitionListener {

        private final Tenants tenants;
        private final JdbcTemplate jdbc;

        Sync(Tenants tenants, JdbcTemplate jdbc) {
            this.tenants = tenants;
            this.jdbc = jdbc;
        }

        @Partitioned(name = "tenants", keysFrom = Tenants.class, refreshEvery = "3s", whenLost = WhenLost.INTERRUPT)
        public void run() {
            tenants.onCall.accept(CurrentLease.partition());
        }

        @Partitioned("tenants")
        @DistributedLock("api")
        public void runLocked() {
            tenants.heard.add(CurrentLease.partition().key() + " under " + CurrentLease.current().orElseThrow().name());
        }

        @Partitioned("tenants")
        @Transactional
        @Fenced
        public void write() {
            jdbc.update("insert into booking (sequence, process) values (?, ?)",
                    CurrentLease.fencingToken(), CurrentLease.partition().key());
            tenants.onCall.accept(CurrentLease.partition());
        }

        @Override
        public void assigned(Partition partition) {
            tenants.heard.add("assigned " + CurrentLease.partition().key());
            tenants.onAssigned.accept(partition);
        }

        @Override
        public void revoked(Partition partition) {
            tenants.heard.add((partition.isValid() ? "revoked " : "lost ") + CurrentLease.partition().key());
        }
    }

    @Partitioned(name = "tenants", keys = {"${tenants}", " b , c"})
    static class OnlyListens implements PartitionListener {

        final List<String> heard = new CopyOnWriteArrayList<>();

        @Override
        public void assigned(Partition partition) {
            heard.add(partition.name());
        }
    }

    static class Shards {

        @Partitioned(name = "tenants", count = 1_000)
        public void run() {}
    }

    static class TwoShards {

        @Partitioned(name = "tenants", count = 2)
        public void run() {}
    }

    static class FourShards {

        @Partitioned(name = "tenants", count = 4)
        public void run() {}
    }

    @Test
    void anotherCountTakesNoKeysUntilTheLastSessionWithTheOldOneHasEnded(CapturedOutput log) {
        var old = town.starts("old", TwoShards.class);
        town.starts("new", FourShards.class);
        town.advance(Duration.ofSeconds(5));
        assertThat(shares()).containsExactly(2);
        assertThat(log.getAll()).containsOnlyOnce("Instances with count = 4 take no keys of tenants while session old");

        old.close();
        town.advance(Duration.ofSeconds(2));

        assertThat(shares()).containsExactly(4);
    }

    @Test
    void soItIsBesideAnInstanceThatDeclaresNoCount() {
        var old = starts("old", "tenants=0,1");
        town.starts("new", FourShards.class);
        town.advance(Duration.ofSeconds(5));
        assertThat(shares()).containsExactly(2);

        old.close();
        town.advance(Duration.ofSeconds(2));

        assertThat(shares()).containsExactly(4);
    }

    @Test
    void twelveKeysAreFourEachAndAFourthInstanceTakesThreeAndAKillMovesOnlyItsOwn() {
        var three = Stream.of("a", "b", "c").map(this::starts).toList();
        assertThat(three.stream().map(instance -> called(instance).size())).containsExactly(4, 4, 4);
        assertThat(three.stream().flatMap(instance -> called(instance).stream())).hasSameElementsAs(keys(12));
        var before = tokens();

        var fourth = starts("d");

        assertThat(shares()).containsExactly(3, 3, 3, 3);
        assertThat(movedSince(before)).hasSize(3).isEqualTo(called(fourth));

        fourth.close();
        town.advance(MOMENT);
        before = tokens();
        var ofKilled = called(three.get(0));
        three.get(0).cutOff();
        town.advance(TTL.plusSeconds(2));

        assertThat(three.stream().map(instance -> called(instance).size())).containsExactly(0, 6, 6);
        assertThat(movedSince(before)).isEqualTo(ofKilled);
        assertThat(heard(three.get(0))).containsAll(ofKilled.stream().map(key -> "lost " + key).toList());

        three.get(0).reconnect();
        town.advance(Duration.ofSeconds(3));
        assertThat(shares()).containsExactly(4, 4, 4);
    }

    @Test
    void aKeyMovesOnlyWhenItsCallHasEndedAndTheListenerHasHeard() {
        var first = starts("a", "tenants=x,y");
        var end = new CompletableFuture<Boolean>();
        var call = blocksIn(first, "x", end, Sync::run);

        var second = starts("b", "tenants=x,y");
        town.advance(Duration.ofMinutes(1));
        assertThat(heard(first)).containsExactlyInAnyOrder("assigned x", "assigned y");
        assertThat(heard(second)).isEmpty();
        assertThat(called(first)).as("no new call for the key that moves").containsExactly("y");

        end.complete(true);
        call.join();
        town.advance(Duration.ofMillis(200));
        assertThat(heard(first)).endsWith("revoked x");
        assertThat(called(second)).containsExactly("x");
    }

    @Test
    void aStoppingInstanceHandsOnEachKeyWithin200MillisecondsOfItsOwnCall() {
        var stopping = starts("a");
        var staying = starts("b");
        var busy = called(stopping).get(0);
        var end = new CompletableFuture<Boolean>();
        var call = blocksIn(stopping, busy, end, Sync::run);

        var stopped = CompletableFuture.runAsync(stopping::stop);
        await().until(() -> group().instances().getLast().offer().isEmpty()
                && group().instances().getLast().claims().size() == 1);
        town.advance(Duration.ofMillis(200));
        assertThat(called(staying)).hasSize(11).doesNotContain(busy);

        end.complete(true);
        call.join();
        stopped.join();
        town.advance(Duration.ofMillis(200));
        assertThat(called(staying)).hasSize(12);
    }

    @Test
    void aStaleOwnerCannotCommit() {
        var stale = starts("a", "tenants=x");
        var end = new CompletableFuture<Boolean>();
        var call = blocksIn(stale, "x", end, Sync::write);
        var next = starts("b", "tenants=x");
        stale.cutOff();
        town.advance(TTL.plusSeconds(2));
        next.bean(Sync.class).write();

        end.complete(true);

        assertThatThrownBy(call::join)
                .hasMessageContaining("Sync.write() failed for x")
                .hasRootCauseInstanceOf(StaleFencingTokenException.class);
        assertThat(town.booked()).containsExactly(tokens().get("x"));
    }

    @Test
    void aFailureForOneKeyRollsBackOnlyThatKey() {
        var instance = starts("a", "tenants=x,y,z");
        instance.bean(Tenants.class).onCall = partition -> assertNot("y", partition);

        assertThatThrownBy(instance.bean(Sync.class)::write).hasMessageEndingWith("failed for y");

        assertThat(town.booked()).containsExactly(tokens().get("x"), tokens().get("z"));
        instance.bean(Sync.class).runLocked();
        assertThat(heard(instance)).endsWith("x under api", "y under api", "z under api");
    }

    @Test
    void keysOfABeanComeAndGoAndStayIfItFails(CapturedOutput log) {
        var first = starts("a", "tenants=x,y");
        town.advance(Duration.ofSeconds(1)); // so that the two ask their beans at different times
        var both = List.of(first, starts("b", "tenants=x,y"));
        var kept = tokens().get("x");
        both.forEach(instance -> heard(instance).clear());

        both.forEach(instance -> instance.bean(Tenants.class).keys = List.of("x", "Müller & Co", "v", "w"));
        town.advance(Duration.ofSeconds(3));
        both.forEach(instance -> instance.bean(Tenants.class).isDown = true);
        town.advance(Duration.ofSeconds(10));

        assertThat(shares()).containsExactly(2, 2);
        assertThat(both.stream().flatMap(instance -> called(instance).stream()))
                .containsExactlyInAnyOrder("x", "Müller & Co", "v", "w");
        assertThat(both.stream().flatMap(instance -> heard(instance).stream()))
                .containsExactlyInAnyOrder("revoked y", "assigned Müller & Co", "assigned v", "assigned w");
        assertThat(tokens()).containsEntry("x", kept);
        assertThat(log.getAll().split("has not given the keys of tenants", -1)).as("once each").hasSize(3);
    }

    @Test
    void anEmptyOrOddKeyOfABeanCostsTheOthersNothing(CapturedOutput log) {
        var instance = starts("a", "tenants=x");
        var odd = List.of(" ", "..", "a/b?c#d%", "x:partitions:y", "\0\n", "sha256-", "é".repeat(5_000), "y");
        var given = new ArrayList<>(odd);
        given.addAll(Arrays.asList("", null));

        instance.bean(Tenants.class).keys = given;
        town.advance(Duration.ofSeconds(10));

        assertThat(called(instance)).containsExactlyInAnyOrderElementsOf(odd);
        assertThat(log.getAll())
                .containsOnlyOnce("keys of tenants that are null or empty: 2 of 10")
                .doesNotContain("has not given the keys");
    }

    @Test
    @Tag("long")
    void instancesWithDifferentKeysOwnAllOfThemAndEachOnlyItsOwn() {
        var old = starts("old", "tenants=a,b,c,d,gone");
        var fresh = starts("new", "tenants=a,b,c,d,added");
        town.advance(Duration.ofSeconds(1));

        assertThat(called(old)).hasSize(3).contains("gone");
        assertThat(called(fresh)).hasSize(3).contains("added");

        old.close();
        town.advance(MOMENT);
        assertThat(called(fresh)).containsExactly("a", "added", "b", "c", "d");
        assertThat(tokens()).doesNotContainKey("gone");
    }

    @Test
    void aListenerThatFailsHearsRevokedAndIsAskedAgain() {
        var instance = starts("a", "tenants=x");
        var tenants = instance.bean(Tenants.class);
        tenants.onAssigned = partition -> assertNot("y", partition);
        tenants.keys = List.of("x", "y");
        town.advance(Duration.ofSeconds(3));
        assertThat(called(instance)).containsExactly("x");

        tenants.onAssigned = partition -> {};
        town.advance(Duration.ofSeconds(5));

        assertThat(called(instance)).containsExactly("x", "y");
        assertThat(tenants.heard).containsExactly("assigned x", "assigned y", "revoked y", "assigned y");
    }

    @Test
    void aKeyThatAnOperatorTakesAwayInterruptsItsCallAndComesBackWithALargerToken() {
        var instance = starts("a", "tenants=x");
        var claim = group().instances().getFirst().claims().getFirst();
        var call = blocksIn(instance, "x", new CompletableFuture<>(), Sync::run);

        town.operator().withdraw("tenants:partitions:x", claim.candidate());
        town.advance(MOMENT);

        assertThatThrownBy(call::join).hasRootCauseInstanceOf(InterruptedException.class);
        assertThat(heard(instance)).containsExactly("assigned x", "lost x", "assigned x");
        assertThat(tokens().get("x")).isGreaterThan(claim.fencingToken().orElseThrow());
    }

    @Test
    @Tag("long")
    void aContextThatStartsAgainTakesKeysAgain() {
        var instance = starts("a", "tenants=x");

        instance.restart();
        town.advance(MOMENT);

        assertThat(heard(instance)).containsExactly("assigned x", "revoked x", "assigned x");
    }

    @Test
    @Tag("long")
    void applicationsAreKeptApartByANamespaceAndRefusedWithoutOne() {
        town.starts("a", OnlyListens.class, "spring.application.name=shop", "tenants=a");
        assertThatThrownBy(() -> town.starts("b", OnlyListens.class, "spring.application.name=crm"))
                .hasStackTraceContaining("tenants:partitions")
                .hasStackTraceContaining("synod.client.namespace");

        var apart = town.starts(
                "c", OnlyListens.class, "spring.application.name=crm", "synod.client.namespace=crm", "tenants=a");
        town.advance(MOMENT);

        assertThat(apart.bean(OnlyListens.class).heard).containsExactlyInAnyOrder(
                "crm.tenants:partitions:a", "crm.tenants:partitions:b", "crm.tenants:partitions:c");
        assertThat(shares()).containsExactly(3);
    }

    @Test
    @Tag("long")
    void anInstanceStopsAtItsLimitAndAThousandKeysCostNoRequestsOfTheirOwn(CapturedOutput log) {
        var first = town.starts("a", Shards.class);
        town.advance(MOMENT);
        assertThat(shares()).containsExactly(900);
        assertThat(log).contains("owns 900 keys of tenants, and leaves others without an owner");

        town.starts("b", Shards.class);
        town.advance(Duration.ofSeconds(2));
        assertThat(shares()).containsExactly(500, 500);

        first.requests().clear();
        town.advance(Duration.ofMinutes(1));
        first.bean(Shards.class).run();
        assertThat(first.requests().stream().filter(request -> !request.equals("keepAlive")))
                .as("the read of the group and that of all scheduled work are renewed every 30 s")
                .containsExactlyInAnyOrder("partitions", "partitions", "jobNews", "jobNews");
    }

    private Instance starts(String name, String... settings) {
        var instance = town.starts(name, Sync.class, settings);
        town.advance(MOMENT);
        return instance;
    }

    private static void assertNot(String key, Partition partition) {
        if (partition.key().equals(key)) {
            throw new IllegalArgumentException("not " + key);
        }
    }

    /** Begins a call that stays in this key until the future completes. */
    private static CompletableFuture<Void> blocksIn(
            Instance instance, String key, CompletableFuture<Boolean> end, Consumer<Sync> method) {
        var isIn = new CompletableFuture<Boolean>();
        var latch = new CountDownLatch(1);
        var unused = end.thenRun(latch::countDown);
        instance.bean(Tenants.class).onCall = partition -> {
            try {
                if (partition.key().equals(key) && isIn.complete(true)) {
                    latch.await();
                }
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
        };
        var sync = instance.bean(Sync.class);
        var call = CompletableFuture.runAsync(() -> method.accept(sync), task -> new Thread(task).start());
        await().until(isIn::isDone);
        return call;
    }

    /** The keys for which one call runs the method. */
    private static List<String> called(Instance instance) {
        var keys = new ArrayList<String>();
        instance.bean(Tenants.class).onCall = partition -> keys.add(partition.key());
        instance.bean(Sync.class).run();
        instance.bean(Tenants.class).onCall = partition -> {};
        return keys;
    }

    private static List<String> heard(Instance instance) {
        return instance.bean(Tenants.class).heard;
    }

    private PartitionGroup group() {
        return town.operator().partitions("tenants", "0", Duration.ZERO);
    }

    private List<Integer> shares() {
        return group().instances().stream().map(instance -> instance.owned().size()).toList();
    }

    private Map<String, Long> tokens() {
        var tokens = new TreeMap<String, Long>();
        for (KeyClaim claim : group().instances().stream().flatMap(one -> one.owned().stream()).toList()) {
            tokens.put(claim.key(), claim.fencingToken().orElseThrow());
        }
        return tokens;
    }

    /** The keys whose tokens have grown. */
    private List<String> movedSince(Map<String, Long> before) {
        return tokens().entrySet().stream()
                .filter(now -> now.getValue() > requireNonNull(before.get(now.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static List<String> keys(int count) {
        return IntStream.range(0, count).mapToObj(key -> "t" + key).toList();
    }
}
