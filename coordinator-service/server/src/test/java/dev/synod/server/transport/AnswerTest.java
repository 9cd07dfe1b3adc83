package dev.synod.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import com.google.protobuf.ByteString;
import dev.synod.coordination.StateMeter;
import dev.synod.node.TransportContract.Heard;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.SupportedLevels;
import dev.synod.paxos.Decree;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.server.transport.v1.Wire;
import dev.synod.server.transport.wire.PeerMessages;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** What goes back over a stream that somebody else opened, and to whom. */
@ResourceLock(CapturedLog.OF_TRANSPORT)
final class AnswerTest {

    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId OBSERVER = new NodeId(77);

    private final CapturedLog log = new CapturedLog();
    private final Loopback network = new Loopback();
    private final Heard heard = new Heard();

    @AfterEach
    void tearDown() {
        network.close();
        log.close();
    }

    @Test
    void whoIsReachedIsNotAnsweredOverItsOwnStream() throws Exception {
        TcpTransport one = network.join(ONE, heard);
        Heard two = new Heard();
        network.start(network.alone(TWO), two);
        network.await("node 2", () -> !log.lines(Level.INFO, "node=1 peer=2 reached").isEmpty());
        try (RawSender own = greeted(Wire.Role.MEMBER, TWO)) {
            one.send(TWO, number(1));
            network.await("the message", () -> two.has(number(1)));

            assertThat(own.answers()).isEmpty();
        }
    }

    @Test
    void whoIsCalledInVainIsAnsweredOverItsOwnStream() throws Exception {
        TcpTransport one = network.join(ONE, heard);
        try (RawSender two = greeted(Wire.Role.MEMBER, TWO)) {
            one.send(TWO, number(1));

            network.await("the answer", () -> two.answers().equals(List.of(number(1))));
            assertThat(one.dropped()).isZero();
        }
    }

    @Test
    void anObserverOnlyAsks() throws Exception {
        network.start(network.alone(ONE), heard);
        try (RawSender observer = greeted(Wire.Role.OBSERVER, OBSERVER)) {
            var garbage = new Decree.Payload(new byte[] {2, 0, 0, 0, 1});
            var chosen = new PeerMessage.Consensus(new Message.Chosen(new Slot(1), List.of(garbage), new Slot(1)));
            observer.send(parcel(chosen));
            observer.send(parcel(chosen));
            observer.send(parcel(number(1)));
            network.await("the question", () -> heard.has(number(1)));

            assertThat(heard.letters()).containsExactly(new Heard.Letter(OBSERVER, number(1)));
            assertThat(log.lines(Level.WARN, "is an observer or no member, so it may only ask")).hasSize(1);
        }
    }

    /** A member's report counts for the majority of digests, and for the president's timeouts. */
    @Test
    void anObserverReportsItsDigestButNeverAsAMember() throws Exception {
        TcpTransport one = network.start(network.alone(ONE), heard);
        var report = new PeerMessage.Report(
                1, new SupportedLevels(1, new TreeMap<>()), Optional.empty(), Optional.empty(), StateMeter.LEAST);
        try (RawSender observer = greeted(Wire.Role.OBSERVER, OBSERVER)) {
            observer.send(parcel(report));
            network.await("the report", () -> heard.has(report));

            one.setMembers(new TreeMap<>(Map.of(OBSERVER, "127.0.0.1:1")));
            observer.send(parcel(report));
            network.await("the warning", () -> !log.lines(Level.WARN, "peer=77 has the id of a member").isEmpty());

            assertThat(heard.letters()).containsExactly(new Heard.Letter(OBSERVER, report));
        }
    }

    @Test
    void anObserverThatReadsNothingDoesNotHoldTheSenderUpAndHearsTheNewestLater() throws Exception {
        TcpTransport one = network.start(network.alone(ONE), heard);
        try (RawSender observer = new RawSender(network.at(ONE), 1)) {
            observer.send(RawSender.greeting(Wire.Role.OBSERVER, OBSERVER.number(), 1));
            observer.welcome.get(10, TimeUnit.SECONDS);

            long start = System.nanoTime();
            for (int i = 1; i <= 20_000; i++) {
                one.send(OBSERVER, large(i));
            }
            one.send(OBSERVER, number(777));
            Duration sending = Duration.ofNanos(System.nanoTime() - start);
            assertThat(one.queuedDecreeBytes(OBSERVER)).isPositive();
            observer.read();
            network.await("the newest", () -> observer.answers().contains(number(777)));

            assertThat(sending).isLessThan(Duration.ofSeconds(2));
            assertThat(one.dropped()).isGreaterThan(10_000);
            network.await("all others", () -> observer.answers().size() + one.dropped() == 20_001);
            assertThat(one.queuedDecreeBytes(OBSERVER)).isZero();
        }
    }

    @Test
    void anObserverThatReadsNothingDoesNotHoldOthersUp() throws Exception {
        TcpTransport one = network.start(network.alone(ONE), heard);
        NodeId reading = new NodeId(78);
        try (RawSender deaf = new RawSender(network.at(ONE), 1);
                RawSender other = greeted(Wire.Role.OBSERVER, reading)) {
            deaf.send(RawSender.greeting(Wire.Role.OBSERVER, OBSERVER.number(), 1));
            deaf.welcome.get(10, TimeUnit.SECONDS);
            for (int i = 1; i <= 2_000; i++) {
                one.send(OBSERVER, large(i));
                one.send(reading, large(i));
            }

            network.await("all of it", () -> other.answers().size() == 2_000);
        }
    }

    /** Each of them may have 32 MiB waiting, and the parts of a snapshot are copies. */
    @Test
    void manyObserversThatReadNothingShareOneLimit() throws Exception {
        TcpTransport one = network.start(network.alone(ONE), heard);
        var deaf = new ArrayList<RawSender>();
        for (int observer = 100; observer < 120; observer++) {
            deaf.add(new RawSender(network.at(ONE), 1));
            deaf.getLast().send(RawSender.greeting(Wire.Role.OBSERVER, observer, 1));
            deaf.getLast().welcome.get(10, TimeUnit.SECONDS);
        }
        var part = new PeerMessage.Part(new Slot(1), 0, 1 << 20, new byte[1 << 20]);
        try (RawSender reading = greeted(Wire.Role.OBSERVER, OBSERVER)) {
            for (int sent = 0; sent < 20 * 30; sent++) {
                one.send(new NodeId(100 + sent % 20), part);
            }
            one.send(OBSERVER, large(1));

            assertThat(one.dropped()).as("of 600 MiB").isGreaterThan(400);
            network.await("the answer to one who reads", () -> reading.answers().equals(List.of(large(1))));
        } finally {
            deaf.forEach(RawSender::close);
        }
    }

    @Test
    void anObserverThatDiesBeforeItHasReadAllIsLostWithoutNoise() throws Exception {
        LibraryLog library = new LibraryLog();
        TcpTransport one = network.start(network.alone(ONE), heard);
        RawSender deaf = new RawSender(network.at(ONE), 1);
        deaf.send(RawSender.greeting(Wire.Role.OBSERVER, OBSERVER.number(), 1));
        deaf.welcome.get(10, TimeUnit.SECONDS);
        for (int i = 1; i <= 10_000; i++) {
            one.send(OBSERVER, large(i));
        }
        network.await("more than fits on the way", () -> one.dropped() > 0);

        deaf.close();
        network.await("the loss", () -> heard.losses().contains(OBSERVER));
        network.crash(ONE);

        assertThat(library.end()).isEmpty();
        assertThat(log.lines(Level.WARN, "")).isEmpty();
    }

    @Test
    void aMessageWaitsForNoSignOfLife() throws Exception {
        TcpTransport one = network.start(network.alone(ONE), heard);
        try (RawSender observer = greeted(Wire.Role.OBSERVER, OBSERVER)) {
            network.await("a sign of life", () -> observer.welcomes.size() >= 2);
            assertThat(observer.answers()).isEmpty();

            long start = System.nanoTime();
            one.send(OBSERVER, number(1));
            network.await("the answer", () -> observer.answers().equals(List.of(number(1))));

            assertThat(Duration.ofNanos(System.nanoTime() - start))
                    .isLessThan(TransportContext.SIGN_OF_LIFE.dividedBy(2));
        }
    }

    private static Wire.Parcel parcel(PeerMessage message) {
        return Wire.Parcel.newBuilder().addMessages(PeerMessages.toWire(message)).build();
    }

    /** Yesterday's greeting, byte by byte: version 1, cluster "test", from 2, to 1. */
    private static byte[] yesterday() {
        var greeting = new ByteArrayOutputStream();
        greeting.writeBytes(new byte[] {0x08, 1, 0x12, 4});
        greeting.writeBytes("test".getBytes(StandardCharsets.UTF_8));
        greeting.writeBytes(new byte[] {0x18, 2, 0x20, 1});
        var parcel = new ByteArrayOutputStream();
        parcel.write(0x0a);
        parcel.write(greeting.size());
        parcel.writeBytes(greeting.toByteArray());
        return parcel.toByteArray();
    }

    /** Its messages would be lost on a node that does not know that welcomes bring any; so they count as dropped. */
    @Test
    void aNodeFromYesterdayIsWelcomeAndIsNotAnsweredInAWayThatItDoesNotKnow() throws Exception {
        TcpTransport one = network.start(network.alone(ONE), heard);
        try (RawSender two = new RawSender(network.at(ONE))) {
            two.send(yesterday());
            two.welcome.get(10, TimeUnit.SECONDS);
            two.send(Wire.Parcel.newBuilder().addMessages(PeerMessages.toWire(number(5))).build());
            network.await("its message", () -> heard.letters().contains(new Heard.Letter(TWO, number(5))));

            one.send(TWO, number(6));
            network.await("two signs of life", () -> two.welcomes.size() >= 3);

            assertThat(one.dropped()).isEqualTo(1);
            assertThat(two.welcomes).containsOnly(Wire.Welcome.getDefaultInstance());
        }
    }

    @Test
    void aNodeFromYesterdayReadsOurGreetingAsItsOwn() throws Exception {
        try (RawReceiver one = new RawReceiver()) {
            TcpTransport two = network.start(
                    new TransportSettings("test", TWO, TransportSettings.Role.OBSERVER, 9, network.at(TWO),
                            Map.of(ONE, one.address()), TransportSettings.Security.PLAINTEXT),
                    heard);

            Wire.Parcel ours = one.greeting.get(10, TimeUnit.SECONDS);
            ByteString known = ByteString.copyFrom(yesterday()).substring(2);
            assertThat(ours.getGreeting().toByteString().startsWith(known))
                    .as("what it does not know comes behind what it does")
                    .isTrue();
            network.await("a parcel", () -> {
                two.send(ONE, number(1));
                return !one.parcels.isEmpty();
            });
            assertThat(one.parcels.element().getMessages(0)).isEqualTo(PeerMessages.toWire(number(1)));
        }
    }

    @Test
    void anAnswerThatMakesNoSenseIsDroppedAndSaidOnceWhileTheStreamGoesOn() throws Exception {
        try (RawReceiver two = new RawReceiver()) {
            network.start(
                    new TransportSettings("test", ONE, network.at(ONE), Map.of(TWO, two.address()),
                            TransportSettings.Security.PLAINTEXT),
                    heard);
            two.say(new byte[] {-1, -1, -1});
            two.say(Wire.Welcome.newBuilder()
                    .addMessages(Wire.PeerMessage.getDefaultInstance())
                    .addMessages(PeerMessages.toWire(number(3)))
                    .build()
                    .toByteArray());
            network.await("the sound message", () -> !heard.letters().isEmpty());

            assertThat(heard.letters()).containsExactly(new Heard.Letter(TWO, number(3)));
            assertThat(log.lines(Level.WARN, "node=1 peer=2 sent a message that this version cannot read")).hasSize(1);
            assertThat(heard.losses()).isEmpty();
        }
    }

    @Test
    void anAnswerMayBeAsLargeAsAMessage() throws Exception {
        TcpTransport one = network.start(network.alone(ONE), heard);
        Heard observer = new Heard();
        network.visit(OBSERVER, observer).connectTo(new TreeMap<>(Map.of(ONE, network.address(ONE))));
        PeerMessage large = new PeerMessage.Consensus(
                new Message.Chosen(new Slot(1), List.of(new Decree.Payload(new byte[15 << 20])), new Slot(1)));
        network.await("the observer", () -> !log.lines(Level.INFO, "node=77 peer=1 reached").isEmpty());

        one.send(OBSERVER, large);

        network.await("the message", () -> observer.has(large));
    }

    /** It connects only when it needs a node, so each change of the president or source once cost a repetition. */
    @Test
    void anObserversFirstMessageWaitsForItsConnection() throws Exception {
        network.start(network.alone(ONE), heard);
        var observer = network.visit(OBSERVER, new Heard());

        observer.connectTo(new TreeMap<>(Map.of(ONE, network.address(ONE))));
        observer.send(ONE, number(1));

        network.await("the message", () -> heard.has(number(1)));
    }

    private RawSender greeted(Wire.Role role, NodeId from) throws Exception {
        RawSender sender = new RawSender(network.at(ONE));
        sender.send(RawSender.greeting(role, from.number(), 1));
        sender.welcome.get(10, TimeUnit.SECONDS);
        return sender;
    }

    private static PeerMessage number(long number) {
        return new PeerMessage.Consensus(new Message.CatchUp(new Slot(number)));
    }

    private static PeerMessage large(long number) {
        return new PeerMessage.Consensus(new Message.Chosen(
                new Slot(number), List.of(new Decree.Payload(new byte[1_000])), new Slot(number)));
    }
}
