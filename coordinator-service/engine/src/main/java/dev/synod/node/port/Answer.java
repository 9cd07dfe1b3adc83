package dev.synod.node.port;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.name.Position;

/** The result of a request. Only {@link Unknown} leaves open whether the request took effect. */
public sealed interface Answer<T> {

    /**
     * The request was carried out.
     *
     * @param position the state behind the answer includes every decree up to this position
     * @param known the causal context of the command's session after the command; empty for reads and for commands
     *     without a session
     */
    record Done<T>(T value, Position position, CausalContext known) implements Answer<T> {

        /** Creates an answer without a causal context. */
        public Done(T value, Position position) {
            this(value, position, CausalContext.EMPTY);
        }
    }

    /** There was no majority within the time limit. The request had no effect. */
    record NoQuorum<T>() implements Answer<T> {}

    /** A limit of the node is reached, or the node has ended. The request had no effect. */
    record Overloaded<T>() implements Answer<T> {}

    /** The command was proposed, but may not be chosen. Send the same request again to learn the outcome. */
    record Unknown<T>() implements Answer<T> {}

    /**
     * This node answers no requests, although others may. The request had no effect.
     *
     * @param reason why, and what the operator can do
     */
    record NotServing<T>(String reason) implements Answer<T> {}

    /** The request needs a higher feature level than the cluster has. It had no effect. */
    record NotUpgraded<T>() implements Answer<T> {}

    /** This node has not applied the requested position yet. The request had no effect. */
    record NotCaughtUp<T>() implements Answer<T> {}
}
