package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.testreport.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** What somebody who starts a server is told: at once if its port is taken, and in the end what to do next. */
class StartTest {

    private static StandardEnvironment listeningAt(int port) {
        var environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("test", Map.of("server.port", port)));
        return environment;
    }

    @Test
    void aTakenPortIsRefused() throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> ApiAddress.refuseTakenPort(listeningAt(taken.getLocalPort())))
                    .isInstanceOf(PortInUseException.class);
        }
        assertThatCode(() -> ApiAddress.refuseTakenPort(listeningAt(Ports.free()))).doesNotThrowAnyException();
    }

    @Test
    void theFirstCommandIsForThisServer() {
        assertThat(StartupLogger.welcome("http://127.0.0.1:7171", true, true))
                .contains("is ready, as a cluster of one", "http://127.0.0.1:7171/", "./synod lock hello -- ")
                .doesNotContain("--url");
        assertThat(StartupLogger.welcome("http://127.0.0.1:8080", true, false))
                .contains("--url http://127.0.0.1:8080")
                .doesNotContain("cluster of one");
        assertThat(StartupLogger.welcome("http://127.0.0.1:7171", false, false))
                .contains("waits for a majority", "./synod status")
                .doesNotContain("is ready");
    }
}
