package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** Listings that are searched, and sorted in another order than by name. */
@RestDoorTest
class ListingsTest {

    @Autowired
    private Http http;

    private String session = "";
    private String prefix = "";

    @BeforeEach
    void open() {
        session = http.session();
        prefix = Http.unique("listed") + ".";
    }

    private void hold(String lock, String... holds) {
        for (String hold : holds) {
            http.put(
                            "/v1/locks/" + prefix + lock + "/holds/" + hold,
                            "{\"session\":\"" + session + "\",\"queue\":true}")
                    .is(200);
        }
    }

    private List<String> locks(String query) {
        return http.get("/v1/locks?prefix=" + prefix + query).is(200).json().path("locks").valueStream()
                .map(lock -> lock.path("lock").asString().substring(prefix.length()))
                .toList();
    }

    @Test
    void aSearchFindsNamesThatContainTheTextInWhateverCase() {
        hold("orders.Import", "h");
        hold("import", "h");
        hold("export", "h");

        assertThat(locks("&search=IMPORT")).containsExactly("import", "orders.Import");
        assertThat(locks("&search=nothing")).isEmpty();
    }

    @Test
    void aSearchHasPages() {
        IntStream.rangeClosed(1, 5).forEach(number -> hold("found." + number, "h"));

        var first = http.get("/v1/locks?search=found.&limit=2&prefix=" + prefix + "found&after=" + prefix + "found.1")
                .is(200)
                .json();
        assertThat(first.path("next").asString()).isEqualTo(prefix + "found.3");
        var last = http.get("/v1/locks?search=found.&limit=2&prefix=" + prefix + "&after=" + prefix + "found.3")
                .is(200)
                .json();
        assertThat(last.path("locks")).hasSize(2);
        assertThat(last.has("next")).isFalse();
    }

    @Test
    void locksAreSortedByQueueOrByAge() {
        hold("b-first", "h");
        hold("a-second", "h", "i");
        hold("c-third", "h", "i", "j");

        assertThat(locks("&sort=name")).containsExactly("a-second", "b-first", "c-third");
        assertThat(locks("&sort=waiting")).containsExactly("c-third", "a-second", "b-first");
        assertThat(locks("&sort=waiting&limit=1")).containsExactly("c-third");
        assertThat(locks("&sort=held")).containsExactly("b-first", "a-second", "c-third");
        assertThat(locks("&sort=held&search=IR&consistency=local")).containsExactly("b-first", "c-third");
    }

    @Test
    void otherListingsHaveOrdersOfTheirOwn() {
        var younger = http.session();

        assertThat(first("sessions", "opened").path("id").asString()).isEqualTo(younger);
        http.put("/v1/jobs/" + prefix + "a/runs/2026-01-01T00:00:00Z", "{\"session\":\"" + session + "\"}").is(200);
        assertThat(first("jobs", "run").path("job").asString()).isEqualTo(prefix + "a");
        http.put("/v1/elections/" + prefix + "e/candidates/c", "{\"session\":\"" + session + "\"}").is(200);
        assertThat(first("elections", "changed").path("election").asString()).isEqualTo(prefix + "e");
        var lasts = http.get("/v1/topics?sort=events").json().findValues("lastSequence");
        assertThat(lasts.stream().map(last -> -last.asLong()).toList()).hasSizeGreaterThan(1).isSorted();
    }

    private JsonNode first(String listing, String sort) {
        return http.get("/v1/" + listing + "?limit=1&sort=" + sort).is(200).json().path(listing).path(0);
    }

    @ParameterizedTest
    @CsvSource({"locks,age", "elections,waiting", "sessions,held", "jobs,''", "topics,EVENTS"})
    void anUnknownOrderIsRefused(String listing, String sort) {
        http.get("/v1/" + listing + "?sort=" + sort).isInvalid("sort");
    }

    @Test
    void anotherOrderThanByNameHasNoSecondPage() {
        http.get("/v1/locks?sort=held&after=a").isInvalid("after");
        http.get("/v1/locks?sort=name&after=a").is(200);
    }

    @Test
    void cursorsCanBeFoundAlsoIfTheirTopicHasNoEvents() {
        String topic = Http.unique("topic");
        http.post("/v1/topics/" + topic + "/events", "{\"session\":\"" + http.session() + "\",\"type\":\"t\"}").is(201);
        for (var cursor : List.of("/consumers/z", ".b/consumers/y", ".b/consumers/x", ".c/consumers/w")) {
            http.put("/v1/topics/" + topic + cursor, "{\"sequence\":0}").is(200);
        }
        String listing = "/v1/topics?prefix=" + topic + ".&limit=1";

        assertThat(body(listing)).isEqualTo("""
                {"topics":[{"topic":"%1$s.b","events":0,"firstSequence":1,"lastSequence":0}],"next":"%1$s.b"}\
                """.formatted(topic));
        assertThat(body(listing + "&after=" + topic + ".b")).contains(topic + ".c").doesNotContain("next");
        assertThat(body("/v1/topics?prefix=" + topic)).containsOnlyOnce("\"" + topic + "\",\"events\":1");
        assertThat(http.get("/v1/topics/" + topic + ".b/consumers").json().findValuesAsString("consumer"))
                .containsExactly("x", "y");
        var first = http.get("/v1/consumers?prefix=" + topic + "&limit=2").is(200);
        assertThat(first.json().findValuesAsString("consumer")).containsExactly("z", "x", "y");
        var second = http.get("/v1/consumers?prefix=" + topic + "&after=" + first.text("next")).is(200).json();
        assertThat(second.findValuesAsString("consumer")).containsExactly("w");
        assertThat(second.has("next")).isFalse();
        assertThat(body("/v1/topics/" + topic + ".d/consumers")).isEqualTo("{\"consumers\":[]}");
    }

    private String body(String path) {
        return http.get(path).is(200).response().body();
    }
}
