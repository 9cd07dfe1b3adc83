package dev.synod.node.consensus;

import dev.synod.node.metrics.LoopTimings;
import dev.synod.node.metrics.NodeCounters;

/** Measures how long the syncs of this node's disk take. */
public final class DiskSpeed {

    /** A sync is slow if it takes longer than the patience time divided by this. */
    private static final int SLOW_DIVISOR = 2;

    /** After this many slow syncs in a row, the disk counts as slow. */
    private static final int SLOW_IN_A_ROW = 3;

    /** About how many syncs {@link #typicalSync} depends on. */
    private static final int SYNCS_TO_REMEMBER = 8;

    /** In nanoseconds. A shorter sync is not worth two changes of thread. */
    private static final long SHORT_SYNC = 750_000;

    /** In nanoseconds. A disk that has paused for longer may soon do it again, even if most syncs are short. */
    private static final long PAUSE = 15_000_000;

    /** So many changes of thread cost far less than one pause. */
    private static final int SYNCS_AFTER_A_PAUSE = 32;

    private final long patience;
    private final NodeCounters counters;
    private final LoopTimings longest;
    private int slowInARow;
    private int longInARow;
    private int leftAfterPause;
    private long typical;
    private long last;
    private long sustained;

    DiskSpeed(long patience, NodeCounters counters, long now) {
        this.patience = patience;
        this.counters = counters;
        longest = new LoopTimings(now);
    }

    void synced(long now, long took) {
        counters.syncs().record(took);
        longest.record(now, took);
        typical += (took - typical) / SYNCS_TO_REMEMBER;
        sustained = Math.min(last, took);
        last = took;
        longInARow = took > SHORT_SYNC ? Math.min(SYNCS_TO_REMEMBER, longInARow + 1) : 0;
        leftAfterPause = took > PAUSE ? SYNCS_AFTER_A_PAUSE : Math.max(0, leftAfterPause - 1);
        slowInARow = isSlowSync(took) ? slowInARow + 1 : 0;
    }

    void endTurn(long now) {
        longest.record(now, 0);
        counters.longestSync().set(longest.longestNanos());
    }

    /**
     * Whether the loop gains if another thread syncs. Not if some syncs are short: then the others only waited for a
     * processor, unless they were pauses. And not if the loop would wait for the sync anyway, as for a slow one.
     */
    boolean isWorthAThread() {
        return (longInARow == SYNCS_TO_REMEMBER || leftAfterPause > 0) && !isSlowSync(sustained);
    }

    /** One limit for the loop's waiting and for the hand-over: between two, a president would delay all for ever. */
    boolean isSlowSync(long nanos) {
        return nanos > patience / SLOW_DIVISOR;
    }

    /** Whether the disk is so slow that another node should preside. */
    public boolean isSlow() {
        return slowInARow >= SLOW_IN_A_ROW;
    }

    /** The shorter of the last two syncs, in nanoseconds. One sync that hung says nothing about the next. */
    long sustainedSync() {
        return sustained;
    }

    /** How long a sync has taken lately, in nanoseconds. */
    public long typicalSync() {
        return typical;
    }
}
