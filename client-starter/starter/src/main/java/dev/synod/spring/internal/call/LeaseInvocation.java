package dev.synod.spring.internal.call;

import dev.synod.client.CausalContextHolder;
import dev.synod.client.Lease;
import dev.synod.client.LeaseLostException;
import dev.synod.spring.Otherwise;
import dev.synod.spring.WhenLost;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.lease.ThreadLeases;
import dev.synod.spring.internal.transaction.CommitGuard;
import dev.synod.spring.internal.transaction.TransactionEnd;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;

/**
 * Runs the calls of one method under a lease. Without a lease, a call does what the annotation's {@code otherwise}
 * says.
 *
 * <p>The lease is {@link CurrentLease#current} while the method itself runs. If the method returns a stage or a
 * publisher, the lease is kept until that has completed.
 *
 * @param isOuter whether another annotation of the method asks for a lease after this one
 */
public record LeaseInvocation(
        Method method,
        LeaseSource source,
        CallEnd end,
        Otherwise otherwise,
        Optional<Method> fallback,
        WhenLost whenLost,
        OptionalInt leaseParameter,
        boolean isOuter)
        implements MethodGuard {

    private static final Logger LOG = LoggerFactory.getLogger(LeaseInvocation.class);

    /** The same rules for calls that get their lease from another source. */
    public LeaseInvocation from(LeaseSource other) {
        return new LeaseInvocation(method, other, end, otherwise, fallback, whenLost, leaseParameter, isOuter);
    }

    /** The same rules, but the source can cancel a call. */
    public LeaseInvocation cancelling() {
        return new LeaseInvocation(method, source, end, otherwise, fallback, WhenLost.CANCEL, leaseParameter, isOuter);
    }

    @Override
    public @Nullable Object call(MethodInvocation invocation) throws Throwable {
        var before = OuterLeases.take();
        try {
            return call(invocation, before);
        } finally {
            before.putBack();
        }
    }

    private @Nullable Object call(MethodInvocation invocation, OuterLeases before) throws Throwable {
        if (end.returned() == ReturnKind.PUBLISHER) {
            return ReactorCalls.call(from(source.forCall(invocation.getArguments())), invocation, before);
        }
        var lease = source.enter(invocation.getArguments());
        if (lease.isPresent()) {
            var removeLease = pass(lease.get(), invocation);
            try {
                return run(invocation, lease.get(), before);
            } catch (OuterLeases.Lost lost) {
                removeLease.run();
                if (!lost.isOf(lease.get())) {
                    throw lost;
                }
            }
        }
        before.requireValid();
        return refused(invocation, otherwise);
    }

    /** Puts the lease into the method's parameter. The result restores the caller's argument, for a fallback. */
    Runnable pass(Lease lease, MethodInvocation invocation) {
        if (leaseParameter.isEmpty()) {
            return () -> {};
        }
        int index = leaseParameter.getAsInt();
        var ofCaller = invocation.getArguments()[index];
        invocation.getArguments()[index] = lease;
        return () -> invocation.getArguments()[index] = ofCaller;
    }

    private @Nullable Object run(MethodInvocation invocation, Lease lease, OuterLeases before) throws Throwable {
        var outer = enter(lease);
        var interruption = whenLost == WhenLost.INTERRUPT ? new CallInterrupter() : null;
        var unwatch = interruption == null ? null : source.onLost(lease, interruption);
        var result = WorkResult.DONE;
        var handedOn = false;
        var inner = inner(invocation);
        try {
            var value = proceed(invocation, lease, before);
            if (value != null && end.continuesAfter(value)) {
                handedOn = true;
                return keptUntilOver(whenLost == WhenLost.CANCEL ? end.completable(value) : value, lease, inner);
            }
            ResponseBodies.requireNoWork(method, value);
            result = inner.result();
            return value;
        } catch (Throwable failure) {
            result = WorkResult.failed(failure);
            throw failure;
        } finally {
            if (unwatch != null && interruption != null) {
                unwatch.run();
                interruption.end();
            }
            ThreadLeases.leave(outer);
            if (result.skipped().isEmpty() && inner.result().skipped().isEmpty()) { // a skipped run ends at once
                CommitGuard.dependOn(lease);
            }
            if (!handedOn) {
                leave(lease, result, TransactionEnd.ofThread());
            }
        }
    }

    /** Makes the lease of this call the thread's. Pass the result to {@link ThreadLeases#leave}. */
    ThreadLeases.@Nullable Scope enter(Lease lease) {
        if (!source().isExclusive()) {
            return ThreadLeases.scope();
        }
        return end().returned() == ReturnKind.PUBLISHER
                ? ThreadLeases.enterForPublisher(lease)
                : ThreadLeases.enter(lease);
    }

    /** What annotations further inside do with the call, if anybody wants to know. */
    SkippedCall inner(MethodInvocation invocation) {
        return source.recordsSkipped() ? SkippedCall.watch(invocation) : SkippedCall.UNKNOWN;
    }

    /**
     * Calls the next annotation or the method itself.
     *
     * @throws OuterLeases.Lost if the call has lost a lease before the method could begin
     */
    @Nullable Object proceed(MethodInvocation invocation, Lease lease, OuterLeases before) throws Throwable {
        before.requireValid();
        if (!isOuter) {
            return source.proceed(lease, invocation);
        }
        before.passOn(lease);
        try {
            return source.proceed(lease, invocation);
        } finally {
            OuterLeases.take();
        }
    }

    /**
     * Releases the lease when the stage or future is complete and the caller's transaction has ended. What is returned
     * never waits for the transaction, in which the caller may wait for the stage.
     */
    private Object keptUntilOver(Object begun, Lease lease, SkippedCall inner) {
        Runnable unwatch =
                whenLost == WhenLost.CANCEL ? source.onLost(lease, () -> cancel(begun, lease)) : () -> {};
        var working = source.continueElsewhere(lease);
        var transaction = TransactionEnd.ofThread();
        return end.follow(begun, leaving(), (value, failure) -> {
            unwatch.run();
            working.run();
            var result = failure == null ? inner.result() : WorkResult.failed(failure);
            try {
                ResponseBodies.requireNoWork(method, begun instanceof CompletionStage<?> ? value : null);
            } catch (MisusedAnnotationException misuse) {
                result = WorkResult.failed(misuse);
                throw misuse; // fails the caller's stage
            } finally {
                leave(lease, result, transaction);
            }
        });
    }

    /**
     * The thread that completes a stage may be an event loop, which must not wait for Synod. The caller's may: it has
     * waited for the lease too.
     */
    private Executor leaving() {
        var caller = Thread.currentThread();
        return task -> {
            if (!source.waits() || Thread.currentThread().equals(caller)) {
                task.run();
                return;
            }
            var known = CausalContextHolder.current();
            try {
                source.threads().execute(() -> CausalContextHolder.runWith(known, task));
            } catch (RejectedExecutionException shutDown) {
                task.run();
            }
        };
    }

    /** Ends the lease with the caller's transaction, if there is one: what was done is visible to others only then. */
    void leave(Lease lease, WorkResult result, CompletableFuture<TransactionEnd.Status> transaction) {
        if (source.recordsSkipped() && result.skipped().isPresent()) {
            // A skipped run has nothing to commit, and the caller of Jobs.runNow must hear of it.
            source.leave(lease, result);
        } else if (transaction.isDone()) {
            source.leave(lease, result.after(transaction.join()));
        } else {
            var unused = transaction
                    .thenAccept(status -> source.leave(lease, result.after(status)))
                    .exceptionally(e -> {
                        LOG.error("after a transaction, the lease of {} could not be ended", lease.name(), e);
                        return null;
                    });
        }
    }

    private static void cancel(Object begun, Lease lease) {
        if (begun instanceof CompletableFuture<?> future) {
            // Dependent stages get the reason.
            future.completeExceptionally(new LeaseLostException(lease.name(), lease.fencingToken()));
        } else if (begun instanceof Future<?> future) {
            future.cancel(true);
        }
    }

    /** Replaces {@code AUTO} by what it means in this thread. */
    static Otherwise here(Otherwise rule) {
        if (rule != Otherwise.AUTO) {
            return rule;
        }
        return CallOrigin.current() == CallOrigin.REQUEST_OR_MESSAGE ? Otherwise.FAIL : Otherwise.SKIP;
    }

    /** Handles a call that may not run in this process now. */
    @Nullable Object refused(MethodInvocation invocation, Otherwise rule) throws Throwable {
        return switch (rule) {
            case AUTO -> refused(invocation, here(rule));
            case SKIP -> {
                SkippedCall.watched(invocation)
                        .ifPresent(outer -> outer.because(source.refusal(invocation.getArguments())));
                yield end.returned().nothing();
            }
            case FAIL -> {
                var refusal = source.refusal(invocation.getArguments());
                yield end.failed(refusal).orElseThrow(() -> refusal);
            }
            case FALL_BACK -> fallBack(invocation);
        };
    }

    /** Calls the fallback as Spring calls the method itself, which makes a publisher of a suspending function. */
    private @Nullable Object fallBack(MethodInvocation invocation) throws Throwable {
        return AopUtils.invokeJoinpointUsingReflection(
                invocation.getThis(), fallback.orElseThrow(), invocation.getArguments());
    }

    /** Interrupts the thread of a call while the call runs, never later. */
    static final class CallInterrupter implements Runnable {

        private @Nullable Thread caller = Thread.currentThread();
        private boolean interrupted;

        @Override
        public synchronized void run() {
            if (caller != null) {
                caller.interrupt();
                interrupted = true;
            }
        }

        /** Called in the thread of the call when the call has ended. */
        synchronized void end() {
            caller = null;
            if (interrupted) {
                // Clears the interrupt flag: it was meant for the call alone.
                Thread.interrupted();
            }
        }
    }
}
