package dev.synod.sample.rolling;

import dev.synod.sample.rolling.WebProcess.Program;
import dev.synod.testreport.Packaged;
import dev.synod.testreport.Ports;
import dev.synod.testreport.PostgresServer;
import dev.synod.testreport.PostgresServer.Durability;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Coordinators, and beside each an instance of the sample, AOT-processed, but at least two; on one PostgreSQL. */
final class Shops implements AutoCloseable {

    static final Program SERVER = new Program(List.of(Packaged.APPLICATION));

    private static final Program SAMPLE =
            new Program(List.of("-Dspring.aot.enabled=true", "-jar", System.getProperty("synod.sample.jar")));
    private static final Path HERE = Path.of("target").toAbsolutePath();

    private final Path directory;
    private final PostgresServer postgres;
    private final List<WebProcess> coordinators = new ArrayList<>();
    private final List<WebProcess> instances = new ArrayList<>();

    /** All ready, in a directory of that name, with sessions of that TTL. */
    Shops(String name, Duration ttl, int nodes) {
        this(name, ttl, nodes, SERVER, SAMPLE);
    }

    /** As above, with other programs than those of this build. */
    Shops(String name, Duration ttl, int nodes, Program server, Program sample) {
        directory = emptied(HERE.resolve("rolling").resolve(name));
        postgres = PostgresServer.startIn(directory.resolve("postgres"), Ports.free(), Durability.NONE);
        try {
            startCoordinators(server, nodes);
            startInstances(sample, ttl);
        } catch (RuntimeException | Error failed) {
            close();
            throw failed;
        }
    }

    private void startCoordinators(Program program, int nodes) {
        var ports = IntStream.range(0, nodes).map(i -> Ports.free()).toArray();
        var members = IntStream.range(0, nodes)
                .mapToObj(i -> (i + 1) + "=127.0.0.1:" + ports[i])
                .collect(Collectors.joining(","));
        for (int i = 0; i < nodes; i++) {
            int id = i + 1;
            var words = new ArrayList<>(List.of(
                    "server",
                    "--synod.node.id=" + id,
                    "--synod.node.data-dir=" + directory.resolve("data-" + id),
                    "--synod.cluster.id=rolling",
                    "--synod.cluster.members=" + members,
                    "--synod.peer.port=" + ports[i]));
            if (nodes == 1) {
                words.add("--synod.cluster.alone=true");
            }
            coordinators.add(
                    new WebProcess(program, Ports.free(), directory.resolve("coordinator-" + id + ".log"), words));
        }
        coordinators.forEach(WebProcess::awaitReady);
    }

    private void startInstances(Program program, Duration ttl) {
        for (int i = 0; i < Math.max(2, coordinators.size()); i++) {
            var instance = new WebProcess(
                    program,
                    Ports.free(),
                    directory.resolve("shop-" + (i + 1) + ".log"),
                    List.of(
                            "--synod.client.endpoints=" + coordinators.get(i % coordinators.size()).address(),
                            "--synod.client.process=shop-" + (i + 1),
                            "--synod.client.ttl=" + ttl.toMillis() + "ms",
                            "--spring.datasource.url=" + url(),
                            "--spring.datasource.username=postgres",
                            "--spring.datasource.password=postgres"));
            instances.add(instance);
            instance.awaitReady(); // the first one makes the tables
        }
    }

    private static Path emptied(Path directory) {
        try {
            if (Files.exists(directory)) {
                try (var files = Files.walk(directory)) {
                    for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                        Files.delete(file);
                    }
                }
            }
            return Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String url() {
        return postgres.url();
    }

    List<WebProcess> coordinators() {
        return List.copyOf(coordinators);
    }

    List<WebProcess> instances() {
        return List.copyOf(instances);
    }

    @Override
    public void close() {
        instances.forEach(WebProcess::close);
        coordinators.forEach(WebProcess::close);
        postgres.close();
    }
}
