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
    private long largeUntil;
    private long slowSync;
    private long slowUntil;

    Patience(NodeSettings settings, RandomSource random, long now) {
        this.random = random;
        usual = settings.patience().toNanos();
        largeBytes = settings.limits().messages().message() / 2;
        largeUntil = now;
        slowUntil = now;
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

    /** Notes how many nanoseconds the syncs of this node or of another voter usually take now. */
    void syncsTake(long nanos, long now) {
        if (nanos >= slowSync || slowUntil - now <= 0) {
            slowSync = Math.min(nanos, MOST_TIMES_WITH_SLOW_DISKS * usual / SYNCS_TO_WAIT);
            slowUntil = now + TIMES_REMEMBERED * usual;
        }
    }

    /** The setting, or more if disks are slow. */
    long forDisks(long now) {
        return slowUntil - now > 0 ? Math.max(usual, SYNCS_TO_WAIT * slowSync) : usual;
    }

    /** How long the others may be silent now, in nanoseconds. */
    long current(long now) {
        return Math.max(forDisks(now), largeUntil - now > 0 ? TIMES_WITH_LARGE_DECREES * usual : usual);
    }

    /** Returns a random time soon after {@code earliest}, so that nodes do not try to preside together. */
    long after(long earliest) {
        return earliest + random.below(usual);
    }
}
