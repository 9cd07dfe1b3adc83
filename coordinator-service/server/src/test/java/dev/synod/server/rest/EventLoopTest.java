package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.name.Position;
import dev.synod.node.port.Answer;
import dev.synod.server.http.TakenPlaces;
import dev.synod.server.rest.ScriptedCoordinator.Asked;
import dev.synod.testreport.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.web.util.UriUtils;

/** Frequent requests need no thread of their own. All that could block the event loop gets one. */
@RestDoorTest
class EventLoopTest {

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    @Autowired
    private WebServerApplicationContext server;

    private final String lock = "/v1/locks/" + Http.unique("lock");
    private final PlainConnection client = new PlainConnection();

    @BeforeEach
    void connect() {
        client.connect(http.port(), Duration.ofSeconds(20));
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        coordinator.forget();
    }

    @Test
    void servesLocksEventsKeepAlivesAndReads() {
        String session = http.session();
        String event = "{\"session\":\"" + session + "\",\"type\":\"t\",\"data\":{}}";

        assertThat(onTheLoop(request("PUT", lock + "/holds/a", of(session, "0s")))).contains(" 200 ", "\"held\"");
        assertThat(onTheLoop(request("GET", lock, ""))).contains(" 200 ", session);
        assertThat(onTheLoop(request("GET", lock + "/check?fencingToken=1", ""))).contains(" 412 ");
        assertThat(onTheLoop(request("DELETE", lock + "/holds/a", ""))).contains(" 204 ");
        assertThat(onTheLoop(request("POST", "/v1/sessions/" + session + "/keep-alive", ""))).contains(" 200 ");
        assertThat(onTheLoop(request("POST", "/v1/topics/loop/events", event))).contains(" 201 ");
    }

    @Test
    void servesNamesThatAreEncodedAsByTheStarter() {
        String session = http.session();
        String keepAlive = "/v1/sessions/" + UriUtils.encode(session, StandardCharsets.UTF_8) + "/keep-alive";
        String hold = lock + UriUtils.encode("._-:17", StandardCharsets.UTF_8) + "/holds/a";

        assertThat(onTheLoop(request("POST", keepAlive, ""))).contains(" 200 ");
        assertThat(onTheLoop(request("PUT", hold, of(session, "0s")))).contains(" 200 ", "._-:17\"");
    }

    @Test
    void servesALongHeaderAndAnEventOfSomeKilobytes() {
        String data = "x".repeat(4_000);
        String event = "{\"session\":\"" + http.session() + "\",\"type\":\"t\",\"data\":\"" + data + "\"}";
        String publish = request("POST", "/v1/topics/loop/events", event);

        assertThat(onTheLoop(publish.replace("Host:", "Padding: " + data + "\r\nHost:"))).contains(" 201 ", data);
    }

    @Test
    void leavesOtherRequestsToThreads() {
        assertThat(client.ask(request("GET", "/v1/locks?prefix=none", ""))).contains(" 200 ");
        assertThat(coordinator.lastThread().isVirtual()).isTrue();
        assertThat(client.ask(request("GET", lock + "?unknown=1", ""))).contains(" 400 ");

        assertThat(onTheLoop(request("GET", lock, ""))).contains(" 200 ");
    }

    @Test
    void doesNotWaitForAPosition() {
        client.send("GET " + lock + " HTTP/1.1\r\nHost: localhost\r\nSynod-After: 1\r\n\r\n");

        assertThat(client.answer()).contains(" 200 ");
        assertThat(coordinator.lastThread().isVirtual()).isTrue();
    }

    @Test
    void answersRequestsThatComeInPartsOrTogether() {
        String whole = request("GET", lock, "");

        client.send(whole.substring(0, 10));
        awaitARound();
        client.send(whole.substring(10));
        assertThat(client.answer()).contains(" 200 ");

        client.send(whole + request("GET", lock + "/check?fencingToken=1", ""));
        assertThat(client.answer()).contains(" 200 ");
        assertThat(client.answer()).contains(" 412 ");
    }

    @Test
    void keepsTheOrderIfARequestComesWhileAnotherWaits() {
        var late = new CompletableFuture<Answer<?>>();
        coordinator.answerNext(Asked.READ, late);
        int before = coordinator.asked();
        client.send(request("GET", lock, ""));
        Await.until("the first request waits", () -> coordinator.asked() > before);
        client.send(request("GET", lock + "/check?fencingToken=1", ""));
        awaitARound();

        late.complete(new Answer.Done<>("not a lock", new Position(1)));

        assertThat(client.answer()).contains(" 500 ");
        assertThat(client.answer()).contains(" 412 ");
    }

    @Test
    void passesALockOn() {
        String first = http.session();
        http.put(lock + "/holds/a", of(first, "0s")).is(200);
        int before = coordinator.awaited();
        client.send(request("PUT", lock + "/holds/b", of(http.session(), "30s")));
        Await.until("it waits", () -> coordinator.awaited() > before);

        http.delete(lock + "/holds/a").is(204);

        assertThat(client.answer()).contains(" 200 ", "\"held\"");
    }

    @Test
    void endsAWaitWhoseTimeIsOver() {
        http.put(lock + "/holds/a", of(http.session(), "0s")).is(200);

        assertThat(client.ask(request("PUT", lock + "/holds/b", of(http.session(), "20ms"))))
                .contains(" 409 ", "lock-unavailable");
        http.get(lock + "/holds/b").is(404);
    }

    @Test
    void takesAClientThatHasGoneOutOfTheQueue() throws IOException {
        http.put(lock + "/holds/a", of(http.session(), "0s")).is(200);
        int before = coordinator.awaited();
        client.send(request("PUT", lock + "/holds/b", of(http.session(), "60s")));
        Await.until("it waits", () -> coordinator.awaited() > before);

        client.socket.close();

        Await.until("it has left", () -> http.get(lock + "/holds/b").response().statusCode() == 404);
    }

    @Test
    void answersADefectAndKeepsTheConnection() {
        coordinator.answerNext(Asked.READ, new Answer.Done<>("not a lock", new Position(1)));

        assertThat(client.ask(request("GET", lock, ""))).contains(" 500 ");
        assertThat(client.ask(request("GET", lock, ""))).contains(" 200 ");
    }

    /** Jackson fills short names with this byte, and checks only names that it does not know yet. */
    @Test
    void refusesAnInvalidByteInANameThatAnotherRequestHad() {
        String body = of(http.session(), "0s");
        assertThat(client.ask(request("PUT", lock + "/holds/a", body))).contains(" 200 ");

        assertThat(client.ask(request("PUT", lock + "/holds/a", body.replace("session", "sess\u00ffion"))))
                .contains(" 400 ");
    }

    @Test
    void refusesARequestThatGetsNoPlaceForHalfASecondAndServesMoreImportantOnes() throws IOException {
        String keepAlive = request("POST", "/v1/sessions/" + http.session() + "/keep-alive", "");
        try (var _ = new TakenPlaces(server);
                var other = PlainConnection.to(http.port())) {
            int before = coordinator.asked();
            long began = System.nanoTime();

            assertThat(other.ask(request("GET", lock, ""))).contains(" 503 ", "overloaded", "Retry-After");

            assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofMillis(499));
            assertThat(other.socket.getInputStream().read()).as("the end of the connection").isEqualTo(-1);
            assertThat(coordinator.asked()).isEqualTo(before);
            assertThat(client.ask(keepAlive)).contains(" 200 ");
        }
        assertThat(client.ask(request("GET", lock, ""))).contains(" 200 ");
    }

    /** Behind an address that several nodes share, the client's next connection may reach a better one. */
    @Test
    void closesTheConnectionAfterA503() throws IOException {
        coordinator.answerNext(Asked.READ, new Answer.NoQuorum<>());

        assertThat(client.ask(request("GET", lock, ""))).contains(" 503 ", "no-quorum", "Connection: close");

        assertThat(client.socket.getInputStream().read()).isEqualTo(-1);
    }

    /** Each request is sent when the node has the one before, until the system's buffers have no room for answers. */
    @Test
    void doesNotWaitForAClientThatDoesNotRead() {
        String session = http.session();
        for (int hold = 0; hold < 15; hold++) {
            String body = "{\"session\":\"" + session + "\",\"mode\":\"shared\"}";
            http.put(lock + "/holds/" + "h".repeat(100) + hold, body).is(200);
        }
        int sent = 0;
        for (boolean isRead = true; isRead; sent++) {
            assertThat(sent).as("requests whose answers were all taken").isLessThan(20_000);
            int before = coordinator.asked();
            client.send(request("GET", lock + "?consistency=local", ""));
            isRead = coordinator.asked() > before || isAskedSoon(before);
        }

        awaitARound();
        var answers = new ArrayList<String>();
        while (answers.size() < sent) {
            answers.add(client.answer());
        }
        assertThat(answers).allMatch(answer -> answer.startsWith("HTTP/1.1 200 ") && answer.endsWith("[]}"));
    }

    /** A wrong no only ends the test's first part early. */
    private boolean isAskedSoon(int before) {
        long end = System.nanoTime() + Duration.ofMillis(300).toNanos();
        Await.until("an end", () -> coordinator.asked() > before || System.nanoTime() - end > 0);
        return coordinator.asked() > before;
    }

    private String onTheLoop(String request) {
        String answer = client.ask(request);
        assertThat(coordinator.lastThread().getName()).startsWith("synod-http");
        return answer;
    }

    /** Returns when the loop has answered another connection, and so has read what was sent before. */
    private void awaitARound() {
        http.get("/v1/nothing").is(404);
    }

    private static String of(String session, String wait) {
        return "{\"session\":\"" + session + "\",\"wait\":\"" + wait + "\"}";
    }

    private static String request(String method, String path, String body) {
        return method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                + "Content-Length: " + body.length() + "\r\n\r\n" + body;
    }
}
