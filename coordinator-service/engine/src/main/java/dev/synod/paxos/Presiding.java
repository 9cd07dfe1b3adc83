package dev.synod.paxos;

import dev.synod.paxos.Message.Accept;
import dev.synod.paxos.Message.Accepted;
import dev.synod.paxos.Message.Confirmed;
import dev.synod.paxos.Message.Heartbeat;
import dev.synod.paxos.TraceListener.TraceEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The role of the president (phase 2). Keeps the proposed decrees that are not chosen yet, and the latest heartbeat
 * that each peer confirmed. Source: Paxos Made Simple, section 3; Paxos Made Moderately Complex, section 2.3
 * (commander). Spec: {@code MultiPaxos.tla}, actions Propose and Choose.
 *
 * <p>Unlike the other roles it is mutable, and only its {@link PaxosNode} may use it. With 2,048 slots in flight, a
 * copy of the window for each accepted message would take more than half of the time of a whole command.
 */
final class Presiding implements Role {

    /** A proposed decree, its voters, the voters that accepted it, and the heartbeat at which it was proposed. */
    private static final class Proposed {

        private final Decree decree;
        private final VoterSet voters;
        private final long proposedAtTick;
        private long acceptedBy;

        boolean isAccepted() {
            return voters.isQuorum(acceptedBy);
        }

        Proposed(Decree decree, VoterSet voters, long proposedAtTick) {
            this.decree = decree;
            this.voters = voters;
            this.proposedAtTick = proposedAtTick;
        }
    }

    /** The latest confirmation of a peer. */
    private record Confirmation(long beat, Slot chosenThrough) {

        static final Confirmation NONE = new Confirmation(0, Slot.ZERO);
    }

    /** A new president's peers may need this long for their first answer, if its proposals are large. */
    private static final int HEARTBEATS_AT_FIRST = 4;

    /** The longest time until a proposal is sent again. */
    private static final int HEARTBEATS_AT_MOST = 16;

    /** The most decrees of the backlog in one message. The limit keeps loops responsive and messages small. */
    private static final int MESSAGE_DECREES = 512;

    private final Ballot ballot;
    private final Configurations configurations;
    private final MessageLimits limits;
    private final TraceListener trace;
    private final Set<Voter> promised;
    private final ArrayDeque<Decree> backlog = new ArrayDeque<>();
    private final ArrayDeque<Proposed> window = new ArrayDeque<>();
    private final Map<NodeId, Confirmation> confirmations = new TreeMap<>();
    /** When to send each peer a proposal again, in heartbeats. */
    private final Map<NodeId, RepeatTimer> repeats = new TreeMap<>();
    /** The voters of whom a quorum had promised when that was last asked. */
    private @Nullable VoterSet followed;
    private Slot windowFirst;
    private long windowBytes;
    private long tick;
    private long beat;
    private long confirmedBeat;
    private Slot announced = Slot.ZERO;

    /**
     * Creates the role of a new president, which has proposed nothing yet.
     *
     * @param first the slot of its first proposal
     */
    Presiding(
            Preparing preparing, Slot first, Configurations configurations, MessageLimits limits, TraceListener trace) {
        this.limits = limits;
        ballot = preparing.ballot();
        promised = new TreeSet<>(preparing.promises().keySet());
        this.configurations = configurations;
        this.trace = trace;
        windowFirst = first;
    }

    Ballot ballot() {
        return ballot;
    }

    @Override
    public Optional<Ballot> presidency() {
        return Optional.of(ballot);
    }

    /** The slot of the next proposal. */
    Slot next() {
        return windowFirst.plus(window.size());
    }

    /** Notes a promise that came after this node began to preside, from a voter of later slots. */
    void promised(Voter voter) {
        promised.add(voter);
    }

    /** Whether a quorum of these voters has promised. */
    boolean hasPromises(VoterSet voters) {
        if (voters != followed && voters.isQuorumOf(promised)) {
            followed = voters; // for good: promises are never withdrawn
        }
        return voters == followed;
    }

    boolean hasPromised(NodeId node) {
        return promised.stream().anyMatch(voter -> voter.node().equals(node));
    }

    /** Queues decrees. They are proposed before all others, as soon as slots are free. */
    void propose(List<Decree> decrees) {
        backlog.addAll(decrees);
    }

    /**
     * In how many slots clients' decrees may be proposed now. Slots more than alpha beyond the known ledger are
     * excluded, because their voters are not known yet. So are slots in which no quorum of the voters has promised this
     * ballot: a lower ballot may have chosen a decree there.
     */
    int freeSlots(Slot chosenThrough) {
        return backlog.isEmpty() ? open(chosenThrough) : 0;
    }

    /** Whether large decrees may be proposed. If many bytes are in flight, only small ones go on. */
    boolean hasRoom() {
        return windowBytes < limits.window();
    }

    private int open(Slot chosenThrough) {
        var last = chosenThrough.plus(configurations.alpha());
        var end = configurations.lastBefore(last, next(), voters -> !hasPromises(voters));
        return (int) Math.max(0, end.number() - next().before().number());
    }

    /** Removes and returns the next decrees of the backlog for which slots are free, at most one message's worth. */
    List<Decree> due(Slot chosenThrough) {
        var due = new ArrayList<Decree>();
        int bytes = 0;
        int free = hasRoom() ? open(chosenThrough) : 0;
        for (int left = Math.min(free, MESSAGE_DECREES); left > 0 && !backlog.isEmpty(); left--) {
            var decree = backlog.remove();
            bytes += decree.size();
            due.add(decree);
            if (bytes >= limits.message()) {
                break;
            }
        }
        return due;
    }

    /** Whether a quorum of the latest configuration said that it knows the ledger up to {@code slot}. */
    boolean isKnown(Slot slot) {
        var informed = confirmations.entrySet().stream()
                .filter(said -> !said.getValue().chosenThrough().isBelow(slot))
                .map(Map.Entry::getKey)
                .toList();
        return configurations.latest().voters().isQuorum(informed);
    }

    /** The number of slots to fill with no-ops before the latest configuration governs. */
    int unfilled() {
        long behind = next().number() + backlog.size();
        return (int) Math.max(0, configurations.latestFrom().number() - behind);
    }

    /** Assigns decrees to the next slots, and returns the message that proposes them. */
    Accept accept(List<Decree> decrees, Slot chosenThrough) {
        var first = next();
        for (var decree : decrees) {
            window.add(new Proposed(decree, configurations.governing(next()), tick));
            windowBytes += decree.size();
        }
        announced = chosenThrough;
        return new Accept(ballot, first, decrees, chosenThrough);
    }

    /** Counts an acceptor's votes. Passes decrees that a quorum has accepted to {@code learner}, in slot order. */
    void onAccepted(NodeId from, Accepted accepted, Learner learner) {
        var voter = new Voter(from, accepted.disk());
        var slot = windowFirst;
        for (var proposed : window) {
            if (slot.isAbove(accepted.last())) {
                break;
            }
            if (!slot.isBelow(accepted.first())) {
                proposed.acceptedBy = proposed.voters.with(proposed.acceptedBy, voter);
            }
            if (slot.equals(accepted.last())) {
                repeats(from).answered(proposed.proposedAtTick, tick);
            }
            slot = slot.next();
        }
        var first = windowFirst;
        while (!window.isEmpty() && window.element().isAccepted()) {
            var chosen = window.remove().decree;
            windowBytes -= chosen.size();
            learner.choose(windowFirst, chosen);
            windowFirst = windowFirst.next();
        }
        if (first.isBelow(windowFirst)) {
            trace.onEvent(new TraceEvent.Choose(ballot, first, learner.decreesFrom(first)));
        }
        learner.deliverFrom(first);
    }

    long lastBeat() {
        return beat;
    }

    /** Returns the next heartbeat. It asks all peers whether this node still presides. */
    Heartbeat beat(Slot chosenThrough) {
        beat++;
        announced = chosenThrough;
        return new Heartbeat(ballot, beat, chosenThrough);
    }

    /** Whether decrees were chosen that the peers have not heard of. */
    boolean hasNews(Slot chosenThrough) {
        return announced.isBelow(chosenThrough);
    }

    void announced(Slot chosenThrough) {
        announced = chosenThrough;
    }

    /** Counts a confirmation. Returns the latest heartbeat that a quorum has confirmed, if that changed. */
    Optional<Long> onConfirmed(NodeId from, Confirmed confirmed, Slot known) {
        confirmations.merge(from, new Confirmation(confirmed.beat(), confirmed.chosenThrough()), Presiding::later);
        var beats = new ArrayList<Long>();
        // These are the voters of the next slot: a higher ballot needs their promises before it can choose anything.
        var voters = configurations.governing(known.next());
        for (var node : voters.nodes()) {
            beats.add(confirmations.getOrDefault(node, Confirmation.NONE).beat());
        }
        beats.sort(null);
        long byQuorum = beats.get(beats.size() - voters.quorum());
        if (byQuorum <= confirmedBeat) {
            return Optional.empty();
        }
        confirmedBeat = byQuorum;
        return Optional.of(byQuorum);
    }

    private static Confirmation later(Confirmation one, Confirmation other) {
        return other.beat() >= one.beat() ? other : one;
    }

    /**
     * Finds the best voter to hand over to: the one that confirmed the latest heartbeat, and of these the most
     * advanced.
     */
    Optional<NodeId> successor(NodeId self) {
        return confirmations.entrySet().stream()
                .filter(entry -> !entry.getKey().equals(self) && configurations.latest().isVoter(entry.getKey()))
                .max((a, b) -> {
                    int byBeat = Long.compare(a.getValue().beat(), b.getValue().beat());
                    return byBeat != 0
                            ? byBeat
                            : a.getValue().chosenThrough().compareTo(b.getValue().chosenThrough());
                })
                .map(Map.Entry::getKey);
    }

    Slot chosenThrough(NodeId peer) {
        return confirmations.getOrDefault(peer, Confirmation.NONE).chosenThrough();
    }

    /** Counts heartbeat intervals, to find proposals whose messages may be lost. */
    void countHeartbeat() {
        tick++;
    }

    private RepeatTimer repeats(NodeId peer) {
        return repeats.computeIfAbsent(peer, added -> new RepeatTimer(1, HEARTBEATS_AT_FIRST, HEARTBEATS_AT_MOST));
    }

    /**
     * Returns the first proposals that {@code peer} should have accepted by now: at most {@code most}, and no more than
     * fit in one message.
     */
    Optional<Accept> overdue(NodeId peer, Slot chosenThrough, int most) {
        var timer = repeats(peer);
        int bytes = 0;
        var decrees = new ArrayList<Decree>();
        var first = windowFirst;
        for (var proposed : window) {
            boolean wanted = timer.isDue(proposed.proposedAtTick, tick)
                    && proposed.voters.contains(peer)
                    && !proposed.voters.has(proposed.acceptedBy, peer);
            if (decrees.size() == most || bytes >= limits.message() || (!wanted && !decrees.isEmpty())) {
                break;
            }
            if (wanted) {
                decrees.add(proposed.decree);
                bytes += proposed.decree.size();
            } else {
                first = first.next();
            }
        }
        if (decrees.isEmpty()) {
            return Optional.empty();
        }
        timer.repeated(tick);
        return Optional.of(new Accept(ballot, first, decrees, chosenThrough));
    }
}
