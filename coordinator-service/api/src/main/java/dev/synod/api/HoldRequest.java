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
 * @param keepFor at most 24000h: the hold lasts so long from its grant, by the nodes' wall clocks, whatever becomes of
 *     its session. It needs {@code session}, is exclusive and does not wait. Repeat the request with a longer time to
 *     extend the hold. After a refusal, use a new hold id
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
        Optional<SessionInRequest> open,
        Optional<String> keepFor) {

    /** The longest {@code keepFor}. */
    public static final Duration LONGEST_KEPT = Duration.ofDays(1_000);

    /** Creates a request without {@code keepFor}. */
    public HoldRequest(
            Optional<String> session,
            Optional<String> ttl,
            Optional<String> process,
            Optional<String> mode,
            Optional<Integer> permits,
            Optional<String> lockDelay,
            Optional<String> waitAtMost,
            Optional<Boolean> queue,
            Optional<SessionInRequest> open) {
        this(session, ttl, process, mode, permits, lockDelay, waitAtMost, queue, open, Optional.empty());
    }

    /** Creates a request without {@code open} and {@code keepFor}. */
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

    /** Creates the request for a hold with an end time, in whole milliseconds. */
    public static HoldRequest keptFor(Duration time, String session) {
        return new HoldRequest(
                Optional.of(session),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(DurationText.format(time)));
    }

    /** Returns this request without a wait. If the lock is taken, the hold stays in the queue. */
    public HoldRequest joiningQueue() {
        return new HoldRequest(
                session, ttl, process, mode, permits, lockDelay, Optional.empty(), Optional.of(true), open, keepFor);
    }

    /** Returns this request with another wait, in whole milliseconds. */
    public HoldRequest withWait(Duration wait) {
        var text = Optional.of(DurationText.format(wait));
        return new HoldRequest(session, ttl, process, mode, permits, lockDelay, text, queue, open, keepFor);
    }
}
