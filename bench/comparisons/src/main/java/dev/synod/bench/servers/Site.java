package dev.synod.bench.servers;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.util.FileSystemUtils;

/** The directory, the ports and the processes of one run. Closing it leaves nothing behind. */
public final class Site implements Closeable {

    /** The program of this JVM. */
    public static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private static final Path TARGET = Path.of("bench", "target").toAbsolutePath();
    private static final Duration TO_START = Duration.ofMinutes(2);

    /** Not in the directory for temporary files: that may be in memory, where a sync does nothing. */
    private final Path directory = Files.createTempDirectory(Files.createDirectories(TARGET), "run-");

    private final Deque<AutoCloseable> clients = new ConcurrentLinkedDeque<>();
    private final Deque<AutoCloseable> servers = new ConcurrentLinkedDeque<>();
    private final List<ServerGroup> groups = new ArrayList<>();

    /** Below the ports that the kernel gives to outgoing connections. */
    private int nextPort = ThreadLocalRandom.current().nextInt(20_000, 30_000);

    /** A signal stops only the servers. It has often reached them too, and clients would then wait for them. */
    public Site() throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::removeServers));
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    /** Closes a client at the end, before the servers. */
    public <T extends AutoCloseable> T keep(T client) {
        clients.push(client);
        return client;
    }

    <T extends AutoCloseable> T keepServer(T server) {
        servers.push(server);
        return server;
    }

    int freePort() {
        while (true) {
            try (var probe = new ServerSocket(nextPort++, 1, InetAddress.getLoopbackAddress())) {
                return probe.getLocalPort();
            } catch (IOException taken) {
                // The next one may be free.
            }
        }
    }

    /** Starts the commands, and returns when the check does not throw. */
    void start(String name, List<ProcessBuilder> commands, Callable<?> check) throws Exception {
        System.err.println("starting " + name);
        long startedAt = System.nanoTime();
        var log = Files.createTempFile(directory, "server", ".log");
        var processes = new ArrayList<ProcessHandle>();
        for (var command : commands) {
            command.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
            var process = command.start();
            keepServer(() -> process.destroyForcibly().onExit().join());
            processes.add(process.toHandle());
        }
        while (true) {
            try {
                check.call();
                add(ServerGroup.serving(name, processes, startedAt));
                return;
            } catch (IOException notYet) {
                if (!processes.stream().allMatch(ProcessHandle::isAlive)
                        || System.nanoTime() - startedAt > TO_START.toNanos()) {
                    throw new IOException(name + " does not start. Its output:\n" + Files.readString(log), notYet);
                }
                Thread.sleep(50);
            }
        }
    }

    void add(ServerGroup group) {
        groups.add(group);
    }

    public List<ServerGroup> groups() {
        return List.copyOf(groups);
    }

    /** Runs a command to its end, and returns its standard output. */
    public static String run(List<String> command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (var output = process.inputReader()) {
            var text = output.readAllAsString();
            if (process.waitFor() != 0) {
                throw new IOException(command.getFirst() + " has ended with " + process.exitValue() + ": " + text);
            }
            return text;
        }
    }

    /** The path of the program that has the name of its package in conda-forge. The first call fetches it. */
    static String fromCondaForge(String name, String version) throws InterruptedException, IOException {
        var prefix = TARGET.resolve("peers").resolve(name);
        var program = prefix.resolve("bin").resolve(name);
        if (!Files.isExecutable(program)) {
            System.err.println("fetching " + name + " from conda-forge, with micromamba");
            run(List.of("micromamba", "create", "-q", "-y", "-p", prefix.toString(), "--override-channels",
                    "-c", "conda-forge", name + "=" + version));
        }
        return program.toString();
    }

    @Override
    public void close() {
        closeAll(clients);
        removeServers();
    }

    private synchronized void removeServers() {
        closeAll(servers);
        FileSystemUtils.deleteRecursively(directory.toFile());
    }

    private static void closeAll(Deque<AutoCloseable> open) {
        while (!open.isEmpty()) {
            try {
                open.pop().close();
            } catch (Exception failed) {
                System.err.println("cannot close all: " + failed);
            }
        }
    }
}
