/**
 * What a node needs and offers: the journal, the transport, the clock, its messages, settings and status.
 *
 * <p>Door: {@link Coordinator}, {@link NodePorts}. Imports: {@code paxos}, {@code coordination}.
 *
 * <p>Read first: {@link Coordinator}, {@link Journal}, {@link Transport}, {@link PeerMessage}.
 */
@NullMarked
package dev.synod.node.port;

import org.jspecify.annotations.NullMarked;
