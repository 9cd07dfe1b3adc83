/**
 * Limits what the TLS handshake of a stranger can cost, at the ports for clients and for nodes.
 *
 * <p>Door: {@link Handshakes}; {@link StrangerMemory}. Imports: only the JDK.
 *
 * <p>Read first: {@link Handshakes}.
 */
@NullMarked
package dev.synod.server.tls;

import org.jspecify.annotations.NullMarked;
