package dev.synod.node;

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
 */
final class Patience {

    private static final int TIMES_WITH_LARGE_DECREES = 3;

    /** For how many of the usual times a large vote or a slow disk counts. */
    private static final int TIMES_REMEMBERED = 10;

    /** A heartbeat waits for two syncs of each of two nodes at most; one more is to spare. */
    private static final int SYNCS_TO_WAIT = 5;

    private static final int MOST_TIMES_WITH_SLOW_DISKS = 8;

    private final RandomSource random;
    private final long usual;
    private final long largeBytes;
    private final SlowSyncs own = new SlowSyncs();
    private final SlowSyncs others = new SlowSyncs();
    private long largeUntil;

    Patience(NodeSettings settings, RandomSource random, long now) {
        this.random = random;
        usual = settings.patience().toNanos();
        largeBytes = settings.limits().messages().message() / 2;
        largeUntil = now;
    }

    /** The setting, in nanoseconds. */
    long usual() {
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

    /** Notes how many nanoseconds the syncs of this node take now. */
    void ownSyncsTake(long nanos, long now) {
        own.note(nanos, now);
    }

    /** The same for another voter. */
    void otherSyncsTake(long nanos, long now) {
        others.note(nanos, now);
    }

    /** The setting, or more if this node's disk is slow. */
    long forDisk(long now) {
        return own.patience(now);
    }

    /** How long a president waits for its quorum, in nanoseconds. */
    long forQuorum(long now) {
        return Math.max(current(now), others.patience(now));
    }

    /** How long the president may be silent now, in nanoseconds. */
    long current(long now) {
        return Math.max(forDisk(now), largeUntil - now > 0 ? TIMES_WITH_LARGE_DECREES * usual : usual);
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
