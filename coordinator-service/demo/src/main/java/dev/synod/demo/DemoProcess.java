package dev.synod.demo;

import dev.synod.server.cli.http.InstanceClient;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A process of the demo with an HTTP port: a node, or an instance of the sample application. */
class DemoProcess {

    /** How long a request may take. */
    static final Duration ANSWER = Duration.ofSeconds(7);

    /** A start takes 2 to 4 s on two idle cores, and longer on a busy machine. */
    private static final Duration START = Duration.ofMinutes(3);

    private final String name;
    private final InstanceClient instance;
    private final List<String> command;
    private final Path log;
    private Process process;

    DemoProcess(String name, String url, List<String> command, Path log) throws IOException {
        this.name = name;
        this.command = command;
        this.log = log;
        instance = new InstanceClient(URI.create(url));
        process = launch(command, log);
    }

    /** Starts a process whose output goes to {@code log}. */
    static Process launch(List<String> command, Path log) throws IOException {
        // The process's standard input stays open while this one lives; the process watches it.
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(log.toFile()))
                .start();
    }

    final String name() {
        return name;
    }

    final String url() {
        return instance.url().toString();
    }

    final InstanceClient instance() {
        return instance;
    }

    final ProcessHandle process() {
        return process.toHandle();
    }

    /** Sends SIGKILL, so the process cannot hand over or write anything. */
    final void kill() {
        process.destroyForcibly();
    }

    final void restart() throws IOException {
        process.onExit().join();
        process = launch(command, log);
    }

    /** Waits until its health says that it is ready. */
    final void awaitReady(DemoOutput say) throws IOException, DemoFailedException {
        var deadline = System.nanoTime() + START.toNanos();
        while (!isReady()) {
            if (!process.isAlive()) {
                throw new DemoFailedException(
                        name + " ended with exit code " + process.exitValue() + ": " + lastWords());
            }
            if (System.nanoTime() - deadline > 0) {
                throw new DemoFailedException(name + " is not ready after " + START.toMinutes() + " minutes");
            }
            say.waitingFor(name);
            ShortWait.of(Duration.ofMillis(50));
        }
    }

    private boolean isReady() throws InterruptedIOException {
        try {
            return instance.get("/actuator/health/readiness", ANSWER).status() == 200;
        } catch (InterruptedIOException stopped) {
            throw stopped;
        } catch (IOException notYet) {
            return false;
        }
    }

    private String lastWords() throws IOException {
        var lines = Files.readAllLines(log);
        return lines.isEmpty() ? "its log is empty" : lines.getLast();
    }
}
