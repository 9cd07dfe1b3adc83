package dev.synod.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.synod.node.TransportContract.Heard;
import dev.synod.paxos.NodeId;
import dev.synod.server.transport.v1.Wire;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** An observer that was started with the settings of a member, and so has its id. */
@ResourceLock(CapturedLog.OF_TRANSPORT)
final class ObserverIdTest {

    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);

    private final CapturedLog log = new CapturedLog();
    private final Loopback network = new Loopback();
    private final Heard heard = new Heard();
    private final TcpTransport one = network.start(network.alone(ONE), heard);

    @AfterEach
    void tearDown() {
        network.close();
        log.close();
    }

    @Test
    void itIsRefusedAndTheMemberKeepsItsStream() throws Exception {
        one.setMembers(new TreeMap<>(Map.of(ONE, network.address(ONE), TWO, network.address(TWO))));
        try (var member = greet(Wire.Role.MEMBER); var observer = greet(Wire.Role.OBSERVER)) {
            assertThat(observer.welcome).isNotDone();
            assertThat(observer.end.get().getRefused()).isTrue();
            assertThat(observer.end.get().getReason()).contains("Leave out synod.node.id on the observer");
            assertThat(log.lines(Level.WARN, "node 2 is an observer, but has the id of a member")).hasSize(1);
            assertThat(member.end).isNotDone();
            assertThat(heard.losses()).isEmpty();
        }
    }

    @Test
    void itIsWelcomeOnceThatMemberIsRemoved() throws Exception {
        one.setMembers(new TreeMap<>(Map.of(ONE, network.address(ONE), TWO, network.address(TWO))));
        one.setMembers(new TreeMap<>(Map.of(ONE, network.address(ONE))));

        try (var observer = greet(Wire.Role.OBSERVER)) {
            assertThat(observer.welcome).isDone();
        }
    }

    /** Greets as node 2, and waits for the answer. */
    private RawSender greet(Wire.Role role) throws Exception {
        var sender = new RawSender(network.at(ONE));
        sender.send(RawSender.greeting(role, 2, 1));
        CompletableFuture.anyOf(sender.welcome, sender.end).get(10, TimeUnit.SECONDS);
        return sender;
    }
}
