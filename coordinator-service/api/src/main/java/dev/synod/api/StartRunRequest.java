package dev.synod.api;

import java.time.Instant;
import java.util.Optional;

/**
 * The request that one instance runs a job now, or runs one of its firings again.
 *
 * @param firing a time with its offset: a firing that has a stored run, or that is in the job's schedule; default now
 * @param force true also repeats a firing that has succeeded, and runs one of an earlier schedule; default false
 * @param reason text for people, at most 256 characters
 */
public record StartRunRequest(Optional<String> firing, Optional<Boolean> force, Optional<String> reason) {

    /** A run of its own, whose firing is the current time. */
    public static StartRunRequest now() {
        return new StartRunRequest(Optional.empty(), Optional.empty(), Optional.empty());
    }

    public static StartRunRequest of(Instant firing) {
        return new StartRunRequest(Optional.of(firing.toString()), Optional.empty(), Optional.empty());
    }

    public StartRunRequest forced() {
        return new StartRunRequest(firing, Optional.of(true), reason);
    }
}
