package dev.synod.spring.database;

import static dev.synod.spring.database.Databases.number;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Instances spread keys and write to PostgreSQL, while they come, are killed, pause, and are all replaced. It prints
 * how long keys took to move.
 */
@Tag("long")
@Timeout(900)
@Isolated("it measures times")
class PartitionsIT {

    private final String url = Databases.postgres();
    private final JdbcTemplate books = Databases.jdbc(url);
    private final List<String> settings = new ArrayList<>(List.of("spring.datasource.hikari.maximum-pool-size=2"));
    private final ThreeNodes nodes = new ThreeNodes();
    private final List<TenantInstance> running = new ArrayList<>();
    private final List<Long> handOverMillis = new ArrayList<>();
    private Path logs = Path.of("target");
    private Duration ttl = Duration.ofSeconds(4);
    private int keys;
    private int started;

    @TempDir
    private Path directory;

    @AfterEach
    void end() {
        running.forEach(TenantInstance::end);
        nodes.close();
    }

    @Test
    void twelveKeysOnThreeProcessesWithACluster() throws IOException {
        startCluster();
        run("twelve-cluster", 12, 3);
    }

    @Test
    void twelveKeysOnThreeProcessesWithTheDatabase() throws IOException {
        run("twelve-database", 12, 3);
    }

    @Test
    void aThousandKeysOnTwentyInstancesWithACluster() throws IOException {
        startCluster();
        run("thousand-cluster", 1_000, 20);
    }

    @Test
    void aThousandKeysOnTwentyInstancesWithTheDatabase() throws IOException {
        run("thousand-database", 1_000, 20);
    }

    private void run(String name, int count, int instances) throws IOException {
        prepare(name, count);
        var doomed = add().startProcess();
        while (running.size() < instances) {
            start();
        }
        awaitEven();
        assertThat(running).allMatch(instance -> instance.owned().size() == keys / instances);

        var joined = assertOnlyItsShareMoves();
        stop(List.of(running.get(1)));
        var takeOver = assertOnlyItsKeysMoveAfterAKill(doomed);
        start();
        awaitEven();
        pause(joined);
        deploy();

        judge();
        handOverMillis.sort(null);
        System.out.printf(
                "%s: all keys owned %d ms after a kill, with a TTL of %d s. %d hand-overs: median %d ms, 90 %% %d ms,"
                        + " longest %d ms. %d commits%n",
                name,
                takeOver.toMillis(),
                ttl.toSeconds(),
                handOverMillis.size(),
                handOverMillis.get(handOverMillis.size() / 2),
                handOverMillis.get(handOverMillis.size() * 9 / 10),
                handOverMillis.getLast(),
                number(books, "select count(*) from step"));
    }

    private void prepare(String name, int count) throws IOException {
        logs = Files.createDirectories(Path.of("target", "partitions", name));
        keys = count;
        ttl = isLarge() ? Duration.ofSeconds(10) : ttl;
        books.execute("create table step (tenant text, n bigint, token bigint, instance text)");
        books.execute("create index on step (tenant, n)");
        settings.addAll(List.of(
                "synod.client.ttl=" + ttl,
                "synod.client.fence.initialize=always",
                "worker.delay=" + (isLarge() ? "10s" : "50ms"),
                "worker.work=" + (isLarge() ? "1ms" : "50ms"),
                "worker.tenants=" + IntStream.range(0, keys).mapToObj(n -> "t" + n).collect(Collectors.joining(","))));
    }

    private boolean isLarge() {
        return keys > 100;
    }

    private TenantInstance add() throws IOException {
        running.add(new TenantInstance(logs.resolve("worker-" + ++started), url, settings));
        return running.getLast();
    }

    /** Of many instances, only those are processes that are killed or paused. */
    private TenantInstance start() throws IOException {
        return isLarge() ? add().startHere() : add().startProcess();
    }

    private void awaitEven() {
        Await.eventually("the keys are spread evenly", () -> {
            var shares = running.stream().map(TenantInstance::owned).toList();
            var sizes = shares.stream().mapToInt(Set::size).summaryStatistics();
            return sizes.getSum() == keys
                    && shares.stream().flatMap(Set::stream).distinct().count() == keys
                    && sizes.getMax() - sizes.getMin() <= 1;
        });
    }

    private int assignments() {
        return running.stream().mapToInt(instance -> instance.notes("assigned").size()).sum();
    }

    private TenantInstance assertOnlyItsShareMoves() throws IOException {
        int before = assignments();
        var joined = add().startProcess();
        awaitEven();
        assertThat(joined.owned()).hasSize(keys / running.size());
        assertThat(assignments() - before).as("moves").isEqualTo(keys / running.size());
        return joined;
    }

    private Duration assertOnlyItsKeysMoveAfterAKill(TenantInstance doomed) {
        running.remove(doomed);
        int before = assignments();
        long killed = System.nanoTime();
        doomed.end();
        awaitEven();
        var took = Duration.ofNanos(System.nanoTime() - killed);
        assertThat(took).isLessThan(ttl.plusSeconds(2));
        assertThat(assignments() - before).as("moves").isEqualTo(doomed.owned().size());
        return took;
    }

    /** First in the middle of a call until another instance has written for that key, and then at any moment. */
    private void pause(TenantInstance paused) throws IOException {
        var halted = paused.haltInACall();
        var ofNextOwner = "select count(*) from step where tenant = '%s' and token > %d"
                .formatted(halted.tenant(), halted.number());
        Await.eventually("the next owner writes", () -> number(books, ofNextOwner) > 0);
        paused.signal("CONT");
        Await.eventually("its commit is refused", () -> paused.log().contains("StaleFencingTokenException"));
        awaitEven();
        for (var length : List.of(ttl.dividedBy(2), ttl.multipliedBy(3).dividedBy(2))) {
            paused.signal("STOP");
            BranchFaults.pass(length);
            paused.signal("CONT");
            awaitEven();
        }
    }

    /** Replaces a quarter of the instances at a time, as Kubernetes does. */
    private void deploy() throws IOException {
        var old = List.copyOf(running);
        int atOnce = Math.max(1, old.size() / 4);
        for (int first = 0; first < old.size(); first += atOnce) {
            for (int more = 0; more < atOnce; more++) {
                start();
            }
            awaitEven();
            stop(old.subList(first, first + atOnce));
        }
    }

    /** Measures each key from the end of its last call, or from the start of the shutdown if that came later. */
    private void stop(List<TenantInstance> old) {
        var all = List.copyOf(running);
        long begun = System.currentTimeMillis();
        running.removeAll(old);
        try (var threads = Executors.newCachedThreadPool()) {
            old.forEach(instance -> threads.execute(instance::stop));
        }
        awaitEven();
        assertThat(old).as("their listeners have heard of all keys").allMatch(instance -> instance.owned().isEmpty());
        var taken = all.stream().flatMap(instance -> instance.notes("assigned").stream()).toList();
        old.stream()
                .flatMap(instance -> instance.notes("revoked").stream())
                .filter(freed -> freed.number() >= begun)
                .forEach(freed -> handOverMillis.add(taken.stream()
                        .filter(next -> next.tenant().equals(freed.tenant()) && next.number() > freed.number())
                        .mapToLong(next -> next.number() - freed.number())
                        .min()
                        .orElseThrow()));
    }

    private void judge() {
        Await.eventually("all are worked on", () -> number(books, "select count(distinct tenant) from step") == keys);
        assertThat(books.queryForList("select tenant, n from step group by 1, 2 having count(*) > 1"))
                .as("two owners have written the same step")
                .isEmpty();
        assertThat(books.queryForList("""
                        select a.* from step a join step b on a.tenant = b.tenant and a.n = b.n + 1
                        where a.token < b.token or (a.token = b.token and a.instance <> b.instance)"""))
                .as("a stale owner has committed")
                .isEmpty();
    }

    private void startCluster() throws IOException {
        nodes.start("partitions", directory);
        settings.addAll(List.of("synod.client.mode=sidecar", "synod.client.start=lazy", nodes.endpoints()));
    }
}
