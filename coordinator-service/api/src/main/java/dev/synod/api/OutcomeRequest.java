package dev.synod.api;

import java.util.Optional;

/**
 * The request to report how a run ended.
 *
 * @param fencingToken the token that the answer to the claim contained
 * @param outcome "succeeded", "failed", "skipped" if nothing was done, or "abandoned" if it may be claimed again
 * @param detail text for people, at most 1,024 characters; an abandoned run keeps none
 */
public record OutcomeRequest(Optional<Long> fencingToken, Optional<String> outcome, Optional<String> detail) {}
