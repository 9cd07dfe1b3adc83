package dev.synod.node.request;

import dev.synod.node.port.PeerMessage.AskPosition;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Requests for a read position that wait on the president until a quorum has confirmed its ballot (Raft: ReadIndex).
 * One heartbeat confirms all waiting requests. A president that was replaced gets no confirmation, so it answers no
 * read and renews no session.
 */
public final class ReadPositionQueue {

    /** How many requests and renewals may wait, of all nodes together. Senders repeat those that find no room. */
    private static final int MOST = 100_000;

    /** A request and its sender. */
    public record Ask(NodeId from, AskPosition question) {

        private int weight() {
            return 1 + question.renewals().size();
        }
    }

    /** A request that may be answered with this read position. */
    public record Confirmed(Ask ask, Slot through) {}

    private record Sent(long beat, Slot through, List<Ask> asks) {}

    private List<Ask> unsent = new ArrayList<>();
    private final ArrayDeque<Sent> sent = new ArrayDeque<>();
    private List<Confirmed> confirmed = new ArrayList<>();
    private int weight;

    /** Adds a question. {@code through} is the read position, if the sender itself has confirmed the ballot */
    public void add(Ask ask, Optional<Slot> through) {
        if (weight >= MOST) {
            return;
        }
        weight += ask.weight();
        through.ifPresentOrElse(slot -> confirmed.add(new Confirmed(ask, slot)), () -> unsent.add(ask));
    }

    /**
     * Whether the president should send a heartbeat now. Only one is in progress at a time; later requests wait for the
     * next.
     */
    public boolean wantsBeat() {
        return !unsent.isEmpty() && sent.isEmpty();
    }

    /** Notes that a heartbeat was sent. It will confirm all requests that came before it. */
    public void beatSent(long beat, Slot chosenThrough) {
        if (!unsent.isEmpty()) {
            sent.add(new Sent(beat, chosenThrough, unsent));
            unsent = new ArrayList<>();
        }
    }

    public void beatConfirmed(long beat) {
        while (!sent.isEmpty() && sent.element().beat() <= beat) {
            var round = sent.remove();
            round.asks().forEach(ask -> confirmed.add(new Confirmed(ask, round.through())));
        }
    }

    /** Removes and returns the requests that can be answered now. */
    public List<Confirmed> take() {
        var ready = confirmed;
        confirmed = new ArrayList<>();
        ready.forEach(one -> weight -= one.ask().weight());
        return ready;
    }

    /** Removes all requests, because this node no longer presides. The senders ask the next president. */
    public void clear() {
        unsent.clear();
        sent.clear();
        confirmed.clear();
        weight = 0;
    }
}
