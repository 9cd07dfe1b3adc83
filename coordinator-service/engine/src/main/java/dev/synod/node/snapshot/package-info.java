/**
 * Makes, sends and fetches snapshots, which keep the ledger short; and compares the states of nodes by digests.
 *
 * <p>Door: {@link SnapshotService}, {@link StateDigests}. Imports: {@code node.port}, {@code node.consensus},
 * {@code node.request}.
 *
 * <p>Read first: {@link SnapshotService}, {@link LedgerRoom}.
 */
@NullMarked
package dev.synod.node.snapshot;

import org.jspecify.annotations.NullMarked;
