package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.node.port.Answer;
import dev.synod.server.rest.connection.TakenPlaces;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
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

    private static final String CHECK = "GET /v1/locks/large/check?fencingToken=1 HTTP/1.1\r\nHost: localhost\r\n\r\n";

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    @Autowired
    private StoppableLoop loop;

    @Autowired
    private WebServerApplicationContext server;

    private String session = "";

    @BeforeEach
    void openASession() {
        session = http.session();
        Eventually.await("earlier large requests have ended", () -> !TakenPlaces.hasLargeRequests(server));
    }

    @AfterEach
    void forget() {
        loop.resume();
        coordinator.forget();
    }

    /** The body is made of requests, whose answers would show if a part of it were not dropped. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 30_000})
    void refusesThemWithoutAThreadAndKeepsTheConnection(int bytesThatComeLater) throws IOException {
        String request = publish("GET /v1/cluster HTTP/1.1\r\nHost: localhost\r\n\r\n".repeat(4_000));
        int split = request.length() - bytesThatComeLater;
        try (var client = PlainConnection.to(http.port())) {
            try (var places = TakenPlaces.ofLargeRequests(server)) {
                long before = places.refusedAtOnce();
                client.send(request.substring(0, split));

                assertThat(client.answer()).contains(" 503 ", "overloaded", "Retry-After");
                assertThat(places.refusedAtOnce()).isEqualTo(before + 1);
                if (bytesThatComeLater == 1) {
                    assertThat(client.ask(request.substring(split) + CHECK)).contains(" 412 ");
                }
            }
            if (bytesThatComeLater > 1) { // now a thread drops the rest
                client.send(request.substring(split));
            }

            assertThat(client.ask(CHECK)).contains(" 412 ");
            assertThat(client.ask(publish(event()))).contains(" 201 ");
        }
    }

    /** The second one comes when the loop has borrowed the connection. */
    @Test
    void refusesThemAlsoIfTheyHaveArrivedWhole() throws IOException {
        String whole = publish(event().replace("x".repeat(60_000), "x".repeat(10_000)));
        try (var client = PlainConnection.to(http.port());
                var _ = TakenPlaces.ofLargeRequests(server)) {
            for (int time = 0; time < 2; time++) {
                assertThat(client.ask(whole)).contains(" 503 ", "overloaded");
                assertThat(client.ask(CHECK)).contains(" 412 ");
            }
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

    @Test
    void closesTheConnectionIfTheRestOfARefusedBodyNeverComes() throws IOException {
        try (var client = PlainConnection.to(http.port());
                var _ = TakenPlaces.ofLargeRequests(server)) {
            assertThat(client.ask(publish(event()).substring(0, 10_000))).contains(" 503 ");

            client.socket.setSoTimeout(30_000);
            assertThat(client.socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void servesAKeepAliveOnTheLoopAlthoughItsConnectionIsNew() throws IOException {
        loop.stop();
        try (var client = PlainConnection.to(http.port());
                var _ = TakenPlaces.ofLargeRequests(server)) {
            beginOnTheLoop(client);

            assertThat(client.answer()).contains(" 200 ");
            assertThat(coordinator.lastThread().isVirtual()).isFalse();
        }
    }

    @Test
    void keepsASlowKeepAliveOnTheLoop() throws IOException {
        var late = new CompletableFuture<Answer<?>>();
        coordinator.answerNext(ScriptedCoordinator.Asked.RENEW, late);
        loop.stop();
        try (var client = PlainConnection.to(http.port());
                var _ = TakenPlaces.ofLargeRequests(server)) {
            beginOnTheLoop(client);
            loop.advance(Duration.ofSeconds(1));
            loop.awaitARound();

            assertThat(loop.pausesOfNewest()).as("times that the loop passed it on").isZero();
            assertThat(late.getNumberOfDependents()).as("the loop, and no thread").isEqualTo(1);
            late.complete(new Answer.NoQuorum<>());
            assertThat(client.answer()).contains("no-quorum");
        }
    }

    private void beginOnTheLoop(PlainConnection client) {
        int registered = loop.registered();
        int asked = coordinator.asked();
        client.send("POST /v1/sessions/" + session + "/keep-alive HTTP/1.1\r\nHost: localhost\r\n\r\n");
        Eventually.await("the loop has the connection", () -> loop.registered() > registered);
        loop.awaitARound();
        loop.advance(Duration.ofMillis(25));
        Eventually.await("it has begun", () -> coordinator.asked() > asked);
    }

    private String event() {
        return "{\"session\":\"" + session + "\",\"type\":\"t\",\"data\":\"" + "x".repeat(60_000) + "\"}";
    }

    private static String publish(String body) {
        return "POST /v1/topics/large/events HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                + "Content-Length: " + body.length() + "\r\n\r\n" + body;
    }
}
