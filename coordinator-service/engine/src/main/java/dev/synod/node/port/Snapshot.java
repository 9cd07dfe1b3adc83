package dev.synod.node.port;

import dev.synod.paxos.Slot;

/**
 * A snapshot of the state after slot {@code through}, as bytes of {@code SnapshotCodec}.
 *
 * @param bytes not copied: do not change the array afterwards
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Snapshot(Slot through, byte[] bytes) {}
