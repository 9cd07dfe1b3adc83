package dev.synod.client.rest;

import java.util.Optional;

/** Tells Synod which trace a request belongs to, so that its own spans continue that trace. */
public interface TraceHeader {

    /** Requests belong to no trace. */
    TraceHeader NONE = Optional::empty;

    /** The value of the header {@code traceparent} for a request of this thread; empty if it belongs to no trace. */
    Optional<String> current();
}
