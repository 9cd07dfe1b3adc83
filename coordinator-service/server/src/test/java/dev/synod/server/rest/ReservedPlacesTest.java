package dev.synod.server.rest;

import static dev.synod.server.rest.CallersUnderTest.bearer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.http.TakenPlaces;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The last places of a busy instance are for known callers, whatever a stranger writes into its first line. */
@RestDoorTest
@Timeout(60)
class ReservedPlacesTest {

    private static final Path CALLERS = CallersUnderTest.file(bearer("shop", "shop-secret", "*:*:*"));
    private static final String TOKEN = "Authorization: Bearer shop-secret\r\n";

    @Autowired
    private Http http;

    @Autowired
    private WebServerApplicationContext server;

    @DynamicPropertySource
    static void callers(DynamicPropertyRegistry registry) {
        registry.add("synod.security.callers", CALLERS::toString);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /v1/cluster",
                "GET /actuator/health",
                "GET /actuator/prometheus",
                "POST /v1/sessions/shop@1/keep-alive",
                "DELETE /v1/locks/a"
            })
    void aStrangerGetsNone(String line) throws IOException {
        try (var places = TakenPlaces.exceptTheReserved(server)) {
            long before = places.refused();

            assertThat(ask(line, "", "")).startsWith("HTTP/1.1 503");
            assertThat(ask(line, "Authorization: Bearer guessed\r\n", "")).startsWith("HTTP/1.1 503");
            assertThat(places.refused()).isEqualTo(before + 2);
        }
    }

    @Test
    void aKnownCallerGetsOne() throws IOException {
        var session = ask("POST /v1/sessions", TOKEN, "{\"process\":\"shop\",\"ttl\":\"5m\"}")
                .replaceAll("(?s).*\"id\":\"([^\"]+)\".*", "$1");
        try (var _ = TakenPlaces.exceptTheReserved(server)) {
            assertThat(ask("POST /v1/sessions/" + session + "/keep-alive", TOKEN, "")).startsWith("HTTP/1.1 200");
            assertThat(ask("GET /v1/cluster", TOKEN, "")).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void aProbeWithoutCredentialsStillComesBeforeOrdinaryRequests() throws IOException {
        try (var _ = new TakenPlaces(server)) {
            assertThat(ask("GET /actuator/health/liveness", "", "")).startsWith("HTTP/1.1 200");
        }
    }

    private String ask(String line, String headers, String body) throws IOException {
        try (var client = PlainConnection.to(http.port())) {
            var type = body.isEmpty() ? "" : "Content-Type: application/json\r\n";
            return client.ask(line + " HTTP/1.1\r\nHost: localhost\r\n" + headers + type + "Content-Length: "
                    + body.length() + "\r\n\r\n" + body);
        }
    }
}
