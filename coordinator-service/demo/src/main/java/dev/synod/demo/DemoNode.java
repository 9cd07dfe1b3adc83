package dev.synod.demo;

import dev.synod.server.cli.process.ParentWatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One node of the demo: a process that can be killed and started again with its data. */
final class DemoNode extends DemoProcess {

    /** Options for a quick start, without the JVM's optimizing compiler. */
    static final List<String> JVM = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            // The user's JAVA_TOOL_OPTIONS may name one of these, and two collectors would be an error.
            "-XX:-UseG1GC",
            "-XX:-UseParallelGC",
            "-XX:-UseZGC",
            "-XX:-UseShenandoahGC",
            "-Xmx256m",
            "-XX:+ExitOnOutOfMemoryError",
            "-D" + ParentWatch.WATCH + "=true");

    private final int id;

    private DemoNode(DemoAddress address, Path home, List<String> command) throws IOException {
        super("node " + address.id(), address.url(), command, log(home, address.id()));
        id = address.id();
    }

    static Path log(Path home, int id) {
        return home.resolve("node-" + id + ".log");
    }

    /** Starts a node. Its data and log are in {@code home}. */
    static DemoNode start(DemoAddress address, List<DemoAddress> cluster, Path home) throws IOException {
        var members = String.join(",", cluster.stream().map(DemoAddress::member).toList());
        var command = new ArrayList<>(java());
        command.addAll(List.of(
                "server",
                "--server.address=127.0.0.1",
                "--server.port=" + address.apiPort(),
                "--synod.node.id=" + address.id(),
                "--synod.node.data-dir=" + home.resolve("node-" + address.id()),
                "--synod.cluster.id=demo",
                "--synod.cluster.members=" + members,
                "--synod.peer.port=" + address.peerPort()));
        return new DemoNode(address, home, command);
    }

    /** Starts the packaged server with the same Java as this process. The launcher names the file of its options. */
    private static List<String> java() {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JVM);
        command.add("@" + System.getProperty("dev.synod.demo.server"));
        return command;
    }

    int id() {
        return id;
    }
}
