/**
 * The commands that run a program while they hold a lock or lead an election.
 *
 * <p>Door: {@link LockCommand}, {@link LeadCommand}. Imports: {@code cli.command}, {@code cli.http},
 * {@code cli.process}, {@code dev.synod.client}.
 *
 * <p>Read first: {@link GuardedProgram}, then {@link ProgramSession}.
 */
@NullMarked
package dev.synod.server.cli.lease;

import org.jspecify.annotations.NullMarked;
