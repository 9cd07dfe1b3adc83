package dev.synod.node.request;

import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.PeerMessage.AskPosition;
import dev.synod.node.port.PeerMessage.ReadFrom;
import dev.synod.node.port.Transport;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Message.Confirmed;
import dev.synod.paxos.Slot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The linearizable reads of this node's clients. All reads of one turn share one request to the president for a read
 * position. When this node has applied that position, it answers them from its own state. Reads use no slots.
 */
public final class PendingReads {

    /**
     * One read.
     *
     * @param renews the session that this read renews
     * @param deadline end of its time limit, as {@code NodeClock.nanos}
     * @param answer runs the query and answers; does nothing if the read is already answered
     */
    record PendingRead(Optional<SessionId> renews, long deadline, Runnable answer) {}

    private static final class Round {

        private final List<PendingRead> reads;
        private long askedAt;

        Round(List<PendingRead> reads, long askedAt) {
            this.reads = reads;
            this.askedAt = askedAt;
        }
    }

    private record Ready(Slot through, List<PendingRead> reads) {}

    private final Transport transport;
    private final long life;
    private final Supplier<Optional<Confirmed>> confirmation;
    private List<PendingRead> fresh = new ArrayList<>();
    private final List<PendingRead> keepAlives = new ArrayList<>();
    private final List<PendingRead> postponed = new ArrayList<>();
    private final TreeMap<Long, Round> asked = new TreeMap<>();
    private final PriorityQueue<Ready> ready = new PriorityQueue<>((a, b) -> a.through().compareTo(b.through()));
    private long rounds;
    private int count;

    /**
     * Creates an empty list.
     *
     * @param life the random number of this run of the node
     * @param confirmation returns what this node would answer to a heartbeat now
     */
    public PendingReads(Transport transport, long life, Supplier<Optional<Confirmed>> confirmation) {
        this.transport = transport;
        this.life = life;
        this.confirmation = confirmation;
    }

    void add(PendingRead read) {
        fresh.add(read);
        count++;
    }

    /**
     * Adds a read that is asked for together with others, at the next {@link #askForKeepAlives}. Returns how many
     * such reads wait now.
     */
    int addKeepAlive(PendingRead read) {
        keepAlives.add(read);
        count++;
        return keepAlives.size();
    }

    /** Asks for the keep-alives with the next request. */
    void askForKeepAlives() {
        fresh.addAll(keepAlives);
        keepAlives.clear();
    }

    /** The number of reads that wait. */
    int size() {
        return count;
    }

    /** Returns one request for all reads since the last call. */
    public Optional<AskPosition> question(long now) {
        if (fresh.isEmpty()) {
            return Optional.empty();
        }
        rounds++;
        asked.put(rounds, new Round(fresh, now));
        fresh = new ArrayList<>();
        return Optional.of(question(rounds, asked.get(rounds)));
    }

    /** Sends the request for new reads to the president. */
    public void forward(Ballot opened, long now) {
        question(now).ifPresent(question -> transport.send(opened.node(), question));
    }

    /** Repeats requests that were sent before {@code since} and not answered. */
    public void resend(Ballot opened, long since, long now) {
        overdue(since, now).forEach(question -> transport.send(opened.node(), question));
    }

    /** Asks for all unanswered reads with the next request, since the former president will not answer them. */
    public void presidencyOpened() {
        asked.values().forEach(round -> fresh.addAll(round.reads));
        asked.clear();
    }

    /** Asks again for the renewals that the president has postponed, and removes reads whose time limit is over. */
    public void heartbeatDue(long now) {
        fresh.addAll(postponed);
        postponed.clear();
        int before = fresh.size();
        fresh.removeIf(read -> read.deadline() - now < 0);
        count -= before - fresh.size();
        asked.values().removeIf(round -> {
            boolean isOver = round.reads.stream().allMatch(read -> read.deadline() - now < 0);
            count -= isOver ? round.reads.size() : 0;
            return isOver;
        });
    }

    /**
     * Returns the requests that were sent before {@code since} and not answered. They may go to another president now.
     */
    public List<AskPosition> overdue(long since, long now) {
        var overdue = new ArrayList<AskPosition>();
        asked.forEach((number, round) -> {
            if (round.askedAt - since < 0) {
                round.askedAt = now;
                overdue.add(question(number, round));
            }
        });
        return overdue;
    }

    private AskPosition question(long number, Round round) {
        return new AskPosition(
                life,
                number,
                round.reads.stream().flatMap(read -> read.renews().stream()).distinct().toList(),
                confirmation.get());
    }

    /** Handles the president's answer. Ignores duplicates. */
    public void readPositionKnown(ReadFrom answer) {
        var round = answer.life() == life ? asked.remove(answer.number()) : null;
        if (round == null) {
            return;
        }
        var sessions = new HashSet<>(answer.postponed());
        var known = new ArrayList<PendingRead>(round.reads.size());
        round.reads.forEach(read -> (read.renews().filter(sessions::contains).isEmpty() ? known : postponed).add(read));
        ready.add(new Ready(answer.through(), known));
    }

    /** Answers the reads whose position this node has applied. */
    public void applied(Slot through) {
        while (!ready.isEmpty() && !ready.element().through().isAbove(through)) {
            var reads = ready.remove().reads();
            count -= reads.size();
            reads.forEach(read -> read.answer().run());
        }
    }
}
