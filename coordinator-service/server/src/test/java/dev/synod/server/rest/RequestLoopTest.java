package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.name.Position;
import dev.synod.node.port.Answer;
import dev.synod.server.rest.ScriptedCoordinator.Asked;
import dev.synod.server.rest.connection.TakenPlaces;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.web.util.UriUtils;

/** Frequent requests need no thread of their own. All that could block the event loop gets one. */
@RestDoorTest
class RequestLoopTest {

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    @Autowired
    private StoppableLoop loop;

    @Autowired
    private WebServerApplicationContext server;

    private final String lock = "/v1/locks/" + Http.unique("lock");
    private final List<Socket> sockets = new ArrayList<>();
    private final Client client = new Client();

    @BeforeEach
    void connect() {
        client.open();
    }

    @AfterEach
    void close() throws IOException {
        loop.resume();
        for (var socket : sockets) {
            socket.close();
        }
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
    void leavesOtherRequestsToThreadsAndTakesTheConnectionAgain() {
        assertThat(client.ask(request("GET", "/v1/locks?prefix=none", ""))).contains(" 200 ");
        assertThat(coordinator.lastThread().isVirtual()).isTrue();
        assertThat(client.ask(request("GET", lock + "?unknown=1", ""))).contains(" 400 ");

        assertThat(onTheLoop(request("GET", lock, ""))).contains(" 200 ");
    }

    @Test
    void borrowsNoConnectionWhileItsThreadIsBlocked() {
        loop.block();
        var other = new Client();
        other.connect();

        for (int request = 0; request < 3; request++) {
            assertThat(other.ask(request("GET", lock, ""))).contains(" 200 ");
        }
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
        loop.awaitARound();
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
        Eventually.await("the first request waits", () -> coordinator.asked() > before);
        client.send(request("GET", lock + "/check?fencingToken=1", ""));
        loop.awaitARound();

        late.complete(new Answer.NoQuorum<>());

        assertThat(client.answer()).contains(" 503 ");
        assertThat(client.answer()).contains(" 412 ");
    }

    @Test
    void passesALockOn() {
        String first = http.session();
        http.put(lock + "/holds/a", of(first, "0s")).is(200);
        int before = coordinator.awaited();
        client.send(request("PUT", lock + "/holds/b", of(http.session(), "30s")));
        Eventually.await("it waits", () -> coordinator.awaited() > before);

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
        Eventually.await("it waits", () -> coordinator.awaited() > before);

        client.socket.close();

        Eventually.await("it has left", () -> http.get(lock + "/holds/b").response().statusCode() == 404);
    }

    @Test
    void tellsTheClientToCloseItsConnectionAfterA503() {
        coordinator.answerNext(Asked.READ, new Answer.NoQuorum<>());
        assertThat(client.ask(request("GET", lock, ""))).contains(" 503 ", "no-quorum", "Connection: close");

        try (var _ = new TakenPlaces(server)) {
            assertThat(client.ask(request("GET", lock, ""))).contains(" 503 ", "overloaded", "Connection: close");
        }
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
    void letsARequestWaitForAPlaceForHalfASecond() {
        var other = stopTheTime();
        try (var _ = new TakenPlaces(server)) {
            other.sendToTheLoop(request("GET", lock, ""));
            loop.advance(Duration.ofMillis(100));
            client.sendToTheLoop(request("GET", lock, ""));

            loop.advance(Duration.ofMillis(400));
            assertThat(other.answer()).contains(" 503 ", "overloaded", "Retry-After");
            loop.awaitARound();
        }
        loop.advance(Duration.ofMillis(25));

        assertThat(client.answer()).contains(" 200 ");
        assertThat(coordinator.lastThread().isVirtual()).isFalse();
    }

    @Test
    void refusesARequestThatGetsNoPlaceAndServesMoreImportantOnes() {
        String keepAlive = request("POST", "/v1/sessions/" + http.session() + "/keep-alive", "");
        try (var _ = new TakenPlaces(server)) {
            int before = coordinator.asked();
            assertThat(client.ask(request("GET", lock, ""))).contains(" 503 ", "overloaded", "Retry-After");
            assertThat(coordinator.asked()).isEqualTo(before);
            assertThat(client.ask(keepAlive)).contains(" 200 ");
        }
        assertThat(client.ask(request("GET", lock, ""))).contains(" 200 ");
    }

    @Test
    void refusesARequestAtOnceIfTheQueueIsFull() {
        var last = stopTheTime();
        var waiting = Stream.generate(this::connected).limit(2 * TakenPlaces.FEWEST).toList();
        loop.awaitARound(); // the loop notes a request's time after its answer, and a quick one raises the limit
        try (var _ = TakenPlaces.afterSlowRequests(server)) {
            waiting.forEach(each -> each.sendToTheLoop(request("GET", lock, "")));

            assertThat(last.ask(request("GET", lock, ""))).contains(" 503 ");
        }
        loop.advance(Duration.ofMillis(25));

        assertThat(waiting).allMatch(each -> each.answer().contains(" 200 "));
    }

    /** While answers pause, for example for a new president, clients with a pool open more connections. */
    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void letsTheFirstRequestOfAConnectionWaitForAPlace(int bytesThatComeEarlier) {
        stopTheTime();
        String request = request("GET", lock, "");
        var late = new Client();
        late.connect();
        late.send(request.substring(0, bytesThatComeEarlier));
        http.get("/v1/cluster").is(200); // Tomcat reads those bytes meanwhile
        try (var _ = new TakenPlaces(server)) {
            late.sendToTheQueue(request.substring(bytesThatComeEarlier));
        }
        loop.advance(Duration.ofMillis(25));

        assertThat(late.answer()).contains(" 200 ");
    }

    /** Such a request takes its place only when its thread has begun. */
    @Test
    void givesThreadsNoMoreRequestsFromTheQueueThanThereArePlaces() {
        String request = request("GET", "/v1/sessions/" + http.session(), "");
        stopTheTime();
        loop.awaitARound();
        var late = new CompletableFuture<Answer<?>>();
        var waiting = Stream.generate(Client::new).limit(TakenPlaces.FEWEST * 3 / 2).toList();
        try (var places = TakenPlaces.afterSlowRequests(server)) {
            for (var each : waiting) {
                each.connect();
                each.sendToTheQueue(request);
                coordinator.answerNext(Asked.READ, late);
            }
            int begun = coordinator.asked() + TakenPlaces.FEWEST * 3 / 4;

            places.freeAll();
            loop.advance(Duration.ofMillis(25));
            Eventually.await("most places are taken", () -> coordinator.asked() >= begun);
            loop.awaitARound();
            late.complete(new Answer.NoQuorum<>());

            for (var some : waiting.stream().gather(Gatherers.windowFixed(TakenPlaces.FEWEST / 4)).toList()) {
                assertThat(some).allMatch(each -> each.answer().contains("no-quorum"));
                loop.advance(Duration.ofMillis(25));
            }
        }
    }

    @Test
    void leavesSomePlacesToRequestsThatCannotWaitInTheQueue() {
        stopTheTime();
        var newcomer = new Client();
        newcomer.connect();
        try (var places = new TakenPlaces(server)) {
            client.sendToTheLoop(request("GET", lock, ""));
            int before = coordinator.asked();
            places.freeAFew();
            loop.advance(Duration.ofMillis(25));
            loop.awaitARound();

            assertThat(coordinator.asked()).isEqualTo(before);
            assertThat(newcomer.ask(request("POST", "/v1/sessions", "{\"process\":\"new\"}"))).contains(" 201 ");
        }
    }

    @Test
    void givesAFreePlaceToAMoreImportantRequestAlthoughAnotherCameFirst() {
        String keepAlive = request("POST", "/v1/sessions/" + http.session() + "/keep-alive", "");
        var other = stopTheTime();
        var read = beginARead();
        try (var _ = new TakenPlaces(server)) {
            try (var _ = TakenPlaces.ofKeepAlives(server)) {
                client.sendToTheLoop(request("GET", lock, ""));
                other.sendToTheLoop(keepAlive);
            }

            read.complete(new Answer.NoQuorum<>());

            assertThat(other.answer()).contains(" 200 ");
        }
    }

    @Test
    void givesAPlaceThatAThreadHasFreedToTheQueueBeforeANewRequest() {
        var newcomer = stopTheTime();
        try (var _ = new TakenPlaces(server)) {
            client.sendToTheLoop(request("GET", lock, ""));
            coordinator.answerNext(Asked.READ, CompletableFuture.completedFuture(new Answer.NoQuorum<>()));
        }

        assertThat(newcomer.ask(request("GET", lock, ""))).contains(" 200 ");
        assertThat(client.answer()).contains("no-quorum");
    }

    /** The first of the two takes longer than a round may. */
    @Test
    void keepsARequestInTheQueueUntilTheNextRound() {
        var other = stopTheTime();
        var read = beginARead();
        try (var _ = new TakenPlaces(server)) {
            List.of(client, other).forEach(each -> each.sendToTheLoop(request("GET", lock, "")));
        }
        var onTheLoop = countSlowRequestsOnTheLoop();

        read.complete(new Answer.NoQuorum<>());

        assertThat(List.of(client.answer(), other.answer())).allMatch(answer -> answer.contains(" 200 "));
        assertThat(onTheLoop).hasValue(2);
    }

    @Test
    void keepsTheOrderIfARequestComesWhileAnotherWaitsForAPlace() {
        String keepAlive = request("POST", "/v1/sessions/" + http.session() + "/keep-alive", "");
        try (var _ = new TakenPlaces(server)) {
            client.sendToTheLoop(request("GET", lock, ""));
            client.send(keepAlive);

            assertThat(client.answer()).contains(" 503 ");
            assertThat(client.answer()).contains(" 200 ");
        }
    }

    /** Both requests arrive in one round, and the first takes longer than a round may. */
    @Test
    void leavesRequestsToThreadsWhenThePeersHaveWaitedLongEnough() {
        var other = stopTheTime();
        var onTheLoop = countSlowRequestsOnTheLoop();

        loop.soon(() -> List.of(client, other).forEach(each -> each.send(request("GET", lock, ""))));

        assertThat(List.of(client.answer(), other.answer())).allMatch(answer -> answer.contains(" 200 "));
        assertThat(onTheLoop).hasValue(1);
    }

    /** From now on, each request that the loop begins takes 30 ms of its time. */
    private AtomicInteger countSlowRequestsOnTheLoop() {
        var count = new AtomicInteger();
        coordinator.whenAsked(() -> {
            if (!Thread.currentThread().isVirtual()) {
                count.incrementAndGet();
                loop.advance(Duration.ofMillis(30));
            }
        });
        return count;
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
            loop.awaitARound();
            isRead = coordinator.asked() > before || isAskedSoon(before);
        }

        loop.awaitARound();
        var answers = new ArrayList<String>();
        while (answers.size() < sent) {
            answers.add(client.answer());
        }
        assertThat(answers).allMatch(answer -> answer.startsWith("HTTP/1.1 200 ") && answer.endsWith("[]}"));
    }

    /** On a busy machine, a thread may take a request. A wrong no only ends the test's first part early. */
    private boolean isAskedSoon(int before) {
        long end = System.nanoTime() + Duration.ofMillis(300).toNanos();
        Eventually.await("an end", () -> coordinator.asked() > before || System.nanoTime() - end > 0);
        return coordinator.asked() > before;
    }

    /** Repeats a request until the loop has begun it; on a busy machine, it leaves some to threads. */
    private String onTheLoop(String request) {
        return onTheLoop(client, request);
    }

    private String onTheLoop(Client sender, String request) {
        var answers = new ArrayList<String>();
        Eventually.await(
                "the loop serves " + request,
                () -> answers.add(sender.ask(request)) && !coordinator.lastThread().isVirtual());
        return answers.getLast();
    }

    /** Stops the loop's time, and returns another connection. The loop then has both, and keeps them. */
    private Client stopTheTime() {
        loop.stop();
        onTheLoop(request("GET", lock, ""));
        return connected();
    }

    private Client connected() {
        var other = new Client();
        other.open();
        return other;
    }

    /** Sends a request that the loop begins, and whose answer the test gives. */
    private CompletableFuture<Answer<?>> beginARead() {
        var reader = connected();
        var late = new CompletableFuture<Answer<?>>();
        coordinator.answerNext(Asked.READ, late);
        reader.sendToTheLoop(request("GET", lock, ""));
        return late;
    }

    private static String of(String session, String wait) {
        return "{\"session\":\"" + session + "\",\"wait\":\"" + wait + "\"}";
    }

    private static String request(String method, String path, String body) {
        return method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                + "Content-Length: " + body.length() + "\r\n\r\n" + body;
    }

    /** One connection, which the loop has borrowed. */
    private final class Client extends PlainConnection {

        void open() {
            connect();
            onTheLoop(this, request("GET", lock, ""));
        }

        void connect() {
            sockets.add(socket);
            connect(http.port(), Duration.ofSeconds(20));
        }

        /** For a connection that Tomcat has. Returns when its request waits for a place. */
        void sendToTheQueue(String request) {
            int before = loop.registered();
            send(request);
            Eventually.await("the loop has the connection", () -> loop.registered() > before);
            loop.awaitARound();
        }

        /** Returns when the loop has read the request. */
        void sendToTheLoop(String request) {
            send(request);
            loop.awaitARound();
            loop.awaitARound();
        }
    }
}
