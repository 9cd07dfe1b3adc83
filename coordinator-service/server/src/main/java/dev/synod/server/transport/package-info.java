/**
 * Sends messages between nodes over TCP. It implements {@link dev.synod.node.port.Transport}.
 *
 * <p>Door: {@link TcpTransport}. Imports: {@code api.internal.host}, {@code client}, {@code node}, {@code paxos},
 * netty.
 *
 * <p>Read first: {@code peer.proto}, {@link TcpTransport}; then {@link PeerConnections} (out) and {@link PeerServer}
 * (in).
 */
@NullMarked
package dev.synod.server.transport;

import org.jspecify.annotations.NullMarked;
