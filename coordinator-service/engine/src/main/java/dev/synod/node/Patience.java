package dev.synod.node;

import dev.synod.paxos.Effect;

/**
 * Decides how long a node waits for its president, and a president for its quorum.
 *
 * <p>While decrees are large, both wait longer. A busy machine can take more than the usual time for some megabytes.
 * Another president would only send them all again, and lose its quorum for the same reason. A president whose process
 * ends is still missed at once, because its connections close.
 */
final class Patience {

    private static final int TIMES_WITH_LARGE_DECREES = 3;

    /** For how many of the usual times a large vote counts. */
    private static final int TIMES_REMEMBERED = 10;

    private final RandomSource random;
    private final long usual;
    private final long largeBytes;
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

    /** How long the others may be silent now, in nanoseconds. */
    long current(long now) {
        return largeUntil - now > 0 ? TIMES_WITH_LARGE_DECREES * usual : usual;
    }

    /** Returns a random time soon after {@code earliest}, so that nodes do not try to preside together. */
    long after(long earliest) {
        return earliest + random.below(usual);
    }
}
