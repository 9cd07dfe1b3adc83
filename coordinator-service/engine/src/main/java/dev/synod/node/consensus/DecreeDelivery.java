package dev.synod.node.consensus;

import dev.synod.node.metrics.CommandTimings;
import dev.synod.node.port.NodeClock;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Decree;
import dev.synod.paxos.Effect.Deliver;
import dev.synod.paxos.Effect.Founded;
import dev.synod.paxos.PaxosInvariant;
import dev.synod.paxos.Slot;
import dev.synod.paxos.SnapshotMetadata;
import java.util.ArrayDeque;

/**
 * Delivers chosen decrees in slot order, without gaps, as far as this node's release can read them.
 *
 * <p>Between {@link #pause} and {@link #resume}, it delivers nothing. Then other threads can read the state.
 *
 * <p>One turn delivers only for a limited time, and leaves the rest to the next turns. All nodes apply the same
 * decrees at once. If none sent or answered heartbeats meanwhile, the president would lose its quorum.
 */
public final class DecreeDelivery {

    private final ConsensusDriver.Listener listener;
    private final VotingRight right;
    private final NodeClock clock;
    private final CommandTimings timings;
    private final ArrayDeque<Deliver> waiting = new ArrayDeque<>();
    private volatile Slot delivered = Slot.ZERO;
    private Ballot opened = Ballot.ZERO;
    private int pauses;
    /** How long this turn may still deliver. Before the first turn there is no limit. */
    private long nanosLeft = Long.MAX_VALUE;

    private boolean isBehind;

    DecreeDelivery(
            ConsensusDriver.Listener listener, VotingRight right, NodeClock clock, CommandTimings timings) {
        this.listener = listener;
        this.right = right;
        this.clock = clock;
        this.timings = timings;
    }

    void add(Deliver chosen) {
        waiting.add(chosen);
        isBehind |= nanosLeft <= 0;
    }

    /** Lets a new turn deliver for so many nanoseconds. */
    public void beginTurn(long nanos) {
        nanosLeft = nanos;
    }

    /** Whether decrees can be delivered now. */
    boolean isDue() {
        return !waiting.isEmpty() && mayGoOn();
    }

    private boolean mayGoOn() {
        return pauses == 0 && nanosLeft > 0;
    }

    /** Whether chosen decrees may remain undelivered in this turn: it is paused, or has had no time for all. */
    public boolean isHeldUp() {
        return pauses > 0 || isBehind;
    }

    /** Whether a turn had no time for all chosen decrees, and the next one can go on with them. */
    public boolean isBehind() {
        return isBehind && pauses == 0;
    }

    public void pause() {
        pauses++;
    }

    /** Ends one pause. After the last one, delivers at once what was chosen meanwhile. */
    public void resume() {
        pauses--;
        deliver();
    }

    /** The last delivered slot. Any thread may call this. */
    public Slot last() {
        return delivered;
    }

    /** The last ballot whose opening was delivered. */
    public Ballot opened() {
        return opened;
    }

    /** Skips to the first slot of the cluster, unless that is the next one or has been delivered. */
    void begin(Founded founded) {
        if (founded.first().isAbove(delivered.next())) {
            delivered = founded.first().before();
            listener.began(founded.first());
        }
    }

    /** Continues after a snapshot, which covers everything before. */
    void skipTo(SnapshotMetadata snapshot) {
        delivered = snapshot.through();
        opened = snapshot.opened();
    }

    /** Delivers what waits, until a listener pauses it or the turn's time is over. */
    void deliver() {
        if (isDue()) {
            timings.beginApplying(clock.nanos());
            deliverInOrder();
            isBehind = !waiting.isEmpty() && nanosLeft <= 0;
            timings.endApplying(clock.nanos());
        }
    }

    private void deliverInOrder() {
        long end = clock.nanos() + nanosLeft; // may overflow: only the difference counts
        while (isDue()) {
            var next = waiting.remove();
            var decrees = next.decrees();
            int done = 0;
            while (done < decrees.size() && mayGoOn()) {
                var slot = next.first().plus(done);
                if (!right.mayApply(slot)) {
                    waiting.clear(); // a newer release on this disk delivers them after its start
                    return;
                }
                deliver(slot, decrees.get(done));
                done++;
                nanosLeft = end - clock.nanos();
            }
            if (done < decrees.size()) {
                waiting.addFirst(new Deliver(next.first().plus(done), decrees.subList(done, decrees.size())));
            }
        }
    }

    private void deliver(Slot slot, Decree decree) {
        PaxosInvariant.PREFIX.check(slot.equals(delivered.next()), () -> slot + " after " + delivered);
        delivered = slot;
        if (decree instanceof Decree.Opened(var ballot)) {
            opened = ballot;
        }
        listener.chosen(slot, decree);
        if (decree instanceof Decree.Reconfigured && !right.hasLevel()) {
            right.check();
        }
    }
}
