package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemType;
import dev.synod.testreport.Await;
import java.net.http.HttpRequest.BodyPublishers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** Requests that open the session for what they create. */
@RestDoorTest
class SessionInRequestTest {

    private static final String LOCK = "/v1/locks/%s/holds/a";
    private static final String SEVERAL = "/v1/holds/%s";
    private static final String ELECTION = "/v1/elections/%s/candidates/a";
    private static final String JOB = "/v1/jobs/%s/runs/2026-01-01T01:00:00Z";

    @Autowired
    private Http http;

    private final String thing = Http.unique("thing");
    private final String process = Http.unique("process");

    private String open(String key) {
        return "\"open\":{\"process\":\"%s\",\"ttl\":\"1m\",\"key\":\"%s\"}".formatted(process, key);
    }

    private String body(String path, String key) {
        return "{" + (path.equals(SEVERAL) ? "\"locks\":[{\"lock\":\"" + thing + "\"}]," : "") + open(key) + "}";
    }

    private JsonNode sessions() {
        return http.get("/v1/sessions?prefix=" + process).is(200).json().path("sessions");
    }

    private Http.Answered openSession(String key, String ttl) {
        var body = "{\"process\":\"%s\",\"ttl\":\"%s\"}".formatted(process, ttl);
        return http.send(http.to("/v1/sessions")
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", key)
                .POST(BodyPublishers.ofString(body)));
    }

    @ParameterizedTest
    @CsvSource({
        LOCK + ",hold-conflict", SEVERAL + ",hold-conflict", ELECTION + ",hold-conflict", JOB + ",already-claimed"
    })
    void answerAgainWithTheSameSessionAndTokenAndRefuseAnotherKey(String path, String refusal) {
        var created = http.put(path.formatted(thing), body(path, "k")).is(200);

        String session = created.text("session");
        assertThat(session).startsWith(process + "@");
        assertThat(http.put(path.formatted(thing), body(path, "k")).is(200).json()).isEqualTo(created.json());
        assertThat(openSession("k", "1m").is(201).text("id")).isEqualTo(session);
        var refused = http.put(path.formatted(thing), body(path, "l")).is(409);
        assertThat(refused.text("type")).endsWith(refusal);
        assertThat(sessions()).hasSize(1);
        assertThat(http.post("/v1/sessions/" + session + "/keep-alive").is(200).text("ttl")).isEqualTo("1m");
    }

    @Test
    void findTheSessionWhoseOpeningWasNotAnswered() {
        String session = openSession("k", "1m").is(201).text("id");

        assertThat(http.put(LOCK.formatted(thing), body(LOCK, "k")).is(200).text("session")).isEqualTo(session);
        assertThat(sessions().get(0).path("holds")).hasSize(1);
        http.delete(LOCK.formatted(thing)).is(204);
        assertThat(sessions()).as("it does not end with the hold").hasSize(1);
        openSession("k", "2m").is(ProblemType.IDEMPOTENCY_KEY_REUSED);
    }

    @Test
    void openNothingIfTheyAreRefused() {
        http.hold(thing, "first", http.session()).is(200);
        http.put("/v1/jobs/" + thing + "/pause", "{\"reason\":\"no paper\"}").is(200);

        http.put(LOCK.formatted(thing), body(LOCK, "k")).is(ProblemType.LOCK_UNAVAILABLE);
        http.put(SEVERAL.formatted(thing), body(SEVERAL, "k")).is(ProblemType.LOCK_UNAVAILABLE);
        http.put(JOB.formatted(thing), body(JOB, "k")).is(ProblemType.JOB_PAUSED);

        assertThat(sessions()).isEmpty();
        assertThat(http.get("/v1/topics/synod.sessions/events?limit=1000").is(200).response().body())
                .doesNotContain(process);
    }

    @Test
    void openNothingIfTheyWaitInVainForLongerThanTheSessionLives() {
        http.hold(thing, "first", http.session()).is(200);
        String waits = "{%s,\"wait\":\"1500ms\"}".formatted(open("k").replace("1m", "1s"));

        var waiting = http.putLater(LOCK.formatted(thing), waits);
        Await.until("it waits in its session", () -> sessions().size() == 1);

        waiting.join().is(ProblemType.LOCK_UNAVAILABLE);
        assertThat(sessions()).isEmpty();
    }

    @Test
    void keepTheSessionInWhichTheyGetTheLockLater() {
        http.hold(thing, "first", http.session()).is(200);
        var waiting = http.putLater(LOCK.formatted(thing), "{%s,\"wait\":\"30s\"}".formatted(open("k")));
        Await.until("it waits in its session", () -> sessions().size() == 1);

        http.delete("/v1/locks/" + thing + "/holds/first").is(204);

        var held = waiting.join().is(200);
        assertThat(held.text("state")).isEqualTo("held");
        assertThat(sessions().get(0).path("id").asString()).isEqualTo(held.text("session"));
    }

    @Test
    void leaveASessionOpenThatTheyHaveNotOpened() {
        openSession("k", "1m").is(201);
        http.hold(thing, "first", http.session()).is(200);

        http.put(LOCK.formatted(thing), "{%s,\"wait\":\"50ms\"}".formatted(open("k")))
                .is(ProblemType.LOCK_UNAVAILABLE);

        assertThat(sessions()).hasSize(1);
    }
}
