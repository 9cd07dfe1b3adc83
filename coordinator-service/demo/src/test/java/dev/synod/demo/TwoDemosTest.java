package dev.synod.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.testreport.Ports;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Two demos that start together: no process of the first has opened a port or written a file yet. */
class TwoDemosTest {

    private final int reservation = Ports.free();
    private final int sample = Ports.free();
    private final List<DemoAddress> usual = List.of(new DemoAddress(1, Ports.free(), Ports.free()));
    private final StringWriter said = new StringWriter();
    private final PrintWriter out = new PrintWriter(said);

    @Test
    void onlyTheFirstGetsTheUsualPorts() throws IOException {
        try (var first = new DemoPorts(reservation);
                var second = new DemoPorts(reservation)) {
            assertThat(first.ofNodes(usual, out)).isEqualTo(usual);
            assertThat(first.ofSample(sample)).isEqualTo(sample);
            assertThat(said.toString()).isEmpty();

            assertThat(second.ofNodes(usual, out)).hasSize(DemoAddress.NODES).doesNotContainAnyElementsOf(usual);
            assertThat(second.ofSample(sample)).isNotEqualTo(sample);
            assertThat(said.toString()).contains("another demo", "free ports");
        }
    }

    @Test
    void aDemoThatHasEndedLeavesThemToTheNext() throws IOException {
        new DemoPorts(reservation).close();

        try (var next = new DemoPorts(reservation)) {
            assertThat(next.ofNodes(usual, out)).isEqualTo(usual);
        }
    }

    @Test
    void aNodeThatOutlivesItsDemoDoesNotBlockTheNext() throws IOException {
        try (var node = new ServerSocket(usual.getFirst().apiPort(), 1, InetAddress.getLoopbackAddress());
                var next = new DemoPorts(reservation)) {
            assertThat(next.ofNodes(usual, out)).doesNotContainAnyElementsOf(usual);
            assertThat(said.toString()).contains("In use: [" + node.getLocalPort() + "]");
        }
    }

    @Test
    void onlyTheFirstGetsADirectoryThatBothName(@TempDir Path data) throws IOException {
        assertThat(demoIn(data).home()).isEqualTo(data);

        assertThatThrownBy(() -> demoIn(data).home())
                .isInstanceOf(CommandLine.ParameterException.class)
                .hasMessageStartingWith("--data must be a new or an empty directory");
    }

    private static DemoCommand demoIn(Path data) {
        return CommandLine.populateCommand(new DemoCommand(), "--data", data.toString());
    }
}
