package dev.synod.testreport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PortsTest {

    /** They are more than one range has. */
    @Test
    void noneIsGivenTwice() {
        assertThat(IntStream.range(0, 120).map(i -> Ports.free())).doesNotHaveDuplicates();
    }

    @Test
    void aPortThatIsInUseIsNotGiven() throws Exception {
        int port = Ports.free();
        try (var used = new ServerSocket(port + 1, 1, InetAddress.getLoopbackAddress())) {
            assertThat(Ports.free()).isNotIn(port, used.getLocalPort());
        }
    }
}
