package dev.synod.spring.internal.call;

import dev.synod.client.Lease;
import dev.synod.client.LeaseLostException;
import dev.synod.spring.Otherwise;
import dev.synod.spring.WhenLost;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.internal.lease.ThreadLeases;
import dev.synod.spring.internal.transaction.CallerTransaction;
import dev.synod.spring.internal.transaction.LockUse;
import dev.synod.spring.internal.transaction.ReactiveTransactionEnd;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.core.KotlinDetector;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.Scheduler;

/**
 * Handles calls that return a publisher. Each subscription calls the method under a lease of its own, or is refused,
 * and keeps the lease until it completes, fails or is cancelled. If it is part of a transaction, it keeps the lease
 * until that has ended. After a cancellation, it keeps the lease until its {@link RunningCode} has stopped. Loaded only
 * if Reactor is on the class path.
 */
final class ReactorCalls {

    private ReactorCalls() {}

    static Object call(LeaseInvocation guard, MethodInvocation invocation, OuterLeases before) {
        var first = (ProxyMethodInvocation) invocation;
        var watched = SkippedCall.watched(invocation); // the invocation's attributes belong to all subscriptions
        var ofCaller = LeaseInvocation.here(guard.otherwise()); // another thread may subscribe
        return guard.end().publisher().of(Flux.deferContextual(context -> {
            boolean isAwaited = ofCaller == Otherwise.FAIL || context.hasKey(CallOrigin.REQUEST_OR_MESSAGE);
            var otherwise = guard.otherwise() == Otherwise.AUTO && isAwaited ? Otherwise.FAIL : guard.otherwise();
            // An invocation can proceed only once.
            var call = (ProxyMethodInvocation) first.invocableClone();
            var transaction = CallerTransaction.of(context);
            var outer = context.<Deque<LockUse>>getOrEmpty(Subscription.class)
                    .orElseGet(() -> guard.end().publisher().passesContext() && !transaction.isPending()
                            ? LockUse.outsideContexts()
                            : LockUse.ofThread());
            // In a transaction, the next call shares the locks of this one, too.
            var locks = transaction.isPending() ? outer : new ConcurrentLinkedDeque<>(outer);
            var commits = new InnerCommits(context);
            return Flux.usingWhen(
                    ReactiveTransactionEnd.locks(outer).map(own ->
                            new Subscription(guard, call, watched, transaction, own.orElse(locks), commits)),
                    subscription -> subscription.run(before, otherwise),
                    over -> over.end(over.inner.result(), false),
                    Subscription::fail,
                    Subscription::cancel);
        }));
    }

    /** One subscription, with its lease. */
    private static final class Subscription {

        private final LeaseInvocation guard;
        private final ProxyMethodInvocation invocation;

        /** The annotation outside of this one that wants to know if the call is skipped. */
        private final Optional<SkippedCall> watched;

        private final CallerTransaction transaction;

        /** The locks of this subscription, and those of the subscriber, which it shares. */
        private final Deque<LockUse> locks;

        private final InnerCommits commits;
        private final RunningCode code = new RunningCode();

        /** The lease of the annotation further outside, which subscribes in its own thread. */
        private final Optional<Lease> outerLease = CurrentLease.current();

        private volatile SkippedCall inner = SkippedCall.UNKNOWN;
        private @Nullable Lease lease;

        /** In which the method is called and subscribed to; null before, and for a shared lock or a permit. */
        private volatile ThreadLeases.@Nullable Scope scope;

        private boolean isOver;
        private volatile @Nullable OutsideLease subscriber;
        private volatile boolean hasValue;

        /** The result if the lease was lost before the method began, whatever the subscriber then gets. */
        private volatile Optional<WorkResult> notBegun = Optional.empty();

        Subscription(
                LeaseInvocation guard,
                ProxyMethodInvocation invocation,
                Optional<SkippedCall> watched,
                CallerTransaction transaction,
                Deque<LockUse> locks,
                InnerCommits commits) {
            this.guard = guard;
            this.invocation = invocation;
            this.watched = watched;
            this.transaction = transaction;
            this.locks = locks;
            this.commits = commits;
        }

        Flux<Object> run(OuterLeases before, Otherwise otherwise) {
            var refused = Flux.defer(() -> refused(before, LeaseInvocation.here(otherwise)));
            var entered = Mono.fromCallable(this::enter);
            var ofSubscriber = transaction.isPending() ? locks : new ConcurrentLinkedDeque<>(locks);
            return onItsThread(entered, ReactorThreads.WAITING)
                    .flatMapMany(granted -> granted.isPresent() ? work(granted.get(), before, refused) : refused)
                    .doOnNext(value -> hasValue = true)
                    .hide() // so that each element passes through onNext
                    .transform(Operators.<Object, Object>lift((work, next) ->
                            subscriber = new OutsideLease(next, () -> scope, locks, ofSubscriber, code)))
                    .contextWrite(context -> context.put(Subscription.class, locks)
                            .put(CallerTransaction.class, transaction)
                            .put(InnerCommits.class, commits));
        }

        /** Asking Synod blocks, which is not allowed in the threads of an event loop. */
        private <T> Mono<T> onItsThread(Mono<T> work, Scheduler threads) {
            return guard.source().waits() ? work.subscribeOn(threads) : work;
        }

        private Optional<Lease> enter() {
            // This may be another thread, and a job has to know under which lead it is called.
            Optional<? extends Lease> entered =
                    outerLease.isPresent() ? CurrentLease.with(outerLease.get(), this::ask) : ask();
            if (entered.isEmpty()) {
                return Optional.empty();
            }
            var granted = entered.get();
            if (granted instanceof LockUse use && guard.end().publisher().passesContext()) {
                use.shareByContext();
            }
            synchronized (this) {
                if (!isOver) {
                    lease = granted;
                    return Optional.of(granted);
                }
            }
            // The subscriber has cancelled meanwhile.
            guard.leave(granted, cancelled(), transaction.end());
            return Optional.empty();
        }

        private Optional<? extends Lease> ask() {
            return LockUse.with(locks, () -> guard.source().enter(invocation.getArguments()));
        }

        private Flux<Object> work(Lease granted, OuterLeases before, Flux<Object> refused) {
            var removeLease = guard.pass(granted, invocation);
            if (KotlinDetector.isSuspendingFunction(guard.method())) {
                RunningCoroutines.count(invocation.getArguments(), code);
            }
            Publisher<Object> work = next -> code.run(() -> transaction.during(() -> {
                if (isOver()) { // the subscriber has cancelled since the grant, so the lease may be gone
                    Operators.complete(next);
                    return;
                }
                var outer = guard.enter(granted);
                try {
                    scope = guard.source().isExclusive() ? ThreadLeases.scope() : null;
                    inner = guard.inner(invocation);
                    LockUse.runWith(locks, () -> {
                        var begun = result(() -> untilLost(flux(guard.proceed(invocation, granted, before)), granted));
                        commits.during(() -> begun.subscribe(next));
                    });
                } finally {
                    ThreadLeases.leave(outer);
                }
            }));
            commits.under(Optional.of(granted));
            return ReactiveTransactionEnd.beforeCommit(commits::requireLeases)
                    .thenMany(work)
                    .doOnNext(value -> ResponseBodies.requireNoWork(guard.method(), value))
                    .onErrorResume(error -> error instanceof OuterLeases.Lost lost && lost.isOf(granted), lost -> {
                        removeLease.run();
                        notBegun = Optional.of(WorkResult.failed(lost));
                        return refused;
                    });
        }

        private synchronized boolean isOver() {
            return isOver;
        }

        private Flux<Object> untilLost(Flux<Object> work, Lease granted) {
            return guard.whenLost() == WhenLost.CANCEL ? UntilLost.of(work, guard.source(), granted) : work;
        }

        private Flux<Object> refused(OuterLeases before, Otherwise otherwise) {
            before.requireValid();
            if (otherwise == Otherwise.SKIP) {
                watched.ifPresent(outer -> outer.because(guard.source().refusal(invocation.getArguments())));
                return Flux.empty();
            }
            return result(() -> flux(guard.refused(invocation, otherwise)));
        }

        private interface Call {
            Flux<Object> proceed() throws Throwable;
        }

        private Flux<Object> flux(@Nullable Object returned) {
            return guard.end().publisher().flux(returned);
        }

        private static Flux<Object> result(Call call) {
            try {
                return call.proceed();
            } catch (Throwable failure) {
                return Flux.error(failure);
            }
        }

        /**
         * A subscriber that cancels while it gets an element has what it wanted, as {@code take} or {@code Mono.from}.
         * Any other cancellation breaks the work off, such as that of a timeout, a shutdown or a lost lease.
         */
        Mono<Void> cancel() {
            var next = subscriber;
            boolean isDone = guard.end().publisher().isMultiValue() ? next != null && next.isInOnNext() : hasValue;
            return end(isDone ? WorkResult.DONE : cancelled(), !isDone);
        }

        Mono<Void> fail(Throwable failure) {
            boolean isCancelled = guard.whenLost() == WhenLost.CANCEL && failure instanceof LeaseLostException;
            return end(WorkResult.failed(failure), isCancelled);
        }

        private static WorkResult cancelled() {
            return WorkResult.failed(new CancellationException("the subscriber has cancelled"));
        }

        /** The subscriber continues after this, unless it has cancelled. */
        Mono<Void> end(WorkResult result, boolean isBrokenOff) {
            Lease granted;
            synchronized (this) {
                isOver = true;
                granted = lease;
            }
            return granted == null
                    ? Mono.empty()
                    : ReactiveTransactionEnd.afterCompletion(status -> (isBrokenOff ? code.stopped() : Mono.empty())
                            .then(commits.ended())
                            .then(leave(granted, notBegun.orElse(result).after(status))));
        }

        private Mono<Void> leave(Lease granted, WorkResult result) {
            Mono<Void> left = Mono.fromRunnable(() -> {
                commits.under(Optional.empty());
                guard.leave(granted, result, transaction.end());
            });
            return onItsThread(left, ReactorThreads.RELEASING);
        }
    }
}
