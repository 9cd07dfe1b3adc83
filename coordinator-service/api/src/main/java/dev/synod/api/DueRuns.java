package dev.synod.api;

import java.util.List;

/**
 * The firings of a job that its instances should claim, besides those that their schedulers call.
 *
 * @param runs the oldest firing first; none while the job is paused
 * @param position the value of {@code afterPosition} for the next request
 */
public record DueRuns(List<DueRun> runs, long position) {}
