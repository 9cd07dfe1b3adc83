package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemType;
import dev.synod.server.rest.Http.Answered;
import java.net.http.HttpRequest.BodyPublishers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The ways in which a client says that a request to publish is a repetition. */
@RestDoorTest
class NumberedEventsTest {

    @Autowired
    private Http http;

    private String topic = "";
    private String session = "";

    @BeforeEach
    void name() {
        topic = "/v1/topics/" + Http.unique("topic");
        session = http.session();
    }

    private Answered publish(String query, String type, String... headers) {
        var request = http.to(topic + "/events?" + query)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"session\":\"%s\",\"type\":\"%s\"}".formatted(session, type)));
        return http.send(headers.length == 0 ? request : request.headers(headers));
    }

    private Answered batch(long number, String mark, String events) {
        return http.post(topic + "/batches", """
                {"session":"%s","source":"db","number":%d,"mark":"%s","events":%s}
                """.formatted(session, number, mark, events));
    }

    @Test
    void aLaneAnswersItsLastRequestAgainAndRefusesEarlierOnes() {
        String id = publish("lane=3&number=17", "a").is(201).text("id");

        assertThat(publish("lane=3&number=17", "a").is(201).text("id")).isEqualTo(id);
        publish("lane=3&number=17", "b").is(ProblemType.IDEMPOTENCY_KEY_REUSED);
        assertThat(publish("lane=3&number=16", "a").is(ProblemType.KEY_FORGOTTEN).number("lastNumber")).isEqualTo(17);
        assertThat(publish("lane=0&number=16", "a").is(201).number("sequence")).isEqualTo(2);
    }

    @Test
    void aKeyOfTheTopicIsKnownToTheNextSession() {
        String id = publish("keyScope=topic", "a", "Idempotency-Key", "order-7").is(201).text("id");
        session = http.session();

        assertThat(publish("keyScope=topic", "a", "Idempotency-Key", "order-7").is(201).text("id")).isEqualTo(id);
        assertThat(publish("keyScope=session", "a", "Idempotency-Key", "order-7").is(201).text("id")).isNotEqualTo(id);
    }

    @Test
    void parametersThatDoNotFitAreNamed() {
        publish("lane=1", "a").isInvalid("number");
        publish("number=1", "a").isInvalid("lane");
        publish("lane=64&number=1", "a").isInvalid("lane");
        publish("lane=0&number=0", "a").isInvalid("number");
        publish("lane=0&number=1", "a", "Idempotency-Key", "k").isInvalid("lane");
        publish("keyScope=topic", "a").isInvalid("keyScope");
        publish("keyScope=world", "a", "Idempotency-Key", "k").isInvalid("keyScope");
    }

    @Test
    void anySessionRepeatsABatchAndThenKnowsItsEvents() {
        String events = "[{\"type\":\"a\",\"key\":\"k\",\"data\":{\"cents\":1.50}},{\"type\":\"b\"}]";
        Answered first = batch(7, "m", events).is(200);
        assertThat(first.response().body()).isEqualTo("{\"firstSequence\":1,\"lastSequence\":2,\"repeated\":false}");
        session = http.session();

        Answered again = batch(7, "m", events).is(200);

        assertThat(again.response().body()).isEqualTo("{\"firstSequence\":1,\"lastSequence\":2,\"repeated\":true}");
        assertThat(again.header("Synod-Context")).isPresent().isEqualTo(first.header("Synod-Context"));
        batch(7, "other", events).is(ProblemType.IDEMPOTENCY_KEY_REUSED);
        batch(6, "m", events).is(ProblemType.KEY_FORGOTTEN);
        assertThat(http.get(topic + "/events").response().body()).containsOnlyOnce("{\"cents\":1.50}");
    }

    @Test
    void aWrongBatchIsRefusedWhole() {
        batch(0, "m", "[{\"type\":\"a\"}]").isInvalid("number");
        batch(1, "", "[{\"type\":\"a\"}]").isInvalid("mark");
        batch(1, "m", "[]").isInvalid("events");
        batch(1, "m", "{}").isInvalid("events");
        batch(1, "m", "[{\"type\":\"a\"},{}]").isInvalid("events[1].type");
        batch(1, "m", "[null]").isInvalid("events[0]");
        batch(1, "m", "[" + "{},".repeat(100_000) + "{}]").is(ProblemType.TOO_LARGE);
        http.post(topic + "/batches", "{}").isInvalid("source");
        assertThat(http.get(topic + "/events").number("next")).isZero();

        topic = "/v1/topics/synod.locks";
        batch(1, "m", "[{\"type\":\"a\"}]").is(ProblemType.FORBIDDEN);
    }
}
