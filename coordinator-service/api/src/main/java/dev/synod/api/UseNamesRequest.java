package dev.synod.api;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The request to use names in a session.
 *
 * @param uses at most 5,000, which is also the most that one session has
 */
public record UseNamesRequest(Optional<List<@Nullable Use>> uses) {

    /**
     * What a session means by one name. All live sessions must mean the same.
     *
     * @param kind job, election or lock to compare applications; schedule to declare a job with its schedule;
     *     with the value "-": unscheduled to declare a job that has none, turned_off for one whose schedule is turned
     *     off, cumulative for one whose run also does the work of missed firings, and punctual for one whose rate the
     *     session claims at the firings' times
     * @param name of the job, the election or the lock
     * @param value the application, or the job's schedule with its zone; 1 to 1,024 characters
     */
    public record Use(Optional<String> kind, Optional<String> name, Optional<String> value) {}
}
