package dev.synod.node.request;

import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.PresidentNews;
import dev.synod.node.port.PeerMessage.Relayed;
import dev.synod.node.port.Transport;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.KnownDisks;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Knows which members this node hears. Sends requests for the president, and their answers, through another voter if
 * the direct connection does not work. That voter passes them on once. They keep their origin, so that the president
 * knows a request which arrives twice.
 *
 * <p>A voter knows that it needs a detour when it hears no president. An observer hears of the president only through
 * its source, so it needs one if the president does not answer. A voter that hears the president but is not heard
 * has a {@link RouteSearch}.
 *
 * <p>Elections know nothing of detours: a voter still hears a president only directly. Otherwise two voters could keep
 * each other waiting for a president that is gone.
 */
public final class Detours implements Transport {

    /** After this many patience times, the direct way is tried again. */
    static final long PATIENCES = 25;

    /** An observer takes a detour if the president leaves it without an answer for so many patience times. */
    private static final long PATIENCES_TO_ANSWER = 2;

    /** A president that another voter hears counts for so many patience times after its last news. */
    private static final long PATIENCES_OF_NEWS = 4;

    /** @param isInDoubt whether requests on it went unanswered, so that they take the direct way too */
    private record Detour(NodeId through, long until, boolean isInDoubt) {}

    private record HeardElsewhere(Ballot presidency, long at) {}

    private final Transport direct;
    private final NodeId self;
    private final long patience;
    private final Map<NodeId, Detour> detours = new TreeMap<>();
    private final Map<NodeId, Long> heard = new TreeMap<>();
    /** When this node asked a president that has not answered since. */
    private final Map<NodeId, Long> unanswered = new TreeMap<>();
    /** The nodes that this one connects to. An observer leaves its source when it gets another. */
    private Set<NodeId> connected = Set.of();

    private boolean isVoter;
    private long lastHeartbeat;
    private Optional<HeardElsewhere> president = Optional.empty();

    /** Present while this node votes, and hears the president that it has last asked. */
    private Optional<RouteSearch> search = Optional.empty();

    public Detours(Transport direct, NodeSettings settings) {
        this.direct = direct;
        self = settings.self();
        patience = settings.patience().toNanos();
    }

    /** Handles news of the president from this node's source, which is a member. */
    public void onNews(NodeId from, PresidentNews news, long now) {
        news.presidency().ifPresent(ballot -> {
            if (isVoter) {
                president = Optional.of(new HeardElsewhere(ballot, now - news.age()));
                use(ballot.node(), from, now);
            } else if (leavesUnanswered(ballot.node(), now)) {
                tryOtherWay(ballot.node(), from, now);
            }
        });
    }

    /**
     * Takes a detour. If it has one, it uses both ways: the president may not hear the voter that the detour leads
     * through, or the answers may only be late.
     */
    private void tryOtherWay(NodeId to, NodeId through, long now) {
        unanswered.remove(to);
        if (!through.equals(to)) {
            detours.put(to, new Detour(through, now + PATIENCES * patience, detours.containsKey(to)));
        }
    }

    private boolean leavesUnanswered(NodeId president, long now) {
        return Optional.ofNullable(unanswered.get(president))
                .filter(asked -> now - asked > PATIENCES_TO_ANSWER * patience)
                .isPresent();
    }

    /** Notes an applied command. If it is one of this node's, the president gets them. */
    public void applied(PeerMessage.RequestId command) {
        if (command.origin().equals(self)) {
            unanswered.clear();
            search.ifPresent(RouteSearch::stopWaiting);
        }
    }

    /** Notes a message for this node. It came from {@code lastHop}, which is its origin if it came directly. */
    public void onMessage(NodeId origin, NodeId lastHop, PeerMessage message, long now) {
        if (Relayed.isAnswer(message)) {
            unanswered.remove(origin);
            if (hasSearch(origin)) {
                search.orElseThrow().onAnswer(message, lastHop, connected, now);
            }
        }
    }

    public void onConnectionLost(NodeId peer, long now) {
        search.ifPresent(it -> it.onConnectionLost(peer, now));
    }

    /** Ends the search for a route to a former president. */
    public void presidencyOpened(Ballot ballot) {
        search = search.filter(it -> it.president().equals(ballot.node()));
    }

    /** The voter that passes on this voter's requests; empty unless this president is heard but does not hear. */
    public Optional<NodeId> relayTo(Ballot presidency) {
        return hasSearch(presidency.node()) ? search.flatMap(RouteSearch::relay) : Optional.empty();
    }

    private boolean hasSearch(NodeId to) {
        return search.isPresent() && search.get().president().equals(to);
    }

    /** The president that another voter hears; empty if its last news is old. */
    public Optional<Ballot> presidency(long now) {
        return president
                .filter(heard -> now - heard.at() <= PATIENCES_OF_NEWS * patience)
                .map(HeardElsewhere::presidency);
    }

    /** Sends what is for {@code to} through another node from now on, until {@code to} is heard directly. */
    private void use(NodeId to, NodeId through, long now) {
        if (!through.equals(to)) {
            detours.put(to, new Detour(through, now + PATIENCES * patience, false));
        }
    }

    /** Notes that a message came directly from a node. */
    public void heard(NodeId node, Predicate<NodeId> isMember, long now) {
        if (isMember.test(node)) {
            heard.put(node, now);
            unanswered.remove(node);
        }
        if (!detours.isEmpty()) {
            detours.remove(node);
        }
    }

    /** Whether this node recently got a message directly from a member. Always true for this node itself. */
    public boolean hears(NodeId member, long now) {
        return member.equals(self)
                || silence(member, now).filter(silent -> silent.toNanos() <= patience).isPresent();
    }

    /** How long ago the last message came directly from a member; empty if none ever came. */
    public Optional<Duration> silence(NodeId member, long now) {
        return Optional.ofNullable(heard.get(member)).map(at -> Duration.ofNanos(now - at));
    }

    /** Forgets old detours, so that the direct way is tried again, and those through nodes that are no members now. */
    public void heartbeatDue(BooleanSupplier votes, Predicate<NodeId> isMember, long now) {
        isVoter = votes.getAsBoolean();
        lastHeartbeat = now;
        detours.entrySet().removeIf(entry -> {
            boolean isOver = entry.getValue().until() - now < 0
                    || !isMember.test(entry.getValue().through());
            if (isOver) {
                unanswered.remove(entry.getKey());
            }
            return isOver;
        });
        president = president.filter(heard -> isVoter);
        search = search.filter(it -> isVoter && hears(it.president(), now));
        search.ifPresent(it -> it.heartbeatDue(connected, now));
    }

    /**
     * Handles a relayed message. Passes it on, or returns it if it is for this node.
     *
     * @param isMember tells the members of the cluster. Only they may speak for others, or send to non-members
     */
    public Optional<PeerMessage> received(NodeId from, Relayed relayed, Predicate<NodeId> isMember, long now) {
        if (relayed.from().equals(from)) {
            if (isMember.test(from) || isMember.test(relayed.to())) {
                direct.send(relayed.to(), relayed);
            }
            return Optional.empty();
        }
        if (!isMember.test(from) || !relayed.to().equals(self)) {
            return Optional.empty();
        }
        use(relayed.from(), from, now); // the answer returns the way the request came
        onMessage(relayed.from(), from, relayed.message(), now);
        return Optional.of(relayed.message());
    }

    @Override
    public void send(NodeId to, PeerMessage message) {
        if (isVoter && Relayed.isRequest(message)) {
            if (!hasSearch(to) && hears(to, lastHeartbeat)) {
                search = Optional.of(new RouteSearch(direct, self, to, patience));
            }
            if (hasSearch(to)) {
                search.orElseThrow().send(message, lastHeartbeat);
                return;
            }
        }
        if (Relayed.isRequest(message)) {
            unanswered.putIfAbsent(to, lastHeartbeat);
        }
        Detour detour = detours.get(to);
        if (detour != null && connected.contains(detour.through()) && Relayed.isPossible(message)) {
            direct.send(detour.through(), new Relayed(self, to, message));
            if (!detour.isInDoubt()) {
                return;
            }
        }
        direct.send(to, message);
    }

    @Override
    public long queuedDecreeBytes(NodeId to) {
        return direct.queuedDecreeBytes(to);
    }

    @Override
    public void flush() {
        direct.flush();
    }

    @Override
    public void connectTo(SortedMap<NodeId, String> nodes) {
        connected = new TreeSet<>(nodes.keySet());
        direct.connectTo(nodes);
    }

    @Override
    public Optional<Set<NodeId>> reachedBy() {
        return direct.reachedBy();
    }

    @Override
    public void setMembers(SortedMap<NodeId, String> members) {
        direct.setMembers(members);
    }

    @Override
    public void setLevel(int inForce) {
        direct.setLevel(inForce);
    }

    @Override
    public void setDisks(KnownDisks disks) {
        direct.setDisks(disks);
    }

    @Override
    public void setFounding(long fingerprint) {
        direct.setFounding(fingerprint);
    }
}
