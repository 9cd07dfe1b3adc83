/**
 * A database in the place of Paxos: it orders the commands in one log, and each replica applies them to its own state.
 *
 * <p>Door: {@link ReplicaLoop}, {@link LogStore}. Imports: {@code node}, {@code coordination}, {@code paxos},
 * and {@code service} for its problems.
 *
 * <p>Read first: {@link LogStore}, {@link LogState}, {@link LogReader}.
 */
@NullMarked
package dev.synod.sharedlog;

import org.jspecify.annotations.NullMarked;
