package dev.synod.coordination.state;

import dev.synod.coordination.Outcome;
import dev.synod.coordination.event.Creators;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides which job gives its place to a new one. Only an idle job does: one without a claimed run.
 *
 * @param limit how many jobs there may be
 * @param now the wall-clock time of the decree
 */
record JobPlaces(int limit, Collection<JobEntry> jobs, Creators creators, Instant now) {

    private static final Comparator<JobEntry> LONGEST_IDLE =
            Comparator.comparing(JobEntry::changed).thenComparing(JobEntry::name);

    /** Deletes a job if a new one of this caller needs its place. Returns the refusal if there is no place. */
    Optional<Outcome> makeRoom(Optional<String> caller, Consumer<JobEntry> delete) {
        if (caller.filter(this::hasReachedShare).isPresent()) {
            var own = longestIdleOf(caller.get());
            own.ifPresent(delete);
            return refusal(own, creators.count(caller.get()) + " jobs with claimed runs, of caller " + caller.get()
                    + ", which is its share of " + limit);
        }
        if (jobs.size() < limit) {
            return Optional.empty();
        }
        var idle = leastNeeded();
        idle.ifPresent(delete);
        return refusal(idle, limit + " jobs with claimed runs, of all callers");
    }

    private static Optional<Outcome> refusal(Optional<JobEntry> deleted, String reached) {
        return deleted.isPresent()
                ? Optional.empty()
                : Optional.of(new Outcome.QuotaReached(
                        "limit reached: " + reached + ". Delete unused jobs, or wait until runs have ended."));
    }

    /** The places of the others' idle jobs count as free. */
    private boolean hasReachedShare(String caller) {
        if (!creators.hasReachedShare(caller, limit - jobs.size())) {
            return false; // even if no job is idle, so there is no need to visit them all
        }
        var own = Optional.of(caller);
        long taken = jobs.stream().filter(job -> !job.isIdle() || creator(job).equals(own)).count();
        return creators.hasReachedShare(caller, limit - (int) taken);
    }

    /** A caller that names new jobs without end would else push out all others, which run less often. */
    private Optional<JobEntry> leastNeeded() {
        var oldest = jobs.stream().filter(JobEntry::isIdle).min(LONGEST_IDLE);
        return oldest.filter(job -> !job.lastClaimedAt().plus(Creators.UNUSED).isAfter(now))
                .or(() -> creators.ofMost(jobs.size()).flatMap(this::longestIdleOf))
                .or(() -> oldest);
    }

    private Optional<JobEntry> longestIdleOf(String caller) {
        var own = Optional.of(caller);
        return jobs.stream().filter(job -> job.isIdle() && creator(job).equals(own)).min(LONGEST_IDLE);
    }

    private Optional<String> creator(JobEntry job) {
        return creators.of(job.name().text());
    }
}
