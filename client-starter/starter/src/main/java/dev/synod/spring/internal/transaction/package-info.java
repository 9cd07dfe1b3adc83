/**
 * Lets locks, leads, runs and events wait for the end of the transaction that they belong to.
 *
 * <p>Door: {@link TransactionEnd}, {@link TransactionalLocks}, {@link ListenerPhase}, {@link JdbcTransactions},
 * {@link EarlierReads}, {@link CommitGuard}, {@link DeadlockWatch}. Imports: {@code client}, {@code internal.jpa},
 * {@code internal.jdbc}; Spring's transactions and JDBC, its web requests, PostgreSQL's driver and Reactor, which all
 * may be absent.
 *
 * <p>Read first: {@link TransactionEnd}, then {@link TransactionTasks}.
 */
@NullMarked
package dev.synod.spring.internal.transaction;

import org.jspecify.annotations.NullMarked;
