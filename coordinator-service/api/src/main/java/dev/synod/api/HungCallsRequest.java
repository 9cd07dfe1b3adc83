package dev.synod.api;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The request to show the hung calls of a session.
 *
 * @param calls all that hang now, at most 100
 */
public record HungCallsRequest(Optional<List<@Nullable Call>> calls) {

    /** The most calls of one session. */
    public static final int MOST = 100;

    /** The most characters of {@link Call#what}. */
    public static final int LONGEST_WHAT = 256;

    /**
     * A call that takes far too long.
     *
     * @param job the name under which it is shown and aborted; it need not have runs
     * @param id the fencing token of its run, or else a number that no other call of the session has
     * @param what text for people, such as "the call for the key acme"; 1 to 256 characters
     * @param runningMillis for how long it has been running
     * @param interrupted whether it was timed out or aborted, and has not ended; false if absent
     */
    public record Call(
            Optional<String> job,
            Optional<Long> id,
            Optional<String> what,
            Optional<Long> runningMillis,
            Optional<Boolean> interrupted) {}
}
