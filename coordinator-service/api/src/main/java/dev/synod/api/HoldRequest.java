package dev.synod.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.util.Optional;

/**
 * The request to acquire a lock. Set {@code session}, {@code ttl} or {@code open}.
 *
 * @param session an open session to which the hold belongs
 * @param ttl 1 s to 24 h: the cluster opens a session with this time to live for the hold alone, and closes it with the
 *     hold
 * @param process the process name of that new session; default {@code anonymous}
 * @param mode "exclusive" (the default), "shared" or "permit"
 * @param permits for mode "permit": how many such holds the lock allows at the same time, 1 to 1,000,000. While
 *     the lock is in use with another number, the request is refused with that number in the problem's {@code permits}
 * @param lockDelay how long nobody else gets the lock after this hold's session has expired, at most 60 s
 * @param waitAtMost {@code wait} in JSON: how long the server waits for the lock before it answers, at most 60 s
 * @param queue whether the hold stays in the queue after the wait is over
 * @param open opens a session for the hold, which does not end with it
 */
public record HoldRequest(
        Optional<String> session,
        Optional<String> ttl,
        Optional<String> process,
        Optional<String> mode,
        Optional<Integer> permits,
        Optional<String> lockDelay,
        @JsonProperty("wait") Optional<String> waitAtMost,
        Optional<Boolean> queue,
        Optional<SessionInRequest> open) {

    /** Creates a request without {@code open}. */
    public HoldRequest(
            Optional<String> session,
            Optional<String> ttl,
            Optional<String> process,
            Optional<String> mode,
            Optional<Integer> permits,
            Optional<String> lockDelay,
            Optional<String> waitAtMost,
            Optional<Boolean> queue) {
        this(session, ttl, process, mode, permits, lockDelay, waitAtMost, queue, Optional.empty());
    }

    /** Returns this request with another wait, in whole milliseconds. */
    public HoldRequest withWait(Duration wait) {
        var text = Optional.of(DurationText.format(wait));
        return new HoldRequest(session, ttl, process, mode, permits, lockDelay, text, queue, open);
    }
}
