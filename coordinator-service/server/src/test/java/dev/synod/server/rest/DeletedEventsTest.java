package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemType;
import java.util.Collections;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** One decree removes only a thousand events of a deleted topic. The others are gone for clients all the same. */
@RestDoorTest
class DeletedEventsTest {

    @Autowired
    private Http http;

    @Test
    void areNotFoundByTheirIdOrAsCauses() {
        var topic = "/v1/topics/" + Http.unique("large");
        var event = "{\"session\":\"" + http.session() + "\",\"type\":\"a\"}";
        var many = Collections.nCopies(500, event).toString();
        IntStream.range(0, 6).forEach(i -> http.post(topic + "/events", many).is(201));
        var deleted = http.post(topic + "/events", event).is(201).text("id");
        var effect = http.post("/v1/topics/" + Http.unique("other") + "/events", event).is(201).text("id");

        http.delete(topic).is(204);

        http.get("/v1/events/" + deleted).is(ProblemType.NO_SUCH_EVENT);
        assertThat(http.get("/v1/events/" + effect + "/causes").is(200).json().get("events")).isEmpty();
    }
}
