package dev.synod.spring.outbox;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.synod.api.event.Event;
import dev.synod.client.rest.RestSettings;
import dev.synod.client.rest.RestSynodClient;
import dev.synod.client.rest.ServerProcess;
import dev.synod.spring.fence.Postgres;
import dev.synod.testreport.ChildProcess;
import dev.synod.testreport.Jvm;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Three publishers, each with its relay, and two instances with two listeners, on PostgreSQL and three nodes. They are
 * killed and paused, the majority goes away, and answers are lost. Is each committed event stored once, applied once,
 * and behind its cause? {@code -Doutbox.transactions} sets the size, and {@code -Doutbox.seed} the order of the faults.
 */
@Tag("long")
@Tag("headline")
@Timeout(1_800)
class OutboxFaultsIT {

    private static final int TRANSACTIONS = Integer.getInteger("outbox.transactions", 20_000);
    private static final long SEED = Long.getLong("outbox.seed", System.nanoTime());
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** Longer than the sessions' TTL. */
    private static final Duration PAUSE = Duration.ofSeconds(7);

    private static final Duration OUTAGE = Duration.ofSeconds(30);

    private final String database = Postgres.url().replaceFirst("postgres$", "bank");
    private final JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(database, "postgres", "postgres"));
    private final List<ServerProcess> nodes = new ArrayList<>();
    private final List<LosingProxy> proxies = new ArrayList<>();
    private final List<Instance> instances = new ArrayList<>();

    @TempDir
    private Path directory;

    private interface Fault {
        void strike() throws Exception;
    }

    @Test
    void eachCommittedEventIsStoredOnceAndAppliedOnceBehindItsCause() throws Exception {
        System.out.println("-Doutbox.seed=" + SEED);
        createTables();
        startNodes();
        for (var role : List.of("publisher", "publisher", "publisher", "listener", "listener")) {
            instances.add(new Instance(role));
        }
        var faults = faults();
        for (int i = 1; i <= faults.size(); i++) {
            instances.forEach(Instance::awaitStart);
            long share = TRANSACTIONS / faults.size();
            long allowed = (long) TRANSACTIONS * i / faults.size();
            jdbc.update("update quota set allowed = ?", allowed);
            await().atMost(PATIENCE).until(() -> count("select taken from quota") > allowed - share * 3 / 4);
            faults.get(i - 1).strike();
        }
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).during(Duration.ofSeconds(2)).until(() ->
                count("select allowed - taken from quota") + count("select count(*) from synod_outbox") == 0
                        && count("select count(*) from applied") >= 2 * count("select count(*) from booking"));

        instances.forEach(Instance::awaitStart);
        check(stored());
    }

    private void check(List<Bank.Booked> stored) {
        var committed = jdbc.queryForList("select id from booking order by id", Long.class);
        var ids = stored.stream().map(Bank.Booked::id).toList();
        int lost = proxies.stream().mapToInt(LosingProxy::lost).sum();
        System.out.printf("%d committed, %d stored, %d answers lost%n", committed.size(), ids.size(), lost);
        assertThat(lost).isPositive();
        assertThat(committed).hasSizeGreaterThan(TRANSACTIONS * 8 / 10).noneMatch(id -> id % 10 == 0);
        assertThat(ids.stream().sorted().toList()).isEqualTo(committed);
        var versions = new HashMap<Integer, Integer>();
        for (var booked : stored) {
            assertThat(booked.version()).as("%s", booked).isEqualTo(versions.merge(booked.account(), 1, Integer::sum));
        }
        for (var listener : List.of("ledger", "statements")) {
            var applied = "select id from applied where listener = ? order by step";
            assertThat(jdbc.queryForList(applied, Long.class, listener)).as(listener).isEqualTo(ids);
        }
    }

    private List<Fault> faults() {
        var faults = new ArrayList<Fault>();
        for (var instance : instances) {
            faults.add(instance::killAndStart);
            faults.add(instance::pause);
        }
        faults.add(() -> {
            nodes.subList(0, 2).forEach(ServerProcess::pause);
            last(OUTAGE);
            nodes.subList(0, 2).forEach(ServerProcess::resume);
        });
        Collections.shuffle(faults, new Random(SEED));
        return faults;
    }

    private static void last(Duration fault) {
        await().pollDelay(fault).atMost(fault.plus(PATIENCE)).until(() -> true);
    }

    private void createTables() {
        new JdbcTemplate(Postgres.shared()).execute("create database bank");
        jdbc.execute("""
                create table quota as select 0::bigint as taken, 0::bigint as allowed;
                create table account as select generate_series(0, %d) as id, 0 as version;
                create table booking (id bigint primary key);
                create table applied (step bigserial, listener text, id bigint)""".formatted(Bank.ACCOUNTS - 1));
    }

    /** The topic keeps all events, so that the test can read them at its end. */
    private void startNodes() throws IOException {
        var ports = List.of(Ports.free(), Ports.free(), Ports.free());
        var members = IntStream.range(0, 3).mapToObj(i -> (i + 1) + "=127.0.0.1:" + ports.get(i)).collect(joining(","));
        for (int i = 0; i < 3; i++) {
            nodes.add(ServerProcess.with(Files.createDirectory(directory.resolve("node-" + i)), List.of(
                    "--synod.node.id=" + (i + 1),
                    "--synod.cluster.id=bank",
                    "--synod.cluster.members=" + members,
                    "--synod.peer.port=" + ports.get(i),
                    "--synod.events.per-topic=" + Math.max(10_000, TRANSACTIONS))));
        }
        for (var node : nodes) {
            proxies.add(new LosingProxy(node.awaitReady().address()));
        }
    }

    private List<Bank.Booked> stored() {
        var events = new ArrayList<Event>();
        try (var client = new RestSynodClient(RestSettings.of(nodes.stream().map(ServerProcess::address).toList()))) {
            while (events.addAll(client.events(Bank.TOPIC, events.size(), 1_000, Duration.ZERO))) {
                assertThat(events.get(events.size() - 1).sequence()).isEqualTo(events.size());
            }
        }
        return events.stream().map(event -> JsonMapper.shared().convertValue(event.data(), Bank.Booked.class)).toList();
    }

    private long count(String query) {
        return requireNonNull(jdbc.queryForObject(query, Long.class));
    }

    @AfterEach
    void endAll() throws IOException {
        instances.forEach(instance -> instance.process.destroyForcibly());
        nodes.forEach(ServerProcess::close);
        for (var proxy : proxies) {
            proxy.close();
        }
    }

    /** A process of the bank. Each prefers another node. */
    private final class Instance {

        private final ProcessBuilder command;
        private final Path output;
        private Process process;

        Instance(String role) throws IOException {
            var addresses = new ArrayList<>(proxies.stream().map(LosingProxy::address).toList());
            Collections.rotate(addresses, instances.size());
            output = directory.resolve(role + instances.size());
            command = Jvm.with("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                    .running(Bank.class, role, database, String.join(",", addresses))
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            process = command.start();
        }

        void awaitStart() {
            await().atMost(PATIENCE).until(() -> !process.isAlive() || Files.readString(output).contains(Bank.STARTED));
            if (!process.isAlive()) {
                assertThat(output).content().as("the output of a process that has ended by itself").isNull();
            }
        }

        void killAndStart() throws IOException, InterruptedException {
            process.destroyForcibly().waitFor();
            process = command.start();
        }

        void pause() throws IOException, InterruptedException {
            ChildProcess.signal(process, "STOP");
            last(PAUSE);
            ChildProcess.signal(process, "CONT");
        }
    }
}
