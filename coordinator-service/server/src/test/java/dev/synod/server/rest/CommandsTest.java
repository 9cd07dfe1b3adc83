package dev.synod.server.rest;

import static dev.synod.server.rest.CallersUnderTest.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.CommandsRequest;
import dev.synod.api.ProblemType;
import dev.synod.coordination.Command;
import dev.synod.node.port.Answer;
import dev.synod.server.rest.Http.Answered;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** Many commands in one request: is each answered as if it had come alone? {@link AuditTest} has their rights. */
@RestDoorTest
class CommandsTest {

    private final String lock = Http.unique("lock");

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    @AfterEach
    void forget() {
        coordinator.forget();
    }

    /** The body of a request for these commands, in which {@code '} stands for a quote. */
    static String body(String... commands) {
        return ("{'commands':[" + String.join(",", commands) + "]}").replace('\'', '"');
    }

    static String put(String lock, String hold, String fields) {
        return "{'method':'PUT','path':'/v1/locks/" + lock + "/holds/" + hold + "','body':{" + fields + "}}";
    }

    static String delete(String lock, String hold) {
        return "{'method':'DELETE','path':'/v1/locks/" + lock + "/holds/" + hold + "'}";
    }

    static List<Integer> statuses(Answered whole) {
        return whole.is(200).json().path("answers").valueStream().map(one -> one.path("status").intValue()).toList();
    }

    private static JsonNode answer(Answered whole, int index) {
        return whole.is(200).json().path("answers").path(index);
    }

    private Answered send(String... commands) {
        return http.post(CommandsRequest.PATH, body(commands));
    }

    private static String in(String session) {
        return "'session':'" + session + "'";
    }

    @Test
    void eachCommandHasItsOwnOutcomeAndPosition() {
        var session = in(http.session());
        var event = "{'method':'POST','path':'/v1/topics/" + lock + "/events','body':{" + session + ",'type':'t'}}";

        var whole = send(
                put(lock, "a", session), put(lock, "b", session), put(lock, "c", "'typo':1"), event, delete(lock, "a"));

        assertThat(statuses(whole)).containsExactly(200, 409, 400, 201, 204);
        var held = answer(whole, 0);
        assertThat(held.at("/body/fencingToken").asLong()).isEqualTo(held.path("position").asLong());
        assertThat(answer(whole, 1).at("/body/type").asString()).isEqualTo(ProblemType.LOCK_UNAVAILABLE.urn());
        assertThat(answer(whole, 2).at("/body/errors/0/field").asString()).isEqualTo("typo");
        assertThat(answer(whole, 3).path("context").asString()).startsWith("lamport=");
        assertThat(whole.position()).isGreaterThanOrEqualTo(answer(whole, 4).path("position").asLong());
    }

    @Test
    void theSameRequestAgainHasNoFurtherEffect() {
        var session = in(http.session());
        var event = "'body':{" + session + ",'type':'t','data':{'cents':1.50}}}";
        String[] commands = {
            put(lock, "a", session),
            "{'method':'POST','path':'/v1/topics/" + lock + "/events','idempotencyKey':'k'," + event,
            "{'method':'POST','path':'/v1/topics/" + lock + "/events?lane=0&number=1'," + event
        };

        var first = send(commands);
        var again = send(commands);

        assertThat(again.json().findValues("body")).hasSize(3).isEqualTo(first.json().findValues("body"));
        assertThat(again.response().body()).contains("1.50");
        assertThat(http.get("/v1/topics/" + lock + "/events").json().path("events")).hasSize(2);
    }

    @Test
    void aHoldThatMustWaitDelaysNoOtherCommand() {
        var session = http.session();
        http.hold(lock, "holder", session).is(200);

        var whole = send(
                put(lock, "queued", in(session) + ",'queue':true"),
                put(lock, "patient", in(session) + ",'wait':'60s'"),
                put(lock + "-free", "a", in(session) + ",'wait':'0s'"));

        assertThat(statuses(whole)).containsExactly(200, 400, 200);
        assertThat(answer(whole, 0).at("/body/state").asString()).isEqualTo("waiting");
        assertThat(answer(whole, 1).at("/body/detail").asString()).contains("\"queue\":true");
    }

    @Test
    void aReleaseAndTheNextGrantComeInOneAnswerWithWhatTheReleaserKnew() {
        var event = "{\"session\":\"" + http.session() + "\",\"type\":\"t\"}";
        var known = http.post("/v1/topics/" + lock + "/events", event).header("Synod-Context").orElseThrow();
        long first = http.hold(lock, "a", http.session()).number("fencingToken");
        var next = put(lock, "b", in(http.session()) + ",'queue':true");
        send(next).is(200);

        var whole = send(delete(lock, "a").replace("}", ",'context':'" + known + "'}"), next);

        assertThat(answer(whole, 1).at("/body/fencingToken").asLong())
                .isGreaterThan(first)
                .isEqualTo(answer(whole, 0).path("position").asLong());
        assertThat(answer(whole, 1).path("context").asString()).contains(known.substring(known.indexOf(';') + 1));
    }

    @Test
    void aCommandThatTheNodeCannotServeSaysWhenToRetryAndEndsTheConnection() {
        var session = in(http.session());
        coordinator.answerNext(Command.Acquire.class, new Answer.Overloaded<>());

        var whole = send(put(lock, "a", session), put(lock, "b", session));

        assertThat(statuses(whole)).containsExactly(503, 200);
        assertThat(answer(whole, 0).path("retryAfter").intValue()).isEqualTo(1);
        assertThat(whole.header("Connection")).contains("close");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "GET /v1/cluster/stream", "POST /v1/commands", "POST /v1/sessions", "GET /actuator/health", "PUT /%",
        "DELETE /v1/locks/a", "DELETE /v1/locks/a%2Fb/holds/c", "DELETE v1/locks/a/holds/b",
        "DELETE /v1/locks/a/holds/b?typo=1"
    })
    void whatIsNoValidCommandIsRefusedAlone(String line) {
        var parts = line.split(" ", 2);

        var whole = send("{'method':'" + parts[0] + "','path':'" + parts[1] + "'}", delete(lock, "a"));

        assertThat(statuses(whole)).containsExactly(400, 204);
        assertThat(coordinator.submitted()).hasSize(1);
    }

    @Test
    void hasALimitOfCommandsAndOfBytes() {
        var most = Collections.nCopies(CommandsRequest.MOST, delete(lock, "h".repeat(100))).toArray(String[]::new);
        assertThat(statuses(send(most))).hasSize(CommandsRequest.MOST).containsOnly(204);
        coordinator.forget();

        send(String.join(",", most), delete(lock, "a")).isInvalid("commands");
        send().isInvalid("commands");
        var large = send(put(lock, "a", in("s".repeat(CommandsRequest.LARGEST_BODY)))).is(ProblemType.TOO_LARGE);

        assertThat(large.number("limit")).isEqualTo(CommandsRequest.LARGEST_BODY);
        assertThat(coordinator.submitted()).isEmpty();
    }

    @Test
    void aMalformedRequestDoesNothing() {
        var release = delete(lock, "a");

        send(release, "null").isInvalid("commands[1]");
        send(release, "{'path':'/v1/locks'}").isInvalid("commands[1]");
        send(release, release.replace("}", ",'body':'text'}")).isInvalid("commands[1].body");
        http.send(json(http.to(CommandsRequest.PATH).header("Idempotency-Key", "k"), "POST", body(release)))
                .isInvalid("Idempotency-Key");

        assertThat(coordinator.submitted()).isEmpty();
    }
}
