package dev.synod.server.transport;

import dev.synod.node.port.MessageSize;
import dev.synod.node.port.NodeRelease;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.NodeId;
import dev.synod.server.tls.Handshakes;
import dev.synod.server.tls.IncomingTls;
import dev.synod.server.tls.StrangerMemory;
import dev.synod.server.transport.Handshake.Reason;
import dev.synod.server.transport.Handshake.Refusal;
import dev.synod.server.transport.tls.PeerAuthentication;
import dev.synod.server.transport.v1.Wire;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts streams that other nodes open, refuses invalid ones, and sends answers over the others. Everything except
 * {@link #send} runs on the event loop.
 */
final class PeerServer {

    private static final Logger LOG = LoggerFactory.getLogger(PeerServer.class);

    private static final Refusal NO_GREETING = new Refusal(
            Reason.NO_GREETING, "the first message is not a greeting: only nodes of Synod may use synod.peer.port");

    /** Maximum number of streams. Observers are refused earlier than members, which the cluster needs more. */
    static final int MOST = 1_100;

    static final int MOST_WITH_AN_OBSERVER = 1_000;

    /** Maximum number of connections whose greeting was not accepted. Each takes a file, and with TLS much memory. */
    static final int MOST_STRANGERS = 128;

    /**
     * Delay between two callers that are told of a new certificate: a thousand must not connect again at the same time.
     */
    private static final Duration BETWEEN_RENEWALS = Duration.ofMillis(20);

    private final TransportContext transport;
    private final Map<NodeId, IncomingStream> streams = new ConcurrentHashMap<>();
    /** Open streams for which their node has opened a newer one, the oldest first. */
    private final SequencedMap<IncomingStream, NodeId> displaced = new LinkedHashMap<>();

    private final LinkedHashSet<IncomingStream> strangers = new LinkedHashSet<>();
    private final AnswerBudget answers = new AnswerBudget();
    private final IncomingTls.Limits handshakes =
            new IncomingTls.Limits(new Handshakes(), MOST_STRANGERS, new StrangerMemory<>());
    private int open;

    PeerServer(TransportContext transport) {
        this.transport = transport;
    }

    /** Begins to read a new connection. The oldest stranger makes room for it, so that members still get in. */
    void opened(Channel channel) {
        var stream = new IncomingStream(transport, this);
        channel.pipeline().addLast(
                new TlsDetection(transport, stream, engine -> new IncomingTls(engine, channel, handshakes)));
        stream.attach(channel, Optional.empty());
        strangers.add(stream);
        var _ = channel.closeFuture().addListener(_ -> strangers.remove(stream));
        if (strangers.size() > MOST_STRANGERS) {
            strangers.removeFirst().disconnect();
        }
    }

    /** Checks the first parcel of a stream. */
    void greeted(IncomingStream stream, Optional<Wire.Parcel> parcel) {
        Optional<Wire.Greeting> greeting = parcel.filter(Wire.Parcel::hasGreeting).map(Wire.Parcel::getGreeting);
        Optional<Refusal> refusal = greeting.isPresent() ? refusal(greeting.get(), stream) : Optional.of(NO_GREETING);
        if (refusal.filter(this::isPremature).isPresent()) {
            stream.end(FrameStream.farewell(
                    "node " + transport.settings().self() + " does not know the cluster's members yet"));
        } else if (refusal.filter(why -> why.reason() == Reason.REPLACED_RECEIVER).isPresent()) {
            var farewell = FrameStream.farewell(refusal.get().sentence());
            stream.end(farewell.toBuilder().setFound(transport.settings().self().number()).build());
        } else if (refusal.isPresent()) {
            if (refusal.get().reason() == Reason.OLD_RELEASE && isMember(greeting.orElseThrow(), stream)) {
                transport.inbox().levelNeeded(greeting.orElseThrow().getLevel()); // perhaps it is this node
            }
            refuse(stream, refusal.get());
        } else {
            accept(stream, greeting.orElseThrow());
            transport.guard().ifPresent(guard -> watch(stream, greeting.orElseThrow(), false));
        }
    }

    /** Whether the sender is a member, as far as its certificate says. */
    private boolean isMember(Wire.Greeting greeting, IncomingStream stream) {
        return greeting.getRole() == Wire.Role.MEMBER && stream.mayBeMember() && stranger(greeting, stream).isEmpty();
    }

    /** A node that has just joined does not know all members yet, and some of them connect to it already. */
    private boolean isPremature(Refusal refusal) {
        return refusal.reason() == Reason.OTHER_CERTIFICATE
                && !transport.guard().orElseThrow().knowsMembers();
    }

    private Optional<Refusal> refusal(Wire.Greeting greeting, IncomingStream stream) {
        int most = greeting.getRole() != Wire.Role.OBSERVER && stream.mayBeMember() ? MOST : MOST_WITH_AN_OBSERVER;
        return transport.handshake()
                .refusal(greeting)
                .or(() -> stranger(greeting, stream))
                .or(() -> transport.handshake().takenId(greeting))
                .or(() -> transport.handshake().lacksCallers(greeting))
                .or(() -> open >= most ? Optional.of(crowded()) : Optional.empty());
    }

    private Optional<Refusal> stranger(Wire.Greeting greeting, IncomingStream stream) {
        var claim = greeting.getRole() == Wire.Role.OBSERVER ? PeerAuthentication.Claim.OBSERVER
                : PeerAuthentication.Claim.MEMBER;
        return transport.guard()
                .flatMap(guard -> guard.refusal(new NodeId(greeting.getFrom()), claim, stream.session().orElseThrow()))
                .map(sentence -> new Refusal(Reason.OTHER_CERTIFICATE, sentence));
    }

    /**
     * Checks a caller's certificate regularly, since members change and certificates expire. A member loses its
     * rights only after the second failure, so that a president that was removed can still hand over. Any other
     * caller loses them at the first.
     */
    private void watch(IncomingStream stream, Wire.Greeting greeting, boolean doubtful) {
        transport.after(PeerAuthentication.CHECKED_EVERY, () -> {
            if (stream.isOpen()) {
                var refusal = stranger(greeting, stream);
                if (doubtful) {
                    stream.doubtMembership();
                    refusal.ifPresent(reason -> refuse(stream, reason));
                }
                watch(stream, greeting, refusal.isPresent() || !stream.mayBeMember());
            }
        });
    }

    /** Checks the accepted streams again. Some may have come before this node knew its own cluster. */
    void refuseOtherClusters() {
        for (var stream : Stream.concat(displaced.keySet().stream(), streams.values().stream()).toList()) {
            transport.handshake().otherFounding(stream.greeting()).ifPresent(refusal -> refuse(stream, refusal));
        }
    }

    private Refusal crowded() {
        return new Refusal(Reason.CROWDED, "node " + transport.settings().self() + " has "
                + MOST_WITH_AN_OBSERVER + " open streams already. Let observers learn from other observers");
    }

    private void refuse(IncomingStream stream, Refusal refusal) {
        String address = stream.host();
        if (transport.once().first(address, refusal.reason())) {
            LOG.warn("node={} refused a peer at={}: {}", transport.settings().self(), address, refusal.sentence());
        }
        int level = refusal.reason() == Reason.OLD_RELEASE ? transport.handshake().level() : 0;
        stream.end(FrameStream.refusal(refusal.sentence()).toBuilder().setLevel(level).build());
    }

    /**
     * Accepts the newest stream of a peer. An older one may still deliver messages, and is closed after a while. It is
     * left over from a renewal or a network failure; or a second process has the same id.
     */
    private void accept(IncomingStream stream, Wire.Greeting greeting) {
        NodeId from = new NodeId(greeting.getFrom());
        open++;
        strangers.remove(stream);
        stream.accept(from, greeting);
        if (isOfMember(from, stream) && stream.mayBeMember()) {
            transport.duplicates().greeted(from, greeting.getProcess());
        }
        if (greeting.getRole() != Wire.Role.ROLE_NOT_SAID) {
            stream.answerBy(new MessageSender(transport, from));
            answers.add(stream);
        }
        Optional.ofNullable(streams.put(from, stream)).ifPresent(older -> {
            displaced.put(older, from);
            transport.after(TransportContext.SILENCE, () -> endIfReplaced(from, older));
        });
        stream.welcome();
    }

    private void endIfReplaced(NodeId from, IncomingStream older) {
        if (displaced.containsKey(older)) {
            var farewell = FrameStream.refusal("node " + from + " opened a newer stream to node "
                    + transport.settings().self()
                    + ". If this happens repeatedly, two processes have the same synod.node.id");
            older.end(farewell.toBuilder().setDuplicate(transport.duplicates().nodes().contains(from)).build());
        }
    }

    private boolean isOfMember(NodeId from, IncomingStream stream) {
        return transport.handshake().isMember(from) && !stream.isOfObserver();
    }

    /** The members that have a stream to this node. Any thread may call this. */
    Set<NodeId> members() {
        return streams.entrySet().stream()
                .filter(entry -> isOfMember(entry.getKey(), entry.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    SortedMap<NodeId, NodeRelease> releases() {
        SortedMap<NodeId, NodeRelease> releases = new TreeMap<>();
        streams.forEach((node, stream) -> releases.put(node, stream.release()));
        return releases;
    }

    /** Asks all callers to open new connections with the new certificates. */
    void renew() {
        var wait = Duration.ZERO;
        for (var stream : streams.values()) {
            transport.after(wait, stream::renew);
            wait = wait.plus(BETWEEN_RENEWALS);
        }
    }

    /**
     * Sends a message over the stream that the node opened. False if there is none that reads answers. Any thread may
     * call this.
     */
    boolean send(NodeId to, PeerMessage message) {
        IncomingStream stream = streams.get(to);
        if (stream == null || !stream.send(message)) {
            return false;
        }
        answers.sent(MessageSize.of(message));
        return true;
    }

    /** Any thread may call this. */
    long queuedDecreeBytes(NodeId to) {
        IncomingStream stream = streams.get(to);
        return stream == null ? 0 : stream.queuedDecreeBytes();
    }

    /** If the newest stream of a node ends, the one before it serves again. */
    void ended(NodeId from, IncomingStream stream) {
        open--;
        displaced.remove(stream);
        if (streams.remove(from, stream)) {
            displaced.reversed().keySet().stream()
                    .filter(older -> from.equals(displaced.get(older)))
                    .findFirst()
                    .ifPresent(older -> streams.put(displaced.remove(older), older));
            transport.inbox().connectionLost(from);
        }
    }
}
