package dev.synod.spring.internal.job;

import dev.synod.client.Lease;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.spring.internal.call.LeaseSource;
import dev.synod.spring.internal.call.WorkResult;
import dev.synod.spring.internal.schedule.CallOrder;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives one call of a job its run, and reports how the call has ended. */
final class RunSource implements LeaseSource, CallOrder.OfRun {

    private final String job;
    private final Supplier<Optional<ClaimedRun>> claim;
    private final JobContext context;
    private volatile boolean wasAsked;
    private volatile Optional<WorkResult> result = Optional.empty();

    RunSource(String job, Supplier<Optional<ClaimedRun>> claim, JobContext context) {
        this.job = job;
        this.claim = claim;
        this.context = context;
    }

    /** Whether the call has come as far as the claim. */
    boolean wasAsked() {
        return wasAsked;
    }

    /** How the run has ended; empty if it has not, or if there was none. */
    Optional<WorkResult> result() {
        return result;
    }

    @Override
    public Optional<ClaimedRun> enter(@Nullable Object[] arguments) {
        wasAsked = true;
        context.running().begin();
        Optional<ClaimedRun> run = Optional.empty();
        try {
            run = claim.get();
            return run;
        } finally {
            if (run.isEmpty()) {
                context.running().end();
            }
        }
    }

    @Override
    public void leave(Lease lease, WorkResult ended) {
        result = Optional.of(ended);
        try {
            FiringClaims.report((ClaimedRun) lease, ended);
        } finally {
            context.running().end();
        }
    }

    @Override
    public OptionalLong runToken(Lease lease) {
        return OptionalLong.of(lease.fencingToken());
    }

    @Override
    public RuntimeException refusal(@Nullable Object[] arguments) {
        return new IllegalStateException("another process has the run of " + job);
    }

    @Override
    public Runnable onLost(Lease lease, Runnable action) {
        lease.onLost(action);
        return () -> {};
    }

    @Override
    public boolean waits() {
        return true;
    }

    @Override
    public boolean recordsSkipped() {
        return true;
    }

    @Override
    public Executor threads() {
        return context.threads();
    }
}
