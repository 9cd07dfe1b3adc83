package dev.synod.node.observer;

import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.PeerMessage.Elsewhere;
import dev.synod.node.port.PeerMessage.Follow;
import dev.synod.node.port.PeerMessage.PresidentNews;
import dev.synod.node.port.SupportedLevels;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sends the ledger to nodes that learn from this one without a vote, its readers. The president redirects new readers
 * to other voters. A node with enough readers redirects new ones to its readers. So they form a tree, and their number
 * does not slow the president down.
 */
public final class ObserverFeed {

    /** After this many heartbeat intervals of silence, a reader is removed. */
    private static final int HEARTBEATS_TO_FORGET = 60;

    /** Heartbeat intervals between two news messages to the readers. */
    private static final int HEARTBEATS_BETWEEN_NEWS = 4;

    /** After this many heartbeat intervals of silence, a reader may be dead. It normally asks every ten. */
    private static final int HEARTBEATS_ALIVE = 25;

    /** If a node that was sent elsewhere comes back after this time, perhaps nobody has answered it there. */
    private static final int HEARTBEATS_ELSEWHERE = 25;

    /** After so many returns, it reaches no other member, and the president lets it learn here. */
    private static final int RETURNS = 3;

    /** A node that was away for longer begins again. */
    private static final int HEARTBEATS_TO_RETURN = 300;

    /** The last time that this president sent a node elsewhere, and how often the node has come back. */
    private record Redirect(long at, int returns) {}

    private static final class Reader {

        private Slot next = Slot.ZERO;
        private Slot asked = Slot.ZERO;
        private Slot learned = Slot.ZERO;
        private boolean needsSnapshot;

        /** The end of the ledger when it last asked. */
        private Slot target = Slot.ZERO;

        private boolean keepsUp;

        /** It has asked twice for one slot while decrees were queued. Further ones may be useless, so they wait. */
        private boolean isInDoubt;

        private Optional<DiskId> disk = Optional.empty();
        private boolean isUnverified;
        private long capacity;
        private long heardAt;
        private Optional<String> address = Optional.empty();
        private Optional<Set<NodeId>> reachedBy = Optional.empty();
        private SupportedLevels levels = new SupportedLevels(FeatureLevel.FIRST, new TreeMap<>());
    }

    private final NodeSettings settings;
    private final NodePorts ports;
    private final ConsensusDriver consensus;
    private final long heartbeat;
    private final Map<NodeId, Reader> readers = new LinkedHashMap<>();
    private final Map<NodeId, Redirect> redirects = new LinkedHashMap<>();

    private int heartbeats;
    private boolean newsDue;

    public ObserverFeed(NodeSettings settings, NodePorts ports, ConsensusDriver consensus) {
        this.settings = settings;
        this.ports = ports;
        this.consensus = consensus;
        heartbeat = settings.heartbeat().toNanos();
    }

    /** How many observers learn here. A voter that learns in the same way, for lack of its disk, is none. */
    public int readers() {
        var configuration = consensus.configuration();
        return (int) readers.keySet().stream().filter(node -> !configuration.isVoter(node)).count();
    }

    /** Whether the node is a reader whose data does not survive a restart. It can never vote. */
    public boolean isInMemory(NodeId node) {
        return Optional.ofNullable(readers.get(node)).filter(reader -> reader.disk.isEmpty()).isPresent();
    }

    /** Which feature levels this node and its readers support. */
    public SupportedLevels levels() {
        var older = new TreeMap<NodeId, Integer>();
        readers.forEach((node, reader) -> {
            older.putAll(reader.levels.older());
            if (reader.levels.own() < settings.level()) {
                older.put(node, reader.levels.own());
            }
        });
        return new SupportedLevels(settings.level(), older);
    }

    /** The disk with which a reader would vote. */
    public Optional<DiskId> disk(NodeId node) {
        return Optional.ofNullable(readers.get(node)).flatMap(reader -> reader.disk);
    }

    /** The address at which a reader says that others reach it. */
    public Optional<String> address(NodeId node) {
        return Optional.ofNullable(readers.get(node)).flatMap(reader -> reader.address);
    }

    /** The members that have connected to a reader's address; empty if it does not say. */
    public Optional<Set<NodeId>> reachedBy(NodeId node) {
        return Optional.ofNullable(readers.get(node)).flatMap(reader -> reader.reachedBy);
    }

    /** How large a replicated state a reader can hold, in bytes; 0 if it is no reader. */
    public long capacity(NodeId node) {
        return Optional.ofNullable(readers.get(node)).map(reader -> reader.capacity).orElse(0L);
    }

    /**
     * Returns the last slot that a reader has learned; {@link Slot#ZERO} if it was silent for long, or can never vote,
     * or lacks the cluster's feature level, or has not yet asked with the rights of a member.
     */
    public Slot progress(NodeId node, long now) {
        return Optional.ofNullable(readers.get(node))
                .filter(reader -> reader.disk.isPresent() && !reader.isUnverified)
                .filter(reader -> reader.levels.own() >= consensus.configuration().level())
                .filter(reader -> isAlive(reader, now))
                .map(reader -> reader.learned)
                .orElse(Slot.ZERO);
    }

    /** The last slots that the readers have learned, without those that were silent for long. */
    public Stream<Slot> learned() {
        long now = ports.clock().nanos();
        return readers.values().stream().filter(reader -> isAlive(reader, now)).map(reader -> reader.learned);
    }

    private boolean isAlive(Reader reader, long now) {
        return now - reader.heardAt <= HEARTBEATS_ALIVE * heartbeat;
    }

    /** Whether a reader has learned all that was chosen when it asked a short time before. */
    public boolean keepsUp(NodeId node) {
        return Optional.ofNullable(readers.get(node)).filter(reader -> reader.keepsUp).isPresent();
    }

    /**
     * Handles a node that wants to learn from this one.
     *
     * @param inTouch whether this node has recently heard from a voter
     */
    public void onFollow(NodeId from, Follow follow, long now, Predicate<NodeId> inTouch) {
        if (!readers.containsKey(from)) {
            var elsewhere = elsewhere(from, follow, inTouch);
            if (!elsewhere.isEmpty()) {
                int returns = consensus.isPresiding() ? countReturns(from, now) : 0;
                if (returns < RETURNS) {
                    ports.transport().send(from, new Elsewhere(new TreeMap<>(elsewhere)));
                    return;
                }
            }
        }
        var reader = readers.computeIfAbsent(from, node -> new Reader());
        reader.keepsUp = reader.target.isAbove(Slot.ZERO)
                && follow.from().isAbove(reader.target)
                && isAlive(reader, now);
        reader.target = consensus.chosenThrough();
        reader.heardAt = now;
        reader.address = follow.address();
        reader.reachedBy = follow.reachedBy();
        reader.disk = follow.disk();
        reader.isUnverified = follow.isUnverified();
        reader.capacity = follow.capacity();
        reader.levels = follow.levels();
        reader.learned = new Slot(Math.max(0, follow.from().number() - 1));
        // If it has learned something since it last asked, the rest is still on its way. Do not send that again.
        boolean isRepeated = follow.from().equals(reader.asked);
        reader.isInDoubt = isRepeated && isSendingTo(from);
        boolean isLost = reader.needsSnapshot || (isRepeated && !reader.isInDoubt);
        if (isLost || follow.from().isAbove(reader.next)) {
            reader.next = follow.from();
            reader.needsSnapshot = false;
        }
        reader.asked = follow.from();
        sendNewDecrees(from, reader);
        ports.transport().send(from, news());
    }

    /** Whether decrees wait for the link to a node. So it is too early to say that it has lost some. */
    public boolean isSendingTo(NodeId node) {
        return ports.transport().queuedDecreeBytes(node) > 0;
    }

    /** Notes a visit of a node that could learn elsewhere. Returns how often it has come back from there. */
    private int countReturns(NodeId from, long now) {
        var last = redirects.getOrDefault(from, new Redirect(now, 0));
        boolean isBack = now - last.at() > HEARTBEATS_ELSEWHERE * heartbeat;
        var noted = isBack ? new Redirect(now, last.returns() + 1) : last;
        redirects.put(from, noted);
        return noted.returns();
    }

    /** Returns the nodes to redirect to; empty if the sender may learn here. */
    private Map<NodeId, String> elsewhere(NodeId from, Follow follow, Predicate<NodeId> inTouch) {
        var others = new TreeMap<NodeId, String>();
        if (consensus.configuration().isMember(from)) {
            return others; // a joining member learns from the president, which lets it vote
        }
        if (consensus.isPresiding()) {
            consensus.configuration().members().forEach((node, member) -> {
                if (member.votes() && !node.equals(settings.self()) && inTouch.test(node)) {
                    others.put(node, member.address());
                }
            });
        } else if (readers.size() >= settings.limits().observers() && follow.disk().isEmpty()) {
            // A node with a disk may become a voter, so its ledger must not come from an observer.
            readers.forEach((node, reader) -> {
                // A member learns here only while it does not hear the president.
                if (!node.equals(from) && !consensus.configuration().isMember(node)) {
                    reader.address.ifPresent(address -> others.put(node, address));
                }
            });
        }
        return others;
    }

    private PresidentNews news() {
        return new PresidentNews(consensus.presidency(), consensus.chosenThrough(), consensus.silence());
    }

    public void heartbeatDue(long now) {
        readers.values().removeIf(reader -> now - reader.heardAt > HEARTBEATS_TO_FORGET * heartbeat);
        redirects.values().removeIf(last -> now - last.at() > HEARTBEATS_TO_RETURN * heartbeat);
        heartbeats++;
        newsDue |= heartbeats % HEARTBEATS_BETWEEN_NEWS == 0;
    }

    /**
     * Sends the newly chosen decrees, and then the news. If a reader hears of a slot that it did not get, decrees were
     * lost, or they wait until its link has room.
     */
    public void endTurn() {
        readers.forEach(this::sendNewDecrees);
        if (newsDue) {
            newsDue = false;
            readers.keySet().forEach(node -> ports.transport().send(node, news()));
            // A joining member may know no living node. This message tells it that it can learn here.
            var joining = consensus.configuration().joining().filter(node -> consensus.isPresiding());
            joining.filter(node -> !readers.containsKey(node)).ifPresent(node -> ports.transport().send(node, news()));
        }
    }

    private void sendNewDecrees(NodeId node, Reader reader) {
        if (!reader.needsSnapshot
                && !reader.isInDoubt
                && !reader.next.isAbove(consensus.chosenThrough())
                && ports.transport().queuedDecreeBytes(node) < settings.limits().messages().window()) {
            reader.needsSnapshot = !reader.next.isAbove(consensus.truncated()); // it asks again after that
            reader.next = consensus.sendChosen(node, reader.next);
        }
    }

    public void forgetReaders() {
        readers.clear();
    }

    public void onConnectionLost(NodeId node) {
        readers.remove(node);
    }

    /** Tells the readers at once that a presidency began or ended. */
    public void presidencyChanged() {
        readers.keySet().forEach(node -> ports.transport().send(node, news()));
    }
}
