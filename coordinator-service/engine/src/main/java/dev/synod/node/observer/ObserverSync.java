package dev.synod.node.observer;

import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.PeerMessage.Elsewhere;
import dev.synod.node.port.PeerMessage.Follow;
import dev.synod.node.port.PeerMessage.PresidentNews;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Member;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Keeps a node without a vote up to date. It learns from one other node, its source. A voter that hears no president
 * for a long time does the same, because the cluster may have continued without it. So does a voter with
 * a {@link StalledLedger}.
 *
 * <p>Also tells the transport which connections to keep: a voter to all members, any other node to its source and the
 * president. A president that was removed keeps all until it has handed over.
 */
public final class ObserverSync {

    /** Heartbeat intervals between two requests to the source. */
    private static final int HEARTBEATS_BETWEEN_REQUESTS = 10;

    /** After this many heartbeat intervals of silence, the node changes its source. */
    private static final int HEARTBEATS_TO_GIVE_UP = 30;

    /** After this many heartbeat intervals without a president, a voter looks for a source. */
    private static final int HEARTBEATS_ALONE = 20;

    /** After this many redirects in a row, the node chooses another source at its next heartbeat. */
    private static final int MOST_REDIRECTS = 4;

    private final NodeSettings settings;
    private final NodePorts ports;
    private final ConsensusDriver consensus;
    private final ObserverFeed readers;
    private final Predicate<NodeId> hears;
    private final long heartbeat;
    private final SourceMonitor monitor;
    private final StalledLedger ledger = new StalledLedger();
    private final Map<NodeId, String> addresses = new TreeMap<>();
    private SortedMap<NodeId, String> connected = new TreeMap<>();
    private SortedMap<NodeId, String> knownMembers = new TreeMap<>();
    private Optional<NodeId> source = Optional.empty();
    /** The sources that were silent since one last answered. */
    private final Set<NodeId> silent = new TreeSet<>();

    /** For nodes that this one knew: who answers at their address now. Settings may be older than all members. */
    private final Map<NodeId, NodeId> replacements = new TreeMap<>();

    /** The source whose last news were too old. It may still get decrees, but it does not hear the president. */
    private Optional<NodeId> cutOff = Optional.empty();

    private boolean isAnswered;
    private boolean isRequestDue;
    private long toldAt;
    private long askedAt;
    private int redirects;

    /** @param hears whether a node was heard recently. This is known only of members that send without being asked */
    public ObserverSync(
            NodeSettings settings,
            NodePorts ports,
            ConsensusDriver consensus,
            ObserverFeed readers,
            Predicate<NodeId> hears,
            long now) {
        this.settings = settings;
        this.ports = ports;
        this.consensus = consensus;
        this.readers = readers;
        this.hears = hears;
        heartbeat = settings.heartbeat().toNanos();
        monitor = new SourceMonitor(consensus);
        toldAt = now;
        askedAt = now - HEARTBEATS_BETWEEN_REQUESTS * heartbeat;
    }

    public Optional<NodeId> source() {
        return source;
    }

    public void heartbeatDue(long now) {
        monitor.heartbeatDue();
        ledger.heartbeatDue(consensus.chosenThrough());
        if (!needsSource()) {
            source = Optional.empty();
            silent.clear();
            toldAt = consensus.isVoter() ? toldAt : now;
        } else {
            if (source.filter(this::canRelay).isEmpty() || now - toldAt > HEARTBEATS_TO_GIVE_UP * heartbeat) {
                choose(now);
            } else if (isLate(source.get()) && !isMember() && monitor.tryChange()) {
                choose(president(), now); // it redirects to a voter that is alive
            }
            // The first request may be lost, because there is no connection yet. So until a source answers, the node
            // asks at each heartbeat.
            if (isRequestDue || now - askedAt >= (isAnswered ? HEARTBEATS_BETWEEN_REQUESTS : 1) * heartbeat) {
                redirects = 0;
                ask(now);
            }
        }
        connect();
    }

    /** A voter needs its source for a detour, and a removed node passes no requests on. */
    private boolean canRelay(NodeId node) {
        return !consensus.isVoter() || !consensus.configuration().removed().contains(node);
    }

    private boolean isLate(NodeId node) {
        return (monitor.isSilent() && !hears.test(node))
                || (monitor.isBehind() && president().filter(hears).isPresent());
    }

    public void onReadPosition(Slot through) {
        monitor.onReadPosition(through);
    }

    public void onHeartbeat(Slot announced) {
        ledger.onAnnounced(announced);
    }

    private void noteAnswer(NodeId from) {
        if (president().equals(Optional.of(from))) {
            ledger.onAnswer();
        }
    }

    private boolean needsSource() {
        if (consensus.isPresiding() || !consensus.votingRight().canLearn()) {
            return false;
        }
        return !consensus.isVoter() || ledger.isStalled() || !consensus.isConnected(HEARTBEATS_ALONE * heartbeat);
    }

    private void choose(long now) {
        choose(president().filter(node -> isMember()), now);
    }

    /** Chooses a source, if possible one that was not silent. */
    private void choose(Optional<NodeId> preferred, long now) {
        monitor.reset();
        cutOff = Optional.empty();
        var candidates = new ArrayList<>(candidateSources().keySet());
        candidates.remove(settings.self());
        source.ifPresent(silent::add);
        if (silent.containsAll(candidates)) {
            silent.clear();
            source.ifPresent(silent::add);
        }
        candidates.removeAll(silent);
        if (consensus.isVoter() && candidates.stream().anyMatch(hears)) {
            candidates.removeIf(hears.negate());
        }
        if (preferred.filter(candidates::contains).isPresent()) {
            source = preferred;
        } else if (!candidates.isEmpty()) {
            source = Optional.of(candidates.get((int) ports.random().below(candidates.size())));
        }
        source.ifPresent(node -> addresses.put(node, candidateSources().getOrDefault(node, ""))); // it may be removed
        toldAt = now;
        askedAt = now - HEARTBEATS_BETWEEN_REQUESTS * heartbeat;
    }

    private boolean isMember() {
        return consensus.configuration().isMember(settings.self());
    }

    /**
     * Whether a node without a vote takes this peer, which has sent news, as its source. It does if no source answers,
     * or if it has no state yet and the president calls it. If it left a source that answers for any other peer, two
     * nodes' answers would each cause a request to that node, for ever.
     */
    private boolean mayTurnTo(NodeId peer, long now) {
        boolean isEmpty = consensus.chosenThrough().equals(Slot.ZERO);
        boolean isInvited = isEmpty && (!isAnswered || president().equals(Optional.of(peer)));
        return !consensus.isVoter() && (isUnanswered(now) || isInvited);
    }

    private boolean isUnanswered(long now) {
        return now - toldAt > HEARTBEATS_BETWEEN_REQUESTS * heartbeat;
    }

    private Optional<NodeId> president() {
        return consensus.presidency().map(Ballot::node);
    }

    private void ask(long now) {
        askedAt = now;
        isRequestDue = false;
        source.ifPresent(node -> {
            connect();
            var disk = Optional.of(ports.journal().disk()).filter(mine -> ports.journal().isPersistent());
            long capacity = settings.limits().capacity();
            var reachedBy = disk.flatMap(mine -> ports.transport().reachedBy());
            var follow = new Follow(wanted(), settings.address(), disk, readers.levels(), capacity, reachedBy, false);
            ports.transport().send(node, follow);
        });
    }

    /**
     * Returns the next slot to learn; {@link Slot#ZERO} asks for a snapshot. A new observer needs one, because only a
     * snapshot has the current configuration.
     */
    private Slot wanted() {
        var known = consensus.chosenThrough();
        return known.equals(Slot.ZERO) && !consensus.votingRight().knowsMembers() ? known : known.next();
    }

    public void onElsewhere(NodeId from, Elsewhere elsewhere, long now) {
        if (source.equals(Optional.of(from)) && !elsewhere.sources().isEmpty()) {
            var others = new ArrayList<>(elsewhere.sources().keySet());
            if (!silent.containsAll(others)) {
                others.removeAll(silent); // the president may not know yet that one has ended
            }
            var next = others.get((int) ports.random().below(others.size()));
            if (!next.equals(settings.self())) {
                addresses.put(next, elsewhere.sources().getOrDefault(next, ""));
                source = Optional.of(next);
                monitor.reset();
                toldAt = now;
                if (++redirects <= MOST_REDIRECTS) {
                    ask(now);
                } else {
                    source = Optional.empty(); // two nodes may redirect to each other for ever
                }
            }
        }
    }

    /** Handles news about the president. Returns whether it came from the source. */
    public boolean onNews(NodeId from, PresidentNews news, long now) {
        if (news.age() > HEARTBEATS_TO_GIVE_UP * heartbeat) {
            cutOff = source.equals(Optional.of(from)) ? source : cutOff;
            return false; // old news that nodes repeat to each other
        }
        if (!source.equals(Optional.of(from))) {
            if (!mayTurnTo(from, now)) {
                return false;
            }
            source = Optional.of(from); // the known nodes may all be gone, but this one is alive
            ask(now);
        }
        toldAt = now;
        cutOff = Optional.empty();
        isAnswered = true;
        noteAnswer(from);
        monitor.onNews(news.announced());
        silent.clear();
        redirects = 0;
        if (news.announced().isAbove(consensus.chosenThrough()) && now - askedAt >= heartbeat) {
            ask(now); // decrees were lost, or the source holds them back, or it got them in a snapshot
        }
        var president = news.presidency().map(Ballot::node).filter(node -> !node.equals(settings.self()));
        if (isMember() && !consensus.isVoter() && president.isPresent() && !president.get().equals(from)) {
            source = president; // only the president can let this member vote
            isRequestDue = true; // not at once: two nodes may each take the other for the president
        }
        return true;
    }

    /**
     * Notes a message of a voter that takes this node for one too. If no known node answers, because all were replaced
     * meanwhile, this node learns from that one. The source's message is no answer: it may not hear this node.
     */
    public void onVoter(NodeId from, long now) {
        if (!consensus.isVoter() && needsSource() && isUnanswered(now) && !source.equals(Optional.of(from))) {
            source = Optional.of(from);
            toldAt = now;
            ask(now);
        }
    }

    /**
     * Stays with the node whose snapshot this one is fetching. On a slow link its news come late, and each other source
     * would fill the link with its own first part. The download has its own time limit. But a node does not leave the
     * president: only that can slow down clients until a snapshot has arrived.
     */
    public void onDownload(NodeId from, long now) {
        noteAnswer(from);
        if (needsSource()) {
            source = source.isPresent() && source.equals(president()) ? source : Optional.of(from);
            monitor.reset();
            toldAt = now;
        }
    }

    /**
     * Stays with a source that sends decrees: on a slow link its news wait behind them. Asks again if they do not
     * follow the known ones, because some were lost.
     */
    public void onDecrees(NodeId from, Slot first, long now) {
        if (!source.equals(Optional.of(from))) {
            return;
        }
        toldAt = source.equals(cutOff) ? toldAt : now;
        if (first.isAbove(consensus.chosenThrough().next()) && now - askedAt >= heartbeat) {
            ask(now);
        }
    }

    public void onConnectionLost(NodeId node, long now) {
        if (source.equals(Optional.of(node))) {
            choose(now);
            if (!isRequestDue) { // else nodes that hang up at once would be asked without a pause
                ask(now);
            }
            isRequestDue = true; // its connection may have ended too
        }
    }

    /** Uses another id for an address. That is only a way to the cluster: it says nothing about who votes. */
    public void onReplaced(NodeId expected, NodeId found, long now) {
        if (consensus.configuration().removed().contains(found)) {
            return; // a former member, or a first member of a cluster that was installed again
        }
        replacements.replaceAll((first, latest) -> latest.equals(expected) ? found : latest);
        if (knownNodes().containsKey(expected)) {
            replacements.put(expected, found);
        }
        consensus.votingRight().setReplacements(replacements.values());
        if (source.equals(Optional.of(expected)) && candidateSources().containsKey(found)) {
            source = Optional.of(found);
            toldAt = now;
            isRequestDue = true;
        }
    }

    // ---- connections

    /**
     * Returns the addresses of all members, including those of a change in progress. If none are known, returns the
     * members in the settings.
     */
    private SortedMap<NodeId, String> contacts() {
        var contacts = new TreeMap<NodeId, String>();
        consensus.governing().members().forEach((node, member) -> contacts.put(node, address(node, member)));
        consensus.configuration().members().forEach((node, member) -> contacts.put(node, address(node, member)));
        if (contacts.isEmpty()) {
            contacts.putAll(settings.members());
        }
        // A replacement has the address of the lost member, and would connect to itself.
        contacts.entrySet().removeIf(member -> !member.getKey().equals(settings.self())
                && settings.address().equals(Optional.of(member.getValue())));
        return contacts;
    }

    /** Returns {@link #contacts} and the members in the settings, because all nodes that this node knew may be gone. */
    private SortedMap<NodeId, String> knownNodes() {
        var sources = contacts();
        settings.members().forEach((node, address) -> {
            if (!consensus.configuration().removed().contains(node)) {
                sources.putIfAbsent(node, address);
            }
        });
        return sources;
    }

    /** Returns {@link #knownNodes}, each by the id that last answered at its address. */
    private SortedMap<NodeId, String> candidateSources() {
        var sources = new TreeMap<NodeId, String>();
        knownNodes().forEach((node, address) -> sources.putIfAbsent(replacements.getOrDefault(node, node), address));
        return sources;
    }

    /** Addresses in this node's settings override those in the replicated configuration. */
    private String address(NodeId node, Member member) {
        return settings.members().getOrDefault(node, member.address());
    }

    /** Tells the transport which connections this node needs now. */
    public void connect() {
        var wanted = new TreeMap<NodeId, String>();
        var contacts = contacts();
        setMembers(contacts);
        ports.transport().setLevel(consensus.governing().level());
        if (consensus.isVoter() || consensus.isPresiding() || consensus.votingRight().asksMembers()) {
            wanted.putAll(contacts);
        } else {
            president().ifPresent(node -> put(wanted, node, contacts));
        }
        if (consensus.votingRight().isFounding()) {
            wanted.putAll(candidateSources());
        }
        source.ifPresent(node -> put(wanted, node, candidateSources()));
        wanted.remove(settings.self());
        if (!wanted.equals(connected)) {
            connected = wanted;
            ports.transport().connectTo(wanted);
        }
    }

    /** Tells the transport the members of the cluster, unless this node is new and does not know them yet. */
    private void setMembers(SortedMap<NodeId, String> members) {
        boolean knows = settings.members().containsKey(settings.self())
                || consensus.chosenThrough().isAbove(Slot.ZERO);
        if (knows && !members.equals(knownMembers)) {
            knownMembers = members;
            ports.transport().setMembers(members);
        }
    }

    /** A removed president is no contact, but it presides until it has handed over. So its connection stays. */
    private void put(Map<NodeId, String> wanted, NodeId node, Map<NodeId, String> contacts) {
        var address = contacts.getOrDefault(node, addresses.getOrDefault(node, connected.get(node)));
        if (address != null) {
            wanted.put(node, address);
        }
    }
}
