package dev.synod.spring.database;

import dev.synod.testreport.Ports;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A cluster of three processes. */
final class ThreeNodes implements AutoCloseable {

    static final String LAUNCHER = Path.of("..", "..", "synod").toAbsolutePath().normalize().toString();

    private final List<String> endpoints = new ArrayList<>();
    private final List<Process> nodes = new ArrayList<>();

    /** Returns when all are ready. Their logs are in {@code target}, and begin with {@code name}. */
    void start(String name, Path directory) throws IOException {
        var members = IntStream.rangeClosed(1, 3)
                .mapToObj(node -> node + "=127.0.0.1:" + Ports.free())
                .collect(Collectors.joining(","));
        for (int node = 1; node <= 3; node++) {
            int port = Ports.free();
            endpoints.add("http://127.0.0.1:" + port);
            nodes.add(new ProcessBuilder(
                            LAUNCHER,
                            "server",
                            "--synod.cluster.id=shop",
                            "--synod.node.id=" + node,
                            "--synod.node.data-dir=" + directory.resolve("node" + node),
                            "--synod.cluster.members=" + members,
                            "--server.port=" + port)
                    .redirectErrorStream(true)
                    .redirectOutput(Path.of("target", name + "-node" + node + ".log").toFile())
                    .start());
        }
        for (var endpoint : endpoints) {
            var readiness = URI.create(endpoint + "/actuator/health/readiness").toURL();
            Eventually.holds(
                    "it is ready", () -> ((HttpURLConnection) readiness.openConnection()).getResponseCode() == 200);
        }
    }

    /** The setting that names all nodes. */
    String endpoints() {
        return "synod.client.endpoints=" + String.join(",", endpoints);
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.destroyForcibly().onExit().join());
    }
}
