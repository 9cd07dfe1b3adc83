package dev.synod.client.rest;

import dev.synod.testreport.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A server of one node, as this checkout starts it, with a directory and a port of its own. */
public final class ServerProcess implements AutoCloseable {

    public static final String LAUNCHER = Path.of("..", "..", "synod").toAbsolutePath().normalize().toString();

    private static final Duration START = Duration.ofSeconds(90);
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final URI address;
    private final URI health;
    private final Process process;
    private final Path log;

    public ServerProcess(Path directory) {
        this(directory, Ports.free());
    }

    /** On a port that may have been another's, with the data that another may have left in the directory. */
    public ServerProcess(Path directory, int port) {
        this(directory, URI.create("http://127.0.0.1:" + port), URI.create("http://127.0.0.1:" + port), List.of());
    }

    /** One with these settings on its command line. */
    public static ServerProcess with(Path directory, List<String> settings) {
        return at(URI.create("http://127.0.0.1:" + Ports.free()), directory, settings);
    }

    /** The same at an address that may have been another's. */
    public static ServerProcess at(URI address, Path directory, List<String> settings) {
        return new ServerProcess(directory, address, address, settings);
    }

    /** One that speaks TLS, and so has its health on a port of its own. */
    public static ServerProcess speakingTls(Path directory, List<String> settings) {
        int health = Ports.free();
        var all = new ArrayList<>(settings);
        all.add("--management.server.port=" + health);
        return new ServerProcess(
                directory,
                URI.create("https://localhost:" + Ports.free()),
                URI.create("http://127.0.0.1:" + health),
                all);
    }

    /** One with a heap of this size, such as {@code 384m}. */
    static ServerProcess withHeap(Path directory, String size) {
        var address = URI.create("http://127.0.0.1:" + Ports.free());
        return new ServerProcess(directory, address, address, List.of(), Map.of("JAVA_OPTS", "-Xmx" + size));
    }

    private ServerProcess(Path directory, URI address, URI health, List<String> settings) {
        this(directory, address, health, settings, Map.of());
    }

    private ServerProcess(
            Path directory, URI address, URI health, List<String> settings, Map<String, String> environment) {
        this.address = address;
        this.health = health;
        log = directory.resolve("server.log");
        var line = new ArrayList<>(List.of(
                LAUNCHER,
                "server",
                "--server.port=" + address.getPort(),
                "--synod.node.data-dir=" + directory.resolve("data")));
        line.addAll(settings);
        try {
            var builder = new ProcessBuilder(line);
            builder.environment().putAll(environment);
            process = builder.redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public URI address() {
        return address;
    }

    public ServerProcess awaitReady() {
        long end = System.nanoTime() + START.toNanos();
        while (!isReady()) {
            if (System.nanoTime() - end > 0 || !process.isAlive()) {
                throw new AssertionError("the server is not ready: " + output());
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
        return this;
    }

    /** SIGSTOP: it is there, and says nothing. */
    public void pause() {
        signal("STOP");
    }

    /** SIGCONT. */
    public void resume() {
        signal("CONT");
    }

    /** SIGKILL. */
    @Override
    public void close() {
        process.destroyForcibly();
        try {
            process.waitFor(10, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isReady() {
        try {
            var request = HttpRequest.newBuilder(health.resolve("/actuator/health/readiness"))
                    .timeout(Duration.ofSeconds(2))
                    .build();
            return HTTP.send(request, BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private String output() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void signal(String name) {
        try {
            int exit = new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start().waitFor();
            if (exit != 0) {
                throw new IllegalStateException("kill -" + name + " ended with " + exit);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
