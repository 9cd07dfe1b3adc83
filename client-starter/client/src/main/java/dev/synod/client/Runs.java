package dev.synod.client;

import dev.synod.api.DueRun;
import dev.synod.api.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Claims runs of scheduled jobs. Each firing time of a job has one run, and the first process that claims it gets it.
 */
public interface Runs {

    /**
     * Claims a run. Returns empty if another process has it, if it is over, or if {@code claim} says that it may not
     * overlap with another run that is still claimed. Use few job names: each is a tag of the metrics.
     *
     * @throws SynodException.Refused with {@code JOB_PAUSED} if an operator has paused the job, and with
     *     {@code NAME_IN_USE} if another application uses it
     */
    default Optional<ClaimedRun> claim(ClaimOptions claim) {
        return tryClaim(claim).granted();
    }

    /** As {@link #claim(ClaimOptions)}, but says why it does not get the run. */
    default Claim tryClaim(ClaimOptions claim) {
        return tryClaim(claim, ClaimTerms.of(new Basis.Due()));
    }

    /** As {@link #tryClaim(ClaimOptions)}, for a firing that has a schedule or retries, or that is repeated. */
    Claim tryClaim(ClaimOptions claim, ClaimTerms terms);

    /**
     * Tells Synod which jobs this process has, and waits for their news with one request. Returns at once for each
     * watch whose position is 0; otherwise only the jobs with news, or none after {@code wait}. While Synod refuses a
     * schedule, it returns after some seconds, so that the next call declares it again.
     */
    List<News> due(List<Watch> jobs, Duration wait);

    /**
     * Shows a call as a problem until the result is run or the session ends. Neither call throws or blocks: they retry
     * in the background. A second report with the same job and id replaces the first.
     */
    Runnable reportHung(HungCall call);

    /** The newest attempt of a firing; empty if Synod stores none. */
    Optional<Run> find(String job, Instant firing);

    /** Claims a run as {@link #claim(ClaimOptions)}, also while other runs of the job are claimed. */
    default Optional<ClaimedRun> claim(String job, Instant firing, int maxAttempts) {
        return claim(new ClaimOptions(job, firing, maxAttempts, true));
    }

    /** The answer to a claim. */
    sealed interface Claim {

        /** The run, if this process has got it. */
        default Optional<ClaimedRun> granted() {
            return this instanceof Granted granted ? Optional.of(granted.run()) : Optional.empty();
        }

        /** This process has the run. */
        record Granted(ClaimedRun run) implements Claim {}

        /** Why it has not. */
        enum Denied implements Claim {
            /** Another session has the run, or another thread of this process. */
            AT_WORK,
            SUCCEEDED,
            /** The run has failed, was skipped, or has no attempts left. */
            UNSUCCESSFUL,
            /** The run of another firing is at work, and the two may not overlap. */
            BLOCKED,
            /** The cluster does not know whether this firing has had a run. */
            FORGOTTEN
        }
    }

    /**
     * Which run to claim, and when.
     *
     * @param maxAttempts how often the run may be claimed in total
     * @param overlap whether the run may begin while another run of the job is still claimed; if not, the claim
     *     returns empty then
     */
    record ClaimOptions(String job, Instant firing, int maxAttempts, boolean overlap) {}

    /**
     * Where a firing comes from, and what follows if its run fails.
     *
     * @param schedule with its zone. The claim is refused with {@code NAME_IN_USE} while a live session has declared
     *     the job with another
     */
    record ClaimTerms(Optional<String> schedule, Basis basis, Optional<Retries> retries) {

        /** Without a schedule and without retries. */
        public static ClaimTerms of(Basis basis) {
            return new ClaimTerms(Optional.empty(), basis, Optional.empty());
        }
    }

    /** Why a firing may be claimed. */
    sealed interface Basis {

        /** It has no run, or an abandoned one with attempts left. */
        record Due() implements Basis {}

        /** A request or a retry waits for it: {@link DueRun#request}. The claim uses that up. */
        record Requested(long request) implements Basis {}

        /** The caller repeats the attempt with this token, which has ended without success. */
        record Repeated(long fencingToken) implements Basis {}

        /** The caller repeats the attempt with this token, even if it has succeeded. */
        record Forced(long fencingToken) implements Basis {}
    }

    /**
     * How a failed run is repeated.
     *
     * @param times 1 to 100
     * @param pause before the first retry. It doubles with each further one, up to an hour
     */
    record Retries(int times, Duration pause) {}

    /**
     * A job that this process can run.
     *
     * @param schedule with its zone; empty if it has none
     * @param catchUp which missed firings are due; empty for none. {@code last} is the newest firing; {@code recent} is
     *     the same, if it is at most an hour late and no other run was in its way; a duration is all within it
     */
    record JobOptions(String job, Optional<String> schedule, Optional<String> catchUp) {}

    /** A job whose news this process waits for, after the position of its last news, or after 0. */
    record Watch(JobOptions job, Role role, long position) {}

    /** What this process does for a job. It hears aborts in each role. */
    enum Role {
        /** It runs the job's schedule and declares it. It gets missed, abandoned, retried and requested firings. */
        SCHEDULED,
        /** Its cron is "-". It gets requested firings, and the retries and abandoned runs of runs by hand. */
        TURNED_OFF,
        /** It has the bean, but schedules nothing. It gets the same, and says nothing of the schedule. */
        ON_REQUEST,
        /** It makes calls that have no runs, such as those of a poller. It declares nothing, and gets only aborts. */
        CALLS_ONLY
    }

    /**
     * All that is due for a job. It replaces the job's earlier news.
     *
     * @param job the name as the application wrote it, without the namespace
     * @param aborts later news can have the same ones again
     * @param position for the next watch; never 0, and not ordered
     */
    record News(String job, List<DueRun> runs, List<Abort> aborts, long position) {}

    /** An operator's demand to end a call, by the fencing token of its run or the id of its {@link HungCall}. */
    record Abort(long call, boolean force, String by) {}

    /**
     * A call that takes far too long.
     *
     * @param id for a run its fencing token, otherwise unique in this process
     * @param what such as "the call for the key acme"
     * @param interrupted it was timed out or aborted, but its thread has not ended
     */
    record HungCall(String job, long id, String what, Duration running, boolean interrupted) {}

    /**
     * A run that this process has claimed and not yet finished. Finish or abandon it even if it is lost: until then,
     * the process keeps others from repeating it, if it can. The outcome of a lost run is still reported, unless the
     * cluster has ended its session. Then the report throws {@link LeaseLostException}.
     */
    interface ClaimedRun extends Lease {

        Instant firing();

        /** How many times the run has been claimed, 1 for the first. */
        int attempt();

        /** How often the firing was forced to run again after it had succeeded; 0 if never. */
        int round();

        void succeeded();

        /** Reports that the run failed. {@code detail} is a text for people, cut off after 1,024 characters. */
        void failed(String detail);

        /**
         * Reports that the run did nothing, for example because another process had the lock. {@code detail} is a text
         * for people.
         */
        void skipped(String detail);

        /** Ends the work without an outcome, so that the run can be claimed again. Does nothing if it is finished. */
        void abandon();

        /**
         * Runs the action when Synod has confirmed that the run has succeeded, so that nobody repeats it unless forced.
         * Call it before the run is finished. The action runs in the thread that gets the answer.
         */
        void onConfirmed(Runnable action);
    }
}
