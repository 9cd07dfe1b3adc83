package dev.synod.spring.database;

import static dev.synod.spring.database.Databases.number;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Measures the mode {@code database} beside ShedLock's JDBC provider, on one PostgreSQL that syncs each commit. All
 * instances are in this JVM. The two take turns, so noise hits both alike. A cycle takes a free lock and releases it.
 */
class BesideShedLockEndurance {

    private static final Duration WAIT = Duration.ofSeconds(30);
    private static final Duration TURN = Duration.ofSeconds(2);
    private static final Duration OPEN_FOR = Duration.ofSeconds(Long.getLong("endure.open", 300));
    private static final int ROUNDS = Integer.getInteger("endure.rounds", 5);
    private static final int KEYS = 20;

    private final List<Instance> instances = new ArrayList<>();
    private final Random random = new Random(1);
    private String url = "";

    /** Each of its two ways to lock runs one cycle with a name. */
    private record Instance(Branch branch, Consumer<String> synod, Consumer<String> shedLock) {}

    /** A way to lock, of any instance. */
    private interface Way extends Function<Instance, Consumer<String>> {}

    @Test
    void measure(@TempDir Path directory) throws IOException, SQLException {
        try (var database = new OwnPostgres(directory).start()) {
            url = database.url();
            Databases.jdbc(url).execute("create table shedlock (name varchar(64) primary key,"
                    + " lock_until timestamp not null, locked_at timestamp not null, locked_by varchar(255) not null)");
            try {
                measureAll();
            } finally {
                instances.forEach(instance -> instance.branch().close());
            }
        }
    }

    private void measureAll() throws SQLException {
        growTo(1, 16);
        compare("warming up", 2 * ROUNDS, way -> cyclesASecond(way, 16));
        compare("cycles a second, 1 instance, 16 threads", ROUNDS, way -> cyclesASecond(way, 16));
        growTo(8, 16);
        compare("cycles a second, 8 instances, 2 threads each", ROUNDS, way -> cyclesASecond(way, 16));
        compare("cycles a second, 8 instances, 16 threads each", ROUNDS, way -> cyclesASecond(way, 128));
        growTo(50, 1);
        System.out.printf("statements a second of 50 idle instances: %.0f%n", idleStatements());
        handOver();
        for (var instance : instances) {
            IntStream.range(0, KEYS).forEach(key -> instance.shedLock().accept("paced-" + key)); // it inserts first
        }
        compare("ms for a cycle, 50 instances, 100 a second", ROUNDS, this::millisAtAPace);
        try (var open = DriverManager.getConnection(url);
                var statement = open.createStatement()) {
            open.setAutoCommit(false);
            statement.execute("select txid_current()");
            compare("while a transaction is open", (int) OPEN_FOR.dividedBy(TURN) / 2, this::millisAtAPace);
            compare("the same, after " + OPEN_FOR.toSeconds() + " s", ROUNDS, this::millisAtAPace);
        }
    }

    private void growTo(int count, int pool) {
        while (instances.size() < count) {
            var branch = Branch.start(url, List.of(), "spring.datasource.hikari.maximum-pool-size=" + pool);
            var provider = new JdbcTemplateLockProvider(JdbcTemplateLockProvider.Configuration.builder()
                    .withJdbcTemplate(new JdbcTemplate(branch.bean(DataSource.class)))
                    .usingDbTime()
                    .build());
            var locks = branch.locks();
            instances.add(new Instance(
                    branch,
                    name -> locks.acquire(name, WAIT).close(),
                    name -> provider.lock(new LockConfiguration(Instant.now(), name, WAIT, Duration.ZERO))
                            .orElseThrow()
                            .unlock()));
        }
    }

    private static void compare(String what, int rounds, ToDoubleFunction<Way> turn) {
        var synod = new ArrayList<Double>();
        var shedLock = new ArrayList<Double>();
        for (int round = 0; round < rounds; round++) {
            synod.add(turn.applyAsDouble(Instance::synod));
            shedLock.add(turn.applyAsDouble(Instance::shedLock));
        }
        double ours = rank(synod, 0.5);
        double theirs = rank(shedLock, 0.5);
        System.out.printf("%s: Synod %.2f, ShedLock %.2f, %.2f times%n", what, ours, theirs, ours / theirs);
    }

    private static double rank(List<Double> values, double share) {
        return values.isEmpty() ? 0 : values.stream().sorted().toList().get((int) (share * (values.size() - 1)));
    }

    private double cyclesASecond(Way way, int threads) {
        long begin = System.nanoTime();
        try (var pool = Executors.newFixedThreadPool(threads)) {
            var counts = IntStream.range(0, threads)
                    .mapToObj(thread -> CompletableFuture.supplyAsync(() -> cycles(way, thread, begin), pool))
                    .toList();
            return counts.stream().mapToInt(CompletableFuture::join).sum() * 1e9 / (System.nanoTime() - begin);
        }
    }

    private int cycles(Way way, int thread, long begin) {
        var cycle = way.apply(instances.get(thread % instances.size()));
        int done = 0;
        while (System.nanoTime() - begin < TURN.toNanos()) {
            cycle.accept("account-" + thread + "-" + (done++ % KEYS));
        }
        return done;
    }

    /** The median. Every 10 ms, any instance begins a cycle; a late one follows the one before at once. */
    private double millisAtAPace(Way way) {
        var millis = new ArrayList<Double>();
        long due = System.nanoTime();
        for (int cycle = 0; cycle < 100 * TURN.toSeconds(); cycle++, due += 10_000_000) {
            LockSupport.parkNanos(due - System.nanoTime());
            var instance = instances.get(random.nextInt(instances.size()));
            long begin = System.nanoTime();
            way.apply(instance).accept("paced-" + cycle % KEYS);
            millis.add((System.nanoTime() - begin) / 1e6);
        }
        return rank(millis, 0.5);
    }

    /** Each statement is a transaction. PostgreSQL counts those of a quiet connection up to 10 s late. */
    private double idleStatements() {
        var commits = "select xact_commit from pg_stat_database where datname = current_database()";
        BranchFaults.pass(Duration.ofSeconds(12));
        long before = number(Databases.jdbc(url), commits);
        BranchFaults.pass(Duration.ofSeconds(20));
        return (number(Databases.jdbc(url), commits) - before) / 20.0;
    }

    private void handOver() {
        var millis = new ArrayList<Double>();
        for (int round = 0; round < 8 * ROUNDS; round++) {
            var held = instances.getFirst().branch().locks().acquire("door", WAIT);
            var granted = CompletableFuture.supplyAsync(() -> {
                var lock = instances.getLast().branch().locks().acquire("door", WAIT);
                long at = System.nanoTime();
                lock.close();
                return at;
            });
            BranchFaults.pass(Duration.ofMillis(300 + random.nextInt(200)));
            long released = System.nanoTime();
            held.close();
            millis.add((granted.join() - released) / 1e6);
        }
        System.out.printf(
                "ms until a waiter at another instance has a released lock: median %.0f, longest %.0f%n",
                rank(millis, 0.5),
                rank(millis, 1));
        assertThat(rank(millis, 0)).as("no waiter has the lock before its release").isPositive();
    }
}
