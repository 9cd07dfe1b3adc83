package dev.synod.paxos;

/**
 * The feature level of a cluster: a number that grows with everything that an earlier release could not read or would
 * apply differently. It is part of the configuration. So all nodes know which level is in force at a slot. It is raised
 * when an operator finishes an upgrade, and never lowered. Spec: {@code Upgrade.tla}.
 */
public final class FeatureLevel {

    /** The lowest number in stored data. Release 0.1.0 gave it to a command that waited for the founding. */
    public static final int FIRST = 1;

    /** The lowest level at which a cluster can run: that of release 0.1.0. No release had a lower one. */
    public static final int OLDEST = 11;

    /** The level of release 0.2.0, and the lowest of a log in a database. */
    public static final int LEVEL_12 = 12;

    /** The level of release 0.3.0. */
    public static final int LEVEL_13 = 13;

    /** The highest level that this release supports. */
    public static final int NEWEST = LEVEL_13;

    private FeatureLevel() {}

    /**
     * Refuses the data of a cluster whose rules this release does not have.
     *
     * @param what names the journal or the backup
     * @param newest the last configuration that was chosen in it
     * @throws TooOldException if its level is below {@link #OLDEST}
     */
    public static void refuseTooOld(String what, Configuration newest) {
        if (newest.level() < OLDEST) {
            throw new TooOldException(what + " is from a cluster with feature level " + newest.level()
                    + ", but this release needs at least " + OLDEST + ". Start that cluster with release 0.1.0, and run"
                    + " synod upgrade --finish and synod snapshot. Then give that file to synod restore of this"
                    + " release");
        }
    }

    /** Data that is whole, but older than this release can apply. The message names the steps. */
    public static final class TooOldException extends IllegalArgumentException {

        private static final long serialVersionUID = 1L;

        private TooOldException(String message) {
            super(message);
        }
    }
}
