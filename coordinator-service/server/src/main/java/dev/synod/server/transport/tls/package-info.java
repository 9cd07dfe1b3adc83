/**
 * Certificates of nodes, and the check that a node's certificate fits its id.
 *
 * <p>Door: {@link Certificates}; {@link PeerAuthentication}. Imports: {@code paxos}.
 *
 * <p>Read first: {@link PeerAuthentication}.
 */
@NullMarked
package dev.synod.server.transport.tls;

import org.jspecify.annotations.NullMarked;
