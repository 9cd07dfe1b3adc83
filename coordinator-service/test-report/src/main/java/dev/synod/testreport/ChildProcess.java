package dev.synod.testreport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A node or an application as a process. A test starts it, signals it and ends it any number of times. */
public class ChildProcess implements AutoCloseable {

    private static final Duration START = Duration.ofSeconds(90);
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Path log;
    private final URI health;
    private Optional<Process> process = Optional.empty();

    /**
     * Not started yet.
     *
     * @param log gets its output, over all of its starts
     * @param health the address below which it has {@code /actuator/health/readiness}
     */
    public ChildProcess(Path log, URI health) {
        this.log = log.toAbsolutePath();
        this.health = health;
    }

    /** Returns before the process is ready. */
    public final void start(List<String> command) {
        try {
            Files.createDirectories(log.getParent());
            process = Optional.of(new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.appendTo(log.toFile()))
                    .start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Of its last start. */
    public final Process process() {
        return process.orElseThrow();
    }

    public final boolean isAlive() {
        return process.filter(Process::isAlive).isPresent();
    }

    /** Waits for as long as a busy machine needs. */
    public ChildProcess awaitReady() {
        return awaitReady(START);
    }

    /** Waits until its health says that it is ready. Fails at once if the process ends. */
    public ChildProcess awaitReady(Duration within) {
        Await.polling("ready, see " + log, within, Duration.ofMillis(50)).until(this::isReadyUnlessEnded);
        return this;
    }

    /** As {@link #isReady}, but fails if the process has ended. */
    public final boolean isReadyUnlessEnded() {
        if (!isAlive()) {
            throw new AssertionError("ended with " + process().exitValue() + ", see " + log + ":\n" + output());
        }
        return isReady();
    }

    public final boolean isReady() {
        return status(HttpRequest.newBuilder(health.resolve("/actuator/health/readiness"))) == 200;
    }

    /** The status of the answer to a request; 0 if there is none. */
    public static int status(HttpRequest.Builder request) {
        try {
            return HTTP.send(request.timeout(Duration.ofSeconds(20)).build(), BodyHandlers.discarding()).statusCode();
        } catch (IOException unanswered) {
            return 0;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return 0;
        }
    }

    /** SIGSTOP: it is there, and says nothing. */
    public final void pause() {
        signal(process(), "STOP");
    }

    /** SIGCONT. */
    public final void resume() {
        signal(process(), "CONT");
    }

    /** SIGTERM, and returns at once. */
    public final void terminate() {
        signal(process(), "TERM");
    }

    /** SIGKILL, and returns at once. */
    public final void killAtOnce() {
        process.ifPresent(Process::destroyForcibly);
    }

    /** SIGKILL, and waits until it is gone. */
    public final void kill() {
        process.ifPresent(started -> started.destroyForcibly().onExit().join());
    }

    /** Waits for its end. */
    public final int exitCode(Duration within) {
        Await.until("the end of the process, see " + log, within, () -> !isAlive());
        return process().exitValue();
    }

    /** All that it wrote, over all of its starts. */
    public final String output() {
        try {
            return Files.exists(log) ? Files.readString(log) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a signal to any process, by a name such as {@code STOP}. */
    public static void signal(Process process, String name) {
        run("kill", "-" + name, Long.toString(process.pid()));
    }

    /** Runs a short command, which must succeed. Returns its output. */
    public static String run(String... command) {
        try {
            var tool = new ProcessBuilder(command).redirectErrorStream(true).start();
            var output = String.join("\n", tool.inputReader().lines().toList());
            if (tool.onExit().join().exitValue() != 0) {
                throw new IllegalStateException(String.join(" ", command) + " failed: " + output);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        kill();
    }
}
