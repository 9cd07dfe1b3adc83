package dev.synod.paxos;

import java.util.Optional;

/**
 * Decides when a learner asks for decrees that are chosen and that it does not know. Decrees can be large, so it asks
 * for none that are on their way. Times are in heartbeat intervals.
 */
final class MissingDecrees {

    private static final int LONGEST_WAIT = 16;

    /**
     * The latest request.
     *
     * @param through the last slot that was missing then
     * @param at when it was first sent. Measured from a copy, each answer would seem too quick
     */
    private record Request(NodeId to, Slot from, Slot through, long at) {}

    /** Decrees that the president says are chosen, and on which this node has not voted. */
    private record Gap(Slot first, Slot through, long since) {}

    private long heartbeats;
    private Ballot newsFrom = Ballot.ZERO;
    private boolean isNew;
    private Optional<Gap> gap = Optional.empty();
    private Optional<Request> asked = Optional.empty();
    private Optional<NodeId> source = Optional.empty();
    private RepeatTimer repeats = newTimer();
    private Optional<NodeId> relay = Optional.empty();

    private static RepeatTimer newTimer() {
        return new RepeatTimer(1, 1, LONGEST_WAIT);
    }

    void heartbeatDue(Optional<NodeId> relay) {
        heartbeats++;
        this.relay = relay;
    }

    /** Whom to ask for decrees that the president says are chosen. Any voter that has learned them can answer. */
    NodeId sourceInPlaceOf(NodeId president) {
        return relay.orElse(president);
    }

    /** Allows the next request at once: a peer may have failed, or this node has another ledger now. */
    void forget() {
        newsFrom = Ballot.ZERO;
        gap = Optional.empty();
        asked = Optional.empty();
        source = Optional.empty();
    }

    private RepeatTimer repeats(NodeId peer) {
        if (!source.equals(Optional.of(peer))) {
            source = Optional.of(peer);
            repeats = newTimer();
        }
        return repeats;
    }

    /** Notes news from a ballot. Returns the last slot that is chosen by all news from that ballot. */
    Slot told(Ballot ballot, Slot through) {
        isNew = !ballot.equals(newsFrom);
        newsFrom = ballot;
        gap = gap.filter(known -> !isNew);
        return gap.map(Gap::through).filter(earlier -> earlier.isAbove(through)).orElse(through);
    }

    /**
     * Whether the decrees from {@code next} on will not come by themselves. A new president does not propose again what
     * was chosen before. Later, a large proposal may be on its way for a moment, because smaller messages overtake it.
     */
    boolean isOverdue(Slot next, Slot through) {
        long since = gap.filter(known -> known.first().equals(next)).map(Gap::since).orElse(heartbeats);
        gap = Optional.of(new Gap(next, through, since));
        return isNew || heartbeats - since > 1;
    }

    /** Whether to ask a peer for the decrees from {@code next} on. Not if it is still answering an earlier request. */
    boolean mustAsk(NodeId peer, Slot next, Slot through) {
        return answering(peer).filter(request -> !request.through().isBelow(next)).isEmpty()
                && ask(peer, next, through);
    }

    /** The same, after the last part of an answer that says there are more. Not if another peer was asked since. */
    boolean mustGoOn(NodeId peer, Slot next, Slot through) {
        return asked.filter(request -> !request.to().equals(peer)).isEmpty()
                && answering(peer).filter(request -> request.from().equals(next)).isEmpty()
                && ask(peer, next, through);
    }

    private Optional<Request> answering(NodeId peer) {
        return asked.filter(request -> request.to().equals(peer) && !repeats(peer).isDue(request.at(), heartbeats));
    }

    private boolean ask(NodeId peer, Slot next, Slot through) {
        var original = asked.filter(request -> request.to().equals(peer) && request.from().equals(next));
        if (original.isPresent()) {
            repeats(peer).repeated(heartbeats);
        }
        asked = Optional.of(new Request(peer, next, through, original.map(Request::at).orElse(heartbeats)));
        return true;
    }

    /** Notes that a peer has sent what was missing before {@code next}. */
    void learned(NodeId from, Slot next) {
        asked.filter(request -> request.to().equals(from))
                .ifPresent(request -> repeats(from).answered(request.at(), heartbeats));
        asked = asked.filter(request -> !request.through().isBelow(next));
    }
}
