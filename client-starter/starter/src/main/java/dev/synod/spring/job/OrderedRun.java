package dev.synod.spring.job;

import dev.synod.client.Runs.Basis;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.spring.aop.WorkResult;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A run for which a job's method is called otherwise than by the scheduler. The call claims it. */
final class OrderedRun {

    private final Instant firing;
    private final Basis basis;
    private final boolean isNow;

    private volatile @Nullable Thread caller;
    private volatile @Nullable ClaimedRun run;
    private volatile Optional<String> refusal =
            Optional.of("another annotation of the method has skipped the call");

    /** @param isNow whether the application waits for it, and gets the exception if it cannot begin */
    OrderedRun(Instant firing, Basis basis, boolean isNow) {
        this.firing = firing;
        this.basis = basis;
        this.isNow = isNow;
    }

    /** Reserves the run for calls in this thread; null if the method claims it in another one. */
    OrderedRun in(@Nullable Thread thread) {
        caller = thread;
        return this;
    }

    /** Reserves the run for calls in this thread, unless it is reserved. Returns whether it did. */
    synchronized boolean reserve() {
        if (caller != null) {
            return false;
        }
        caller = Thread.currentThread();
        return true;
    }

    boolean isOfThisThread() {
        var reserved = caller;
        return reserved == null || reserved == Thread.currentThread();
    }

    Instant firing() {
        return firing;
    }

    Basis basis() {
        return basis;
    }

    boolean isNow() {
        return isNow;
    }

    void begin(Optional<ClaimedRun> claimed) {
        run = claimed.orElse(null);
        refusal = claimed.isPresent() ? Optional.empty() : Optional.of("another run of it is at work");
    }

    /** Notes the result if this is the run. Returns whether it is. */
    boolean isOver(ClaimedRun claimed, WorkResult result) {
        if (!claimed.equals(run)) {
            return false;
        }
        refusal = result.skipped();
        return true;
    }

    /** Why the method did nothing; empty if it did its work. */
    Optional<String> refusal() {
        return refusal;
    }
}
