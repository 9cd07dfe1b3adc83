package dev.synod.server.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.server.PathContainer;
import org.springframework.util.StringUtils;
import org.springframework.web.util.UriComponentsBuilder;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Holds {@code openapi.json} against each exchange of the tests: the answer, and the request if it was accepted. */
final class Contract {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final JsonNode DOCUMENT = document();
    private static final SchemaRegistry REGISTRY =
            SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
    private static final Map<JsonNode, Schema> SCHEMAS = new ConcurrentHashMap<>();

    /** The more specific first. */
    private static final List<PathPattern> PATHS = DOCUMENT.path("paths").propertyNames().stream()
            .map(PathPatternParser.defaultInstance::parse)
            .sorted()
            .toList();

    private Contract() {}

    private static JsonNode document() {
        try {
            var text = new ClassPathResource("openapi.json", OpenApiController.class).getContentAsString(UTF_8);
            return JSON.readTree(text.replace("#/components/schemas/", "#/$defs/"));
        } catch (IOException missing) {
            throw new UncheckedIOException(missing);
        }
    }

    static void check(HttpResponse<String> answer) {
        var request = answer.request();
        var path = PathContainer.parsePath(request.uri().getRawPath());
        PATHS.stream()
                .filter(pattern -> pattern.matches(path))
                .map(pattern -> DOCUMENT.path("paths").path(pattern.getPatternString()))
                .map(methods -> methods.path(request.method().toLowerCase(Locale.ROOT)))
                .filter(JsonNode::isObject)
                .findFirst()
                .ifPresent(operation -> check(operation, answer));
    }

    private static void check(JsonNode operation, HttpResponse<String> answer) {
        var request = answer.request();
        var described = operation.path("responses").path(Integer.toString(answer.statusCode()));
        assertThat(described.isObject())
                .as("openapi.json has the status of %s %s", answer, StringUtils.truncate(answer.body(), 300))
                .isTrue();
        checkBody("the answer " + answer, described, answer.headers().firstValue("Content-Type"), answer.body());
        if (answer.statusCode() < 300) {
            assertThat(operation.path("parameters").valueStream().map(one -> one.path("name").asString()))
                    .as("the parameters of %s in openapi.json", request)
                    .containsAll(UriComponentsBuilder.fromUri(request.uri()).build().getQueryParams().keySet());
            if (operation.has("requestBody")) {
                var type = request.headers().firstValue("Content-Type");
                checkBody("the request " + request, operation.path("requestBody"), type, body(request));
            }
        }
    }

    private static void checkBody(String what, JsonNode described, Optional<String> contentType, String body) {
        if (body.isEmpty()) {
            return;
        }
        var type = contentType.orElseThrow().split(";", 2)[0].toLowerCase(Locale.ROOT);
        assertThat(described.path("content").propertyNames()).as("openapi.json's types of %s", what).contains(type);
        if (type.endsWith("json") && body.indexOf(0) < 0) { // some tests send UTF-16
            var schema = SCHEMAS.computeIfAbsent(described.path("content").path(type).path("schema"), Contract::schema);
            assertThat(schema.validate(JSON.readTree(body.replace("\uFEFF", ""))))
                    .as("what openapi.json forbids in %s: %s", what, StringUtils.truncate(body, 500))
                    .isEmpty();
        }
    }

    private static Schema schema(JsonNode described) {
        var whole = (ObjectNode) described.deepCopy();
        return REGISTRY.getSchema(whole.set("$defs", DOCUMENT.path("components").path("schemas")));
    }

    private static String body(HttpRequest request) {
        var text = HttpResponse.BodySubscribers.ofString(UTF_8);
        request.bodyPublisher().orElseGet(HttpRequest.BodyPublishers::noBody).subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                text.onSubscribe(subscription);
            }

            @Override
            public void onNext(ByteBuffer part) {
                text.onNext(List.of(part));
            }

            @Override
            public void onError(Throwable failure) {
                text.onError(failure);
            }

            @Override
            public void onComplete() {
                text.onComplete();
            }
        });
        return text.getBody().toCompletableFuture().join();
    }
}
