package dev.synod.client.internal;

import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a hold, a run or a candidacy back to Synod. Repeats the request, less and less often, until Synod confirms it
 * or says that it was over before, or until it ends by itself.
 */
final class PersistentRelease {

    private static final Logger LOG = LoggerFactory.getLogger(PersistentRelease.class);
    private static final Backoff PAUSES = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(30));

    private final String what;
    private final Timers timers;
    private final BooleanSupplier mayLast;
    private final Executor executor;
    private final Runnable request;
    private int failures;

    /** @param what for the log, such as "the lock ledger" */
    PersistentRelease(String what, ActiveSession active, Executor executor, Runnable request) {
        this(what, active.timers(), active::isAlive, executor, request);
    }

    /** @param mayLast tells whether it can still be there without the request */
    PersistentRelease(String what, Timers timers, BooleanSupplier mayLast, Executor executor, Runnable request) {
        this.what = what;
        this.timers = timers;
        this.mayLast = mayLast;
        this.executor = executor;
        this.request = request;
    }

    /** Sends the request in this thread, and repeats it in others. Returns Synod's answer if it was over before. */
    Optional<SynodException.Refused> now() {
        // The flag was meant for the work. It would close the connection, and a shutdown does not wait for a repeat.
        boolean wasInterrupted = Thread.interrupted();
        try {
            request.run();
        } catch (RuntimeException e) {
            if (e instanceof SynodException.Refused refused && Refusals.isOver(refused)) {
                return Optional.of(refused);
            }
            if (mayLast.getAsBoolean()) {
                again(e);
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
        return Optional.empty();
    }

    /** Sends this thread's causal context, so that the next one who has it gets that. */
    void inBackground() {
        inBackground(CausalContextHolder.current());
    }

    private void inBackground(CausalContext known) {
        executor.execute(() -> CausalContextHolder.with(known, this::now));
    }

    private void again(RuntimeException failure) {
        failures++;
        if (failures == 1) {
            LOG.warn(
                    "{} is given back, but Synod has not confirmed it; asking again until it ends by itself: {}",
                    what,
                    SessionKeeper.describe(failure));
        }
        var known = CausalContextHolder.current();
        timers.after(PAUSES.after(failures), () -> inBackground(known));
    }
}
