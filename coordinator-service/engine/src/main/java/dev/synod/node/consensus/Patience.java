package dev.synod.node.consensus;

import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.RandomSource;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Effect;

/**
 * Decides how long a node waits for its president, and a president for its quorum.
 *
 * <p>While decrees are large, both wait longer. A busy machine can take more than the usual time for some megabytes.
 * Another president would only send them all again, and lose its quorum for the same reason. A president whose process
 * ends is still missed at once, because its connections close.
 *
 * <p>They also wait longer while disks are slow. A node reads no messages during a sync, so a heartbeat and its answer
 * can wait for several. Each new president would measure all times to live again, and no session would ever end.
 *
 * <p>And they wait twice as long after each ballot that fails, until one succeeds. Otherwise, none would ever succeed
 * on a network that needs more than the usual time. Source: Castro and Liskov, Practical Byzantine Fault Tolerance
 * (1999), section 4.5.2.
 */
public final class Patience {

    private static final int TIMES_WITH_LARGE_DECREES = 3;

    /** For how many of the usual times a large vote or a slow disk counts. */
    private static final int TIMES_REMEMBERED = 10;

    /** A heartbeat waits for two syncs of each of two nodes at most; one more is to spare. */
    private static final int SYNCS_TO_WAIT = 5;

    private static final int MOST_TIMES_WITH_SLOW_DISKS = 8;

    /** Two nodes often open a ballot at the same time. That says nothing about the network. */
    private static final int USUAL_BALLOTS = 2;

    private static final int MOST_DOUBLINGS = 4;

    private final RandomSource random;
    private final long usual;
    private final long largeBytes;
    private final SlowSyncs own = new SlowSyncs();
    private final SlowSyncs others = new SlowSyncs();
    private long largeUntil;
    private Ballot last = Ballot.ZERO;

    /** The ballots that this node has heard of since a presidency opened. */
    private int ballots;

    Patience(NodeSettings settings, RandomSource random, long now) {
        this.random = random;
        usual = settings.patience().toNanos();
        largeBytes = settings.limits().messages().message() / 2;
        largeUntil = now;
    }

    /** The setting, in nanoseconds. */
    public long usual() {
        return usual;
    }

    /** Notes a record of the journal. */
    void appended(Effect.Persist record, long now) {
        if (record instanceof Effect.Voted voted) {
            long bytes = 0;
            for (var decree : voted.decrees()) {
                bytes += decree.size();
            }
            largeUntil = bytes >= largeBytes ? now + TIMES_REMEMBERED * usual : largeUntil;
        }
    }

    /** Notes the highest ballot that this node knows, and the last one whose opening it has applied. */
    void noteBallots(Ballot highest, Ballot opened) {
        if (!highest.isAbove(opened)) {
            ballots = 0;
        } else if (highest.isAbove(last)) {
            ballots = Math.min(ballots + 1, USUAL_BALLOTS + MOST_DOUBLINGS);
        }
        last = highest;
    }

    /** Notes how many nanoseconds the syncs of this node take now. */
    void ownSyncsTake(long nanos, long now) {
        own.note(nanos, now + nanos); // the turn began before the sync, which may outlast what is remembered
    }

    /** The same for another voter. */
    public void otherSyncsTake(long nanos, long now) {
        others.note(nanos, now);
    }

    /** The setting, or more if this node's disk is slow. */
    public long forDisk(long now) {
        return own.patience(now);
    }

    /** How long a president waits for its quorum, in nanoseconds. */
    long forQuorum(long now) {
        return Math.max(current(now), others.patience(now));
    }

    /** How long the president may be silent now, in nanoseconds. */
    long current(long now) {
        long times = Math.max(largeUntil - now > 0 ? TIMES_WITH_LARGE_DECREES : 1, timesAfterFailures());
        return Math.max(forDisk(now), times * usual);
    }

    /** Nanoseconds until a large part of a promise is sent again. A slow link may be why ballots have failed. */
    long forCopy() {
        return timesAfterFailures() * usual;
    }

    private int timesAfterFailures() {
        return 1 << Math.max(0, ballots - USUAL_BALLOTS);
    }

    /** Returns a random time soon after {@code earliest}, so that nodes do not try to preside together. */
    long after(long earliest) {
        return earliest + random.below(usual);
    }

    /** The longest time that syncs have taken lately. */
    private final class SlowSyncs {

        private long longest;
        private long until;

        void note(long nanos, long now) {
            long capped = Math.min(nanos, MOST_TIMES_WITH_SLOW_DISKS * usual / SYNCS_TO_WAIT);
            if (capped >= longest || until - now <= 0) {
                longest = capped;
                until = now + TIMES_REMEMBERED * usual;
            }
        }

        long patience(long now) {
            return until - now > 0 ? Math.max(usual, SYNCS_TO_WAIT * longest) : usual;
        }
    }
}
