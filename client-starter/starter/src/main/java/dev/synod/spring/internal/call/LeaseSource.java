package dev.synod.spring.internal.call;

import dev.synod.client.Lease;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/** Provides the leases under which the calls of a method run. */
public interface LeaseSource {

    /**
     * The lease of a call; empty if the call may not run in this process now. Pass each lease to {@link #leave} once.
     */
    Optional<? extends Lease> enter(@Nullable Object[] arguments);

    /** The source for one call that will {@link #enter} in another thread. Called in the caller's. */
    default LeaseSource forCall(@Nullable Object[] arguments) {
        return this;
    }

    /** Calls the next annotation or the method itself, under this lease. */
    default @Nullable Object proceed(Lease lease, MethodInvocation invocation) throws Throwable {
        return invocation.proceed();
    }

    /**
     * Ends the use of a lease. Called once for each lease, when the call is over, and also the transaction that its
     * caller had.
     */
    void leave(Lease lease, WorkResult result);

    /**
     * Called when a call has returned, but its work continues in other threads. Run the result when the work is over;
     * {@link #leave} follows.
     */
    default Runnable continueElsewhere(Lease lease) {
        return () -> {};
    }

    /** The exception that says why the call may not run. */
    RuntimeException refusal(@Nullable Object[] arguments);

    /** Runs an action once if the lease is lost. Run the result to cancel this. */
    Runnable onLost(Lease lease, Runnable action);

    /**
     * Whether only one process has such a lease at a time. If not, its fencing token does not order writes, and the
     * current lease of the caller stays.
     */
    default boolean isExclusive() {
        return true;
    }

    /** Whether {@link #enter} may wait for an answer from Synod. */
    boolean waits();

    /** Where {@link #leave} may wait for Synod, if this source {@link #waits}. */
    default Executor threads() {
        return Runnable::run;
    }

    /** Whether {@link #leave} must know if another annotation has skipped the call. */
    default boolean recordsSkipped() {
        return false;
    }
}
