package dev.synod.coordination.state;

import dev.synod.coordination.Outcome;
import dev.synod.coordination.event.Creators;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides which job gives its place to a new one. Only an idle job does: one without a claimed run.
 *
 * @param limit how many jobs there may be
 */
record JobPlaces(int limit, Collection<JobEntry> jobs, Creators creators) {

    private static final Comparator<JobEntry> LONGEST_IDLE =
            Comparator.comparing(JobEntry::changed).thenComparing(JobEntry::name);

    /** Deletes a job if a new one of this caller needs its place. Returns the refusal if there is no place. */
    Optional<Outcome> makeRoom(Optional<String> caller, Consumer<JobEntry> delete) {
        if (caller.filter(this::hasReachedShare).isPresent()) {
            var own = jobs.stream().filter(job -> job.isIdle() && creator(job).equals(caller)).min(LONGEST_IDLE);
            own.ifPresent(delete);
            return refusal(own, creators.count(caller.get()) + " jobs with claimed runs, of caller " + caller.get()
                    + ", which is its share of " + limit);
        }
        if (jobs.size() < limit) {
            return Optional.empty();
        }
        var idle = idleOfLargestCaller();
        idle.ifPresent(delete);
        return refusal(idle, limit + " jobs with claimed runs, of all callers");
    }

    private static Optional<Outcome> refusal(Optional<JobEntry> deleted, String reached) {
        return deleted.isPresent()
                ? Optional.empty()
                : Optional.of(new Outcome.QuotaReached("limit reached: " + reached));
    }

    /** The places of the others' idle jobs count as free. */
    private boolean hasReachedShare(String caller) {
        var own = Optional.of(caller);
        long taken = jobs.stream().filter(job -> !job.isIdle() || creator(job).equals(own)).count();
        return creators.hasReachedShare(caller, limit - (int) taken);
    }

    /** The jobs whose creator is not known count as those of one caller. */
    private Optional<JobEntry> idleOfLargestCaller() {
        Map<Optional<String>, Integer> counts = new LinkedHashMap<>();
        jobs.forEach(job -> counts.merge(creator(job), 1, Integer::sum));
        Comparator<JobEntry> largestFirst = Comparator.comparingInt(job -> -counts.getOrDefault(creator(job), 0));
        return jobs.stream().filter(JobEntry::isIdle).min(largestFirst.thenComparing(LONGEST_IDLE));
    }

    private Optional<String> creator(JobEntry job) {
        return creators.of(job.name().text());
    }
}
