package dev.synod.client.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import dev.synod.api.CommandsRequest;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** A proxy that records what passes, and can keep releases back and lose answers. */
final class CommandProxy extends NodeProxy {

    private final Queue<Passed> passed = new ConcurrentLinkedQueue<>();
    private final AtomicInteger keptBack = new AtomicInteger();
    private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
    private volatile Predicate<Passed> losing = any -> false;

    /** @param line the method and the path */
    record Passed(String line, String body, int status, String answer) {

        boolean hasCommands() {
            return line.endsWith(CommandsRequest.PATH);
        }
    }

    CommandProxy(URI node) throws IOException {
        super(node);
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

    @Override
    void handle(HttpExchange exchange, String line, byte[] body) throws IOException, InterruptedException {
        var shut = gate;
        if (line.startsWith("DELETE /v1/locks/") && !shut.isDone()) {
            keptBack.incrementAndGet();
            shut.join();
        }
        var answer = askNode(exchange, body);
        var one = new Passed(line, new String(body, UTF_8), answer.statusCode(), new String(answer.body(), UTF_8));
        passed.add(one);
        if (!losing.test(one)) {
            passOn(answer, exchange);
        }
    }

    @Override
    public void close() {
        gate.complete(null);
        super.close();
    }
}
