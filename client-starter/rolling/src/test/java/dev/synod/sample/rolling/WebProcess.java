package dev.synod.sample.rolling;

import com.jayway.jsonpath.DocumentContext;
import com.jayway.jsonpath.JsonPath;
import dev.synod.testreport.Await;
import dev.synod.testreport.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionTimeoutException;

/** A program as a process on a port of its own, that can be told to leave, killed, and started again. */
final class WebProcess extends ChildProcess {

    private final List<String> arguments;
    private final URI address;
    private Program program;

    /** What its JVM runs, as the JVM's options. */
    record Program(List<String> options) {}

    /** Of the Java that runs this; the process has begun when this returns, and is not ready yet. */
    WebProcess(Program program, int port, Path log, List<String> arguments) {
        super(log, URI.create("http://127.0.0.1:" + port));
        address = URI.create("http://127.0.0.1:" + port);
        this.program = program;
        this.arguments = arguments;
        startAgain();
    }

    URI address() {
        return address;
    }

    /** SIGTERM, and until it has gone. */
    void leave() {
        process().destroy();
        exitCode(Duration.ofSeconds(60));
    }

    /** Whether SIGSTOP has stopped it. */
    boolean isStopped() {
        return run("ps", "-o", "state=", "-p", Long.toString(process().pid())).startsWith("T");
    }

    void startAgain() {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // A quick start counts here: the JVM's first compiler alone.
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m"));
        command.addAll(program.options());
        command.addAll(arguments);
        command.addAll(List.of("--server.address=127.0.0.1", "--server.port=" + address.getPort()));
        start(command);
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
        return status(HttpRequest.newBuilder(address.resolve(path)));
    }

    int post(String path, String json) {
        return status(HttpRequest.newBuilder(address.resolve(path))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json)));
    }

    /** Waits; whether it came true in time. */
    static boolean within(Duration atMost, Callable<Boolean> condition) {
        try {
            Await.until("the condition", atMost, condition);
            return true;
        } catch (ConditionTimeoutException late) {
            return false;
        }
    }
}
