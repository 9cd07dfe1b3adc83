package dev.synod.server.rest;

import static dev.synod.server.rest.CallersUnderTest.bearer;
import static dev.synod.server.rest.CallersUnderTest.json;
import static dev.synod.server.rest.CallersUnderTest.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemType;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.server.rest.Http.Answered;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.http.MediaType;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerMapping;

/** Whether an endpoint was forgotten: each says which right it needs, and demands it. A new one is found here. */
@RestDoorTest
@Isolated("its output: no secret may stand there")
@ExtendWith(OutputCaptureExtension.class)
class EveryEndpointTest {

    private static final String ALL = "MARKER-of-all";
    private static final String OTHER = "MARKER-of-other";
    private static final String RUNNER = "MARKER-of-runner";

    /** The bodies of endpoints that are told there what they are about. */
    private static final Map<String, String> NAMING = Map.of(
            "POST /v1/sessions", "{\"process\":\"mine\"}",
            "PUT /v1/holds/{hold}", "{\"ttl\":\"10s\",\"locks\":[{\"lock\":\"mine\"}]}");

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    private RequestMappingHandlerMapping mappings;

    @DynamicPropertySource
    static void callers(DynamicPropertyRegistry registry) {
        var file = CallersUnderTest.file(
                bearer("all", ALL, "*:*:*"),
                bearer("other", OTHER, "*:*:other*"),
                bearer("runner", RUNNER, "jobs:run:mine"));
        registry.add("synod.security.callers", file::toString);
    }

    @AfterEach
    void forget() {
        coordinator.forget();
    }

    /** An endpoint as a request finds it. */
    private record Endpoint(String method, String path, MediaType type, RequiresRight allows) {

        String line() {
            return method + " " + path;
        }

        /** The rights that it can need. */
        List<Operation> rights() {
            return allows.forceable() ? List.of(allows.value(), Operation.FORCE_SESSIONS) : List.of(allows.value());
        }
    }

    private List<Endpoint> endpoints() {
        var endpoints = new ArrayList<Endpoint>();
        mappings.getHandlerMethods().forEach((mapping, handler) -> {
            // AuditTest shows that each of many commands needs its own right.
            if (handler.hasMethodAnnotation(ApiOperation.class) && handler.getBeanType() != CommandController.class) {
                var allows = Optional.ofNullable(handler.getMethodAnnotation(RequiresRight.class))
                        .orElseThrow(() -> new AssertionError(handler + " has no @Allows"));
                var type = mapping.getConsumesCondition().getConsumableMediaTypes().stream()
                        .findFirst()
                        .orElse(MediaType.APPLICATION_JSON);
                Mappings.paths(mapping).forEach(path -> mapping.getMethodsCondition().getMethods().forEach(
                        method -> endpoints.add(new Endpoint(method.name(), path, type, allows))));
            }
        });
        assertThat(endpoints).hasSizeGreaterThan(35);
        return endpoints;
    }

    /** An event and a hold, whose topic and lock only one of the two callers has a right to. */
    private Map<String, String> things() {
        var session = call(ALL, "POST /v1/sessions", "{\"process\":\"mine\",\"ttl\":\"5m\"}").is(201).text("id");
        var event = "{\"session\":\"" + session + "\",\"type\":\"t\"}";
        var id = call(ALL, "POST /v1/topics/mine/events", event).is(201).text("id");
        var locks = "{\"session\":\"" + session + "\",\"locks\":[{\"lock\":\"mine\"}],\"queue\":true}";
        call(ALL, "PUT /v1/holds/several", locks).is(200);
        return Map.of("{id}", id, "{other}", id, "{session}", session, "{hold}", "several", "{firing}",
                "2026-01-01T00:00:00Z");
    }

    private Answered call(String secret, String line, String body) {
        int space = line.indexOf(' ');
        return http.send(with(secret, json(http.to(line.substring(space + 1)), line.substring(0, space), body)));
    }

    @Test
    void tellsWhatIsDueToACallerThatMayOnlyRunTheJob() {
        assertThat(call(RUNNER, "GET /v1/jobs/mine/due-runs", "").is(200).json().path("runs")).isEmpty();
    }

    @Test
    void demandsTheRightThatItNames() {
        var things = things();
        int done = coordinator.submitted().size();
        for (var endpoint : endpoints()) {
            if (endpoint.allows().to() == RequiresRight.Scope.ANY_NAME) {
                continue;
            }
            var path = endpoint.path();
            for (var thing : things.entrySet()) {
                path = path.replace(thing.getKey(), thing.getValue());
            }
            path = path.replaceAll("\\{\\w+}", "mine");
            var body = NAMING.getOrDefault(endpoint.line(), "{}");
            var request = json(http.to(path), endpoint.method(), body)
                    .setHeader("Content-Type", endpoint.type().toString());

            var refused = http.send(with(OTHER, request));

            assertThat(refused.status()).as(endpoint.line() + " " + refused.response().body()).isEqualTo(403);
            assertThat(refused.is(ProblemType.FORBIDDEN).text("right")).startsWith(endpoint.allows().value() + ":");
        }
        assertThat(coordinator.submitted()).as("nothing was done").hasSize(done);
    }

    @Test
    void knowsWhatItsBodyNames() {
        for (var endpoint : endpoints()) {
            var path = endpoint.path().replace("{id}", "9").replaceAll("\\{\\w+}", "nothing");
            var request = json(http.to(path), endpoint.method(), endpoint.method().equals("GET") ? "" : "{}")
                    .setHeader("Content-Type", endpoint.type().toString());
            if (!path.endsWith("/stream")) {
                assertThat(http.send(with(ALL, request)).status()).as(endpoint.line()).isNotIn(401, 403, 500);
            }
        }
    }

    @Test
    void eachRouteOfAnApplicationIsTheServersToo() {
        var served = new HashMap<String, List<String>>();
        mappings.getHandlerMethods().forEach((mapping, handler) -> {
            var parameters = Optional.ofNullable(handler.getMethodAnnotation(AcceptsParameters.class)).stream()
                    .flatMap(accepted -> Stream.of(accepted.value()))
                    .map(ApiParameter::text)
                    .toList();
            Mappings.paths(mapping).forEach(path -> mapping.getMethodsCondition().getMethods().forEach(
                    method -> served.put(method + " " + path, parameters)));
        });

        assertThat(OperatorRoute.values()).allSatisfy(route -> {
            var parameters = Objects.requireNonNull(served.get(route.method() + " " + route.path()), route.name());
            assertThat(parameters).matches(all -> all.containsAll(route.parameters()));
            assertThat(parameters.contains("user")).isEqualTo(route.namesUser());
        });
    }

    @Test
    void isThereForEachRight() {
        var allowed = EnumSet.noneOf(Operation.class);
        endpoints().forEach(endpoint -> allowed.addAll(endpoint.rights()));

        assertThat(allowed).containsExactlyInAnyOrder(Operation.values());
    }

    /** The page's table, as it must be: to change it, take over what this prints. */
    @Test
    void standsOnThePageAboutSecurity() throws IOException {
        var byRight = new EnumMap<Operation, SortedSet<String>>(Operation.class);
        endpoints().forEach(endpoint -> endpoint.rights().forEach(needed -> byRight
                .computeIfAbsent(needed, right -> new TreeSet<>())
                .add("`" + endpoint.line().replace("/v1/", "") + "`")));
        var table = byRight.entrySet().stream()
                .map(right -> "| `" + right.getKey() + "` | " + String.join(", ", right.getValue()) + " |")
                .toList();

        assertThat(Files.readAllLines(Path.of("..", "..", "docs", "security.md")).stream()
                        .filter(line -> line.matches("\\| `[a-z]+:[a-z]+` .*")))
                .containsExactlyElementsOf(table);
    }

    @Test
    void tellsNoSecret(CapturedOutput output) {
        for (var secret : List.of(ALL, OTHER, "MARKER.of.nobody", "MARKER of nobody", "MARKER-\u00e9")) {
            for (var line :
                    List.of("GET /v1/locks", "GET /v1/nothing", "POST /v1/sessions", "PUT /v1/locks/a/holds/b")) {
                var answered = call(secret, line, "{");
                assertThat(answered.response().body() + answered.response().headers()).doesNotContain("MARKER");
            }
        }
        assertThat(output.getAll()).doesNotContain("MARKER");
    }
}
