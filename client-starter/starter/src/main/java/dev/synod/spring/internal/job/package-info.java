/**
 * Runs each firing of a schedule once: {@code @OncePerCluster}, and the cron methods of a leader.
 *
 * <p>Door: {@link OncePerClusterGuardFactory}, {@link LeaderJobs}, {@link JobRunner}. Imports: {@code internal.call},
 * {@code internal.schedule}, {@code internal.leader}, {@code client}.
 *
 * <p>Read first: {@link ScheduledJob}, {@link WaitingFirings}.
 */
@NullMarked
package dev.synod.spring.internal.job;

import org.jspecify.annotations.NullMarked;
