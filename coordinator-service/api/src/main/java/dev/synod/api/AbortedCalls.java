package dev.synod.api;

import java.util.List;

/**
 * The calls of a job whose instances were told to interrupt them.
 *
 * @param calls none if nothing was running
 */
public record AbortedCalls(List<Call> calls) {

    /**
     * A claimed run, or a call that was reported as hung.
     *
     * @param id the fencing token of the run, or the id of the report
     * @param what text for people
     */
    public record Call(String session, long id, String what) {}
}
