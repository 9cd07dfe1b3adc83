package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemType;
import dev.synod.server.rest.Http.Answered;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;

/** Sessions that mean different things by one name. */
@RestDoorTest
class NameUsesTest {

    @Autowired
    private Http http;

    private final String name = Http.unique("cleanup");

    private Answered use(String session, String kind, String value) {
        var use = "{\"kind\":\"%s\",\"name\":\"%s\",\"value\":\"%s\"}".formatted(kind, name, value);
        return http.post("/v1/sessions/" + session + "/names", "{\"uses\":[" + use + "]}");
    }

    private List<String> problems() {
        return http.get("/v1/problems").is(200).json().path("problems").valueStream()
                .filter(problem -> problem.path("about").path("name").asString("").equals(name))
                .map(problem -> problem.path("code").asString() + " " + problem.path("about").path("kind").asString())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "job, name-in-use job",
        "election, name-in-use election",
        "lock, name-in-use lock",
        "schedule, schedules-differ job"
    })
    void aSecondValueIsRefusedAndIsAProblemWhileTheFirstSessionLives(String kind, String problem) {
        var first = http.session();
        var second = http.session();
        use(first, kind, "billing").is(204);
        assertThat(problems()).isEmpty();

        var refused = use(second, kind, "shipping").is(ProblemType.NAME_IN_USE);
        use(http.session(), kind, "shipping").is(ProblemType.NAME_IN_USE);

        assertThat(refused.text("detail")).contains(name, "billing", "shipping", first);
        assertThat(List.of("kind", "name", "value", "session")).map(refused::text)
                .containsExactly(kind, name, "billing", first);
        assertThat(problems()).containsExactly(problem);
        http.delete("/v1/sessions/" + first).is(204);
        assertThat(problems()).isEmpty();
        use(second, kind, "shipping").is(204);
        use(first, kind, "billing").is(ProblemType.SESSION_EXPIRED);
    }

    @Test
    void aWrongRequestNamesItsField() {
        var session = http.session();
        var path = "/v1/sessions/" + session + "/names";

        http.post(path, "{}").isInvalid("uses");
        http.post(path, "{\"uses\":[null]}").isInvalid("uses[0]");
        http.post(path, "{\"uses\":[{\"kind\":\"job\",\"name\":\"a b\",\"value\":\"a\"}]}").isInvalid("uses[0].name");
        use(session, "topic", "billing").isInvalid("uses[0].kind");
        use(session, "job", "").isInvalid("uses[0].value");
        use(session, "job", "x".repeat(1_025)).isInvalid("uses[0].value");
        http.post(path, "{\"uses\":[]}").is(204);
    }
}
