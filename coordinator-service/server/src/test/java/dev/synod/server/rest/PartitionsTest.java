package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.cli.FakeTools;
import dev.synod.testreport.Await;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Who owns the keys of a group, over REST and by {@code synod why}. */
@RestDoorTest
class PartitionsTest {

    private final String group = Http.unique("tenants");

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    @Test
    void aGroupShowsItsMembersOwnersAndQueues() {
        var owner = http.session();
        var joiner = http.session();
        stand(joiner, "", "m", "3 keys, digest ab");
        long token = stand(owner, ":acme", "a", "").number("term");
        stand(joiner, ":acme", "b", "");
        stand(owner, "-of-somebody", "c", "");

        var shown = http.get("/v1/partitions/" + group).is(200);

        assertThat(shown.response().body()).isEqualTo("""
                {"group":"%s","version":"%s","instances":[\
                {"session":"%s","offer":{"keys":3,"digest":"ab"},\
                "claims":[{"key":"acme","candidate":"b","queuePosition":1}]},\
                {"session":"%s","offer":null,"claims":[{"key":"acme","candidate":"a","fencingToken":%d}]}]}"""
                .formatted(group, shown.text("version"), joiner, owner, token));
        assertThat(http.get("/v1/partitions?search=" + group + "&prefix=" + group).is(200).json().path("partitions"))
                .first()
                .hasToString("{\"group\":\"%s\",\"members\":1,\"keys\":3,\"owned\":1}".formatted(group));
        http.get("/v1/partitions/" + group + ":partitions").isInvalid("group");
    }

    @Test
    void aWaitEndsWithEachChangeOfAMemberOrAKey() {
        var first = http.session();
        var second = http.session();
        var key = "/v1/elections/" + group + ":partitions:acme";
        stand(first, "", "m1", "1 keys, digest ab");

        assertWakes(() -> stand(second, "", "m2", "1 keys, digest ab"));
        assertWakes(() -> stand(second, "", "m2", "1 keys, digest cd"));
        assertWakes(() -> stand(first, ":acme", "a", ""));
        assertWakes(() -> stand(second, ":acme", "b", ""));
        assertWakes(() -> http.post(key + "/transfer", "{\"to\":\"b\"}").is(200));
        assertWakes(() -> http.delete(key + "/candidates/a").is(204));
        assertWakes(() -> http.delete("/v1/sessions/" + second).is(204));
    }

    @Test
    void whySaysWhoOwnsWhatAndWhatIsWrong() {
        assertThat(why()).contains("No instance takes keys of " + group, "Start an instance");
        var old = http.session();
        var fresh = http.session();
        stand(old, "", "m1", "2 keys, digest ab");
        stand(fresh, "", "m2", "3 keys, digest cd");
        stand(old, ":acme", "a", "");
        stand(old, ":globex", "a", "");
        stand(fresh, ":globex", "b", "");

        assertThat(why()).contains(
                "2 instances own 2 keys. Nobody owns 1 other key.",
                "The instances know different keys",
                old + " owns 2 keys: acme, globex.",
                fresh + " owns no key. It waits for 1 key: globex.");
    }

    @Test
    void onlyTheOwnerOfAKeyReportsItsFirings() {
        var owner = http.session();
        long token = stand(owner, ":acme", "a", "").number("term");
        var path = "/v1/partitions/" + group + "/methods/Sync.run/firings";
        var body = """
                {"session":"%s","schedule":"cron 0 0 2 * * * in UTC","firings":[\
                {"key":"acme","fencingToken":%d,"firing":"2020-01-01T02:00:00Z","stage":"%s"}]}""";

        assertThat(http.post(path, body.formatted(owner, token, "due")).is(200).response().body())
                .isEqualTo("{\"firings\":[{\"key\":\"acme\",\"firing\":\"2020-01-01T02:00:00Z\",\"due\":true}]}");
        assertThat(http.post(path, body.formatted(http.session(), token, "done")).is(200).json().path("firings"))
                .isEmpty();
        http.post(path, body.formatted(owner, token, "over")).isInvalid("firings[0].stage");
        http.post(path, body.formatted(owner, -1, "done")).isInvalid("firings[0].fencingToken");
    }

    private Http.Answered stand(String session, String key, String candidate, String value) {
        return http.put(
                        "/v1/elections/" + group + ":partitions" + key + "/candidates/" + candidate,
                        "{\"session\":\"%s\",\"value\":\"%s\"}".formatted(session, value))
                .is(200);
    }

    private void assertWakes(Runnable change) {
        var version = http.get("/v1/partitions/" + group).is(200).text("version");
        int before = coordinator.awaited();
        var path = "/v1/partitions/" + group + "?wait=60s&afterVersion=" + version;
        var answer = CompletableFuture.supplyAsync(() -> http.get(path), Thread.ofPlatform()::start);
        Await.until("it waits", () -> coordinator.awaited() > before);

        change.run();

        Await.until("it is answered", answer::isDone);
        assertThat(answer.join().is(200).text("version")).isNotEqualTo(version);
    }

    private String why() {
        var said = new StringWriter();
        var verbs = FakeTools.line("why").setOut(new PrintWriter(said));
        assertThat(verbs.execute("why", "partition", group, "--url=http://localhost:" + http.port())).isZero();
        return said.toString().replaceAll("\\s+", " ");
    }
}
