package dev.synod.api;

import java.util.Optional;

/**
 * The request to claim a run of a job. Set either {@code session} or {@code open}.
 *
 * @param session an open session. If it ends before the run's outcome is reported, the run becomes {@code abandoned}
 * @param runner a name for the process that runs the job, at most 256 characters; default the session's process. For
 *     people only
 * @param maxAttempts how often the run may be claimed in total, 1 to 1,000; default 3. Only the value in the first
 *     claim counts
 * @param overlap false refuses the claim while another run of the job is claimed; default true
 * @param open opens a session for the run, which does not end with it
 * @param request the position of a request or retry that waits for this firing. The claim uses it up
 * @param repeats the fencing token of this firing's stored run, which has ended. The claim begins the next attempt
 * @param force with {@code repeats}: true also repeats a run that has succeeded
 */
public record ClaimRequest(
        Optional<String> session,
        Optional<String> runner,
        Optional<Integer> maxAttempts,
        Optional<Boolean> overlap,
        Optional<SessionInRequest> open,
        Optional<Long> request,
        Optional<Long> repeats,
        Optional<Boolean> force) {

    /** Creates a claim that repeats no finished run. */
    public ClaimRequest(
            Optional<String> session,
            Optional<String> runner,
            Optional<Integer> maxAttempts,
            Optional<Boolean> overlap,
            Optional<SessionInRequest> open) {
        this(session, runner, maxAttempts, overlap, open, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Creates a request without {@code open}. */
    public ClaimRequest(
            Optional<String> session,
            Optional<String> runner,
            Optional<Integer> maxAttempts,
            Optional<Boolean> overlap) {
        this(session, runner, maxAttempts, overlap, Optional.empty());
    }

    /** Creates a claim that may overlap with other runs of the job. */
    public ClaimRequest(Optional<String> session, Optional<String> runner, Optional<Integer> maxAttempts) {
        this(session, runner, maxAttempts, Optional.empty());
    }

    public ClaimRequest forRequest(long position) {
        return new ClaimRequest(session, runner, maxAttempts, overlap, open, Optional.of(position), repeats, force);
    }

    public ClaimRequest repeating(long fencingToken) {
        return new ClaimRequest(session, runner, maxAttempts, overlap, open, request, Optional.of(fencingToken), force);
    }

    public ClaimRequest forced() {
        return new ClaimRequest(session, runner, maxAttempts, overlap, open, request, repeats, Optional.of(true));
    }
}
