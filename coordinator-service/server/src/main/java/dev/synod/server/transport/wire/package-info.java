/**
 * Converts messages between nodes to protobuf and back. Invalid bytes never cause more than a dropped message.
 *
 * <p>Door: {@link PeerMessages}. Imports: {@code node}, {@code paxos}, {@code
 * coordination.name}, protobuf.
 *
 * <p>Read first: {@code peer.proto}, {@link PeerMessages}.
 */
@NullMarked
package dev.synod.server.transport.wire;

import org.jspecify.annotations.NullMarked;
