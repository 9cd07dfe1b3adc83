package dev.synod.demo;

import dev.synod.server.cli.process.ProcessTermination;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs the sample application as three processes, one for each node, and a process with their shared database. They end
 * when this is closed, and also when this process ends in any way.
 */
final class SampleInstances implements AutoCloseable {

    /** How long a session outlives its process. */
    static final Duration TTL = Duration.ofSeconds(3);

    /** System property with the path of the sample's jar, set by the launcher script. */
    private static final String JAR = "dev.synod.demo.sample";

    private static final int FIRST_PORT = 8081;
    private static final Duration LEAVE = Duration.ofSeconds(8);
    private static final Duration START = Duration.ofSeconds(60);

    private final Path home;
    private final DemoPorts ports;
    private final List<ProcessHandle> processes = new ArrayList<>();
    private final List<SampleInstance> shops = new ArrayList<>();

    /** Starts no process yet. */
    SampleInstances(Path home, DemoPorts ports) {
        this.home = home;
        this.ports = ports;
    }

    /** The sample's jar, if it is built; an installed server has none. */
    static Optional<Path> jar() {
        return Optional.ofNullable(System.getProperty(JAR)).map(Path::of).filter(Files::isRegularFile);
    }

    /** Starts the database and one instance per node. Returns when all are ready. */
    void start(Path jar, DemoCluster cluster, DemoOutput say) throws IOException, DemoFailedException {
        int port = DemoPorts.free();
        var command = command(jar, List.of("database", String.valueOf(port)));
        processes.add(DemoProcess.launch(command, home.resolve("database.log")).toHandle());
        awaitListens(port);
        for (var node : cluster.nodes()) {
            open(jar, node, port);
            if (shops.size() == 1) {
                shops.getFirst().awaitReady(say); // it creates the tables for all
            }
        }
        for (var shop : shops) {
            shop.awaitReady(say);
        }
    }

    private void open(Path jar, DemoNode node, int database) throws IOException {
        var name = "shop-" + node.id();
        int port = ports.ofSample(FIRST_PORT + shops.size());
        var arguments = List.of(
                "--server.address=127.0.0.1",
                "--server.port=" + port,
                "--synod.client.endpoints=" + node.url(),
                "--synod.client.process=" + name,
                "--synod.client.ttl=" + TTL.toSeconds() + "s",
                "--spring.datasource.url=jdbc:h2:tcp://localhost:" + database + "/mem:shop;DB_CLOSE_DELAY=-1",
                "--spring.datasource.username=sa",
                "--spring.datasource.password=");
        var shop = new SampleInstance(name, port, command(jar, arguments), home.resolve(name + ".log"));
        processes.add(shop.process());
        shops.add(shop);
    }

    private static List<String> command(Path jar, List<String> arguments) {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(DemoNode.JVM);
        command.addAll(List.of("-Dspring.aot.enabled=true", "-jar", jar.toString()));
        command.addAll(arguments);
        return command;
    }

    List<SampleInstance> all() {
        return List.copyOf(shops);
    }

    private static void awaitListens(int port) throws IOException, DemoFailedException {
        var deadline = System.nanoTime() + START.toNanos();
        while (System.nanoTime() - deadline < 0) {
            try (var socket = new Socket("localhost", port)) {
                if (socket.isConnected()) {
                    return;
                }
            } catch (IOException notYet) {
                ShortWait.of(Duration.ofMillis(50));
            }
        }
        throw new DemoFailedException("the database does not listen after " + START.toSeconds() + " s");
    }

    @Override
    public void close() {
        // With the interrupt flag set, the processes would get no time to stop.
        var stopped = Thread.interrupted();
        ProcessTermination.ofAll(processes, LEAVE);
        if (stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
