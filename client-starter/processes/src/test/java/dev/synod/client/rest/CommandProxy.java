package dev.synod.client.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.synod.api.CommandsRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** A proxy before one node. It records what passes, and can keep releases back and lose answers. */
final class CommandProxy implements AutoCloseable {

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Queue<Passed> passed = new ConcurrentLinkedQueue<>();
    private final AtomicInteger keptBack = new AtomicInteger();
    private final URI node;
    private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
    private volatile Predicate<Passed> losing = any -> false;

    /** @param line the method and the path */
    record Passed(String line, String body, int status, String answer) {

        boolean hasCommands() {
            return line.endsWith(CommandsRequest.PATH);
        }
    }

    CommandProxy(URI node) throws IOException {
        this.node = node;
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** What the node has answered so far. */
    List<Passed> passed() {
        return List.copyOf(passed);
    }

    /** Keeps back the releases of locks that come as requests of their own, until the result is completed. */
    CompletableFuture<Void> keepReleasesBack() {
        gate = new CompletableFuture<>();
        return gate;
    }

    int keptBack() {
        return keptBack.get();
    }

    /** Closes the connection in place of these answers. */
    void lose(Predicate<Passed> which) {
        losing = which;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            var line = exchange.getRequestMethod() + " " + exchange.getRequestURI();
            var shut = gate;
            if (line.startsWith("DELETE /v1/locks/") && !shut.isDone()) {
                keptBack.incrementAndGet();
                shut.join();
            }
            var answer = http.send(request(exchange, body), BodyHandlers.ofByteArray());
            var one = new Passed(line, body, answer.statusCode(), new String(answer.body(), UTF_8));
            passed.add(one);
            if (!losing.test(one)) {
                answer.headers().map().forEach((name, values) -> {
                    if (isPassedOn(name)) {
                        exchange.getResponseHeaders().put(name, values);
                    }
                });
                exchange.sendResponseHeaders(answer.statusCode(), answer.body().length > 0 ? answer.body().length : -1);
                exchange.getResponseBody().write(answer.body());
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private HttpRequest request(HttpExchange exchange, String body) {
        var request = HttpRequest.newBuilder(node.resolve(exchange.getRequestURI()))
                .method(exchange.getRequestMethod(), BodyPublishers.ofString(body));
        exchange.getRequestHeaders().forEach((name, values) -> {
            if (isPassedOn(name)) {
                request.header(name, values.get(0));
            }
        });
        return request.build();
    }

    private static boolean isPassedOn(String header) {
        return header.toLowerCase(Locale.ROOT).matches("synod-.*|content-type|idempotency-key|retry-after");
    }

    @Override
    public void close() {
        gate.complete(null);
        server.stop(0);
        threads.shutdownNow();
    }
}
