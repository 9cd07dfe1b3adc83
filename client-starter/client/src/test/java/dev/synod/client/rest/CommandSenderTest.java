package dev.synod.client.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.synod.api.CommandsRequest;
import dev.synod.api.ProblemType;
import dev.synod.client.internal.Batcher;
import dev.synod.client.rest.ApiRequest.Method;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** At a busy node, do releases come as requests of their own, and do the other commands back off? */
@Timeout(30)
class CommandSenderTest {

    private static final Duration NEVER = Duration.ofHours(1);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Endpoint endpoint;

    CommandSenderTest() throws IOException {
        server.createContext("/", this::answer);
        server.setExecutor(threads);
        server.start();
        var address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        endpoint = new Endpoint(address, RestSettings.of(List.of(address)));
    }

    @AfterEach
    void end() {
        over.complete(null);
        endpoint.closeIdle();
        server.stop(0);
        threads.shutdownNow();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            var path = exchange.getRequestURI().getPath();
            received.add(path);
            if (path.equals("/hanging")) {
                over.join();
            }
            boolean isRefused = path.equals(CommandsRequest.PATH) || path.equals("/refused");
            var body = (isRefused ? "{\"type\":\"" + ProblemType.OVERLOADED.urn() + "\"}" : "{}").getBytes(UTF_8);
            exchange.getResponseHeaders().set(isRefused ? "Retry-After" : "Synod-Position", "1");
            exchange.sendResponseHeaders(isRefused ? 503 : 200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    /** While a request is under way, a command leaves only with a second one. */
    private CommandSender sender(Duration slow, Duration busyFor) {
        return new CommandSender(endpoint, new Batcher.Limits<>(command -> 1, 2, NEVER, Duration.ZERO), slow, busyFor);
    }

    private static ApiRequest request(Method method, String path) {
        return new ApiRequest(method, path, List.of(), Optional.empty(), Optional.empty(), Duration.ZERO, NEVER, NEVER);
    }

    private static HttpAnswer send(CommandSender sender, Method method, String path) {
        return sender.send(request(method, path), Optional.empty());
    }

    private static CompletableFuture<Optional<HttpAnswer>> beginRelease(CommandSender sender) {
        return sender.begin(request(Method.DELETE, "/release"), Optional.empty(), true);
    }

    private void hang(CommandSender sender) throws InterruptedException {
        received.clear();
        threads.execute(() -> send(sender, Method.PUT, "/hanging"));
        assertThat(received.take()).isEqualTo("/hanging");
    }

    @Test
    void ofABatchThatIsRefusedForOverloadOnlyTheReleasesGoAlone() throws InterruptedException {
        var sender = sender(NEVER, NEVER);
        hang(sender);

        var release = beginRelease(sender);
        var acquire = send(sender, Method.PUT, "/acquire");

        assertThat(received).containsExactly(CommandsRequest.PATH);
        assertThat(acquire.isOverloaded()).isTrue();
        assertThat(acquire.retryAfter()).contains("1");
        assertThat(release.join()).as("its caller sends it again").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"PT1H, /refused", "PT0S, /acquire"})
    void afterARefusalOrASlowAnswerReleasesGoAlone(Duration slow, String path) throws InterruptedException {
        var sender = sender(slow, NEVER);
        send(sender, Method.PUT, path);
        hang(sender);

        assertThat(beginRelease(sender)).as("its caller sends it").isCompletedWithValue(Optional.empty());
        assertThat(send(sender, Method.DELETE, "/release").isSuccess()).isTrue();
        assertThat(received).containsExactly("/release");
    }

    @ParameterizedTest
    @CsvSource({"PT1H, /acquire", "PT0S, /refused"})
    void otherwiseAndLaterTheyShareARequest(Duration busyFor, String path) throws InterruptedException {
        var sender = sender(NEVER, busyFor);
        send(sender, Method.PUT, path);
        hang(sender);

        var release = beginRelease(sender);
        assertThat(release).isNotDone();
        send(sender, Method.PUT, "/acquire");

        assertThat(received).containsExactly(CommandsRequest.PATH);
    }
}
