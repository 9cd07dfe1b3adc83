package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.cli.process.ExitCode;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How {@code synod bench} begins at a cluster that is not ready, and how it ends if it is stopped then. */
@Timeout(60)
class BenchStartTest {

    private static final String SESSION = "{\"id\":\"bench@7\"}";

    private final FakeInstance instance = new FakeInstance();

    BenchStartTest() {
        instance.answers("GET /v1/locks/", "{}").answers("DELETE /v1/sessions/", "{}");
    }

    @AfterEach
    void end() {
        instance.close();
    }

    private FakeInstance.Run bench() {
        return instance.run("bench", "local-reads", "--clients", "1", "--for", "50ms", "--warm-up", "0s");
    }

    @Test
    void aClusterThatIsStillStartingIsMeasuredALittleLater() {
        var answers = new ArrayDeque<>(List.of(
                "503 {\"type\":\"urn:synod:error:no-quorum\"}",
                "504 {\"type\":\"urn:synod:error:unknown-outcome\"}",
                SESSION));
        instance.answers("POST /v1/sessions", answers::remove);

        var run = bench();

        assertThat(run.exitCode()).as(run.said()).isZero();
        assertThat(run.said()).containsOnlyOnce("for the cluster: 503 no-quorum");
    }

    @Test
    void aSessionIsRemovedThatTheClusterOpensWhileTheVerbIsStopped() {
        var verb = Thread.currentThread();
        instance.answers("POST /v1/sessions", () -> {
            verb.interrupt(); // as SIGTERM does
            return SESSION;
        });

        var run = bench();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(run.exitCode()).as(run.said()).isEqualTo(ExitCode.STOPPED);
        assertThat(instance.requests().getLast()).isEqualTo("DELETE /v1/sessions/bench%407");
    }
}
