package dev.synod.coordination;

/**
 * How the state applies a command. All nodes must apply it alike, also while two releases run side by side. So the
 * command's feature level decides, and earlier rules stay.
 */
public enum Rules {
    /** To make room for new events, a decree removes old ones from at most 16 topics. */
    FIRST,

    /** It removes them from as many topics as the new events need. */
    ROOM_FROM_ALL_TOPICS,

    /** New events are also accepted if the decree has removed as much as they add, and more is left to remove. */
    ROOM_FOR_ITSELF,

    /**
     * If memory is short, the state forgets what it keeps of locks, elections, jobs and topics that are gone. It also
     * stores less for the commands that it cannot refuse.
     */
    SAVES_MEMORY,

    /** The state counts all that clients can make large: see {@link Counting#COMPLETE}. */
    COUNTS_ALL,

    /** Old events also make room if that needs the memory of their ended publishers, which goes with them. */
    ROOM_FROM_PUBLISHERS,

    /** A hold that shares its lock keeps the context of its grant, also when other holders release the lock. */
    FIXED_CONTEXTS,

    /** The state stores which caller created a topic or a job, and gives each caller a share of them. */
    CALLER_SHARES,

    /** A request that has waited in vain leaves the session that it opened, if that has released a hold. */
    LEAVES_USED_SESSIONS,

    /** Beyond the limit, a stored context keeps its retired processes: a copy without them would take more memory. */
    KEEPS_SHARED_CONTEXTS,

    /** The rules of feature level 12. */
    LEVEL_12;

    /** The rules of the highest feature level. */
    public static final Rules NEWEST = LEVEL_12;

    /** Returns whether these rules are {@code other}, or later ones. */
    public boolean includes(Rules other) {
        return compareTo(other) >= 0;
    }
}
