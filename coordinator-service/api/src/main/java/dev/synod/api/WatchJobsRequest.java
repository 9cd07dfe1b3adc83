package dev.synod.api;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The request for the news of all jobs of a session.
 *
 * @param jobs at most 5,000, each name once
 */
public record WatchJobsRequest(Optional<List<@Nullable Watch>> jobs) {

    /**
     * What a session wants to hear of one job.
     *
     * @param hears all, the default; requests, for the requested firings and the aborts; or aborts
     * @param catchUp which missed firings are due: recent, last, or those within a duration; none if absent
     * @param afterPosition the position of the job's last news; 0, the default, gets news at once
     */
    public record Watch(
            Optional<String> job, Optional<String> hears, Optional<String> catchUp, Optional<Long> afterPosition) {}
}
