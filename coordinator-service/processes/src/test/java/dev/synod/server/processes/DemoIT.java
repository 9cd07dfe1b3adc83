package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The demo, as a reader runs it. That each of its five rounds holds is tried by {@code .ci/run}. */
@Timeout(600)
@Tag("long")
class DemoIT {

    private static final Duration WALK = Duration.ofMinutes(5);

    @Test
    void walksKeepsTheClusterUpAndLeavesNoProcessBehindWhenItIsKilled(@TempDir Path data) {
        try (var demo = Verb.startDemo("--verbose", "--rounds", "1", "--data", data.toString())) {
            Await.until("the end of the walk", WALK, () -> demo.said().contains("Ctrl-C ends the demo"));

            assertThat(demo.said())
                    .contains("kill -9", "billing-0 still holds the lock", "Its token is larger", "412 {", "two leads")
                    .containsPattern("DELETE .*/v1/locks/ledger/holds/b1") // so that the README's request gets the lock
                    .contains("the demo continues without it") // the launcher alone knows the sample's jar
                    .contains("All steps succeeded. Time from a kill to the next answered write: median ");
            var nodes = demo.children();
            assertThat(nodes).hasSize(3);

            demo.kill();
            Await.until("no node", Duration.ofSeconds(30), () -> nodes.stream().noneMatch(ProcessHandle::isAlive));
        }
    }

    @Test
    void endsItsNodesInOrderWhenItIsToldToLeave() {
        try (var demo = Verb.startDemo()) {
            Await.until("three processes", WALK, () -> demo.children().size() == 3);
            var nodes = demo.children();
            demo.terminate();

            assertThat(demo.exitCode()).as(demo.said()).isZero();
            assertThat(demo.said()).contains("Stopping the nodes.");
            assertThat(nodes).noneMatch(ProcessHandle::isAlive);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --data src     | --data must be a new or an empty directory
            --data pom.xml | no directory can be made at pom.xml
            --rounds 0     | --rounds must be 1 or more
            """)
    void aWrongLineIsToldInASentenceWithAHint(String line, String hint) {
        var demo = Verb.startDemo(line.split(" "));

        assertThat(demo.exitCode()).isEqualTo(2);
        assertThat(demo.said()).contains(hint, "synod demo --help for details").hasLineCount(3);
    }
}
