package dev.synod.node;

import static org.assertj.core.api.Assertions.fail;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.NodeSettings.Limits;
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.Transport;
import dev.synod.paxos.Decree;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.Founders;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Vote;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A few production nodes at one table: time stands still until it is advanced, and messages arrive in order. */
public final class Table {

    private static final Duration HEARTBEAT = Duration.ofMillis(50);
    private static final Duration PATIENCE = Duration.ofMillis(400);

    /** The server's transport never sends a larger message. */
    private static final long LARGEST_MESSAGE = 16L << 20;

    /** In the server's transport, a message of at most this size waits only for the one that is being sent. */
    private static final long SMALL = 64 << 10;

    /** So many bytes have left the sender's queue before they are on a narrow link. */
    private static final long SOCKET = 512 << 10;

    private final TreeMap<NodeId, Node> present = new TreeMap<>();
    private final TreeMap<NodeId, ReplayableJournal> journals = new TreeMap<>();
    private final TreeSet<NodeId> voters = new TreeSet<>();
    private final Map<NodeId, Integer> levels = new HashMap<>();
    private final Map<NodeId, Long> dates = new HashMap<>();
    private final Map<NodeId, Long> capacities = new HashMap<>();
    private final Map<NodeId, Set<NodeId>> connections = new HashMap<>();
    private final Set<NodeId> silenced = new HashSet<>();
    private final Set<List<NodeId>> cut = new HashSet<>();
    private final Set<List<NodeId>> unreached = new HashSet<>();
    private final Map<NodeId, Duration> syncTakes = new HashMap<>();
    private final Map<NodeId, Long> busyUntil = new HashMap<>();
    private final Map<NodeId, Long> rates = new HashMap<>();
    private final Map<NodeId, TreeSet<Long>> narrowArrivals = new HashMap<>();
    private final List<Queued> queuedDecrees = new ArrayList<>();
    private Predicate<PeerMessage> lost = message -> false;
    private Predicate<PeerMessage> twice = message -> false;
    private final PriorityQueue<Letter> letters = new PriorityQueue<>();
    private Optional<Decree.Payload> lastCommand = Optional.empty();
    private Duration latency = Duration.ZERO;
    private boolean smallOvertake;
    private long sent;
    private long nanos = Duration.ofDays(1).toNanos();
    private long drawn = 1;
    private final Limits limits;
    private final ArrayDeque<Runnable> held = new ArrayDeque<>();
    private final Set<NodeId> holding = new HashSet<>();

    /** A message on its way. It leaves when its sender has synced what it depends on. */
    private record Letter(long at, long order, Runnable arrival) implements Comparable<Letter> {
        @Override
        public int compareTo(Letter other) {
            return at == other.at ? Long.compare(order, other.order) : Long.compare(at, other.at);
        }
    }

    private record Queued(NodeId from, NodeId to, long bytes, long until) {}

    public Table(int nodes) {
        this(nodes, nodes);
    }

    /** Of {@code nodes} members only the first {@code present} come. */
    public Table(int nodes, int present) {
        this(nodes, present, Limits.STANDARD);
    }

    public Table(int nodes, int present, Limits limits) {
        this.limits = limits;
        for (int number = 1; number <= nodes; number++) {
            voters.add(new NodeId(number));
        }
        voters.stream().limit(present).forEach(this::start);
    }

    /** From its next start on, the node runs a release that supports this feature level. */
    public void install(NodeId node, int level) {
        levels.put(node, level);
    }

    /** If the node founds the cluster, its clock shows so many microseconds since 1970. Otherwise it shows 0. */
    void setDate(NodeId node, long micros) {
        dates.put(node, micros);
    }

    /** From its next start on, the node can hold a state of so many bytes. */
    public void setCapacity(NodeId node, long bytes) {
        capacities.put(node, bytes);
    }

    public void start(NodeId self) {
        start(self, Optional.empty(), Optional.ofNullable(Founders.addresses(voters).get(self)));
    }

    public void startAt(NodeId self, String address) {
        start(self, Optional.empty(), Optional.of(address));
    }

    /** Starts a new node at the address of a first member, whose place it wants. */
    public void startInPlaceOf(NodeId self, NodeId lost) {
        start(self, Optional.of(lost), Optional.ofNullable(Founders.addresses(voters).get(lost)));
    }

    private void start(NodeId self, Optional<NodeId> replaces, Optional<String> address) {
        var members = Founders.addresses(voters);
        var own = limits.withCapacity(capacities.getOrDefault(self, limits.capacity()));
        int level = levels.getOrDefault(self, FeatureLevel.NEWEST);
        var settings = new NodeSettings(self, members, address, replaces, HEARTBEAT, PATIENCE, own, level);
        var memory = journals.computeIfAbsent(self, any -> new ReplayableJournal(() -> standStill(self)));
        var ports = new NodePorts(
                memory, new Wires(self), new StoppedClock(self), this::draw, work -> inBackground(self, work));
        present.put(self, new Node(settings, ports));
    }

    private void inBackground(NodeId node, Runnable work) {
        if (holding.contains(node)) {
            held.add(work);
        } else {
            work.run();
        }
    }

    /** From now on no work in the background comes to its end, on any node. */
    void holdBackground() {
        present.keySet().forEach(this::holdBackground);
    }

    /** From now on no work of this node in the background comes to its end. */
    public void holdBackground(NodeId node) {
        holding.add(node);
    }

    /** Work in the background is done at once again, and first what was held. */
    void releaseBackground() {
        holding.clear();
        while (!held.isEmpty()) {
            held.remove().run();
        }
    }

    /** Does the work in the background that was held so far, and holds what follows from it. */
    public void stepBackground() {
        for (int left = held.size(); left > 0; left--) {
            held.remove().run();
        }
    }

    public ReplayableJournal journal(NodeId node) {
        return journals.getOrDefault(node, new ReplayableJournal());
    }

    /** The node's disk has no room any more, or has room again. */
    void fillDisk(NodeId node, boolean isFull) {
        Optional.ofNullable(journals.get(node)).orElseThrow().setFull(isFull);
    }

    /** The node comes back later with an empty disk. */
    public void loseDisk(NodeId node) {
        kill(node);
        journals.remove(node);
    }

    /** The node's volume is restored from a backup, and the node is started again. */
    void restore(NodeId node, ReplayableJournal backup) {
        kill(node);
        journals.put(node, backup);
        start(node);
    }

    /** As SIGKILL does: the node is gone, and its peers' connections with it. */
    public void kill(NodeId node) {
        present.remove(node);
        present.values().forEach(peer -> peer.connectionLost(node));
    }

    /** Nothing that the node says arrives any more; it still hears. */
    public void silence(NodeId node) {
        silenced.add(node);
    }

    /** What the node says arrives again. */
    void letSpeak(NodeId node) {
        silenced.remove(node);
    }

    /** Nothing arrives any more between two nodes. */
    void cut(NodeId one, NodeId other) {
        cutOneWay(one, other);
        cutOneWay(other, one);
    }

    void cutOneWay(NodeId from, NodeId to) {
        cut.add(List.of(from, to));
    }

    /** One node cannot connect to the address of the other. It can answer if the other connects. */
    public void hideAddress(NodeId from, NodeId to) {
        unreached.add(List.of(from, to));
    }

    public void mend(NodeId one, NodeId other) {
        unreached.remove(List.of(one, other));
        cut.removeAll(Set.of(List.of(one, other), List.of(other, one)));
    }

    /** From now on each sync of the node's disk takes so long, and the node does nothing else meanwhile. */
    void slowDown(NodeId node, Duration sync) {
        syncTakes.put(node, sync);
    }

    /** These messages get lost from now on. */
    public void lose(Predicate<PeerMessage> which) {
        lost = which;
    }

    /** These messages arrive twice from now on. */
    void duplicate(Predicate<PeerMessage> which) {
        twice = which;
    }

    /** What this node gets comes through a link that carries so many bytes a second, one message after the other. */
    void narrow(NodeId node, long bytesPerSecond) {
        rates.put(node, bytesPerSecond);
    }

    /** From now on, small messages overtake large ones on narrow links, as they do in the server's transport. */
    void letSmallMessagesOvertake() {
        smallOvertake = true;
    }

    /** Messages take so long from now on, except on narrow links. */
    public void delay(Duration each) {
        latency = each;
    }

    private long arrival(NodeId from, NodeId to, PeerMessage message) {
        var rate = rates.get(to);
        if (rate == null) {
            return now(from) + latency.toNanos();
        }
        long bytes = size(message) + (message instanceof PeerMessage.Part part ? part.bytes().length : 0);
        var arrivals = narrowArrivals.computeIfAbsent(to, node -> new TreeSet<>(Set.of(0L)));
        boolean isOfLedger = message instanceof PeerMessage.PresidentNews
                || message instanceof PeerMessage.Consensus(Message.Chosen chosen);
        if (smallOvertake && bytes <= SMALL && !isOfLedger && arrivals.last() > now(from)) {
            return Objects.requireNonNull(arrivals.higher(now(from)));
        }
        long begins = Math.max(now(from), arrivals.last());
        if (message instanceof PeerMessage.Consensus(Message.Chosen chosen)) {
            queuedDecrees.add(new Queued(from, to, bytes, begins - SOCKET * Duration.ofSeconds(1).toNanos() / rate));
        }
        arrivals.add(begins + bytes * Duration.ofSeconds(1).toNanos() / rate);
        return arrivals.last();
    }

    /** The server's transport drops messages if so many bytes wait for a peer. */
    private boolean isCongested(NodeId to) {
        long waits = narrowArrivals.containsKey(to) ? narrowArrivals.get(to).last() - nanos : 0;
        return waits / 1e9 * rates.getOrDefault(to, 0L) > 2 * LARGEST_MESSAGE;
    }

    private void standStill(NodeId node) {
        keepBusy(node, syncTakes.getOrDefault(node, Duration.ZERO));
    }

    /** What the node is doing takes so much longer. */
    void keepBusy(NodeId node, Duration time) {
        busyUntil.put(node, now(node) + time.toNanos());
    }

    private long now(NodeId node) {
        return Math.max(nanos, busyUntil.getOrDefault(node, nanos));
    }

    public Node node(int number) {
        var node = present.get(new NodeId(number));
        if (node == null) {
            throw new IllegalArgumentException("node " + number + " is not at the table");
        }
        return node;
    }

    /** The node that presides. */
    public Node president() {
        return present.values().stream()
                .filter(node -> node.status().role() == NodeStatus.Role.PRESIDING)
                .reduce((one, other) -> other)
                .orElseThrow();
    }

    public List<Node> all() {
        return List.copyOf(present.values());
    }

    public List<Node> others(Node node) {
        return present.values().stream().filter(other -> other != node).toList();
    }

    /** Lets time pass, a millisecond after the other, and everybody do what is due. */
    public void advance(Duration time) {
        for (long left = time.toMillis(); left > 0; left--) {
            nanos += Duration.ofMillis(1).toNanos();
            settle();
        }
    }

    /** Turns the nodes and carries letters until nobody has anything to do at this time. */
    public void settle() {
        do {
            var due = new ArrayList<Letter>();
            while (hasLetter()) {
                due.add(letters.remove());
            }
            due.forEach(letter -> letter.arrival().run());
            present.forEach((id, node) -> {
                if (now(id) == nanos) {
                    node.turn();
                    checkThatItCanSleep(id, node);
                }
            });
        } while (hasLetter());
    }

    /** A node that leaves undone what was due before its turn would take turn after turn, and a whole processor. */
    private void checkThatItCanSleep(NodeId id, Node node) {
        long late = nanos - node.dueNanos();
        if (late > 0) {
            throw new AssertionError("node " + id + " cannot sleep: a turn is due since " + Duration.ofNanos(late));
        }
    }

    private boolean hasLetter() {
        return !letters.isEmpty() && letters.element().at() <= nanos;
    }

    /** Advances until the answer is there. */
    public <T> T wait(CompletableFuture<T> answer) {
        for (int left = 20_000; left > 0 && !answer.isDone(); left--) {
            advance(Duration.ofMillis(1));
        }
        if (!answer.isDone()) {
            throw new AssertionError("no answer within 20 s");
        }
        return answer.join();
    }

    /** The command that was sent last to the voters. */
    public Decree.Payload lastCommand() {
        return lastCommand.orElseThrow();
    }

    private void note(PeerMessage message) {
        if (message instanceof PeerMessage.Consensus(Message.Accept accept)
                && !accept.decrees().isEmpty()
                && accept.decrees().getLast() instanceof Decree.Payload payload) {
            lastCommand = Optional.of(payload);
        }
    }

    /** Opens a session that lasts for an hour, at the first node. */
    public SessionId openSession() {
        return openSession(Duration.ofHours(1));
    }

    public SessionId openSession(Duration ttl) {
        var opening = new Command.OpenSession(new ProcessName("bulk"), ttl, Map.of(), Optional.empty());
        return wait(node(1).submit(opening, Duration.ofSeconds(5))) instanceof Answer.Done<Outcome> done
                        && done.value() instanceof Outcome.SessionOpened(var session)
                ? session.id()
                : fail("no session");
    }

    /** Bytes of the decrees in a message. */
    private static long size(PeerMessage message) {
        var decrees = switch (message) {
            case PeerMessage.Consensus(Message.Accept accept) -> accept.decrees().stream();
            case PeerMessage.Consensus(Message.Promise promise) -> promise.votes().stream().map(Vote::decree);
            case PeerMessage.Consensus(Message.Chosen chosen) -> chosen.decrees().stream();
            case PeerMessage.Forward forward -> forward.commands().stream().map(PeerMessage.Forwarded::payload);
            default -> Stream.<Decree>empty();
        };
        return decrees.mapToLong(Decree::size).sum();
    }

    private void arrive(NodeId from, NodeId to, PeerMessage message) {
        var receiver = present.get(to);
        if (receiver != null) {
            receiver.received(from, message);
        }
    }

    private long draw(long bound) {
        drawn = drawn * 6364136223846793005L + 1442695040888963407L;
        return Math.floorMod(drawn >> 16, bound);
    }

    /** As the real transport, it drops a message if neither node keeps a connection to the other. */
    private final class Wires implements Transport {
        private final NodeId self;

        private Wires(NodeId self) {
            this.self = self;
        }

        @Override
        public void connectTo(SortedMap<NodeId, String> nodes) {
            connections.put(self, Set.copyOf(nodes.keySet()));
        }

        @Override
        public void send(NodeId to, PeerMessage message) {
            note(message);
            boolean isLost = (message instanceof PeerMessage.Relayed && to.equals(self)) // a peer may ask for that
                    || !(calls(self, to) || calls(to, self))
                    || silenced.contains(self)
                    || cut.contains(List.of(self, to))
                    || isCongested(to)
                    || lost.test(message);
            if (!isLost && size(message) <= LARGEST_MESSAGE) {
                letters.add(new Letter(arrival(self, to, message), sent++, () -> arrive(self, to, message)));
                if (twice.test(message)) {
                    letters.add(new Letter(now(self), sent++, () -> arrive(self, to, message)));
                }
            }
        }

        @Override
        public long queuedDecreeBytes(NodeId to) {
            queuedDecrees.removeIf(it -> it.until() <= nanos);
            return queuedDecrees.stream()
                    .filter(it -> it.from().equals(self) && it.to().equals(to))
                    .mapToLong(Queued::bytes)
                    .sum();
        }

        @Override
        public Optional<Set<NodeId>> reachedBy() {
            return Optional.of(present.keySet().stream()
                    .filter(node -> calls(node, self) && !cut.contains(List.of(node, self)))
                    .collect(Collectors.toSet()));
        }

        /** A peer whose messages a test makes up calls everybody. */
        private boolean calls(NodeId from, NodeId to) {
            boolean wants = !journals.containsKey(from) || connections.getOrDefault(from, Set.of()).contains(to);
            return wants && !unreached.contains(List.of(from, to));
        }
    }

    private final class StoppedClock implements NodeClock {
        private final NodeId node;

        private StoppedClock(NodeId node) {
            this.node = node;
        }

        @Override
        public long nanos() {
            return now(node);
        }

        @Override
        public Instant wall() {
            return Instant.EPOCH.plusNanos(nanos());
        }

        @Override
        public long wallMicros() {
            return dates.getOrDefault(node, 0L);
        }
    }
}
