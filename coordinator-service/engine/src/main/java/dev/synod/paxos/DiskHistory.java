package dev.synod.paxos;

import dev.synod.paxos.Effect.Send;
import dev.synod.paxos.Message.Remembered;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Notices that this node's disk was set back, for example because its volume was restored from an older copy. Such a
 * disk has the known identity, but it has forgotten promises and votes.
 *
 * <p>Each voter tells the others how much its disk remembers. After a start it votes only when a majority, itself
 * included, has told what they have heard of this disk. If that is more than it finds, it first repeats its promise and
 * learns the ledger up to its last vote: then nothing is missing. So this only keeps a voter silent for longer, and to
 * the others it looks like a node that is down. The specification allows that at any time.
 *
 * <p>Nodes keep in memory what they have heard. So nobody notices a copy that lacks only the last second, or one that
 * is restored while a majority restarts.
 */
public final class DiskHistory {

    private static final int HEARTBEATS_BETWEEN_REPORTS = 10;

    private final Voter self;
    private final PaxosNode paxos;
    private final Map<NodeId, Remembered> heard = new TreeMap<>();
    private final TreeSet<NodeId> answered = new TreeSet<>();

    /**
     * The unknown disks whose report was answered in this heartbeat interval; a second report is not. To a node
     * with a new disk, the answer for its old one looks like such a report, and two nodes would answer each other
     * without a pause. A node that needs an answer asks at each heartbeat.
     */
    private final TreeSet<DiskId> echoed = new TreeSet<>();

    private Optional<Remembered> forgotten = Optional.empty();
    private Slot learned = Slot.ZERO;
    private Ballot opened = Ballot.ZERO;
    private boolean isWhole;
    private int heartbeats;

    public DiskHistory(NodeId self, DiskId disk, PaxosNode paxos) {
        this.self = new Voter(self, disk);
        this.paxos = paxos;
        answered.add(self);
    }

    /** Whether this node's disk remembers all that it has ever said, as far as a majority knows. */
    public boolean isWhole() {
        isWhole = isWhole
                || (paxos.isFounded()
                        && forgotten.isEmpty()
                        && paxos.governing().voters().isQuorum(answered));
        return isWhole;
    }

    /** Whether this node waits for the answers of the other voters. It needs a connection to each of them. */
    public boolean isAsking() {
        return paxos.isFounded() && isMember() && !isWhole();
    }

    /** Whether this node still has to learn what its disk has forgotten. */
    public boolean isSetBack() {
        return forgotten.isPresent();
    }

    /** Reports to the other voters: regularly, and at each heartbeat interval until this node may vote. */
    public List<Effect> onHeartbeatDue() {
        echoed.clear();
        var effects = new ArrayList<Effect>();
        if (forgotten.filter(this::isMadeUpFor).isPresent()) {
            // Its sync covers what was learned before.
            effects.addAll(paxos.promiseAgain(forgotten.orElseThrow().promised()));
            forgotten = Optional.empty();
        }
        learned = paxos.chosenThrough();
        opened = paxos.opened();
        boolean isDue = ++heartbeats % HEARTBEATS_BETWEEN_REPORTS == 0 || !isWhole();
        if (isDue && paxos.isFounded() && isMember()) {
            for (var peer : paxos.governing().voters().without(self.node())) {
                effects.add(new Send(peer, paxos.remembered()));
            }
        }
        return effects;
    }

    /**
     * Whether this node has learned what was chosen in all slots of its forgotten votes. If a higher ballot has opened,
     * they led to nothing in later slots, see {@link Decree.Opened}.
     */
    private boolean isMadeUpFor(Remembered lost) {
        return !lost.voted().isAbove(learned) || opened.isAbove(lost.promised());
    }

    /** A member that is being removed still votes in the slots before its removal. */
    private boolean isMember() {
        return paxos.configuration().isMember(self.node())
                || paxos.governing().isVoter(self.node());
    }

    /** Handles the report of a voter, or an answer to this node's own. */
    public List<Effect> received(NodeId from, Remembered message) {
        if (!message.disk().equals(self.disk())) {
            return answer(from, message);
        }
        if (!isWhole() && message.isMoreThan(paxos.found())) {
            forgotten = forgotten.map(message::with).or(() -> Optional.of(message));
        }
        answered.add(from);
        return List.of();
    }

    private List<Effect> answer(NodeId from, Remembered reported) {
        if (paxos.isFounded() && paxos.governing().isVoter(from, reported.disk())) {
            return List.of(new Send(from, heard.merge(from, reported, Remembered::with)));
        }
        return echoed.add(reported.disk()) ? List.of(new Send(from, reported)) : List.of();
    }
}
