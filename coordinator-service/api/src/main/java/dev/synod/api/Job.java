package dev.synod.api;

import java.time.Instant;
import java.util.Optional;

/**
 * A job whose firings run once in the whole cluster.
 *
 * @param runs how many of its runs are still stored
 * @param newest the run of its newest firing; null if none is stored
 * @param paused null if the job is not paused
 * @param schedule as its instances have last declared it; null if none has
 * @param nextFiring null if it has no schedule that the cluster can read
 * @param instances how many open sessions have declared the job
 * @param overdueSince the oldest missed firing after the newest run; null if there is none, or the job is paused
 * @param missed how many of the newest 100 firings of the last day were missed, except those of a pause or beside a
 *     run that was still in progress
 * @param lastSuccessAt when the newest stored run that has succeeded ended
 * @param waiting how many requests and retries nobody has claimed yet
 */
public record Job(
        String job,
        int runs,
        Optional<Run> newest,
        Optional<JobPause> paused,
        Optional<String> schedule,
        Optional<Instant> nextFiring,
        int instances,
        Optional<Instant> overdueSince,
        int missed,
        Optional<Instant> lastSuccessAt,
        int waiting) {}
