package dev.synod.coordination;

import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The permission to run a firing once more. One claim uses it up.
 *
 * @param position where it was made; the claim names this
 * @param at wall-clock time of that decree
 */
public record RequestView(JobName job, Instant firing, Position position, Instant at, Origin origin) {

    /** Why a request was made. */
    public sealed interface Origin {}

    /**
     * Somebody has asked for the run.
     *
     * @param by the caller's name
     * @param key the idempotency key
     */
    public record Asked(String by, Optional<String> reason, Optional<String> key, Force force) implements Origin {

        public Asked {
            Texts.check("a caller's name", by);
            reason.ifPresent(text -> Texts.check("a reason", text));
            key.ifPresent(text -> Texts.check("an idempotency key", text));
        }
    }

    /**
     * The run has failed, and has retries left.
     *
     * @param number 1 for the first retry
     * @param pause how long the instances wait before they claim it
     */
    public record Retry(int number, Duration pause) implements Origin {}

    /** Whether a run that has succeeded is repeated. */
    public enum Force {
        NO,
        YES
    }

    /** Returns how many retries there have been with this one; 0 if somebody has asked. */
    public int retries() {
        return origin instanceof Retry retry ? retry.number() : 0;
    }

    public Instant notBefore() {
        return origin instanceof Retry retry ? at.plus(retry.pause()) : at;
    }

    /** Returns about how many bytes its texts take. */
    public long sizeOfTexts() {
        return StateMeter.sizeOfName(job.text())
                + asked().map(by -> Counting.sizeOf(by.by()) + Counting.sizeOf(by.reason()) + Counting.sizeOf(by.key()))
                        .orElse(0L);
    }

    public Optional<Asked> asked() {
        return origin instanceof Asked asked ? Optional.of(asked) : Optional.empty();
    }
}
