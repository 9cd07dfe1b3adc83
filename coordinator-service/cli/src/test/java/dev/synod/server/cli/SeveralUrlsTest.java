package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.cli.process.ExitCode;
import dev.synod.testreport.Ports;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Does a verb go on at the next {@code --url}, and never make a change twice? */
@Timeout(60)
class SeveralUrlsTest {

    private static final String NO_QUORUM = "503 {\"type\":\"urn:synod:error:no-quorum\"}";
    private static final String UNKNOWN = "504 {\"type\":\"urn:synod:error:unknown-outcome\"}";
    private static final String FOREIGN = "502 Bad Gateway";

    private final String stopped = "http://127.0.0.1:" + Ports.free();
    private final FakeInstance first = new FakeInstance();
    private final FakeInstance last = new FakeInstance().answers("GET /", "{}").answers("DELETE /", "{}");

    @AfterEach
    void end() {
        first.close();
        last.close();
    }

    private FakeInstance.Run breakLock(String firstUrl) {
        return last.run("locks", "break", "ledger", "--reason=x", "--fencing-token=7", "--url=" + firstUrl);
    }

    @ParameterizedTest
    @ValueSource(strings = {"locks", "sessions", "elections", "jobs", "topics", "members", "why lock x", "resume x"})
    void aVerbPassesAnInstanceThatIsStopped(String line) {
        var run = last.run((line + " --url=" + stopped).split(" "));

        assertThat(run.exitCode()).as(run.said()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {NO_QUORUM, UNKNOWN, FOREIGN})
    void aReadGoesOnAfterEachFailure(String failure) {
        first.answers("GET /", failure);

        assertThat(last.run("locks", "--url=" + stopped + "," + first.url()).said()).startsWith("No lock is held");
    }

    @Test
    void aChangeGoesOnIfItHadNoEffect() {
        first.answers("DELETE /", NO_QUORUM);

        assertThat(breakLock(first.url()).exitCode()).isZero();
        assertThat(last.requests()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {UNKNOWN, FOREIGN})
    void aChangeThatMayHaveTakenEffectIsNotSentAgain(String failure) {
        first.answers("DELETE /", failure);

        assertThat(breakLock(first.url()).exitCode()).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(last.requests()).isEmpty();
    }

    @Test
    void aRefusalIsTheAnswer() {
        first.answers("DELETE /", "403 {\"type\":\"urn:synod:error:forbidden\"}");

        assertThat(breakLock(first.url()).exitCode()).isEqualTo(ExitCode.REFUSED);
        assertThat(last.requests()).isEmpty();
    }

    @Test
    void statusShowsTheReadinessOfTheInstanceWhoseViewItShows() {
        first.answers("GET /v1/cluster", "{\"self\":1,\"ballot\":{}}").answers("GET /actuator/", "503 {}");

        var status = last.run("status", "--url=" + stopped, "--url=" + first.url());

        assertThat(status.said()).contains("node 1: not ready");
        assertThat(last.requests()).isEmpty();
    }

    @Test
    void eachInstanceIsNamedIfNoneAnswers() {
        last.close();

        var run = last.run("locks", "--url=" + stopped);

        assertThat(run.exitCode()).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(run.said()).contains(stopped + ": nothing listens", last.url() + ": nothing listens");
    }

    @Test
    void followingGoesOnAtTheNextInstanceAfterTheLastEvent() {
        first.answers("GET /v1/topics/t/events", "{\"events\":[],\"next\":4}")
                .answers("GET /v1/topics/t/events?limit=1000&after=4", NO_QUORUM);

        last.run("events", "t", "--follow", "--url=" + first.url()); // ends at an answer without events

        assertThat(last.requests()).containsExactly("GET /v1/topics/t/events?limit=1000&after=4&wait=30s");
    }
}
