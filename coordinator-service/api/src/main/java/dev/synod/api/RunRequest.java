package dev.synod.api;

import java.time.Instant;
import java.util.Optional;

/**
 * A run that somebody has asked for, or the retry of one that failed. The first claim that names it gets it.
 *
 * @param position the ledger position at which it was made; it identifies the request
 * @param requestedAt wall-clock time, for people only
 * @param notBefore wall-clock time at which the pause before a retry is over
 * @param retry 0 if somebody has asked; 1 for the first retry since
 * @param forced whether it repeats a run that has succeeded
 * @param by the name of the caller that has asked; null for a retry
 * @param reason text for people
 */
public record RunRequest(
        String job,
        Instant firing,
        long position,
        Instant requestedAt,
        Instant notBefore,
        int retry,
        boolean forced,
        Optional<String> by,
        Optional<String> reason) {}
