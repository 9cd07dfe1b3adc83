package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.fuzz.FuzzTarget;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.RequestId;
import dev.synod.node.port.SupportedLevels;
import dev.synod.node.request.CommandEnvelope;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Decree;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.server.transport.v1.Wire;
import dev.synod.server.transport.wire.PeerMessages;
import dev.synod.server.transport.wire.WireReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Whatever an observer asks, as each sidecar may, and whatever a member answers that nobody asked: three voters go on
 * serving. Members' consensus messages are left out: Paxos needs them to be true.
 */
final class ReceivedMessageFuzzTest extends FuzzTarget {

    private static final NodeId STRANGER = new NodeId(9);
    private static final NodeId MEMBER = new NodeId(2);
    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final long LIFE = 7;

    @Override
    protected Map<String, byte[]> seeds() {
        var ballot = new Ballot(1, new NodeId(1));
        var seeds = new TreeMap<String, byte[]>();
        seeds.put("forward", parcel(forward(ballot, open("a"))));
        seeds.put("ask position", parcel(new PeerMessage.AskPosition(
                LIFE, 1, List.of(new SessionId(new ProcessName("a"), new Position(2))), Optional.empty())));
        var disk = Optional.of(new DiskId(1));
        seeds.put("follow", parcel(new PeerMessage.Follow(
                new Slot(1), Optional.of("stranger:7172"), disk, new SupportedLevels(1, new TreeMap<>()), 0,
                Optional.empty(), false)));
        seeds.put("report", parcel(new PeerMessage.Report(
                1, new SupportedLevels(1, new TreeMap<>()), Optional.empty(), Optional.empty(), StateMeter.LEAST)));
        seeds.put("news", parcel(new PeerMessage.PresidentNews(Optional.of(ballot), new Slot(3), 5)));
        seeds.put("elsewhere", parcel(new PeerMessage.Elsewhere(new TreeMap<>(Map.of(STRANGER, "stranger:7172")))));
        seeds.put("ask part", parcel(new PeerMessage.AskPart(new Slot(3), 0)));
        seeds.put("part", parcel(new PeerMessage.Part(new Slot(90), 0, 3, new byte[] {1, 2, 3})));
        seeds.put("add", parcel(new PeerMessage.AskAdmin(
                LIFE, 1, new AdminRequest.Add(new NodeId(4), "four:7172"))));
        seeds.put("transfer", parcel(new PeerMessage.AskAdmin(LIFE, 2, new AdminRequest.Transfer(Optional.empty()))));
        var admin = new PeerMessage.AskAdmin(LIFE, 3, new AdminRequest.Transfer(Optional.empty()));
        seeds.put("relayed", parcel(new PeerMessage.Relayed(STRANGER, MEMBER, admin)));
        seeds.put("catch up", parcel(new PeerMessage.Consensus(new Message.CatchUp(new Slot(1)))));
        return seeds;
    }

    private static PeerMessage forward(Ballot ballot, Command... commands) {
        var forwarded = new ArrayList<PeerMessage.Forwarded>();
        for (var command : commands) {
            var id = new RequestId(STRANGER, LIFE, forwarded.size());
            forwarded.add(new PeerMessage.Forwarded(
                    forwarded.size(), new CommandEnvelope(FeatureLevel.FIRST, id, Instant.EPOCH, command).encode()));
        }
        return new PeerMessage.Forward(ballot, LIFE, 0, forwarded);
    }

    private static Command open(String process) {
        return new Command.OpenSession(new ProcessName(process), WITHIN, Map.of(), Optional.empty());
    }

    private static byte[] parcel(PeerMessage message) {
        return Wire.Parcel.newBuilder().addMessages(PeerMessages.toWire(message)).build().toByteArray();
    }

    @Override
    protected Verdict read(byte[] input) {
        var verdict = Verdict.REFUSED;
        var parcel = WireReader.PARCELS.parse(input);
        Optional<Table> met = Optional.empty();
        for (var wire : parcel.map(Wire.Parcel::getMessagesList).orElse(List.of())) {
            PeerMessage message;
            try {
                message = PeerMessages.fromWire(wire);
            } catch (IllegalArgumentException refused) {
                continue;
            }
            var sender = PeerMessages.isQuestion(message) ? STRANGER : MEMBER;
            if (isTrusted(message)) {
                continue;
            }
            if (message instanceof PeerMessage.Forward forward) {
                forward.commands().forEach(command -> checkEncoding(command.payload()));
            }
            verdict = Verdict.READ;
            var table = met.orElseGet(ReceivedMessageFuzzTest::serving);
            met = Optional.of(table);
            for (int node = 1; node <= 3; node++) {
                if (sender.number() != node) { // no node connects to itself
                    table.node(node).received(sender, message);
                }
                if (message instanceof PeerMessage.Report) {
                    table.node(node).received(STRANGER, message);
                }
            }
            table.settle();
        }
        met.ifPresent(ReceivedMessageFuzzTest::checkServing);
        return verdict;
    }

    /** A command has one encoding. Those of a later release pass unread. */
    private static void checkEncoding(Decree.Payload payload) {
        CommandEnvelope.read(payload, FeatureLevel.NEWEST)
                .ifPresent(command -> assertThat(command.encode()).isEqualTo(payload));
    }

    /** An operator may remove voters through any node. */
    private static boolean isTrusted(PeerMessage message) {
        return switch (message) {
            case PeerMessage.Consensus _ -> !PeerMessages.isQuestion(message);
            case PeerMessage.AskAdmin(long life, long number, var request) ->
                request instanceof AdminRequest.Remove || request instanceof AdminRequest.Replace;
            default -> false;
        };
    }

    private static Table serving() {
        var table = new Table(3);
        checkServing(table);
        return table;
    }

    private static void checkServing(Table table) {
        for (int node = 1; node <= 3; node++) {
            var command = new Command.BreakLock(new LockName("ledger"));
            assertThat(table.wait(table.node(node).submit(command, WITHIN))).isInstanceOf(Answer.Done.class);
        }
    }
}
