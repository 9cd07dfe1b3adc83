package dev.synod.api;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the owner of some keys reports of one scheduled method. A repeated request changes nothing.
 *
 * @param schedule of the method, as a job declares it. A key that has another one stored begins again
 * @param firings at most 500
 */
public record KeyFiringsRequest(
        Optional<String> session, Optional<String> schedule, Optional<List<@Nullable KeyReport>> firings) {

    /** The most reports of one request. */
    public static final int MOST = 500;

    /** The most characters of a cause. */
    public static final int LONGEST_CAUSE = 300;

    /**
     * The report for one key. It counts only if the session owns the key with this token.
     *
     * @param stage taken: the session has got the key, which begins after {@code firing} if it is new; due: it is about
     *     to call the method; done: nobody should call it for this firing any more
     * @param missed which firings up to this one got no call, and why; at most 300 characters
     * @param failure why the call has failed; at most 300 characters
     */
    public record KeyReport(
            Optional<String> key,
            Optional<Long> fencingToken,
            Optional<String> firing,
            Optional<String> stage,
            Optional<String> missed,
            Optional<String> failure) {}
}
