package dev.synod.server.transport;

import static dev.synod.server.transport.CertifiedNodes.OBSERVER;
import static dev.synod.server.transport.CertifiedNodes.certified;
import static dev.synod.server.transport.CertifiedNodes.host;
import static dev.synod.server.transport.tls.Authority.credentials;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.transport.TransportSettings.Certified;
import dev.synod.server.transport.tls.Authority;
import dev.synod.server.transport.tls.Certificates;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Anybody who reaches the port can ask for a handshake. Here, a stranger's takes until the test ends. */
@Timeout(90)
@ResourceLock(CapturedLog.OF_TRANSPORT)
final class SlowHandshakeTest {

    private final Authority authority = new Authority("nodes");
    private final Certificates first = new Certificates(credentials(authority.certificate(host(1)), authority));
    private final CertifiedNodes nodes = new CertifiedNodes();
    private final CompletableFuture<String> begun = new CompletableFuture<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();

    @BeforeEach
    void start() {
        nodes.member(1, new Certified(first, CertifiedNodes.OBSERVER));
        first.tell(() -> {}, refusal -> {
            begun.complete(refusal);
            ended.join();
        });
    }

    @AfterEach
    void end() {
        ended.complete("");
        nodes.close();
    }

    @Test
    void membersAreHeardMeanwhile() {
        var two = nodes.caller(2, 1, certified(credentials(authority.certificate(host(2)), authority)));
        nodes.awaitReached(two, 1);

        var stranger = nodes.caller(3, 1, certified(credentials(new Authority("own").certificate(host(3)), authority)));
        assertThat(begun).succeedsWithin(Duration.ofSeconds(30));
        nodes.awaitReached(two, 1);

        stranger.close();
        nodes.awaitReached(two, 1);
    }
}
