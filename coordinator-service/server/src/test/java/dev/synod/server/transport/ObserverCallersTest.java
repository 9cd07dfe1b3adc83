package dev.synod.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.paxos.NodeId;
import dev.synod.server.transport.TransportSettings.Role;
import dev.synod.server.transport.TransportSettings.Security;
import dev.synod.server.transport.v1.Wire;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An observer without callers would be a way around the rights that the voters check. */
final class ObserverCallersTest {

    private static final NodeId ONE = new NodeId(1);

    private final Handshake voter = node(1, Role.MEMBER);
    private final Handshake observer = node(9, Role.OBSERVER);

    private static Handshake node(int id, Role role) {
        return new Handshake(
                new TransportSettings("test", new NodeId(id), role, 0, Optional.empty(), Map.of(), Security.PLAINTEXT));
    }

    private Optional<String> refusal(Wire.Greeting greeting) {
        return voter.lacksCallers(greeting).map(Handshake.Refusal::sentence);
    }

    @Test
    void anObserverNeedsCallersIfTheVoterHasThem() {
        assertThat(refusal(observer.to(ONE).getGreeting())).isEmpty();

        voter.requireCallers();
        assertThat(refusal(observer.to(ONE).getGreeting()).orElseThrow()).contains("synod.security.callers");

        observer.requireCallers();
        assertThat(refusal(observer.to(ONE).getGreeting())).isEmpty();
    }

    @Test
    void anObserverOfTheFirstReleaseGoesOnDuringAnUpgrade() {
        voter.requireCallers();

        assertThat(refusal(observer.to(ONE).getGreeting().toBuilder().clearHasCallers().build())).isEmpty();
    }

    @Test
    void votersCanGetTheirCallersOneAfterTheOther() {
        voter.requireCallers();

        assertThat(refusal(node(2, Role.MEMBER).to(ONE).getGreeting())).isEmpty();
    }
}
