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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The same as with a database, over REST with three nodes. */
@Tag("long")
class ClusterJobsIT extends OperatedJobsContract {

    private static final String LAUNCHER = Path.of("..", "..", "synod").toAbsolutePath().normalize().toString();
    private static final List<String> ENDPOINTS = new ArrayList<>();
    private static final List<Process> NODES = new ArrayList<>();

    @BeforeAll
    static void startNodes(@TempDir Path directory) throws IOException {
        var members = IntStream.rangeClosed(1, 3)
                .mapToObj(node -> node + "=127.0.0.1:" + Ports.free())
                .collect(Collectors.joining(","));
        for (int node = 1; node <= 3; node++) {
            int port = Ports.free();
            ENDPOINTS.add("http://127.0.0.1:" + port);
            NODES.add(new ProcessBuilder(
                            LAUNCHER,
                            "server",
                            "--synod.cluster.id=shop",
                            "--synod.node.id=" + node,
                            "--synod.node.data-dir=" + directory.resolve("node" + node),
                            "--synod.cluster.members=" + members,
                            "--server.port=" + port)
                    .redirectErrorStream(true)
                    .redirectOutput(Path.of("target", "jobs-node" + node + ".log").toFile())
                    .start());
        }
        for (var endpoint : ENDPOINTS) {
            var readiness = URI.create(endpoint + "/actuator/health/readiness").toURL();
            Eventually.holds(
                    "it is ready", () -> ((HttpURLConnection) readiness.openConnection()).getResponseCode() == 200);
        }
    }

    @AfterAll
    static void stopNodes() {
        NODES.forEach(node -> node.destroyForcibly().onExit().join());
    }

    @Override
    String[] settings() {
        return new String[] {
            "synod.client.mode=sidecar",
            "synod.client.endpoints=" + String.join(",", ENDPOINTS),
            "synod.client.fence.initialize=always"
        };
    }
}
