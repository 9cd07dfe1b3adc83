package dev.synod.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The request to acquire several locks together, all or none. Set {@code session}, {@code ttl} or {@code
 * open}.
 *
 * @param session an open session to which the hold belongs
 * @param ttl 1 s to 24 h: the cluster opens a session with this time to live for the hold alone, and closes it with the
 *     hold
 * @param process the process name of that new session; default {@code anonymous}
 * @param locks 1 to 64 different locks
 * @param lockDelay how long nobody else gets any of the locks after this hold's session has expired, at most 60 s
 * @param waitAtMost {@code wait} in JSON: how long the server waits for the locks before it answers, at most 60 s
 * @param queue whether the hold stays in the queues after the wait is over
 * @param open opens a session for the hold, which does not end with it
 */
public record MultiHoldRequest(
        Optional<String> session,
        Optional<String> ttl,
        Optional<String> process,
        Optional<List<Share>> locks,
        Optional<String> lockDelay,
        @JsonProperty("wait") Optional<String> waitAtMost,
        Optional<Boolean> queue,
        Optional<SessionInRequest> open) {

    /** Creates a request without {@code open}. */
    public MultiHoldRequest(
            Optional<String> session,
            Optional<String> ttl,
            Optional<String> process,
            Optional<List<Share>> locks,
            Optional<String> lockDelay,
            Optional<String> waitAtMost,
            Optional<Boolean> queue) {
        this(session, ttl, process, locks, lockDelay, waitAtMost, queue, Optional.empty());
    }

    /** Returns this request with another wait, in whole milliseconds. */
    public MultiHoldRequest withWait(Duration wait) {
        var text = Optional.of(DurationText.format(wait));
        return new MultiHoldRequest(session, ttl, process, locks, lockDelay, text, queue, open);
    }

    /**
     * One of the locks, and how to hold it.
     *
     * @param mode "exclusive" (the default), "shared" or "permit"
     * @param permits for mode "permit": how many such holds the lock allows at the same time, 1 to 1,000,000
     */
    public record Share(Optional<String> lock, Optional<String> mode, Optional<Integer> permits) {}
}
