package dev.synod.server.rest;

import static dev.synod.server.rest.CallersUnderTest.bearer;
import static dev.synod.server.rest.CallersUnderTest.json;
import static dev.synod.server.rest.CallersUnderTest.with;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemType;
import dev.synod.server.rest.Http.Answered;
import dev.synod.server.rest.http.ApiOperation;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;

/**
 * What lives in a session belongs to the caller that opened it, even if others have every right to the lock, election,
 * job or topic: tried with each endpoint that changes something.
 */
@RestDoorTest
class OthersSessionsTest {

    private static final String OWNER = "owner-secret";
    private static final String NEIGHBOUR = "neighbour-secret";
    private static final String NAMESAKE = "namesake-secret";
    private static final String OPERATOR = "operator-secret";
    private static final String SHARED = ",locks:*:shared*,elections:*:shared*,jobs:*:shared*,topics:*:shared*";
    private static final String ALONE = "{\"ttl\":\"5m\"}";
    private static final String ALONE_WITH_LOCK = "{\"ttl\":\"5m\",\"locks\":[{\"lock\":\"{name}.d\"}]}";
    private static final String FIRING = "2026-01-01T00:00:00Z";

    /** What a neighbour tries with each endpoint; nothing for those that change nothing in a session. */
    private static final Map<String, List<Attempt>> TABLE = Map.ofEntries(
            entry("POST /v1/sessions", List.of()),
            entry("DELETE /v1/sessions/{session}", List.of(Attempt.ending("/v1/sessions/{session}", "session.closed"))),
            entry(
                    "POST /v1/sessions/{session}/keep-alive",
                    List.of(Attempt.of("/v1/sessions/{session}/keep-alive", "", 200))),
            entry(
                    "POST /v1/sessions/{session}/names",
                    List.of(Attempt.of("/v1/sessions/{session}/names", uses("job", "{name}"), 204))),
            entry(
                    "PUT /v1/locks/{lock}/holds/{hold}",
                    List.of(Attempt.of("/v1/locks/{name}.b/holds/b", "{\"session\":\"{session}\"}", 200))),
            entry(
                    "DELETE /v1/locks/{lock}/holds/{hold}",
                    List.of(
                            Attempt.ending("/v1/locks/{name}/holds/h", "lock.released"),
                            Attempt.ending("/v1/locks/{name}/holds/waiting", "lock.abandoned"),
                            Attempt.ending("/v1/locks/{name}.own/holds/h", "lock.released"))),
            entry(
                    "POST /v1/locks/{lock}/holds/{hold}/renew",
                    List.of(Attempt.of("/v1/locks/{name}.own/holds/h/renew", "{}", 200))),
            entry(
                    "PUT /v1/holds/{hold}",
                    List.of(Attempt.of(
                            "/v1/holds/{name}.b",
                            "{\"session\":\"{session}\",\"locks\":[{\"lock\":\"{name}.b\"}]}",
                            200))),
            entry(
                    "DELETE /v1/holds/{hold}",
                    List.of(
                            Attempt.ending("/v1/holds/{name}", "lock.released"),
                            Attempt.ending("/v1/holds/{name}.own", "lock.released"))),
            entry("POST /v1/holds/{hold}/renew", List.of(Attempt.of("/v1/holds/{name}.own/renew", "{}", 200))),
            entry("DELETE /v1/locks/{lock}", List.of()),
            entry(
                    "PUT /v1/elections/{election}/candidates/{candidate}",
                    List.of(Attempt.of(
                            "/v1/elections/{name}/candidates/b", "{\"session\":\"{session}\"}", 200))),
            entry(
                    "DELETE /v1/elections/{election}/candidates/{candidate}",
                    List.of(
                            Attempt.ending("/v1/elections/{name}/candidates/c", "candidate.withdrawn"),
                            Attempt.ending("/v1/elections/{name}/candidates/own", "candidate.withdrawn"))),
            entry("POST /v1/elections/{election}/transfer", List.of()),
            entry(
                    "POST /v1/partitions/{group}/methods/{method}/firings",
                    List.of(Attempt.of(
                            "/v1/partitions/{name}/methods/m/firings",
                            "{\"session\":\"{session}\",\"schedule\":\"s\",\"firings\":[{\"key\":\"k\","
                                    + "\"fencingToken\":1,\"firing\":\"" + FIRING + "\",\"stage\":\"due\"}]}",
                            200))),
            entry(
                    "PUT /v1/jobs/{job}/runs/{firing}",
                    List.of(Attempt.of("/v1/jobs/{name}/runs/" + FIRING, "{\"session\":\"{session}\"}", 200))),
            entry(
                    "POST /v1/jobs/{job}/runs/{firing}/outcome",
                    List.of(new Attempt(
                            "/v1/jobs/{name}/runs/" + FIRING + "/outcome",
                            "{\"fencingToken\":{token},\"outcome\":\"failed\"}",
                            200,
                            "run.finished"))),
            entry("POST /v1/sessions/{session}/job-news", List.of()),
            entry(
                    "PUT /v1/sessions/{session}/hung-calls",
                    List.of(Attempt.of("/v1/sessions/{session}/hung-calls", "{\"calls\":[]}", 204))),
            entry("POST /v1/jobs/{job}/abort", List.of()), // its own right is enough, as that to break a lock
            entry("DELETE /v1/jobs/{job}", List.of()),
            entry("PUT /v1/jobs/{job}/pause", List.of()),
            entry("DELETE /v1/jobs/{job}/pause", List.of()),
            entry("POST /v1/jobs/{job}/run-requests", List.of()),
            entry("DELETE /v1/jobs/{job}/run-requests/{firing}", List.of()),
            entry("POST /v1/commands", List.of()), // its status is always 200, so it has a test of its own
            entry(
                    "POST /v1/topics/{topic}/events",
                    List.of(Attempt.of("/v1/topics/{name}/events", "{\"session\":\"{session}\",\"type\":\"t\"}", 201))),
            entry(
                    "POST /v1/topics/{topic}/batches",
                    List.of(Attempt.of(
                            "/v1/topics/{name}/batches",
                            "{\"session\":\"{session}\",\"source\":\"s\",\"number\":1,\"mark\":\"m\","
                                    + "\"events\":[{\"type\":\"t\"}]}",
                            200))),
            entry("DELETE /v1/topics/{topic}", List.of()),
            entry("PUT /v1/topics/{topic}/consumers/{consumer}", List.of()),
            entry("DELETE /v1/topics/{topic}/consumers/{consumer}", List.of()),
            entry("POST /v1/topics/{topic}/dead-letters/deliveries", List.of()),
            entry("DELETE /v1/topics/{topic}/dead-letters/{sequence}", List.of()),
            entry("POST /v1/stamps/compare", List.of()),
            entry("POST /v1/cluster/members", List.of()),
            entry("POST /v1/cluster/founding", List.of()),
            entry("DELETE /v1/cluster/members/{id}", List.of()),
            entry("POST /v1/cluster/upgrade", List.of()),
            entry("POST /v1/cluster/transfer", List.of()));

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    private RequestMappingHandlerMapping mappings;

    private String name = "";
    private String session = "";
    private String token = "";

    /**
     * A request about something of the owner.
     *
     * @param granted the status for a caller that may do it
     * @param event the type of the event that it leaves; empty if it ends nothing
     */
    record Attempt(String path, String body, int granted, String event) {

        static Attempt of(String path, String body, int granted) {
            return new Attempt(path, body, granted, "");
        }

        static Attempt ending(String path, String event) {
            return new Attempt(path, "", 204, event);
        }
    }

    @DynamicPropertySource
    static void callers(DynamicPropertyRegistry registry) {
        var file = CallersUnderTest.file(
                bearer("owner", OWNER, "sessions:open:owner*" + SHARED),
                bearer("neighbour", NEIGHBOUR, "sessions:open:neighbour*" + SHARED),
                bearer("namesake", NAMESAKE, "sessions:open:*" + SHARED),
                bearer("operator", OPERATOR, "*:*:*"));
        registry.add("synod.security.callers", file::toString);
    }

    @BeforeEach
    void ownThings() {
        name = Http.unique("shared");
        session = asOwner("POST", "/v1/sessions", "{\"process\":\"owner-0\",\"ttl\":\"5m\"}").text("id");
        var inSession = "{\"session\":\"{session}\"}";
        asOwner("PUT", "/v1/locks/{name}/holds/h", inSession);
        asOwner("PUT", "/v1/locks/{name}/holds/waiting", "{\"session\":\"{session}\",\"queue\":true}");
        asOwner("PUT", "/v1/locks/{name}.own/holds/h", ALONE);
        asOwner("PUT", "/v1/holds/{name}", "{\"session\":\"{session}\",\"locks\":[{\"lock\":\"{name}.c\"}]}");
        asOwner("PUT", "/v1/holds/{name}.own", ALONE_WITH_LOCK);
        asOwner("PUT", "/v1/elections/{name}/candidates/c", inSession);
        asOwner("PUT", "/v1/elections/{name}/candidates/own", ALONE);
        token = "" + asOwner("PUT", "/v1/jobs/{name}/runs/" + FIRING, inSession).number("fencingToken");
    }

    @Test
    void theOwnerHearsOfAnAbortByAnotherAlthoughItWatchesAForbiddenJobToo() {
        call(NEIGHBOUR, "POST", "/v1/jobs/{name}/abort", "{\"force\":true}").is(200);

        var both = "{\"jobs\":[{\"job\":\"forbidden\",\"afterPosition\":1},{\"job\":\"{name}\"}]}";
        var news = asOwner("POST", "/v1/sessions/{session}/job-news", both).json().path("jobs");

        assertThat(news.findValuesAsString("job")).containsExactly(name);
        assertThat(news.findValuesAsString("by")).containsExactly("neighbour");
        assertThat(asOwner("GET", "/v1/jobs/{name}/runs/" + FIRING, "").text("state")).isEqualTo("failed");
    }

    private Answered asOwner(String method, String path, String body) {
        var answered = call(OWNER, method, path, body);
        assertThat(answered.status()).as(method + " " + path + answered.response().body()).isLessThan(300);
        return answered;
    }

    private Answered call(String secret, String method, String path, String body) {
        return http.send(with(secret, json(http.to(named(path)), method, named(body))));
    }

    private String named(String text) {
        return text.replace("{name}", name).replace("{session}", session).replace("{token}", token);
    }

    private static String uses(String kind, String name) {
        return "{\"uses\":[{\"kind\":\"" + kind + "\",\"name\":\"" + name + "\",\"value\":\"billing\"}]}";
    }

    static Stream<Arguments> attempts() {
        return TABLE.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .flatMap(row -> row.getValue().stream()
                        .map(attempt -> Arguments.of(row.getKey().split(" ", 2)[0], attempt)));
    }

    /** The endpoints of the API with such a method, each with its method and path. */
    private Set<String> endpoints(Predicate<String> wanted) {
        Set<String> endpoints = new TreeSet<>();
        mappings.getHandlerMethods().forEach((mapping, handler) -> {
            if (handler.hasMethodAnnotation(ApiOperation.class)) {
                Mappings.paths(mapping).forEach(path -> mapping.getMethodsCondition().getMethods().stream()
                        .filter(method -> wanted.test(method.name()))
                        .forEach(method -> endpoints.add(method + " " + path)));
            }
        });
        return endpoints;
    }

    /** Otherwise a caller could keep an application from its job. */
    @ParameterizedTest
    @CsvSource({"job, jobs:run", "schedule, jobs:run", "election, elections:stand", "lock, locks:acquire"})
    void aNameIsUsedOnlyWithTheRightToWorkUnderIt(String kind, String right) {
        var path = "/v1/sessions/{session}/names";

        assertThat(call(OWNER, "POST", path, uses(kind, "theirs")).is(ProblemType.FORBIDDEN).text("right"))
                .isEqualTo(right + ":theirs");
        call(OWNER, "POST", path, uses(kind, "{name}")).is(204);
    }

    @Test
    void theTableHasEachEndpointThatChangesSomething() {
        assertThat(TABLE.keySet()).containsExactlyInAnyOrderElementsOf(endpoints(method -> !method.equals("GET")));
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("attempts")
    void aNeighbourMayNotTouchIt(String method, Attempt attempt) {
        long before = newest();

        var right = call(NEIGHBOUR, method, attempt.path(), attempt.body()).is(ProblemType.FORBIDDEN).text("right");

        assertThat(right).startsWith("sessions:");

        assertThat(newest()).as("events of the cluster").isEqualTo(before);
        call(OWNER, method, attempt.path(), attempt.body()).is(attempt.granted());
        if (!attempt.event().isEmpty()) {
            assertThat(event(attempt).path("data").has("by")).as("who forced it").isFalse();
        }
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("attempts")
    void anOperatorMayAndTheEventSaysWhoEndedItAndWhy(String method, Attempt attempt) {
        var path = attempt.event().isEmpty() ? attempt.path() : attempt.path() + "?reason=it%20hangs";

        call(OPERATOR, method, path, attempt.body()).is(attempt.granted());

        if (!attempt.event().isEmpty()) {
            assertThat(event(attempt).path("data").path("by").asString()).isEqualTo("operator");
            assertThat(event(attempt).path("data").path("reason").asString()).isEqualTo("it hangs");
        }
    }

    /** The right to open sessions of a process is no right to those that another caller has opened for it. */
    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("attempts")
    void aCallerWithSessionsOfTheSameNamesMayNotEither(String method, Attempt attempt) {
        long before = newest();
        int renewals = coordinator.renewed().size();

        var right = call(NAMESAKE, method, attempt.path(), attempt.body()).is(ProblemType.FORBIDDEN).text("right");

        assertThat(right).startsWith("sessions:force:");
        assertThat(newest()).as("events of the cluster").isEqualTo(before);
        assertThat(coordinator.renewed()).as("renewed sessions").hasSize(renewals);
        call(OWNER, method, attempt.path(), attempt.body()).is(attempt.granted());
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/cloudevents+json", "application/cloudevents-batch+json"})
    void aCloudEventIsPublishedOnlyInTheSessionOfItsCaller(String type) {
        var event = "{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"/a\",\"type\":\"t\"}";
        var body = type.contains("batch") ? "[" + event + "]" : event;
        var path = named("/v1/topics/{name}/events");
        Function<String, HttpRequest.Builder> request = secret -> with(secret, http.to(path))
                .header("Content-Type", type)
                .header("Synod-Session", session)
                .POST(BodyPublishers.ofString(body));

        assertThat(http.send(request.apply(NEIGHBOUR)).is(ProblemType.FORBIDDEN).text("right"))
                .startsWith("sessions:open:");
        assertThat(http.send(request.apply(NAMESAKE)).is(ProblemType.FORBIDDEN).text("right"))
                .startsWith("sessions:force:");
        http.send(request.apply(OWNER)).is(201);
    }

    @Test
    void anotherCallerWithTheSameIdempotencyKeyGetsASessionOfItsOwn() {
        Function<String, String> open = secret -> http.send(with(secret, http.to("/v1/sessions"))
                        .header("Content-Type", "application/json")
                        .header("Idempotency-Key", name)
                        .POST(BodyPublishers.ofString("{\"process\":\"owner-0\",\"ttl\":\"5m\"}")))
                .is(201)
                .text("id");
        var owners = open.apply(OWNER);

        assertThat(open.apply(NAMESAKE)).isNotEqualTo(owners).isEqualTo(open.apply(NAMESAKE));
        assertThat(open.apply(OWNER)).isEqualTo(owners);
    }

    /** So a request that reads needs no right to a session, even if it names one. */
    @Test
    void noRequestThatReadsRenewsASessionOrTeachesItSomething() throws Exception {
        var draft = "{\"session\":\"{session}\",\"type\":\"t\"}";
        var event = asOwner("POST", "/v1/topics/{name}/events", draft).text("id");
        int commands = coordinator.submitted().size();
        int renewals = coordinator.renewed().size();
        for (var reading : endpoints("GET"::equals)) {
            var path = named(reading.substring("GET ".length())
                    .replace("{session}", session)
                    .replaceAll("\\{(id|other)}", event)
                    .replace("{firing}", FIRING)
                    .replaceAll("\\{(hold|candidate|consumer)}", "h")
                    .replaceAll("\\{(lock|election|job|topic|group)}", "{name}"));
            var request = with(OPERATOR, http.to(path)).header("Synod-Session", session);
            var body = http.client().send(request.build(), BodyHandlers.ofInputStream());
            assertThat(body.statusCode()).as(path).isLessThan(500);
            body.body().close(); // a stream has no end
        }
        assertThat(coordinator.submitted()).hasSize(commands);
        assertThat(coordinator.renewed()).hasSize(renewals);
    }

    @Test
    void aNeighbourMayNotReleaseItAmongManyCommands() {
        var release = "{\"commands\":[{\"method\":\"DELETE\",\"path\":\"/v1/locks/{name}/holds/h\"}]}";

        assertThat(call(NEIGHBOUR, "POST", "/v1/commands", release).response().body()).contains("[{\"status\":403");
        assertThat(call(OWNER, "POST", "/v1/commands", release).response().body()).contains("[{\"status\":204");
    }

    @Test
    void onlyAForcedReleaseTakesASecondDecree() {
        int before = coordinator.submitted().size();
        call(OWNER, "DELETE", "/v1/locks/{name}/holds/waiting", "").is(204);
        assertThat(coordinator.submitted()).hasSize(before + 1);
        call(OPERATOR, "DELETE", "/v1/locks/{name}/holds/h", "").is(204);
        assertThat(coordinator.submitted()).hasSize(before + 3);
    }

    @Test
    void aHoldWithAnEndTimeBelongsToItsCallerAlsoAfterItsSession() {
        var path = "/v1/locks/{name}.kept/holds/h";
        var body = "{\"session\":\"{session}\",\"keepFor\":\"1h\"}";
        call(OWNER, "PUT", path, body).is(200);
        call(OWNER, "DELETE", "/v1/sessions/{session}", "").is(204);

        call(NAMESAKE, "PUT", path, body).is(ProblemType.FORBIDDEN);
        call(NEIGHBOUR, "DELETE", path + "?keepFor=0s", "").is(ProblemType.FORBIDDEN);
        call(NEIGHBOUR, "DELETE", path, "").is(ProblemType.FORBIDDEN);
        call(OWNER, "DELETE", path + "?keepFor=30", "").is(ProblemType.INVALID_REQUEST);
        call(OWNER, "DELETE", path + "?keepFor=30m", "").is(204);
        call(OWNER, "GET", path, "").is(200);
        call(OPERATOR, "DELETE", path, "").is(204);
        call(OWNER, "GET", path, "").is(ProblemType.NO_SUCH_HOLD);
    }

    /** Otherwise it would get the fencing token, and two callers would believe that they hold the lock. */
    @ParameterizedTest
    @ValueSource(strings = {NEIGHBOUR, OPERATOR})
    void theRepeatedRequestOfAnotherCallerIsNotARetry(String secret) {
        var requests = Map.of(
                "/v1/locks/{name}.own/holds/h", ALONE,
                "/v1/holds/{name}.own", ALONE_WITH_LOCK,
                "/v1/elections/{name}/candidates/own", ALONE);
        requests.forEach((path, body) -> {
            call(secret, "PUT", path, body).is(ProblemType.HOLD_CONFLICT);
            call(OWNER, "PUT", path, body).is(200);
        });
    }

    private static String topic(String event) {
        return switch (event.substring(0, event.indexOf('.'))) {
            case "session" -> "synod.sessions";
            case "lock" -> "synod.locks";
            case "candidate" -> "synod.elections";
            default -> "synod.runs";
        };
    }

    private JsonNode event(Attempt attempt) {
        return events(topic(attempt.event())).filter(event -> event.path("type").asString().equals(attempt.event()))
                .reduce((earlier, last) -> last)
                .orElseThrow();
    }

    private Stream<JsonNode> events(String topic) {
        return call(OPERATOR, "GET", "/v1/topics/" + topic + "/events?limit=1000", "").is(200)
                .json()
                .path("events")
                .valueStream();
    }

    /** How many events of its own the cluster has published about sessions and what lives in them. */
    private long newest() {
        return Stream.of("synod.sessions", "synod.locks", "synod.elections", "synod.runs")
                .mapToLong(topic -> events(topic).count())
                .sum();
    }
}
