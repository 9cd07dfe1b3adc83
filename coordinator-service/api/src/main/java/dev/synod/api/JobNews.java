package dev.synod.api;

import java.util.List;

/**
 * What a session should do for its jobs.
 *
 * @param jobs those that have news; none if the wait has ended without any
 */
public record JobNews(List<OfJob> jobs) {

    /**
     * All that is due for one job. It replaces the earlier news of this job.
     *
     * @param runs the firings to claim, the oldest first
     * @param aborts the calls of this session to interrupt. Later news can have the same ones again
     * @param position the value of {@code afterPosition} for the next request; never 0, and not ordered
     */
    public record OfJob(String job, List<DueRun> runs, List<Abort> aborts, long position) {}

    /**
     * An operator's demand to end a call.
     *
     * @param call the fencing token of a run, or the id of a call that the session has reported as hung
     * @param force whether the cluster ends the run without waiting for the call
     * @param by the caller who has demanded it
     */
    public record Abort(long call, boolean force, String by) {}
}
