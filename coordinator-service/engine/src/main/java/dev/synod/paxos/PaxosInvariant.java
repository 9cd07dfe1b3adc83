package dev.synod.paxos;

import dev.synod.invariant.Invariant;

/**
 * The invariants of Multi-Paxos. The specification, the simulator's checkers and the tests use the same names.
 *
 * <p>The running code always checks them. If one does not hold, the node stops: a stopped node only reduces
 * availability, but a wrong one could grant a lock twice.
 */
public enum PaxosInvariant implements Invariant {
    /** An acceptor takes part in no ballot below its promise. Source: Paxos Made Simple, section 2.2. */
    P1A("an acceptor takes part in no ballot below its promise"),
    /** A decree is proposed only if a quorum shows it safe. Source: Paxos Made Simple, section 2.2. */
    P2C("a proposal carries the decree of the highest-ballot vote that a quorum reports, or is free if there is none"),
    /** Every ballot belongs to one node, which opens it at most once, restarts included. Source: PTP, section 2.1. */
    B1("a ballot is opened by its own node, at most once"),
    /** Any two quorums share a node. Source: The Part-Time Parliament, section 2.1. */
    B2("any two quorums share a node"),
    /** A ballot carries at most one decree in a slot. */
    ONE_DECREE("a ballot carries at most one decree in a slot"),
    /** No slot ever has two chosen decrees. Source: Paxos Made Simple, section 2.1. */
    AGREEMENT("no slot has two chosen decrees"),
    /**
     * From the slot of {@link Decree.Opened} on, nothing is chosen in a lower ballot. A node checks only that an
     * {@code Opened} differs from the last one in its ledger. Spec: {@code MultiPaxos.tla}.
     */
    OPENED("from the slot on in which a ballot has opened, nothing is chosen in a lower one"),
    /** A node applies slots in order, without gap, once. Source: Paxos Made Simple, section 3. */
    PREFIX("slots are applied in order, without gap, once"),
    /** A node sends no message that depends on an unwritten promise or vote. Source: PTP, section 2.3. */
    PERSIST_FIRST("a promise or vote is durable before any message that depends on it leaves");

    private final String statement;

    PaxosInvariant(String statement) {
        this.statement = statement;
    }

    @Override
    public String statement() {
        return statement;
    }
}
