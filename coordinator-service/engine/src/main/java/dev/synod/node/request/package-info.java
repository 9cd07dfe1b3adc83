/**
 * The commands and reads of clients, on their way to the president and into the applied state; and the expiry of
 * sessions.
 *
 * <p>Door: {@link ClientRequests}, {@link AppliedState}. Imports: {@code node.port}, {@code coordination},
 * {@code paxos}.
 *
 * <p>Read first: {@link PendingCommands}, {@link CommandEnvelope}, {@link Expirations}.
 */
@NullMarked
package dev.synod.node.request;

import org.jspecify.annotations.NullMarked;
