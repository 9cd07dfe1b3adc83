package dev.synod.node.port;

import dev.synod.paxos.Slot;

/** A checksum of the replicated state as a node has applied it through {@code slot}. Equal states have equal ones. */
public record StateDigest(Slot slot, long value) {}
