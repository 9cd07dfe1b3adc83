package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BenchFailoverTest {

    /** Otherwise all other clients would wait for that lock, and a healthy cluster would seem dead. */
    @Test
    void aClientWhoseInstanceEndsReleasesItsLockAtAnother() {
        var ending = new FakeInstance();
        try (var other = new FakeInstance().answers("PUT ", "{}").answers("DELETE ", "{}")) {
            ending.answers("POST ", "{\"id\":\"bench@7\"}").answers("PUT ", "{}").answers("DELETE ", () -> {
                ending.close();
                return "{}";
            });

            var run = other.run(
                    "bench", "contended", "--clients=1", "--for=500ms", "--warm-up=0s", "--url=" + ending.url());

            assertThat(ending.requests().getLast()).startsWith("DELETE /v1/locks/").isIn(other.requests());
            assertThat(run.said()).contains("no answer: " + ending.url());
        } finally {
            ending.close();
        }
    }

    @Test
    void anotherInstanceCleansUpIfTheFirstHasNoQuorum() {
        try (var cutOff = new FakeInstance(); var other = new FakeInstance()) {
            var refusal = "503 {\"type\":\"urn:synod:error:no-quorum\"}";
            cutOff.answers("POST ", "{\"id\":\"bench@7\"}").answers("DELETE ", refusal);
            other.answers("POST ", "{\"id\":\"bench@7\"}").answers("DELETE ", "{}");

            var run = other.run(
                    "bench", "writes", "--clients=1", "--for=100ms", "--warm-up=0s", "--url=" + cutOff.url());

            assertThat(other.requests()).anyMatch(request -> request.startsWith("DELETE /v1/topics/bench-"));
            assertThat(run.said()).doesNotContain("is left");
        }
    }
}
