package dev.synod.api;

import java.util.List;

/**
 * The abandoned runs of a job that have attempts left.
 *
 * @param runs the newest firing first, at most 100; none while the job is paused
 * @param position ledger position at which a run of the job was last claimed, finished or abandoned
 */
public record RepeatableRuns(List<Run> runs, long position) {}
