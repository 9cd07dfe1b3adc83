package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemType;
import dev.synod.coordination.Command;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.Answer;
import dev.synod.server.http.HeapLimits;
import dev.synod.testreport.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Requests that wait for a lock, and how their waiting ends. */
@RestDoorTest
class WaitingTest {

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    @Autowired
    private Semaphore waitingPlaces;

    @Autowired
    private HeapLimits limits;

    private String lock = "";
    private String holder = "";

    @BeforeEach
    void takeTheLock() {
        coordinator.forget();
        lock = Http.unique("lock");
        holder = http.session();
        http.hold(lock, "first", holder).is(200);
    }

    @Test
    void endsWithTheLockWhenItIsReleased() {
        var waiting = waitInQueue("b", http.session(), "30s");

        http.delete(path("first")).is(204);

        assertThat(waiting.join().is(200).text("state")).isEqualTo("held");
    }

    @Test
    void endsWithTheLockWhenItsHoldersSessionEnds() {
        var waiting = waitInQueue("b", http.session(), "30s");

        http.delete("/v1/sessions/" + holder).is(204);

        assertThat(waiting.join().is(200).text("state")).isEqualTo("held");
    }

    @Test
    void endsWithoutTheLockAndWithoutAPlaceInTheQueueWhenItIsOver() {
        long began = System.nanoTime();

        var refused = http.put(path("b"), body(http.session(), "300ms")).is(ProblemType.LOCK_UNAVAILABLE);

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(Duration.ofMillis(300));
        assertThat(refused.json().path("holders").get(0).path("hold").asString()).isEqualTo("first");
        assertThat(refused.number("queueLength")).isZero();
        assertThat(waiting()).isZero();
    }

    @Test
    void endsWithoutTheLockForAHoldWithATimeToLiveOfItsOwn() {
        http.put(path("b"), "{\"ttl\":\"1m\",\"wait\":\"50ms\"}").is(ProblemType.LOCK_UNAVAILABLE);

        assertThat(waiting()).isZero();
    }

    @Test
    void outlivesATimeToLiveThatIsShorterThanIt() {
        http.put(path("b"), "{\"ttl\":\"1s\",\"wait\":\"3s\"}").is(ProblemType.LOCK_UNAVAILABLE);
    }

    @Test
    void endsWithAPlaceInTheQueueForWhoKeepsIt() {
        var place = http.put(path("b"), "{\"session\":\"" + http.session() + "\",\"queue\":true,\"wait\":\"50ms\"}")
                .is(200);

        assertThat(place.text("state")).isEqualTo("waiting");
        assertThat(place.number("queuePosition")).isEqualTo(1);
        assertThat(waiting()).isEqualTo(1);
    }

    @Test
    void endsWithTheLockThatWasGrantedWhileTheQueueWasLeft() {
        String session = http.session();
        var waiting = waitInQueue("b", session, "600ms");
        // The release stands in the ledger just before the place would have been left.
        coordinator.answerNext(
                Command.LeaveQueue.class,
                coordinator.submit(new Command.Release(lockName(), holdName("first"), Optional.empty()),
                                Duration.ofSeconds(5))
                        .join());

        assertThat(waiting.join().is(200).text("state")).isEqualTo("held");
    }

    @Test
    void endsWhenTheWaitingSessionEnds() {
        String session = http.session();
        var waiting = waitInQueue("b", session, "30s");

        coordinator.submit(new Command.ExpireSession(SessionId.parse(session)), Duration.ofSeconds(5)).join();

        assertThat(waiting.join().is(ProblemType.SESSION_EXPIRED).number("endedPosition")).isPositive();
    }

    @Test
    void endsWhenSomebodyElseReleasesTheWaitingHold() {
        var waiting = waitInQueue("b", http.session(), "30s");

        http.delete(path("b")).is(204);

        waiting.join().is(ProblemType.HOLD_RELEASED);
    }

    @Test
    void goesOnForWhoAsksAgain() {
        String session = http.session();
        var given = waitInQueue("b", session, "400ms");
        var again = http.putLater(path("b"), body(session, "30s"));
        Await.until("both requests in", () -> acquisitions() >= 3);

        given.join().is(ProblemType.LOCK_UNAVAILABLE);
        http.delete(path("first")).is(204);

        assertThat(again.join().is(200).text("state")).isEqualTo("held");
    }

    @Test
    void leavesTheQueueWhenTheClientHangsUp() throws IOException {
        try (var client = waitingClient("60s")) {
            assertThat(client.socket.isConnected()).isTrue();
        }
        Await.until("the queue is left", () -> waiting() == 0);
    }

    @Test
    void leavesTheQueueWhenTheConnectionIsReset() throws IOException {
        try (var client = waitingClient("60s")) {
            client.socket.setSoLinger(true, 0);
        }
        Await.until("the queue is left", () -> waiting() == 0);
    }

    @Test
    void leavesTheQueueWhenTheClientSendsAFewMoreBytesAndHangsUp() throws IOException {
        try (var client = waitingClient("60s")) {
            client.send("\r\n");
        }
        Await.until("the queue is left", () -> waiting() == 0);
    }

    @Test
    void leavesTheQueueWhenTheConnectionIsResetAfterAFewMoreBytes() throws IOException {
        try (var client = waitingClient("60s")) {
            client.send("\r\n");
            letItLookAtTheConnection();
            client.socket.setSoLinger(true, 0);
        }
        Await.until("the queue is left", () -> waiting() == 0);
    }

    @Test
    void answersAllRequestsOfAClientThatSentThemAheadAndStoppedSending() throws IOException {
        try (var client = waitingClient("60s")) {
            client.send("GET /v1/locks/pipelined HTTP/1.1\r\n");
            letItLookAtTheConnection();
            client.send("Host: localhost\r\n\r\n");
            letItLookAtTheConnection();
            http.delete(path("first")).is(204);

            assertThat(client.answer()).startsWith("HTTP/1.1 200").contains("\"state\":\"held\"");
            assertThat(client.answer()).startsWith("HTTP/1.1 200").contains("pipelined");
        }
    }

    /** Another request waits in vain, long enough for some looks at the connection. */
    private void letItLookAtTheConnection() {
        http.put(path("c"), body(http.session(), "1s")).is(ProblemType.LOCK_UNAVAILABLE);
    }

    /** A proxy shows no more than this of a client that has hung up, and takes whatever the server sends. */
    @Test
    void givesNoLockToAClientThatHasEndedItsStream() throws IOException {
        try (var client = waitingClient("60s")) {
            client.socket.shutdownOutput();

            assertThat(client.answer()).startsWith("HTTP/1.1 409");
            http.delete(path("first")).is(204);
            assertThat(http.get("/v1/locks/" + lock).json().path("holders")).isEmpty();
        }
    }

    @Test
    void leavesTheQueueWhenAClientHangsUpThatWasServedBeforeOnTheSameConnection() throws IOException {
        try (var client = PlainConnection.to(http.port())) {
            client.send("GET /v1/cluster HTTP/1.1\r\nHost: localhost\r\n\r\n");
            assertThat(client.answer()).startsWith("HTTP/1.1 200");
            client.send(putRequest("60s"));
            Await.until("it waits", () -> waiting() == 1);
        }
        Await.until("the queue is left", () -> waiting() == 0);
    }

    @Test
    void goesOnWhileTheClientSendsItsNextRequestAhead() throws IOException {
        try (var client = waitingClient("60s")) {
            client.send("GET /v1/locks/pipelined HTTP/1.1\r\nHost: localhost\r\n\r\n");
            letItLookAtTheConnection();
            assertThat(waiting()).isEqualTo(1);
            http.delete(path("first")).is(204);

            assertThat(client.answer()).startsWith("HTTP/1.1 200").contains("\"state\":\"held\"");
            assertThat(client.answer()).startsWith("HTTP/1.1 200").contains("pipelined");
        }
    }

    /** Otherwise a few dozen of them, on a node that is behind, would take the places of all other requests. */
    @Test
    void aRequestThatWaitsForAPositionCountsAsWaiting() throws IOException {
        Await.until("earlier requests have ended", () -> waitingPlaces.availablePermits() == limits.waiting());
        var far = new Position(1L << 53);
        var reached = new CompletableFuture<Answer<?>>();
        String request = putRequest("60s").replace("Host:", "Synod-After: " + far.number() + "\r\nHost:");
        coordinator.answerNext(ScriptedCoordinator.Asked.CAUGHT_UP, reached);
        try (var client = PlainConnection.to(http.port())) {
            client.send(request);
            Await.until("it waits", () -> waitingPlaces.availablePermits() < limits.waiting());
            assertThat(waiting()).as("not yet for the lock").isZero();

            http.delete(path("first")).is(204);
            reached.complete(new Answer.Done<>(far, far));

            assertThat(client.answer()).startsWith("HTTP/1.1 200").contains("\"state\":\"held\"");
        }
        assertThat(waitingPlaces.availablePermits()).isEqualTo(limits.waiting());
    }

    @Test
    void aPositionThatIsReachedNeedsNoPlaceToWait() {
        long reached = http.get("/v1/locks/" + lock).is(200).position();
        int taken = waitingPlaces.drainPermits();
        try {
            http.send(http.to("/v1/locks/" + lock).header("Synod-After", "" + reached).GET()).is(200);
        } finally {
            waitingPlaces.release(taken);
        }
    }

    private String path(String hold) {
        return "/v1/locks/" + lock + "/holds/" + hold;
    }

    private LockName lockName() {
        return new LockName(lock);
    }

    private static HoldName holdName(String hold) {
        return new HoldName(hold);
    }

    private static String body(String session, String wait) {
        return "{\"session\":\"" + session + "\",\"wait\":\"" + wait + "\"}";
    }

    private int waiting() {
        return http.get("/v1/locks/" + lock).is(200).json().path("waiting").size();
    }

    private long acquisitions() {
        return coordinator.submitted().stream().filter(Command.Acquire.class::isInstance).count();
    }

    private CompletableFuture<Http.Answered> waitInQueue(String hold, String session, String wait) {
        var answer = http.putLater(path(hold), body(session, wait));
        Await.until("it waits", () -> waiting() == 1);
        return answer;
    }

    /** A client that waits for the lock on a connection of its own. */
    private PlainConnection waitingClient(String wait) {
        var client = PlainConnection.to(http.port());
        client.send(putRequest(wait));
        Await.until("it waits", () -> waiting() == 1);
        return client;
    }

    private String putRequest(String wait) {
        String json = body(http.session(), wait);
        return "PUT " + path("b") + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: "
                + json.length() + "\r\n\r\n" + json;
    }
}
