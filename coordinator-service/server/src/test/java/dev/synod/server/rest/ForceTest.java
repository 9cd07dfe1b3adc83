package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemType;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** No forced action is without its event, which says who and why. */
@RestDoorTest
class ForceTest {

    private static final String ANONYMOUS_AND_WHY = "\"by\":\"anonymous\",\"reason\":\"it hangs\"}";

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    @AfterEach
    void forget() {
        coordinator.forget();
    }

    private JsonNode newest(String topic, String key, String type) {
        var events = http.get("/v1/topics/" + topic + "/events?limit=1000&type=" + type + "&key=" + key).is(200);
        return events.json().path("events").valueStream().reduce((before, last) -> last).orElseThrow();
    }

    @Test
    void breakingALockTellsWhoAndWhyBesideTheHold() {
        String lock = Http.unique("lock");
        http.hold(lock, "a", http.session()).is(200);
        http.delete("/v1/locks/" + lock + "?reason=it%20hangs").is(204);

        assertThat(newest("synod.locks", lock, "lock.broken").path("data").toString())
                .startsWith("{\"lock\":\"" + lock + "\",\"hold\":\"a\"")
                .endsWith(ANONYMOUS_AND_WHY);
        http.delete("/v1/locks/" + lock + "?reason=" + "x".repeat(257)).isInvalid("reason");
    }

    @Test
    void whoEndsAHoldACandidacyOrASessionWithAReasonIsInItsEvents() {
        String name = Http.unique("name");
        String session = http.session();
        http.hold(name, "a", session).is(200);
        http.put("/v1/elections/" + name + "/candidates/x", "{\"session\":\"" + session + "\"}").is(200);

        http.delete("/v1/locks/" + name + "/holds/a?reason=it%20hangs").is(204);
        http.delete("/v1/elections/" + name + "/candidates/x?reason=it%20hangs").is(204);
        http.delete("/v1/sessions/" + session + "?reason=it%20hangs").is(204);

        assertThat(List.of(
                        newest("synod.locks", name, "lock.released"),
                        newest("synod.elections", name, "candidate.withdrawn"),
                        newest("synod.sessions", session, "session.closed")))
                .allSatisfy(event -> assertThat(event.path("data").toString()).endsWith(ANONYMOUS_AND_WHY));
    }

    @Test
    void transferringALeadDoesSoAtBothEnds() {
        String election = Http.unique("election");
        String session = http.session();
        for (String candidate : new String[] {"x", "y"}) {
            http.put(
                            "/v1/elections/" + election + "/candidates/" + candidate,
                            "{\"session\":\"" + session + "\",\"value\":\"\"}")
                    .is(200);
        }
        http.post("/v1/elections/" + election + "/transfer", "{\"to\":\"y\",\"reason\":\"it hangs\"}").is(200);

        assertThat(newest("synod.elections", election, "leader.revoked").path("data").toString())
                .contains("\"candidate\":\"x\"")
                .endsWith(ANONYMOUS_AND_WHY);
        assertThat(newest("synod.elections", election, "leader.elected").path("data").toString())
                .contains("\"candidate\":\"y\"")
                .endsWith(ANONYMOUS_AND_WHY);
    }

    @Test
    void aChangeOfTheClusterIsToldBeforeItIsMade() {
        http.post("/v1/cluster/transfer", "{\"to\":1,\"reason\":\"it hangs\"}").is(200);
        assertThat(newest("synod.members", "1", "change.asked").path("data").toString())
                .isEqualTo("{\"change\":\"preside\",\"id\":1,\"address\":null," + ANONYMOUS_AND_WHY);

        http.delete("/v1/cluster/members/1?reason=it%20hangs").is(ProblemType.MEMBER_CHANGE_REFUSED);
        assertThat(newest("synod.members", "1", "change.asked").path("data").toString())
                .isEqualTo("{\"change\":\"remove\",\"id\":1,\"address\":null," + ANONYMOUS_AND_WHY);
    }

    @Test
    void aReasonMayBeLeftOut() {
        String lock = Http.unique("lock");
        http.hold(lock, "a", http.session()).is(200);
        http.delete("/v1/locks/" + lock).is(204);

        assertThat(newest("synod.locks", lock, "lock.broken").path("data").path("reason").isNull()).isTrue();
    }
}
