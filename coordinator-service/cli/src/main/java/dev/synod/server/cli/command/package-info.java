/**
 * The commands for a running cluster: status, members, presidency, locks, events and snapshots.
 *
 * <p>Door: the verbs. Imports: {@code cli.http}, {@code cli.process}, picocli; {@link SnapshotTools} knows what a
 * snapshot is.
 *
 * <p>Read first: {@link MembersCommand}, then {@link RestoreCommand}.
 */
@NullMarked
package dev.synod.server.cli.command;

import org.jspecify.annotations.NullMarked;
