package dev.synod.server.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.synod.server.cli.command.SnapshotTools;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.springframework.util.function.ThrowingSupplier;

/** Answers requests as a test says, and runs verbs against itself. */
final class FakeInstance implements AutoCloseable {

    private final HttpServer server;
    private final SnapshotTools backups;
    private final ConcurrentHashMap<String, Supplier<String>> answers = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    /** What a verb printed, and its exit code. */
    record Run(int exitCode, String said) {}

    FakeInstance() {
        this(new FakeTools());
    }

    /** @param backups checks the snapshots that verbs fetch */
    FakeInstance(SnapshotTools backups) {
        this.backups = backups;
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException noPort) {
            throw new UncheckedIOException(noPort);
        }
        server.createContext("/", this::answer);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor()); // one answer may wait for another request
        server.start();
    }

    /**
     * Answers requests that begin with this text, such as {@code GET /v1/locks}; the longest text wins.
     *
     * @param body a JSON body for 200, or a status with a space and a body
     */
    FakeInstance answers(String request, String body) {
        return answers(request, () -> body);
    }

    FakeInstance answers(String request, Supplier<String> body) {
        answers.put(request, body);
        return this;
    }

    /** Answers requests for this path with a file and its digest. */
    FakeInstance serves(String path, byte[] file) {
        server.createContext(path, exchange -> {
            exchange.getResponseHeaders().set("Synod-Position", "7");
            exchange.getResponseHeaders().set("Repr-Digest", "sha-256=:" + sha256(file) + ":");
            exchange.sendResponseHeaders(200, file.length);
            exchange.getResponseBody().write(file);
            exchange.close();
        });
        return this;
    }

    private static String sha256(byte[] bytes) {
        var digest = ThrowingSupplier.of(() -> MessageDigest.getInstance("SHA-256")).get();
        return Base64.getEncoder().encodeToString(digest.digest(bytes));
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** All requests so far, as method, path and query. */
    List<String> requests() {
        return requests;
    }

    /** Runs a verb with this instance as its {@code --url}. */
    Run run(String... arguments) {
        int end = List.of(arguments).indexOf("--"); // a command may follow
        return runWithUrlAt(end < 0 ? arguments.length : end, arguments);
    }

    /** Runs a verb with the option {@code --url} at this place. */
    Run runWithUrlAt(int place, String... arguments) {
        var said = new StringWriter();
        var writer = new PrintWriter(said);
        var line = new ArrayList<>(List.of(arguments));
        line.add(place, "--url=" + url());
        var verbs = FakeTools.line(backups, arguments[0]).setOut(writer).setErr(writer);
        return new Run(verbs.execute(line.toArray(String[]::new)), said.toString());
    }

    private void answer(HttpExchange exchange) throws IOException {
        exchange.getRequestBody().readAllBytes();
        var request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
        requests.add(request);
        var answer = answers.entrySet().stream()
                .filter(known -> request.startsWith(known.getKey()))
                .max(Comparator.comparingInt(known -> known.getKey().length()))
                .map(known -> known.getValue().get())
                .orElse("404 {\"type\":\"urn:synod:error:not-found\"}");
        boolean isSuccess = !answer.matches("(?s)\\d{3} .*");
        var bytes = (isSuccess ? answer : answer.substring(4)).getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Synod-Position", "7");
        exchange.sendResponseHeaders(isSuccess ? 200 : Integer.parseInt(answer.substring(0, 3)), bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
