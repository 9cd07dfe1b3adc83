/**
 * Lets locks, leads, runs and events wait for the end of the transaction that they belong to.
 *
 * <p>Door: {@link TransactionEnd}, {@link TransactionalLocks}, {@link ListenerPhase}. Imports: {@code client}, Spring's
 * transactions and Reactor, which both may be absent.
 *
 * <p>Read first: {@link TransactionEnd}, then {@link TransactionTasks}.
 */
@NullMarked
package dev.synod.spring.transaction;

import org.jspecify.annotations.NullMarked;
