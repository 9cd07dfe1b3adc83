package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The id of a removed member cannot be used again. So a wrong address must not cost a member. */
class SettleCommandTest {

    private final FakeInstance instance = new FakeInstance()
            .answers("DELETE /v1/cluster/members/", "{}")
            .answers("GET /v1/cluster/members", """
                    {"members":[{"id":1,"address":"a:7172"},{"id":2,"address":"b:7172"},{"id":3,"address":"c:7172"}]}
                    """);

    @AfterEach
    void end() {
        instance.close();
    }

    private FakeInstance.Run settle(String third) {
        return instance.run("members", "settle", "--within=0s", "a:7172", "b:7172", third);
    }

    @Test
    void nobodyIsRemovedForANodeThatDoesNotAnswer() {
        instance.answers("GET /v1/cluster", "503 {\"type\":\"urn:synod:error:not-serving\"}");

        assertThat(settle("127.0.0.1:7172").exitCode()).isEqualTo(77);
        assertThat(instance.requests()).allMatch(request -> request.startsWith("GET"));
    }

    @Test
    void nobodyIsRemovedForAnotherSpellingOfAMembersAddress() {
        instance.answers("GET /v1/cluster", "{\"self\":3}");

        assertThat(settle("127.0.0.1:7172").said())
                .contains("127.0.0.1:7172 is the host of node 3, which is a member at c:7172");
        assertThat(instance.requests()).allMatch(request -> request.startsWith("GET"));
    }

    @Test
    void nobodyIsRemovedForANodeThatIsNamedTwice() {
        instance.answers("GET /v1/cluster", "{\"self\":4}");

        var run = instance.run("members", "settle", "--within=0s", "a:7172", "127.0.0.1:7172", "127.0.0.1:7127");

        assertThat(run.said()).contains("two of the addresses are on the host of node 4");
        assertThat(instance.requests()).allMatch(request -> request.startsWith("GET"));
    }

    @Test
    void anAddressWithoutAPortIsAUsageError() {
        assertThat(settle("c").exitCode()).isEqualTo(2);
        assertThat(instance.requests()).isEmpty();
    }

    @Test
    void aMemberIsRemovedForANewNodeThatAnswers() {
        instance.answers("GET /v1/cluster", "{\"self\":4}");

        assertThat(settle("127.0.0.1:7172").said()).contains("removing node 3 at c:7172");
        assertThat(instance.requests()).last().isEqualTo("DELETE /v1/cluster/members/3");
    }
}
