package dev.synod.spring.database;

import dev.synod.testreport.ChildProcess;
import dev.synod.testreport.Packaged;
import dev.synod.testreport.Ports;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A cluster of three processes. */
final class ThreeNodes implements AutoCloseable {

    private final List<String> endpoints = new ArrayList<>();
    private final List<ChildProcess> nodes = new ArrayList<>();

    /** Returns when all are ready. Their logs are in {@code target}, and begin with {@code name}. */
    void start(String name, Path directory) {
        var members = IntStream.rangeClosed(1, 3)
                .mapToObj(node -> node + "=127.0.0.1:" + Ports.free())
                .collect(Collectors.joining(","));
        for (int node = 1; node <= 3; node++) {
            int port = Ports.free();
            var address = "http://127.0.0.1:" + port;
            endpoints.add(address);
            var process = new ChildProcess(Path.of("target", name + "-node" + node + ".log"), URI.create(address));
            nodes.add(process);
            process.start(Packaged.node(List.of(
                    "--synod.cluster.id=shop",
                    "--synod.node.id=" + node,
                    "--synod.node.data-dir=" + directory.resolve("node" + node),
                    "--synod.cluster.members=" + members,
                    "--server.port=" + port)));
        }
        nodes.forEach(ChildProcess::awaitReady);
    }

    /** The setting that names all nodes. */
    String endpoints() {
        return "synod.client.endpoints=" + String.join(",", endpoints);
    }

    @Override
    public void close() {
        nodes.forEach(ChildProcess::kill);
    }
}
