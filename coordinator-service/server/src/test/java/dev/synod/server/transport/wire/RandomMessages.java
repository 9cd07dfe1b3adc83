package dev.synod.server.transport.wire;

import dev.synod.coordination.StateMeter;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.StateDigest;
import dev.synod.node.port.SupportedLevels;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Decree;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.Effect;
import dev.synod.paxos.FoundingAttempt;
import dev.synod.paxos.Member;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.Vote;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Messages of every kind, with large and small numbers, empty and long lists; the same for the same seed. */
final class RandomMessages {

    private final Random random;

    RandomMessages(long seed) {
        random = new Random(seed);
    }

    /** One of each kind. */
    List<PeerMessage> oneOfEach() {
        return Stream.<Stream<PeerMessage>>of(
                        consensus().stream().map(PeerMessage.Consensus::new),
                        Stream.<PeerMessage>of(
                                new PeerMessage.Forward(ballot(), any(), any(), several(this::forwarded)),
                                new PeerMessage.Overloaded(any(), several(this::any)),
                                new PeerMessage.AskPosition(
                                        any(),
                                        any(),
                                        several(this::session),
                                        Optional.of(new Message.Confirmed(disk(), ballot(), any(), slot()))),
                                new PeerMessage.ReadFrom(any(), any(), slot(), several(this::session))),
                        cluster().stream())
                .flatMap(Function.identity())
                .toList();
    }

    private List<Message> consensus() {
        return List.of(
                new Message.Probe(ballot()),
                new Message.Willing(ballot(), ballot(), slot()),
                new Message.Unwilling(ballot(), ballot()),
                new Message.Prepare(ballot(), slot()),
                new Message.Promise(
                        disk(),
                        ballot(),
                        several(() -> new Vote(slot(), ballot(), decree())),
                        slot(),
                        maybe(() -> slot().next())),
                new Message.Refused(ballot(), ballot()),
                new Message.Accept(ballot(), slot(), several(this::decree), slot()),
                new Message.Accepted(disk(), ballot(), slot(), slot()),
                new Message.ChosenThrough(ballot(), slot()),
                new Message.Heartbeat(ballot(), any(), slot()),
                new Message.Confirmed(disk(), ballot(), any(), slot()),
                new Message.CatchUp(slot()),
                new Message.Chosen(slot(), several(this::decree), slot()),
                new Message.TakeOver(ballot(), slot()),
                new Message.Remembered(disk(), ballot(), slot()),
                new Message.AskFounding(attempt()),
                new Message.EmptyDisk(attempt(), disk(), any(), level()),
                new Message.TellFounded(
                        maybe(() -> new Effect.Founded(slot(), configuration(), attempt())),
                        new DiskId(random.nextLong())));
    }

    private FoundingAttempt attempt() {
        return new FoundingAttempt(number(), disk());
    }

    private DiskId disk() {
        return new DiskId(random.nextLong());
    }

    private List<PeerMessage> cluster() {
        return List.of(
                new PeerMessage.Follow(slot(), maybe(this::address), maybe(this::disk), levels(), number(),
                        maybe(() -> Set.copyOf(List.of(node(), node()))), false),
                new PeerMessage.Report(
                        number(),
                        levels(),
                        maybe(() -> new StateDigest(slot(), any())),
                        maybe(() -> new StateDigest(slot(), any())),
                        StateMeter.LEAST + level()),
                new PeerMessage.StateDiffers(new StateDigest(slot(), any())),
                new PeerMessage.Elsewhere(sources()),
                new PeerMessage.PresidentNews(maybe(this::ballot), slot(), number()),
                new PeerMessage.Relayed(node(), node(), new PeerMessage.ReadFrom(any(), any(), slot(), List.of())),
                new PeerMessage.AskPart(slot(), number()),
                new PeerMessage.Part(slot(), number(), number(), payload().bytes()),
                new PeerMessage.AskAdmin(any(), any(), motion()),
                new PeerMessage.AdminAnswer(any(), any(), new AdminDecision.Declined("there is no node " + node())),
                new PeerMessage.AdminAnswer(
                        any(), any(), new AdminDecision.Accepted(level(), new TreeSet<>(levels().older().keySet()))));
    }

    private AdminRequest motion() {
        return switch (random.nextInt(5)) {
            case 0 -> new AdminRequest.Add(node(), address());
            case 1 -> new AdminRequest.Remove(node());
            case 2 -> new AdminRequest.Replace(node(), address(), node());
            case 3 -> new AdminRequest.Upgrade();
            default -> new AdminRequest.Transfer(maybe(this::node));
        };
    }

    private int level() {
        return 1 + random.nextInt(5);
    }

    private SupportedLevels levels() {
        var older = new TreeMap<NodeId, Integer>();
        for (int left = random.nextInt(4); left > 0; left--) {
            older.put(node(), level());
        }
        return new SupportedLevels(level(), older);
    }

    private SortedMap<NodeId, String> sources() {
        var sources = new TreeMap<NodeId, String>();
        for (int left = random.nextInt(5); left >= 0; left--) {
            sources.put(node(), address());
        }
        return sources;
    }

    private Configuration configuration() {
        var configuration = Configuration.founding(sources());
        for (int left = random.nextInt(3); left > 0; left--) {
            configuration = configuration.with(node(), Member.joining(address(), maybe(this::node)));
        }
        return random.nextBoolean() ? configuration : configuration.without(node());
    }

    /** Sometimes as long as one may be. */
    private String address() {
        int length = random.nextInt(10) == 0 ? Member.LONGEST_ADDRESS - 10 : random.nextInt(40);
        return "host" + "x".repeat(length) + ":" + (1 + random.nextInt(60_000));
    }

    private <T> Optional<T> maybe(Supplier<T> one) {
        return random.nextInt(3) == 0 ? Optional.empty() : Optional.of(one.get());
    }

    private <T> List<T> several(Supplier<T> one) {
        return Stream.generate(one).limit(random.nextInt(5) == 0 ? 300 : random.nextInt(4)).toList();
    }

    private PeerMessage.Forwarded forwarded() {
        return new PeerMessage.Forwarded(any(), payload());
    }

    private SessionId session() {
        return new SessionId(new ProcessName("process-" + random.nextInt(100)), new Position(number()));
    }

    private Decree decree() {
        return switch (random.nextInt(8)) {
            case 0 -> Decree.NO_OP;
            case 1 -> new Decree.Opened(ballot());
            case 2 -> new Decree.Reconfigured(configuration());
            default -> payload();
        };
    }

    private Decree.Payload payload() {
        byte[] bytes = new byte[random.nextInt(10) == 0 ? 9_000 : random.nextInt(40)];
        random.nextBytes(bytes);
        return new Decree.Payload(bytes);
    }

    private Ballot ballot() {
        return new Ballot(number(), node());
    }

    private NodeId node() {
        return new NodeId(1 + random.nextInt(Integer.MAX_VALUE));
    }

    private Slot slot() {
        return new Slot(number());
    }

    /** From 0 to 2^62, small as often as large. */
    private long number() {
        return any() >>> (2 + random.nextInt(60));
    }

    private long any() {
        return random.nextLong();
    }
}
