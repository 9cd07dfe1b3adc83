package dev.synod.server.cli.webhook;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The HTTPS server that the API server of Kubernetes calls. */
final class WebhookServer implements AutoCloseable {

    /** Twice the API server's limit for one object, since a review may contain two. */
    private static final long LONGEST = 6_000_000;

    /** Enough for a pod with 10,000 variables. As a tree, a document of tiny values takes thirty times its length. */
    private static final long MOST_TOKENS = 200_000;

    private static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxDocumentLength(LONGEST)
                            .maxTokenCount(MOST_TOKENS)
                            .build())
                    .build())
            .build();

    private final HttpsServer server;
    private final AdmissionReview admission;

    private WebhookServer(HttpsServer server, AdmissionReview admission) {
        this.server = server;
        this.admission = admission;
    }

    /** Starts the server on that port; 0 for any free one. */
    static WebhookServer open(int port, SSLContext context, AdmissionReview admission) throws IOException {
        var server = HttpsServer.create(new InetSocketAddress(port), 0);
        var webhook = new WebhookServer(server, admission);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/inject", webhook::inject);
        server.createContext("/health", exchange -> reply(exchange, 200, "{\"status\":\"UP\"}"));
        server.start();
        return webhook;
    }

    int port() {
        return server.getAddress().getPort();
    }

    private void inject(HttpExchange exchange) throws IOException {
        var answer = read(exchange).flatMap(admission::answer);
        if (answer.isPresent()) {
            reply(exchange, 200, answer.get().toString());
        } else {
            reply(exchange, 400, "{\"detail\":\"post an AdmissionReview of admission.k8s.io/v1\"}");
        }
    }

    private static Optional<JsonNode> read(HttpExchange exchange) {
        try (var body = exchange.getRequestBody()) {
            return Optional.of(JSON.readTree(body));
        } catch (JacksonException | IOException notJson) {
            return Optional.empty();
        }
    }

    private static void reply(HttpExchange exchange, int status, String json) throws IOException {
        var bytes = json.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, bytes.length);
        try (var body = exchange.getResponseBody()) {
            body.write(bytes);
        }
    }

    /** Waits up to one second for open requests. */
    @Override
    public void close() {
        server.stop(1);
    }
}
