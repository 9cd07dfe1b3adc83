package dev.synod.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One page of a job's firings, the newest first: those that have a run, were missed, or are requested.
 *
 * @param next the value of {@code before} for the next page; absent on the last page
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record FiringPage(List<Firing> firings, Optional<Instant> next) {}
