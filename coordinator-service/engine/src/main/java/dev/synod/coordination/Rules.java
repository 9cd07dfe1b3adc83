package dev.synod.coordination;

/**
 * How the state applies a command. All nodes must apply it alike, also while two releases run side by side. So the
 * command's feature level decides, and the rules of a release never change.
 */
public enum Rules {
    /** The rules of release 0.1.0. */
    LEVEL_11,

    /** The rules of release 0.2.0. */
    LEVEL_12,

    /** The rules of release 0.3.0. */
    LEVEL_13;

    /** The rules of the highest feature level. */
    public static final Rules NEWEST = LEVEL_13;

    /** Returns whether these rules are {@code other}, or later ones. */
    public boolean includes(Rules other) {
        return compareTo(other) >= 0;
    }
}
