package dev.synod.api;

/**
 * Tells the ledger positions before a restore from those after it. Each restore starts the next generation. Fencing
 * tokens are positions too.
 */
public final class Generations {

    /** The positions in one generation: a million per second for eleven days. */
    public static final long LENGTH = 1_000_000_000_000L;

    private Generations() {}

    /** Returns the generation of a position; 0 in a new cluster. */
    public static long of(long position) {
        return position / LENGTH;
    }

    /** Returns whether {@code position} is of a later generation than {@code other}. */
    public static boolean isLater(long position, long other) {
        return of(position) > of(other);
    }
}
