package dev.synod.coordination;

import dev.synod.invariant.Invariant;

/**
 * The invariants of the coordination state. The specification, the simulator and the tests use the same names. They are
 * always checked, and a violation stops the node.
 */
public enum StateInvariant implements Invariant {
    /** Each grant of a lock has a larger token than all grants before; so has each leadership of an election. */
    TOKEN_GROWS("each grant carries a larger token than all before"),
    /** After each decree, a lock has one exclusive holder, or only shared ones, or no more than its permits. */
    ONE_HOLDER("a lock has at most one exclusive holder, and no other beside it"),
    /** After each decree, an election has at most one leader. */
    ONE_LEADER("an election has at most one leader"),
    /** One decree grants a hold all of its locks. Before that, and after the release, it has none of them. */
    ALL_OR_NONE("a hold of several locks has all of them by one decree, or none"),
    /** After each decree, a firing of a job has at most one runner, and once it is finished only on request. */
    ONE_RUN("a firing of a job has at most one runner at a time, and once it is finished only on request"),
    /** The events of a topic are numbered from 1 in the order of decrees, without a gap. */
    SEQUENCE_GAPLESS("the events of a topic are numbered without a gap"),

    /** Only an operator deletes such an event, with its topic. */
    UNREAD_KEPT("no event is trimmed that a cursor holds and has not passed"),
    /**
     * Source: Lamport, Time, Clocks, and the Ordering of Events in a Distributed System (1978), section "Logical
     * Clocks".
     */
    CLOCK_CONDITION("an event's Lamport time is above those of all that it knows of");

    private final String statement;

    StateInvariant(String statement) {
        this.statement = statement;
    }

    @Override
    public String statement() {
        return statement;
    }
}
