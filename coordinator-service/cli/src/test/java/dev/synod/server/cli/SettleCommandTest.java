package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The id of a removed member cannot be used again. So a wrong address must not cost a member. */
class SettleCommandTest {

    private final FakeInstance instance = new FakeInstance().answers("DELETE /v1/cluster/members/", "{}");

    @BeforeEach
    void hasThreeVoters() {
        hasMembers("following", "following");
    }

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

    /** Otherwise a move to three new machines would end with one old voter, which cannot be removed. */
    @Test
    void aMemberThatWorksStaysUntilTheNewNodesVote() {
        instance.answers("GET /v1/cluster", "{\"self\":4}").answers("POST /v1/cluster/members", "{}");

        assertThat(settle("127.0.0.1:7172").said()).contains("adding node 4 at 127.0.0.1:7172");
        assertThat(instance.requests()).noneMatch(request -> request.startsWith("DELETE"));
    }

    /** The cluster refuses to remove another one first. */
    @ParameterizedTest
    @CsvSource({
        "joining, unreachable, 2", "unreachable, joining, 3", "following, unreachable, 3", "following, catching-up, 3"
    })
    void aNodeThatDoesNotVoteIsRemovedFirst(String second, String third, int removed) {
        hasMembers(second, third);

        instance.run("members", "settle", "--within=0s", "a:7172");

        assertThat(instance.requests()).last().isEqualTo("DELETE /v1/cluster/members/" + removed);
    }

    @Test
    void theNodeThatIsAskedIsRemovedLast() {
        instance.answers("GET /v1/cluster", "{\"self\":2}");

        instance.run("members", "settle", "--within=0s", "a:7172");

        assertThat(instance.requests()).last().isEqualTo("DELETE /v1/cluster/members/3");
    }

    /** The cluster would refuse to remove the other one first. */
    @Test
    void aNodeThatIsAskedAndDoesNotVoteGoesFirstAndAnotherIsAskedFor() {
        instance.answers("GET /v1/cluster", "{\"self\":2}");
        hasMembers("catching-up", "following");

        var run = instance.run("members", "settle", "a:7172");

        assertThat(run.exitCode()).isEqualTo(77);
        assertThat(run.said()).contains("Run this again with another --url");
        assertThat(instance.requests()).last().isEqualTo("DELETE /v1/cluster/members/2");
    }

    /** It may end, or learn of its removal late. */
    @Test
    void aNodeIsNotAskedAfterItsOwnRemoval() {
        instance.answers("GET /v1/cluster", "{\"self\":3}");

        var run = instance.run("members", "settle", "a:7172", "b:7172", "--within=0s");

        assertThat(run.exitCode()).as(run.said()).isZero();
        assertThat(instance.requests()).last().isEqualTo("DELETE /v1/cluster/members/3");
    }

    /** Followers hear only their president, so during an election they take each other for unreachable. */
    @Test
    void nobodyIsRemovedWithoutAPresident() {
        instance.answers("GET /v1/cluster", "{\"self\":4}").answers("GET /v1/cluster/members", """
                {"members":[{"id":1,"address":"a:7172","role":"voter","state":"following"},
                {"id":3,"address":"c:7172","role":"voter","state":"unreachable"}]}""");

        var run = instance.run("members", "settle", "--within=0s", "a:7172", "127.0.0.1:7172");

        assertThat(run.said()).contains("waiting for a president");
        assertThat(instance.requests()).allMatch(request -> request.startsWith("GET"));
    }

    /** A node that was removed while it was down still knows the old members. */
    @Test
    void nothingIsSettledWithoutAPresident() {
        instance.answers("GET /v1/cluster/members", """
                {"members":[{"id":1,"address":"a:7172","role":"voter","state":"following"}]}""");

        assertThat(instance.run("members", "settle", "--within=0s", "a:7172").exitCode()).isEqualTo(77);
    }

    @Test
    void nobodyIsRemovedForANodeOfAnotherCluster() {
        hasMembers("following", "unreachable");
        var asked = new AtomicInteger();
        instance.answers("GET /v1/cluster", () -> asked.getAndIncrement() == 0
                ? "{\"self\":7,\"clusterId\":\"synod\"}"
                : "{\"self\":1,\"clusterId\":\"two\"}");

        assertThat(settle("127.0.0.1:7172").said()).contains("synod.cluster.id=two");
        assertThat(instance.requests()).allMatch(request -> request.startsWith("GET"));
    }

    /** The cluster would refuse each change, and publish an event for each request. */
    @Test
    void noChangeIsAskedForWhileANamedNodeJoins() {
        hasMembers("joining", "following");

        assertThat(instance.run("members", "settle", "--within=0s", "a:7172", "b:7172").said())
                .contains("waiting for node 2");
        assertThat(instance.requests()).allMatch(request -> request.startsWith("GET"));
    }

    /** A job that runs before the new nodes do must not wait for them. */
    @Test
    void ifSurplusAddsNobodyButRemoves() {
        var growing = instance.run("members", "settle", "--if-surplus", "a:7172", "b:7172", "c:7172", "d:7172");
        assertThat(growing.exitCode()).as(growing.said()).isZero();
        assertThat(instance.requests()).containsOnly("GET /v1/cluster/members");

        instance.answers("GET /v1/cluster", "{\"self\":1}");
        instance.run("members", "settle", "--if-surplus", "--within=0s", "a:7172", "b:7172");
        assertThat(instance.requests()).last().isEqualTo("DELETE /v1/cluster/members/3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            following   | --only a:7172 b:7172 c:7172 |  0 | presiding
            unreachable | a:7172 b:7172               |  0 | presiding
            unreachable | a:7172 b:7172 c:7172        | 77 | c:7172 does not vote (unreachable)
            catching-up | a:7172 b:7172 c:7172        | 77 | c:7172 does not vote (catching-up)
            joining     | c:7172                      | 77 | c:7172 does not vote
            following   | --only a:7172 b:7172        | 77 | c:7172 is a member too
            following   | a:7172 d:7172               | 77 | d:7172 is not a member
            """)
    void checkSaysWhoDoesNotVoteAndChangesNothing(String third, String named, int exitCode, String said) {
        hasMembers("following", third);

        var run = instance.run(("members check --within=0s " + named).split(" "));

        assertThat(run.said()).contains(said);
        assertThat(run.exitCode()).isEqualTo(exitCode);
        assertThat(instance.requests()).containsOnly("GET /v1/cluster/members");
    }

    private void hasMembers(String second, String third) {
        UnaryOperator<String> fields = state -> state.equals("joining")
                ? "\"role\":\"observer\",\"state\":\"catching-up\""
                : "\"role\":\"voter\",\"state\":\"" + state + "\"";
        instance.answers("GET /v1/cluster/members", """
                {"members":[{"id":1,"address":"a:7172","role":"voter","state":"presiding"},
                {"id":2,"address":"b:7172",%s},{"id":3,"address":"c:7172",%s}],"changes":[]}"""
                .formatted(fields.apply(second), fields.apply(third)));
    }

    @Test
    void aMemberThatIsDownIsRemovedForANewNodeThatAnswers() {
        instance.answers("GET /v1/cluster", "{\"self\":4}");
        hasMembers("following", "unreachable");

        assertThat(settle("127.0.0.1:7172").said()).contains("removing node 3 at c:7172");
        assertThat(instance.requests()).last().isEqualTo("DELETE /v1/cluster/members/3");
    }
}
