package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemType;
import dev.synod.server.rest.Http.Answered;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** What a listener and an operator tell each other through a cursor, and what its publishers see. */
@RestDoorTest
class HoldingCursorsTest {

    @Autowired
    private Http http;

    private String name = "";
    private String cursor = "";
    private String session = "";
    private long revision;

    @BeforeEach
    void listen() {
        name = Http.unique("topic");
        cursor = "/v1/topics/" + name + "/consumers/billing";
        session = http.session();
        revision = report(0, "").is(200).number("revision");
        IntStream.range(0, 3).forEach(i -> publish("").is(201));
    }

    @AfterEach
    void delete() {
        http.delete(cursor).is(204);
        http.delete("/v1/topics/" + name).is(204);
    }

    private Answered publish(String data) {
        return http.post(
                "/v1/topics/" + name + "/events",
                "{\"session\":\"%s\",\"type\":\"t\",\"data\":\"%s\"}".formatted(session, data));
    }

    private Answered report(long sequence, String more) {
        return http.put(
                cursor,
                "{\"sequence\":%d,\"store\":\"database\",\"revision\":%d%s}".formatted(sequence, revision, more));
    }

    private List<JsonNode> problems() {
        return http.get("/v1/problems").json().path("problems").valueStream()
                .filter(problem -> problem.path("about").path("name").asString().equals(name))
                .toList();
    }

    private List<String> codes() {
        return problems().stream().map(problem -> problem.path("code").asString()).toList();
    }

    @Test
    void aStuckListenerIsAProblemLongBeforeItsTopicRefuses() {
        String large = "x".repeat(100_000);
        assertThat(codes()).isEmpty();
        IntStream.range(0, 10).forEach(i -> publish(large).is(201));
        assertThat(codes()).containsExactly("listener-behind");

        Answered refused = Stream.generate(() -> publish(large))
                .limit(30)
                .filter(answer -> answer.status() != 201)
                .findFirst()
                .orElseThrow()
                .is(ProblemType.TOO_MANY_REQUESTS);

        assertThat(List.of(refused.text("topic"), refused.text("consumer"))).containsExactly(name, "billing");
        assertThat(refused.text("detail")).contains("listener billing has not read");
        assertThat(codes()).containsExactly("topic-full");
        report(http.get(cursor).number("lag"), "").is(200);
        publish("").is(201);
        assertThat(codes()).isEmpty();
    }

    @Test
    void anErrorIsShownAsTextUntilTheListenerGetsOn() {
        report(1, ",\"error\":{\"sequence\":2,\"attempts\":4,\"message\":\"bad\\u001b[2J\\n%s\"}"
                .formatted("x".repeat(5_000))).is(200);

        JsonNode error = http.get(cursor).json().path("error");
        assertThat(error.path("message").asString()).startsWith("bad [2J x").hasSize(1_000);
        assertThat(error.path("attempts").asInt()).isEqualTo(4);
        assertThat(codes()).containsExactly("listener-failing");
        assertThat(report(2, "").json().has("error")).isFalse();
    }

    @Test
    void anOperatorsMoveWaitsForTheListenerAndIsNotUndoneByIt() {
        report(2, "").is(200);
        Answered moved = http.put(cursor + "?rewind=true", "{\"sequence\":0}").is(200);

        assertThat(report(3, "").is(200).json()).isEqualTo(moved.json());
        assertThat(moved.text("pending")).isEqualTo("rewind");
        revision = moved.number("revision");
        assertThat(report(0, "").json().has("pending")).isFalse();
        assertThat(http.put(cursor, "{\"sequence\":1}").text("pending")).isEqualTo("forward");
    }

    @Test
    void aListenersCursorOutlivesItsTopicButNotItsOwnDeletion() {
        http.delete("/v1/topics/" + name).is(204);
        Answered kept = http.get(cursor).is(200);
        assertThat(kept.number("sequence")).isEqualTo(3);
        assertThat(kept.text("pending")).isEqualTo("forward");

        http.delete(cursor).is(204);

        report(3, "").is(ProblemType.NO_SUCH_CONSUMER);
    }

    @Test
    void fieldsThatDoNotFitAreNamed() {
        http.put(cursor, "{\"sequence\":0,\"store\":\"disk\"}").isInvalid("store");
        http.put(cursor, "{\"sequence\":0,\"revision\":-1}").isInvalid("revision");
        http.put(cursor, "{\"sequence\":0,\"error\":{}}").isInvalid("error");
        report(0, ",\"error\":{\"attempts\":1,\"message\":\"\"}").isInvalid("error.sequence");
    }
}
