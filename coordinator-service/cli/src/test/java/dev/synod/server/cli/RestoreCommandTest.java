package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Can the start command that {@code synod restore} prints be pasted into a shell? */
class RestoreCommandTest {

    private static String startCommand(String cluster, String directory, String members) {
        var said = new StringWriter();
        FakeTools.line("restore")
                .setOut(new PrintWriter(said))
                .execute("restore", "backup", "--node-id=1", "--cluster-id=" + cluster, "--data-dir=" + directory,
                        "--members=" + members);
        return said.toString().substring(said.toString().indexOf("synod server"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"my data", "Ann's", "$HOME", "a;b", "a\\b", "\"a\""})
    void aShellReadsTheValuesThatWereGiven(String value) throws IOException {
        var members = "1=[::1]:7172, 2=b:7172";
        var script = "synod() { printf '%s\\n' \"$@\"; }; " + startCommand(value, value, members);

        try (var words = new ProcessBuilder("sh", "-c", script).start().inputReader()) {
            assertThat(words.lines())
                    .containsExactly(
                            "server",
                            "--synod.cluster.id=" + value,
                            "--synod.node.id=1",
                            "--synod.node.data-dir=" + value,
                            "--synod.cluster.members=" + members);
        }
    }

    @Test
    void plainValuesGetNoQuotes() {
        assertThat(startCommand("orders-2", "./synod-data", "1=a:7172,2=b:7172")).doesNotContain("'");
    }
}
