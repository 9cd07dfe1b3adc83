package dev.synod.node.port;

import dev.synod.paxos.NodeId;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/** The president's decision on an {@link AdminRequest}. */
public sealed interface AdminDecision {

    /**
     * The request is carried out, or was before.
     *
     * @param level after an upgrade: the cluster's feature level; 0 for other requests
     * @param leftBehind after an upgrade: the observers whose release is too old for this level
     */
    record Accepted(int level, SortedSet<NodeId> leftBehind) implements AdminDecision {

        public Accepted {
            leftBehind = Collections.unmodifiableSortedSet(new TreeSet<>(leftBehind));
        }

        /** Creates the answer to all other requests. */
        public Accepted() {
            this(0, new TreeSet<>());
        }
    }

    /**
     * The request is refused and has no effect.
     *
     * @param reason why, and what the operator can do
     */
    record Declined(String reason) implements AdminDecision {}
}
