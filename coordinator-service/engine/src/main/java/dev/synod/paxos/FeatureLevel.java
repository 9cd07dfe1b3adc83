package dev.synod.paxos;

/**
 * The feature level of a cluster: a number that grows with everything that an earlier release could not read or would
 * apply differently. It is part of the configuration. So all nodes know which level is in force at a slot. It is raised
 * when an operator finishes an upgrade, and never lowered. Spec: {@code Upgrade.tla}.
 */
public final class FeatureLevel {

    /** The level of the first release. */
    public static final int FIRST = 1;

    /** From this level on, a request can open the session that it needs. */
    public static final int SESSION_IN_REQUEST = 2;

    /** From this level on, the old events of any number of topics make room for new ones. */
    public static final int ROOM_FROM_ALL_TOPICS = 3;

    /** From this level on, a president postpones single renewals, and answers the others that came with them. */
    public static final int POSTPONED_RENEWALS = 3;

    /** From this level on, a publish that has freed as much memory as it needs is not refused for lack of memory. */
    public static final int ROOM_FOR_ITSELF = 4;

    /** From this level on, a state that is short of memory forgets what is gone, and stores less of the rest. */
    public static final int SAVES_MEMORY = 5;

    /** From this level on, the memory of the state includes every text and name that events and entries keep. */
    public static final int COUNTS_ALL = 6;

    /** From this level on, a president records its wall-clock time for the events about presidents and members. */
    public static final int DATED_CHANGES = 7;

    /**
     * From this level on, the context of a hold that shares its lock does not change while it is held. And old events
     * also make room if that needs the memory of their ended publishers.
     */
    public static final int FIXED_CONTEXTS = 7;

    /** From this level on, one caller cannot create all topics or all jobs that the cluster may have. */
    public static final int CALLER_SHARES = 8;

    /** From this level on, a request that breaks a lock can name the fencing token of the holder that it means. */
    public static final int CONDITIONAL_BREAK = 9;

    /** From this level on, a request that has waited in vain does not close a session that has released a hold. */
    public static final int LEAVES_USED_SESSIONS = 10;

    /** From this level on, a state beyond its limit does not copy a context to leave out retired processes. */
    public static final int KEEPS_SHARED_CONTEXTS = 11;

    /** The level after that of release 0.1.0. */
    public static final int LEVEL_12 = 12;

    /** The highest level that this release supports. */
    public static final int NEWEST = LEVEL_12;

    private FeatureLevel() {}
}
