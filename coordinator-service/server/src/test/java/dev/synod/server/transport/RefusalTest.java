package dev.synod.server.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import ch.qos.logback.classic.Level;
import dev.synod.node.TransportContract.Heard;
import dev.synod.node.port.NodeRelease;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Decree;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.server.ops.RefusalProblems;
import dev.synod.server.transport.TransportSettings.Role;
import dev.synod.server.transport.TransportSettings.Security;
import dev.synod.server.transport.v1.Wire;
import dev.synod.server.transport.wire.PeerMessages;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who is not let in, and how often that is said. */
@ResourceLock(CapturedLog.OF_TRANSPORT)
final class RefusalTest {

    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    private static final PeerMessage MESSAGE = new PeerMessage.Consensus(new Message.CatchUp(new Slot(5)));
    private static final Wire.Parcel PARCEL =
            Wire.Parcel.newBuilder().addMessages(PeerMessages.toWire(MESSAGE)).build();

    private final CapturedLog log = new CapturedLog();
    private final Loopback network = new Loopback();
    private final Heard heard = new Heard();
    private final List<RawSender> callers = new ArrayList<>();

    @AfterEach
    void tearDown() {
        callers.forEach(RawSender::close);
        network.close();
        log.close();
    }

    static Stream<Arguments> strangers() {
        return Stream.of(
                arguments(RawSender.greeting(2, "test", 2, 1), "version 2 of the peer protocol"),
                arguments(RawSender.greeting(0, "test", 2, 1), "version 0 of the peer protocol"),
                arguments(RawSender.greeting(1, "other", 2, 1), "cluster \"other\""),
                arguments(RawSender.greeting(1, "line\nbreak", 2, 1), "cluster \"line?break\""),
                arguments(RawSender.greeting(1, "test", 1, 1), "its own synod.node.id"),
                arguments(RawSender.greeting(1, "test", 2, 3), "wants to reach node 3, but found node 1"),
                arguments(RawSender.greeting(1, "test", 0, 1), "node 0 has an invalid id. A node id is 1 to"
                        + " 2147483647"),
                arguments(RawSender.greeting(1, "test", -1, 1), "node 4294967295 has an invalid id"));
    }

    @ParameterizedTest
    @MethodSource("strangers")
    void whoCannotBelongHereIsRefusedWithASentence(Wire.Parcel greeting, String sentence) throws Exception {
        network.join(ONE, heard);

        Wire.Farewell end = endOf(greeting);

        assertThat(end.getRefused()).isTrue();
        assertThat(end.getReason()).contains(sentence);
        assertThat(log.lines(Level.WARN, sentence)).hasSize(1);
        assertThat(heard.letters()).isEmpty();
        assertThat(heard.losses()).as("a stranger cannot be lost").isEmpty();
    }

    @Test
    void aStreamThatBeginsWithoutAGreetingIsRefused() throws Exception {
        network.join(ONE, heard);

        assertThat(endOf(PARCEL).getReason()).contains("only nodes of Synod may use synod.peer.port");
        assertThat(heard.letters()).isEmpty();
    }

    @Test
    void theSameRefusalOfTheSameAddressIsLoggedOnce() throws Exception {
        network.join(ONE, heard);

        for (int i = 0; i < 5; i++) {
            endOf(RawSender.greeting(1, "other", 2, 1));
        }
        endOf(RawSender.greeting(7, "test", 2, 1));

        assertThat(log.lines(Level.WARN, "")).hasSize(2);
    }

    @Test
    void aRefusalIsAProblemWhileItsPeerRuns() {
        var red = network.start(network.settings(ONE, "red"), heard);
        var blue = network.start(network.settings(TWO, "blue"), heard);
        var problems = new RefusalProblems(red::refusals);

        network.await("the refusal is a problem", () -> problems.problems().stream()
                .anyMatch(item -> item.text().startsWith("Node 2 runs, but refuses this node: node 1 belongs to")));

        blue.close();
        network.await("a peer that is down refuses nothing", () -> problems.problems().isEmpty());
    }

    @Test
    void nodesOfTwoClustersRefuseEachOtherAndEachSaysSoOncePerDirection() {
        network.start(network.settings(ONE, "red"), heard);
        network.start(network.settings(TWO, "blue"), heard);

        network.await("several attempts", () -> log.lines(Level.DEBUG, "node=1 peer=2 not reached").size() >= 5
                && log.lines(Level.DEBUG, "node=2 peer=1 not reached").size() >= 5);

        assertThat(log.lines(Level.WARN, "node=1 refused a peer at=127.0.0.1: node 2 belongs to cluster \"blue\""))
                .hasSize(1);
        assertThat(log.lines(Level.WARN, "node=2 refused a peer at=127.0.0.1: node 1 belongs to cluster \"red\""))
                .hasSize(1);
        assertThat(log.lines(Level.WARN, "node=1 peer=2 at=" + network.at(TWO) + " refused this node"))
                .hasSize(1);
        assertThat(log.lines(Level.WARN, "node=2 peer=1 at=" + network.at(ONE) + " refused this node"))
                .hasSize(1);
        assertThat(log.lines(Level.WARN, "")).hasSize(4);
        assertThat(heard.losses()).isEmpty();
    }

    @Test
    void aLongRefusalKeepsItsRemedy() {
        var one = network.start(network.settings(ONE, "payments-production-europe-west-synod-blue"), heard);
        network.start(network.settings(TWO, "payments-production-europe-west-synod-green"), heard);

        network.await("the refusal", () -> !log.lines(Level.WARN, "node=1 peer=2 at=").isEmpty());

        assertThat(log.lines(Level.WARN, "node=1 peer=2 at=").getFirst()).endsWith("from synod.cluster.members");
        assertThat(one.refusals().get(TWO)).endsWith("from synod.cluster.members");
    }

    @Test
    void aPeerThatIsNotThereIsWaitedForInSilence() {
        network.join(ONE, heard);

        network.await("several attempts", () -> log.lines(Level.DEBUG, "node=1 peer=2 not reached").size() >= 5);

        assertThat(log.lines(Level.WARN, "")).isEmpty();
        assertThat(log.lines(Level.INFO, "")).isEmpty();
    }

    @Test
    void aHostThatDoesNotResolveYetIsWaitedForInSilence() {
        LibraryLog library = new LibraryLog();
        network.start(
                new TransportSettings(
                        "test",
                        ONE,
                        network.at(ONE),
                        Map.of(TWO, new PeerAddress("no-such-host.invalid", 7172)),
                        Security.PLAINTEXT),
                heard);

        network.await("several attempts", () -> log.lines(Level.DEBUG, "node=1 peer=2 not reached").size() >= 3);

        assertThat(library.end()).isEmpty();
        assertThat(log.lines(Level.WARN, "")).isEmpty();
        assertThat(log.lines(Level.INFO, "")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET / HTTP/1.1\r\nHost: synod\r\n\r\n", "\0\0\0 no protocol that anybody knows of \n"})
    void whoSpeaksAnotherProtocolIsDisconnectedInSilence(String bytes) throws Exception {
        LibraryLog library = new LibraryLog();
        network.join(ONE, heard);
        PeerAddress address = network.at(ONE);
        try (Socket stranger = new Socket(address.host(), address.port())) {
            stranger.getOutputStream().write(bytes.getBytes(StandardCharsets.UTF_8));
            stranger.setSoTimeout(10_000);

            assertThat(stranger.getInputStream().readAllBytes()).as("all until the end of the stream").isNotNull();
        }
        network.crash(ONE);

        assertThat(library.end()).isEmpty();
        assertThat(log.lines(Level.WARN, "")).isEmpty();
    }

    @Test
    void bytesThatMakeNoSenseAreDroppedAndSaidOnceWhileTheStreamGoesOn() throws Exception {
        network.join(ONE, heard);
        try (RawSender sender = new RawSender(network.at(ONE))) {
            sender.send(RawSender.greeting(1, "test", 2, 1));
            sender.welcome.get(10, TimeUnit.SECONDS);

            sender.send(new byte[] {-1, -1, -1, -1});
            sender.send(Wire.Parcel.newBuilder()
                    .addMessages(Wire.PeerMessage.getDefaultInstance())
                    .addMessages(Wire.PeerMessage.newBuilder().setProbe(Wire.Probe.getDefaultInstance()))
                    .build());
            sender.send(PARCEL);
            network.await("the sound message", () -> !heard.letters().isEmpty());

            assertThat(heard.letters()).isEqualTo(List.of(new Heard.Letter(TWO, MESSAGE)));
            assertThat(log.lines(Level.WARN, "node=1 peer=2 sent a message that this version cannot read")).hasSize(1);
            assertThat(log.lines(Level.WARN, "")).hasSize(1);
            assertThat(sender.end).isNotDone();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, Integer.MAX_VALUE, TransportContext.LARGEST_PARCEL + 1})
    void aFrameThatIsTooLargeEndsOnlyItsStream(int length) throws Exception {
        network.start(network.alone(ONE), heard);
        var other = greet(Wire.Role.MEMBER, 2);
        var sender = greet(Wire.Role.OBSERVER, 77);

        sender.write(length, new byte[1]);

        assertThat(sender.end.get(10, TimeUnit.SECONDS).getReason()).contains("bytes is too large");
        other.send(PARCEL);
        network.await("the other's message", () -> heard.has(MESSAGE));
    }

    /** The caller may be about to begin TLS. It would take a farewell for the answer of another program. */
    @Test
    void aCallerThatHasSentNothingGetsNoFarewell() throws Exception {
        network.start(network.alone(ONE), heard);
        try (var slow = new Socket(InetAddress.getLoopbackAddress(), network.at(ONE).port())) {
            slow.setSoTimeout(20_000);

            assertThat(slow.getInputStream().readAllBytes()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"100000, is too large", "100, no sign of life"})
    void aGreetingMayBeNeitherLargeNorLate(int length, String reason) throws Exception {
        network.start(network.alone(ONE), heard);
        try (var stranger = new RawSender(network.at(ONE))) {
            stranger.write(length, new byte[1]);

            assertThat(stranger.end.get(20, TimeUnit.SECONDS).getReason()).contains(reason);
        }
    }

    @Test
    void theOldestStrangerMakesRoomForAMember() throws Exception {
        network.start(network.alone(ONE), heard);
        for (int stranger = 0; stranger < PeerServer.MOST_STRANGERS; stranger++) {
            callers.add(new RawSender(network.at(ONE)));
        }

        greet(Wire.Role.MEMBER, 2).welcome.get(10, TimeUnit.SECONDS);

        assertThat(callers.getFirst().end.get(10, TimeUnit.SECONDS).getReason()).as("not for its silence").isEmpty();
    }

    /** Together they announce 15 GB. */
    @Test
    void observersThatNeverFinishTheirFramesTakeNoRoomFromMembers() throws Exception {
        network.start(network.alone(ONE), heard);
        for (int observer = 0; observer < 900; observer++) {
            var sender = greet(Wire.Role.OBSERVER, 10_000 + observer);
            sender.welcome.get(10, TimeUnit.SECONDS);
            sender.write(TransportContext.LARGEST_PARCEL, new byte[1]);
        }
        var large = new PeerMessage.Consensus(
                new Message.Chosen(new Slot(1), List.of(new Decree.Payload(new byte[1 << 20])), new Slot(1)));

        greet(Wire.Role.MEMBER, 2).send(Wire.Parcel.newBuilder().addMessages(PeerMessages.toWire(large)).build());

        network.await("the member's message", () -> heard.has(large));
        assertThat(heard.losses()).isEmpty();
    }

    @Test
    void observersThatAnnounceHugeFramesTakeNoRoomFromOtherObservers() throws Exception {
        network.start(network.alone(ONE), heard);
        for (int observer = 70; observer < 73; observer++) {
            var sender = greet(Wire.Role.OBSERVER, observer);
            sender.welcome.get(10, TimeUnit.SECONDS);
            sender.write(TransportContext.LARGEST_PARCEL, new byte[1]);
        }
        network.await("a line in the log", () -> !log.lines(Level.WARN, "no room for a frame").isEmpty());
        var command = new PeerMessage.Forwarded(1, new Decree.Payload(new byte[1 << 20]));
        var large = new PeerMessage.Forward(new Ballot(1, ONE), 1, 0, List.of(command));

        greet(Wire.Role.OBSERVER, 77).send(Wire.Parcel.newBuilder().addMessages(PeerMessages.toWire(large)).build());

        network.await("the other observer's command", () -> heard.has(large));
        assertThat(heard.losses()).as("before the silent ones are closed").isEmpty();
    }

    @Test
    void aSecondProcessWithTheSameIdEndsTheFirstOnesStream() throws Exception {
        network.join(ONE, heard);
        try (RawSender first = new RawSender(network.at(ONE));
                RawSender second = new RawSender(network.at(ONE))) {
            first.send(RawSender.greeting(1, "test", 2, 1));
            first.welcome.get(10, TimeUnit.SECONDS);
            second.send(RawSender.greeting(1, "test", 2, 1));
            second.welcome.get(10, TimeUnit.SECONDS);

            Wire.Farewell end = first.end.get(10, TimeUnit.SECONDS);

            assertThat(end.getRefused()).isTrue();
            assertThat(end.getReason()).contains("two processes have the same synod.node.id");
            assertThat(second.end).isNotDone();
            assertThat(heard.losses()).as("node 2 is connected").isEmpty();
        }
    }

    /** A node that was frozen finds many connections of a peer. It may read one that the peer gave up last. */
    @Test
    void aStreamIsNotEndedForANewerOneThatHasEnded() throws Exception {
        var transport = network.join(ONE, heard);
        try (RawSender living = new RawSender(network.at(ONE))) {
            living.send(RawSender.greeting(1, "test", 2, 1));
            living.welcome.get(10, TimeUnit.SECONDS);
            try (RawSender givenUp = new RawSender(network.at(ONE))) {
                givenUp.send(RawSender.greeting(1, "test", 2, 1));
                givenUp.welcome.get(10, TimeUnit.SECONDS);
            }
            network.await("the end of the newer stream", () -> !heard.losses().isEmpty());

            assertThat(transport.releases()).as("the older one serves again at once").containsKey(TWO);
            var displacedLater = welcomed(3);
            welcomed(3);
            network.await("the time for older streams is over", displacedLater.end::isDone);
            assertThat(living.end).isNotDone();
        }
    }

    private RawSender welcomed(int node) throws Exception {
        var sender = new RawSender(network.at(ONE));
        callers.add(sender);
        sender.send(RawSender.greeting(1, "test", node, 1));
        sender.welcome.get(10, TimeUnit.SECONDS);
        return sender;
    }

    @Test
    void aMemberAtAnotherAddressIsNotTakenForAReplacedNode() throws Exception {
        var others = Map.of(new NodeId(7001), network.at(TWO));
        network.start(new TransportSettings("test", ONE, network.at(ONE), others, Security.PLAINTEXT), heard);

        assertThat(endOf(RawSender.greeting(1, "test", 2, 7001)).getReason()).contains("Set the same");
    }

    @Test
    void whoAsksForAReplacedNodeIsToldTheNewIdAndNothingIsLogged() throws Exception {
        network.join(ONE, heard);

        assertThat(endOf(RawSender.greeting(1, "test", 2, 7001)).getFound()).isEqualTo(1);
        assertThat(log.lines(Level.WARN, "")).isEmpty();
        assertThat(endOf(RawSender.greeting(1, "test", 2, 7003)).getFound()).as("another series").isZero();
        assertThat(endOf(RawSender.greeting(1, "other", 2, 7001)).getFound()).as("another cluster").isZero();
    }

    @ParameterizedTest
    @CsvSource({"7, 8, false", "7, 7, true", "0, 7, true", "7, 0, true", "0, 0, true"})
    void nodesThatBeganWithOtherMembersDoNotTalk(long ours, long theirs, boolean welcome) throws Exception {
        network.start(
                new TransportSettings(
                        "test", ONE, Role.MEMBER, ours, network.at(ONE), Map.of(), Security.PLAINTEXT),
                heard);
        Wire.Parcel plain = RawSender.greeting(Wire.Role.MEMBER, 4, 1);
        Wire.Parcel greeting = plain.toBuilder()
                .setGreeting(plain.getGreeting().toBuilder().setFounding(theirs))
                .build();

        try (RawSender sender = new RawSender(network.at(ONE))) {
            sender.send(greeting);
            if (welcome) {
                assertThat(sender.welcome.get(10, TimeUnit.SECONDS)).isNotNull();
            } else {
                assertThat(sender.end.get(10, TimeUnit.SECONDS).getReason())
                        .isEqualTo("node 4 belongs to another cluster of the same name, which was founded apart from"
                                + " that of node 1. Give each cluster its own synod.cluster.id, or start one of the"
                                + " nodes with an empty data directory");
            }
        }
    }

    @Test
    void aNodeSaysWhatItIsAndHowItsLedgerBegins() throws Exception {
        try (RawReceiver two = new RawReceiver()) {
            network.start(
                    new TransportSettings(
                            "test", ONE, Role.OBSERVER, -7, network.at(ONE), Map.of(TWO, two.address()),
                            Security.PLAINTEXT),
                    heard);

            Wire.Greeting greeting = two.greeting.get(10, TimeUnit.SECONDS).getGreeting();

            assertThat(greeting.getRole()).isEqualTo(Wire.Role.OBSERVER);
            assertThat(greeting.getFounding()).isEqualTo(-7);
        }
    }

    @Test
    void whereItIsCrowdedAnObserverIsTurnedAwayAndAMemberIsNot() throws Exception {
        network.start(network.alone(ONE), heard);
        try (var all = new RawSender(network.at(ONE))) {
            all.send(RawSender.greeting(Wire.Role.OBSERVER, 10_000, 1));
            List<RawSender> observers = new ArrayList<>(List.of(all));
            for (int observer = 1; observer < PeerServer.MOST_WITH_AN_OBSERVER; observer++) {
                observers.add(greet(Wire.Role.OBSERVER, 10_000 + observer));
                observers.getLast().welcome.get(10, TimeUnit.SECONDS);
            }

            Wire.Farewell refused = greet(Wire.Role.OBSERVER, 9_999).end.get(10, TimeUnit.SECONDS);
            assertThat(refused.getRefused()).isTrue();
            assertThat(refused.getReason()).contains("node 1 has 1000 open streams already");

            for (int member = 0; member < PeerServer.MOST - PeerServer.MOST_WITH_AN_OBSERVER; member++) {
                greet(Wire.Role.MEMBER, 100 + member).welcome.get(10, TimeUnit.SECONDS);
            }
            Wire.Farewell last = greet(Wire.Role.MEMBER, 99).end.get(10, TimeUnit.SECONDS);
            assertThat(last.getReason()).contains("open streams already");

            all.halfClose();
            assertThat(all.end.get(10, TimeUnit.SECONDS).getReason()).isEmpty();
            network.await("the loss", () -> !heard.losses().isEmpty());
            assertThat(greet(Wire.Role.MEMBER, 99).welcome.get(10, TimeUnit.SECONDS))
                    .as("a place is free again").isNotNull();
        }
    }

    /** As a pod with yesterday's sidecar does that starts after the upgrade. */
    @Test
    void aNodeWhoseReleaseLacksTheFeatureLevelIsRefusedAndHearsWhichOneItNeeds() {
        var outdated = new Heard();
        network.start(released(ONE, network.at(TWO), new NodeRelease("0.2.0", 2)), heard).setLevel(2);
        network.start(released(TWO, network.at(ONE), new NodeRelease("0.1.0", 1)), outdated);

        network.await("the level", () -> outdated.levels().contains(2));
        String sentence = "the cluster was upgraded to feature level 2, but the release \"0.1.0\" on node 2 supports"
                + " only 1. Start the newer release on node 2";
        network.await("both logs", () -> log.lines(Level.WARN, sentence).size() >= 2);
        assertThat(heard.letters()).isEmpty();
    }

    private TransportSettings released(NodeId self, PeerAddress other, NodeRelease release) {
        return new TransportSettings(
                "test",
                self,
                Role.MEMBER,
                0,
                Optional.of(network.at(self)),
                Map.of(self.equals(ONE) ? TWO : ONE, other),
                Security.PLAINTEXT,
                release);
    }

    private RawSender greet(Wire.Role role, int from) {
        RawSender sender = new RawSender(network.at(ONE));
        callers.add(sender);
        sender.send(RawSender.greeting(role, from, 1));
        return sender;
    }

    @Test
    void aNameThatDoesNotResolveForSecondsIsTriedOnAndSaidOnce() {
        network.start(
                new TransportSettings(
                        "test", ONE, network.at(ONE), Map.of(TWO, new PeerAddress("no-such-host.invalid", 7172)),
                        Security.PLAINTEXT),
                heard);

        network.await("many attempts", () -> log.lines(Level.DEBUG, "node=1 peer=2 not reached").size() >= 14);

        assertThat(log.lines(Level.WARN, "node=1 peer=2 at=no-such-host.invalid:7172 has a host name that does not"
                + " resolve"))
                .hasSize(1);
        assertThat(log.lines(Level.WARN, "")).hasSize(1);
    }

    private Wire.Farewell endOf(Wire.Parcel first) throws Exception {
        try (RawSender sender = new RawSender(network.at(ONE))) {
            sender.send(first);
            return sender.end.get(10, TimeUnit.SECONDS);
        }
    }
}
