package dev.synod.server.rest;

import static dev.synod.server.rest.CallersUnderTest.bearer;
import static dev.synod.server.rest.CallersUnderTest.entry;
import static dev.synod.server.rest.CallersUnderTest.json;
import static dev.synod.server.rest.CallersUnderTest.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemType;
import dev.synod.coordination.name.Position;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.Answer;
import dev.synod.server.rest.Http.Answered;
import dev.synod.server.security.TokenHash;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Who may do what over the API, where callers are set: by tokens. */
@RestDoorTest
class KnownCallersTest {

    private static final String OWN = "sessions:open:billing*,locks:*:billing.*,topics:*:billing.*";
    private static final String OPERATOR = "operator-secret";

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    private String session = "";

    @DynamicPropertySource
    static void callers(DynamicPropertyRegistry registry) {
        var file = CallersUnderTest.file(
                bearer("billing", "billing-secret", OWN + ",cluster:members:*"),
                bearer("orders", "orders-secret", OWN.replace("billing", "orders") + ",cluster:read:*"),
                entry("late", "token: " + TokenHash.shown("late-secret")
                        + "\n    expires: 2026-01-01T00:00:00Z", "*:*:*"),
                bearer("operator", OPERATOR, "*:*:*"));
        registry.add("synod.security.callers", file::toString);
    }

    @BeforeEach
    void open() {
        var process = "{\"process\":\"billing-0\"}";
        session = http.send(with("billing-secret", json(http.to("/v1/sessions"), "POST", process)))
                .is(201)
                .text("id");
        coordinator.rules(new Answer.Done<>(new AdminDecision.Declined("not now"), new Position(1)));
    }

    @AfterEach
    void forget() {
        coordinator.forget();
    }

    /** What is tried: a line of the table's head, as one who has the right is answered. */
    enum Tried {
        READ("GET", "/v1/locks/billing.a", "", 200),
        ACQUIRE("PUT", "/v1/locks/billing.a/holds/h", "{\"session\":\"%s\",\"queue\":true}", 200),
        BREAK("DELETE", "/v1/locks/billing.a?reason=test", "", 204),
        PUBLISH("POST", "/v1/topics/billing.sent/events", "{\"session\":\"%s\",\"type\":\"sent\"}", 201),
        MEMBER_CHANGE("POST", "/v1/cluster/members", "{\"id\":4,\"address\":\"host-4:7172\"}", 409);

        private final String method;
        private final String path;
        private final String body;
        private final int granted;

        Tried(String method, String path, String body, int granted) {
            this.method = method;
            this.path = path;
            this.body = body;
            this.granted = granted;
        }
    }

    static Stream<Arguments> table() {
        return Arrays.stream(Tried.values())
                .flatMap(tried -> Stream.of(
                        Arguments.of(tried, "no credentials", "", 401),
                        Arguments.of(tried, "bad", "guessed-secret", 401),
                        Arguments.of(tried, "expired", "late-secret", 401),
                        Arguments.of(tried, "wrong prefix", "orders-secret", 403),
                        Arguments.of(tried, "right", "billing-secret", tried.granted)));
    }

    @ParameterizedTest(name = "{0} with {1}: {3}")
    @MethodSource("table")
    void everyRowOfTheTable(Tried tried, String credentials, String secret, int status) {
        int before = coordinator.submitted().size();

        var answered = http.send(with(secret, json(http.to(tried.path), tried.method, tried.body.formatted(session))));

        switch (status) {
            case 401 -> isUnauthenticated(answered, secret);
            case 403 -> answered.is(ProblemType.FORBIDDEN);
            default -> answered.is(status);
        }
        if (status == 401 || status == 403) {
            assertThat(coordinator.submitted()).as("nothing was done").hasSize(before);
            assertThat(coordinator.moved()).isEmpty();
        }
    }

    private static void isUnauthenticated(Answered answered, String secret) {
        answered.is(ProblemType.UNAUTHENTICATED);
        assertThat(answered.header("WWW-Authenticate").orElseThrow())
                .startsWith("Bearer realm=\"synod\"")
                .matches(challenge -> challenge.contains("invalid_token") != secret.isEmpty());
    }

    @Test
    void aListingNeedsTheRightToAllThatItCouldShow() {
        http.send(with("billing-secret", http.to("/v1/locks?prefix=billing.").GET())).is(200);
        http.send(with("billing-secret", http.to("/v1/locks?prefix=billing.eu").GET())).is(200);
        http.send(with("billing-secret", http.to("/v1/locks?prefix=bill").GET())).is(ProblemType.FORBIDDEN);
        http.send(with("billing-secret", http.to("/v1/locks").GET())).is(ProblemType.FORBIDDEN);
    }

    @Test
    void theSessionOfAnotherCannotBeUsed() {
        var hold = "/v1/locks/orders.a/holds/h";
        var body = "{\"session\":\"" + session + "\"}";
        assertThat(http.send(with("orders-secret", json(http.to(hold), "PUT", body)))
                        .is(ProblemType.FORBIDDEN)
                        .text("right"))
                .isEqualTo("sessions:open:billing-0");
        http.send(with("orders-secret", http.to("/v1/sessions/" + session).DELETE())).is(ProblemType.FORBIDDEN);
        http.send(with("orders-secret", json(http.to("/v1/sessions"), "POST", "{\"process\":\"billing-0\"}")))
                .is(ProblemType.FORBIDDEN);
        http.send(with("orders-secret", json(http.to(hold), "PUT", "{\"ttl\":\"10s\",\"process\":\"billing-0\"}")))
                .is(ProblemType.FORBIDDEN);
        http.send(with(
                        "orders-secret",
                        json(http.to(hold), "PUT", "{\"open\":{\"process\":\"billing-0\",\"key\":\"k\"}}")))
                .is(ProblemType.FORBIDDEN);
        var event = "{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"s\",\"type\":\"t\"}";
        http.send(with("orders-secret", json(http.to("/v1/topics/orders.a/events"), "POST", event)
                        .setHeader("Content-Type", "application/cloudevents+json")
                        .header("Synod-Session", session)))
                .is(ProblemType.FORBIDDEN);
    }

    @Test
    void aHoldOfSeveralLocksNeedsTheRightToEachFromAnyCaller() {
        var both = "{\"session\":\"" + session + "\",\"locks\":[{\"lock\":\"billing.b\"},{\"lock\":\"audit\"}]}";
        http.send(with("billing-secret", json(http.to("/v1/holds/both"), "PUT", both))).is(ProblemType.FORBIDDEN);
        http.send(with(OPERATOR, json(http.to("/v1/holds/both"), "PUT", both))).is(200);

        http.send(with("billing-secret", http.to("/v1/holds/both").GET())).is(ProblemType.FORBIDDEN);
        http.send(with("billing-secret", http.to("/v1/holds/both").DELETE())).is(ProblemType.FORBIDDEN);
        http.send(with("billing-secret", json(http.to("/v1/holds/both/renew"), "POST", "{}")))
                .is(ProblemType.FORBIDDEN);
        http.send(with(OPERATOR, http.to("/v1/holds/both").DELETE())).is(204);
    }

    @Test
    void anEventNeedsTheRightToItsTopicAndItsNeighboursToTheirs() {
        var first = published("billing.paid");
        var second = published("audit");

        http.send(with("billing-secret", http.to("/v1/events/" + first).GET())).is(200);
        http.send(with("billing-secret", http.to("/v1/events/" + second).GET())).is(ProblemType.FORBIDDEN);
        http.send(with("billing-secret", http.to("/v1/events/" + first + "/relation/" + second).GET()))
                .is(ProblemType.FORBIDDEN);
        http.send(with("billing-secret", http.to("/v1/topics/billing.paid/events?before=" + second).GET()))
                .is(ProblemType.FORBIDDEN);
        var effects = "/v1/events/" + first + "/effects";
        assertThat(http.send(with(OPERATOR, http.to(effects).GET())).is(200).json().path("events")).hasSize(1);
        assertThat(http.send(with("billing-secret", http.to(effects).GET())).is(200).json().path("events")).isEmpty();
    }

    private String published(String topic) {
        var event = "{\"session\":\"" + session + "\",\"type\":\"t\"}";
        return http.send(with(OPERATOR, json(http.to("/v1/topics/" + topic + "/events"), "POST", event)))
                .is(201)
                .text("id");
    }

    @Test
    void thePagesForBrowsersNeedNoCredentials() {
        http.get("/").is(200);
        http.get("/dashboard/app.js").is(200);
        http.get("/v1/openapi.json").is(200);
        assertThat(http.get("/docs").status()).isIn(200, 302);
        http.get("/swagger-ui/index.html").is(200);
        http.get("/v1/nothing").is(ProblemType.UNAUTHENTICATED);
    }
}
