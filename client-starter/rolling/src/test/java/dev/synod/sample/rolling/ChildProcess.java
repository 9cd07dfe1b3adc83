package dev.synod.sample.rolling;

import com.jayway.jsonpath.DocumentContext;
import com.jayway.jsonpath.JsonPath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A program as a process on a port of its own, that can be told to leave, killed, and started again. */
final class ChildProcess implements AutoCloseable {

    private static final Duration START = Duration.ofSeconds(90);
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final List<String> arguments;
    private final Path log;
    private final URI address;
    private Program program;
    private Process process;

    /** What its JVM runs, as the JVM's options. */
    record Program(List<String> options) {}

    /** Of the Java that runs this; the process has begun when this returns, and is not ready yet. */
    ChildProcess(Program program, int port, Path log, List<String> arguments) {
        address = URI.create("http://127.0.0.1:" + port);
        this.log = log;
        this.program = program;
        this.arguments = arguments;
        process = launch();
    }

    private Process launch() {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // A quick start counts here: the JVM's first compiler alone.
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m"));
        command.addAll(program.options());
        command.addAll(arguments);
        command.addAll(List.of("--server.address=127.0.0.1", "--server.port=" + address.getPort()));
        try {
            return new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.appendTo(log.toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String said() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    URI address() {
        return address;
    }

    void awaitReady() {
        await("ready: see " + log, START, () -> get("/actuator/health/readiness") == 200);
    }

    /** SIGTERM, and until it has gone. */
    void leave() {
        process.destroy();
        await("gone: see " + log, Duration.ofSeconds(60), () -> !process.isAlive());
    }

    /** SIGKILL, and until it has gone. */
    void kill() {
        process.destroyForcibly();
        await("killed", Duration.ofSeconds(20), () -> !process.isAlive());
    }

    /** Whether SIGSTOP has stopped it. */
    boolean isStopped() {
        return run("ps", "-o", "state=", "-p", Long.toString(process.pid())).startsWith("T");
    }

    /** SIGCONT. */
    void resume() {
        run("kill", "-CONT", Long.toString(process.pid()));
    }

    private static String run(String... command) {
        try (var output = new ProcessBuilder(command).start().inputReader()) {
            return String.join("\n", output.lines().toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void startAgain() {
        process = launch();
    }

    void startAgain(Program other) {
        program = other;
        startAgain();
    }

    /** The JSON that it answers. */
    DocumentContext read(String path) {
        try (var body = address.resolve(path).toURL().openStream()) {
            return JsonPath.parse(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The status of the answer; 0 where there is none. */
    int get(String path) {
        return send(HttpRequest.newBuilder(address.resolve(path)));
    }

    int post(String path, String json) {
        return send(HttpRequest.newBuilder(address.resolve(path))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json)));
    }

    private static int send(HttpRequest.Builder request) {
        try {
            var wanted = request.timeout(Duration.ofSeconds(20)).build();
            return HTTP.send(wanted, BodyHandlers.discarding()).statusCode();
        } catch (IOException unanswered) {
            return 0;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return 0;
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    static void await(String what, Duration atMost, BooleanSupplier condition) {
        if (!within(atMost, condition)) {
            throw new AssertionError("not within " + atMost.toSeconds() + " s: " + what);
        }
    }

    /** Waits; whether it came true in time. */
    static boolean within(Duration atMost, BooleanSupplier condition) {
        long end = System.nanoTime() + atMost.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        return true;
    }
}
