package dev.synod.bench.servers;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.util.function.ThrowingSupplier;

/** The servers of a run. Each starts when it is first asked for, and has its makers' defaults for syncs. */
public final class Servers {

    private final Site site;
    private final JsonCalls http;
    private final SingletonSupplier<EmbeddedPostgres> postgres = once(this::startPostgres);
    private final SingletonSupplier<String> redis = once(this::startRedis);
    private final SingletonSupplier<List<URI>> etcd = once(this::startEtcd);
    private final SingletonSupplier<String> zooKeeper = once(this::startZooKeeper);
    private final SingletonSupplier<SynodNodes> synod;
    private final SingletonSupplier<SynodNodes> sidecar;
    private final SingletonSupplier<SynodNodes> secured;
    private int databases;

    public Servers(Site site) {
        this.site = site;
        http = site.keep(new JsonCalls());
        synod = once(() -> SynodNodes.open(site, http));
        sidecar = once(() -> synod.obtain().sidecar(site));
        secured = once(() -> SynodNodes.secured(site));
    }

    /** Computes a value when it is first needed. */
    public static <T> SingletonSupplier<T> once(ThrowingSupplier<T> value) {
        return SingletonSupplier.of(value);
    }

    public Site site() {
        return site;
    }

    public JsonCalls http() {
        return http;
    }

    public SynodNodes synod() {
        return synod.obtain();
    }

    /** An observer of {@link #synod}. */
    public SynodNodes sidecar() {
        return sidecar.obtain();
    }

    /** Another cluster: with TLS for clients and between the nodes, a token, and so the audit log. */
    public SynodNodes secured() {
        return secured.obtain();
    }

    /** The JDBC URL of an empty database in the one PostgreSQL. */
    public String newDatabase() {
        var name = "application_" + ++databases;
        new JdbcTemplate(postgres.obtain().getPostgresDatabase()).execute("create database " + name);
        return "jdbc:postgresql://127.0.0.1:" + postgres.obtain().getPort() + "/" + name + "?user=postgres";
    }

    public String redis() {
        return redis.obtain();
    }

    public List<URI> etcd() {
        return etcd.obtain();
    }

    public String zooKeeper() {
        return zooKeeper.obtain();
    }

    /** What this JVM and each system have used so far. */
    public Map<String, Duration> processorTimes() {
        var times = new LinkedHashMap<String, Duration>();
        times.put("application", ProcessHandle.current().info().totalCpuDuration().orElseThrow());
        site.groups().forEach(group -> times.put(group.name(), group.processorTime()));
        return times;
    }

    /** The library turns the syncs off, so this turns them on again, and asks whether they are. */
    private EmbeddedPostgres startPostgres() throws IOException {
        System.err.println("starting PostgreSQL");
        long startedAt = System.nanoTime();
        var directory = site.file("postgres");
        var server = site.keepServer(EmbeddedPostgres.builder()
                .setDataDirectory(directory)
                .setPort(site.freePort())
                .setPGStartupWait(Duration.ofMinutes(1))
                .setServerConfig("listen_addresses", "127.0.0.1")
                .setServerConfig("unix_socket_directories", "")
                .setServerConfig("fsync", "on")
                .setServerConfig("synchronous_commit", "on")
                .start());
        var syncs = new JdbcTemplate(server.getPostgresDatabase()).queryForList(
                "select setting from pg_settings where name in ('fsync', 'synchronous_commit')", String.class);
        if (!syncs.equals(List.of("on", "on"))) {
            throw new IllegalStateException("PostgreSQL does not sync: " + syncs);
        }
        long process = Long.parseLong(Files.readAllLines(directory.resolve("postmaster.pid")).getFirst());
        site.add(ServerGroup.serving("PostgreSQL", List.of(ProcessHandle.of(process).orElseThrow()), startedAt));
        return server;
    }

    private String startRedis() throws Exception {
        int port = site.freePort();
        var command = new ProcessBuilder(Site.fromCondaForge("redis-server", "8"), "--bind", "127.0.0.1",
                "--port", String.valueOf(port), "--dir", Files.createDirectory(site.file("redis")).toString());
        site.start("Redis", List.of(command), () -> expect(port, "PING\r\nQUIT\r\n", "PONG"));
        return "redis://127.0.0.1:" + port;
    }

    private List<URI> startEtcd() throws Exception {
        var program = Site.fromCondaForge("etcd", "3.4");
        var clients = three(node -> URI.create("http://127.0.0.1:" + site.freePort()));
        var peers = three(node -> "http://127.0.0.1:" + site.freePort());
        var members = String.join(",", three(node -> "n" + node + "=" + peers.get(node)));
        var commands = three(node -> new ProcessBuilder(
                program, "--name=n" + node, "--data-dir=" + site.file("etcd-" + node), "--initial-cluster=" + members,
                "--listen-client-urls=" + clients.get(node), "--advertise-client-urls=" + clients.get(node),
                "--listen-peer-urls=" + peers.get(node), "--initial-advertise-peer-urls=" + peers.get(node)));
        site.start("etcd", commands, () -> {
            for (var node : clients) {
                http.send("GET", node, "/health");
            }
            return clients;
        });
        return clients;
    }

    /** The times are those of its sample file, and the heap is that of its start script. */
    private String startZooKeeper() throws Exception {
        var ports = three(node -> site.freePort());
        var members = three(node -> "server.%d=127.0.0.1:%d:%d".formatted(node + 1, site.freePort(), site.freePort()));
        var classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> entry.matches(".*(comparisons/target/classes|/(zookeeper|netty|slf4j-api|logback"
                        + "|metrics-core|snappy|commons-io)[^/]*\\.jar)"))
                .collect(Collectors.joining(File.pathSeparator));
        var commands = new ArrayList<ProcessBuilder>();
        for (int node = 0; node < ports.size(); node++) {
            var directory = Files.createDirectory(site.file("zookeeper-" + node));
            Files.writeString(directory.resolve("myid"), String.valueOf(node + 1));
            var settings = new ArrayList<>(members);
            settings.addAll(List.of("tickTime=2000", "initLimit=10", "syncLimit=5", "dataDir=" + directory,
                    "clientPortAddress=127.0.0.1", "clientPort=" + ports.get(node), "admin.enableServer=false",
                    "maxClientCnxns=0"));
            commands.add(new ProcessBuilder(Site.JAVA, "-Xmx1000m", "-cp", classPath,
                    "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                    Files.write(directory.resolve("zoo.cfg"), settings).toString()));
        }
        site.start("ZooKeeper", commands, () -> {
            for (int port : ports) {
                expect(port, "srvr", "Mode: ");
            }
            return ports;
        });
        return ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    static <T> List<T> three(IntFunction<T> ofNode) {
        return IntStream.range(0, 3).mapToObj(ofNode).toList();
    }

    private static String expect(int port, String question, String part) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(1000);
            socket.getOutputStream().write(question.getBytes(StandardCharsets.UTF_8));
            var answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!answer.contains(part)) {
                throw new IOException("the port " + port + " answers " + answer);
            }
            return answer;
        }
    }
}
