package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.http.TakenPlaces;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.web.server.context.WebServerApplicationContext;

/** Threads begin in order. So a flood of large requests must not get any, and keep-alives must not need one. */
@RestDoorTest
class ManyLargeRequestsTest {

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    @Autowired
    private WebServerApplicationContext server;

    private String session = "";

    @BeforeEach
    void openASession() {
        session = http.session();
    }

    @AfterEach
    void forget() {
        coordinator.forget();
    }

    /** The body is made of requests, whose answers would show if a part of it were not dropped. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 30_000})
    void refusesThemUnreadAndDropsTheirRest(int bytesThatComeLater) throws IOException {
        String request = publish("GET /v1/cluster HTTP/1.1\r\nHost: localhost\r\n\r\n".repeat(4_000));
        int split = request.length() - bytesThatComeLater;
        try (var client = PlainConnection.to(http.port());
                var places = TakenPlaces.ofLargeRequests(server)) {
            long before = places.refused();

            assertThat(client.ask(request.substring(0, split))).contains(" 503 ", "overloaded", "Retry-After");
            client.send(request.substring(split));

            assertThat(places.refused()).isEqualTo(before + 1);
            assertThat(client.socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void servesAKeepAliveOnTheLoop() {
        try (var _ = TakenPlaces.ofLargeRequests(server)) {
            http.post("/v1/sessions/" + session + "/keep-alive").is(200);

            assertThat(coordinator.lastThread().isVirtual()).isFalse();
        }
    }

    @Test
    void servesASmallBodyBehindALongHeader() throws IOException {
        try (var client = PlainConnection.to(http.port());
                var _ = TakenPlaces.ofLargeRequests(server)) {
            String body = event().replace("x".repeat(60_000), "x".repeat(1_950));

            assertThat(client.ask(publish(body))).contains(" 201 ");
        }
    }

    private String event() {
        return "{\"session\":\"" + session + "\",\"type\":\"t\",\"data\":\"" + "x".repeat(60_000) + "\"}";
    }

    private static String publish(String body) {
        return "POST /v1/topics/large/events HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                + "Content-Length: " + body.length() + "\r\n\r\n" + body;
    }
}
