package dev.synod.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;

/**
 * One page of the jobs that have stored runs, a schedule or a pause, sorted by name.
 *
 * @param next the value of {@code after} for the next page; absent on the last page
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record JobPage(List<Job> jobs, Optional<String> next) {}
