package dev.synod.server.transport;

import dev.synod.client.internal.Backoff;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.NodeId;
import dev.synod.server.transport.tls.Certificates;
import dev.synod.server.transport.v1.Wire;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to one peer: a stream, and a new one whenever it ends. Everything except {@link #isOpen}, {@link
 * #lastRefusal}, {@link #isUnstable}, {@link #isUnreached} and {@link #send} runs on the event loop.
 */
final class PeerConnection implements OutgoingStream.Events {

    private static final Logger LOG = LoggerFactory.getLogger(PeerConnection.class);

    /**
     * If a stream ends sooner, the peer is not really available, and the delay before the next attempt continues to
     * grow.
     */
    private static final Duration STEADY = Duration.ofSeconds(1);

    /** After this many attempts, about eight seconds, an address that has never answered is logged. */
    private static final int UNANSWERED = 2;

    /** After this many attempts, about four seconds, a host name that does not resolve is logged. */
    private static final int UNRESOLVED = 12;

    /** This many streams in a row that fall silent, each soon after the last, are logged. */
    private static final int SILENCES = 3;

    private static final Duration SOON = Duration.ofMinutes(1);

    /** Time for a peer to learn that it is a member, and for this node to try again. */
    private static final Duration TO_REACH = Duration.ofSeconds(3);

    /** A refusal may name several hosts, and its remedy comes last. */
    private static final int LONGEST_REASON = 1_000;

    /** Java's message if the other end refused the TLS handshake. */
    private static final String ALERT = "Received fatal alert: ";

    private final TransportContext transport;
    private final NodeId peer;
    private final PeerAddress address;
    private final MessageSender sender;
    private final ReconnectDelay backoff =
            new ReconnectDelay(bound -> ThreadLocalRandom.current().nextLong(bound));
    private Optional<OutgoingStream> stream = Optional.empty();
    private Optional<OutgoingStream> successor = Optional.empty();
    /** The certificates have changed since the successor was opened. */
    private boolean outdated;
    private int unresolved;
    private int unanswered;
    /** A node has answered at this address. If it is silent later, the address is not the reason. */
    private boolean wasReached;
    private boolean closed;
    private volatile int silences;
    private volatile long endedAt;
    private volatile long triedSince = System.nanoTime();
    private volatile Optional<String> lastRefusal = Optional.empty();

    PeerConnection(TransportContext transport, NodeId peer, PeerAddress address) {
        this.transport = transport;
        this.peer = peer;
        this.address = address;
        sender = new MessageSender(transport, peer);
        if (transport.settings().role() == TransportSettings.Role.OBSERVER) {
            sender.expectStream(); // it connects only when it has something to send
        }
    }

    PeerAddress address() {
        return address;
    }

    boolean isOpen() {
        return sender.isOpen();
    }

    /** Says who has refused the last attempt to connect, and why; empty if nobody has. */
    Optional<String> lastRefusal() {
        return lastRefusal;
    }

    /** Whether streams have lately fallen silent again and again. */
    boolean isUnstable() {
        return silences >= SILENCES && System.nanoTime() - endedAt < SOON.toNanos();
    }

    /** Whether no attempt to connect has succeeded for some seconds. */
    boolean isUnreached() {
        return !isOpen() && System.nanoTime() - triedSince > TO_REACH.toNanos();
    }

    void send(PeerMessage message) {
        sender.send(message);
    }

    long queuedDecreeBytes() {
        return sender.queuedDecreeBytes();
    }

    void connect() {
        if (!closed && stream.isEmpty()) { // a successor may have been welcomed meanwhile
            OutgoingStream next = new OutgoingStream(transport, address, this);
            stream = Optional.of(next);
            next.greet(peer);
        }
    }

    /** Opens another stream with the newest certificates. It replaces the present one when the peer accepts it. */
    @Override
    public void renewed() {
        outdated = successor.isPresent();
        if (!closed && !outdated && stream.isPresent()) {
            OutgoingStream next = new OutgoingStream(transport, address, this);
            successor = Optional.of(next);
            next.greet(peer);
        }
    }

    /** Closes the connection for good, because the peer was removed or has another address. */
    void leave() {
        if (isOpen() && wasReached) {
            LOG.info("node={} peer={} no longer used at={}", transport.settings().self(), peer, address);
        }
        close();
    }

    /** Closes the connection for good. */
    void close() {
        closed = true;
        sender.close();
        stream.ifPresent(OutgoingStream::disconnect);
        successor.ifPresent(OutgoingStream::disconnect);
    }

    @Override
    public void welcomed(OutgoingStream welcome) {
        unresolved = 0;
        wasReached = true;
        lastRefusal = Optional.empty();
        if (successor.equals(Optional.of(welcome))) {
            stream.ifPresent(OutgoingStream::leave);
            stream = successor;
            successor = Optional.empty();
        }
        sender.open(welcome);
        sender.deliverSoon();
        if (outdated) {
            renewed();
        }
        LOG.info("node={} peer={} reached at={}", transport.settings().self(), peer, address);
    }

    @Override
    public void ready() {
        sender.deliverSoon();
    }

    @Override
    public void heard(Optional<List<Wire.PeerMessage>> messages) {
        transport.intake().take(peer, messages);
    }

    @Override
    public void ended(OutgoingStream end, Wire.Farewell farewell) {
        if (successor.equals(Optional.of(end))) {
            successor = Optional.empty();
            tell(farewell, false);
            transport.after(backoff.next(), this::renewed);
            return;
        }
        Duration age = stream.map(OutgoingStream::age).orElse(Duration.ZERO);
        stream = Optional.empty();
        sender.close();
        tell(farewell, !age.isZero());
        warnOfSilences(farewell.getReason(), age);
        if (age.compareTo(STEADY) >= 0) {
            backoff.reset();
        }
        transport.after(backoff.next(), this::connect);
    }

    /** Why the peer refuses this node; empty if it is only unreachable. */
    private static Optional<String> refusal(Wire.Farewell farewell, String reason) {
        if (farewell.getRefused()) {
            return Optional.of(reason);
        }
        return Optional.of(reason)
                .filter(message -> message.contains(ALERT))
                .map(message -> "it does not accept the certificate of this node ("
                        + message.substring(message.indexOf(ALERT) + ALERT.length()) + "); its log says why");
    }

    /** What is wrong with the peer's certificate, without the remedy; empty if the attempt ended for another reason. */
    private static Optional<String> refusedCertificate(String reason) {
        return Optional.of(reason)
                .filter(message -> message.contains(Certificates.PRESENTED))
                .map(message -> message.substring(message.indexOf(Certificates.PRESENTED)).split("\\. ", 2)[0])
                .map(Handshake::printable);
    }

    private void tell(Wire.Farewell farewell, boolean wasWelcome) {
        String reason = Handshake.printable(farewell.getReason(), LONGEST_REASON);
        var refusal = refusal(farewell, reason);
        lastRefusal = refusal.map(why -> "refuses this node: " + why)
                .or(() -> refusedCertificate(farewell.getReason()).map(why -> "this node refuses it: it" + why));
        refusal.filter(why -> transport.once().first(peer, address, why)).ifPresent(why ->
                LOG.warn("node={} peer={} at={} refused this node: {}", transport.settings().self(), peer, address,
                        why));
        if (farewell.getFound() > 0 && peer.isOfSeries(new NodeId(farewell.getFound()))) {
            if (transport.once().first(peer, address, "replaced")) {
                LOG.info("node={} peer={} not found at={}: {}", transport.settings().self(), peer, address, reason);
            }
            transport.inbox().replaced(peer, new NodeId(farewell.getFound()));
        }
        if (farewell.getDuplicate()) {
            transport.duplicates().found(transport.settings().self());
        }
        if (wasWelcome) {
            triedSince = System.nanoTime();
            LOG.info("node={} peer={} lost: {}", transport.settings().self(), peer, reason);
            transport.inbox().connectionLost(peer);
        } else {
            LOG.debug("node={} peer={} not reached at={}: {}", transport.settings().self(), peer, address, reason);
            warnOfWrongAddress(reason);
        }
    }

    /** A network that drops only large packets lets each greeting through, so the peer seems to be reachable. */
    private void warnOfSilences(String reason, Duration age) {
        int before = age.compareTo(SOON) < 0 ? silences : 0;
        silences = !age.isZero() && reason.equals(FrameStream.SILENT) ? before + 1 : 0;
        endedAt = System.nanoTime();
        if (isUnstable() && transport.once().first(peer, address, "silences")) {
            LOG.warn("node={} peer={} at={} accepts connections, but they fall silent again and again. If neither node"
                    + " pauses, the network may drop large packets: check its MTU",
                    transport.settings().self(), peer, address);
        }
    }

    /** Without a warning, a peer with a wrong address would only seem to be down. */
    private void warnOfWrongAddress(String reason) {
        unresolved = reason.startsWith(OutgoingStream.UNRESOLVED) ? unresolved + 1 : 0;
        boolean hasNoAddress = unresolved == UNRESOLVED || reason.equals(OutgoingStream.NO_NAME_SERVICE);
        if (hasNoAddress && transport.once().first(peer, address, "unresolved")) {
            LOG.warn("node={} peer={} at={} has a host name that does not resolve; this node keeps trying: {}",
                    transport.settings().self(), peer, address, reason);
        }
        unanswered = !wasReached && reason.equals(OutgoingStream.NO_ANSWER) ? unanswered + 1 : 0;
        boolean seemsWrong = unanswered == UNANSWERED || reason.equals(OutgoingStream.NOT_A_NODE);
        if (seemsWrong && transport.once().first(peer, address, "wrong address")) {
            // The operating system also accepts connections for a process that is paused.
            String check = reason.equals(OutgoingStream.NO_ANSWER) ? "If that node is not paused, check" : "Check";
            LOG.warn("node={} peer={} at={} {}. {} that synod.cluster.members names that node's synod.peer.port"
                    + " (7172 by default), not the port of its API", transport.settings().self(), peer, address,
                    reason, check);
        }
    }

    /**
     * The delay before the next attempt to connect: none before the first, then 20 ms, doubled each time up to 500 ms.
     * The real delay is random, between half of that and all of it, so that nodes do not try at the same time.
     */
    static final class ReconnectDelay {

        private static final Backoff PAUSES = new Backoff(Duration.ofMillis(20), Duration.ofMillis(500));

        private final LongUnaryOperator below;
        private int attempts;

        /** @param below returns a random number from 0 to its argument, exclusive */
        ReconnectDelay(LongUnaryOperator below) {
            this.below = below;
        }

        Duration next() {
            long half = attempts == 0 ? 0 : PAUSES.after(attempts).toNanos() / 2;
            attempts++;
            return Duration.ofNanos(half + below.applyAsLong(half + 1));
        }

        /** Starts again without a delay, because the peer was available. */
        void reset() {
            attempts = 0;
        }
    }
}
