/**
 * Drives Paxos: stores a promise or vote before it is sent, and delivers the chosen decrees in order.
 *
 * <p>Door: {@link ConsensusDriver}. Imports: {@code node.port}, {@code paxos}.
 *
 * <p>Read first: {@link ConsensusDriver}, {@link JournalWriter}, {@link VotingRight}.
 */
@NullMarked
package dev.synod.node.consensus;

import org.jspecify.annotations.NullMarked;
