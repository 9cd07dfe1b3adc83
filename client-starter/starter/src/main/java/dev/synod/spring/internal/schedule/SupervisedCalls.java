package dev.synod.spring.internal.schedule;

import dev.synod.api.DurationText;
import dev.synod.api.HungCalls;
import dev.synod.client.Lease;
import dev.synod.client.Runs;
import dev.synod.client.internal.Timers;
import dev.synod.spring.WhenLost;
import dev.synod.spring.internal.call.LeaseInvocation;
import dev.synod.spring.internal.call.LeaseSource;
import dev.synod.spring.internal.call.ReturnKind;
import dev.synod.spring.internal.call.WorkResult;
import dev.synod.spring.internal.transaction.CommitGuard;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the calls of one method while they have their leases. A call that hangs is reported. One that is past its
 * timeout, or that an operator aborts, is interrupted and cannot commit, but keeps its lease until its thread has
 * ended.
 */
final class SupervisedCalls {

    private static final Logger LOG = LoggerFactory.getLogger(SupervisedCalls.class);
    private static final AtomicLong IDS = new AtomicLong();

    /** How long an interrupted call may take to end before it is a problem. */
    private static final Duration TO_END = Duration.ofSeconds(2);

    /** The longest call is remembered for once to twice so many calls: a round over many keys may have one slow key. */
    private static final int REMEMBERED = 2_000;

    private final String name;
    private final Optional<Duration> timeout;
    private final boolean isTransactional;
    private final Runner.Ports ports;
    private final Set<Call> running = ConcurrentHashMap.newKeySet();

    /** The longest successful call of the present and of the last {@link #REMEMBERED} calls. Guarded by itself. */
    private final Deque<Duration> longest = new ArrayDeque<>();

    private long succeeded;

    /** @param isTransactional whether a call that returns normally has committed its work */
    SupervisedCalls(String name, Optional<Duration> timeout, boolean isTransactional, Runner.Ports ports) {
        this.name = name;
        this.timeout = timeout;
        this.isTransactional = isTransactional;
        this.ports = ports;
    }

    /** The rules for the calls of this order. */
    LeaseInvocation watching(CallOrder order, LeaseInvocation rules) {
        var source = new Source(order, rules.whenLost() != WhenLost.FENCE_ONLY);
        return (rules.end().returned() == ReturnKind.PUBLISHER ? rules.cancelling() : rules).from(source);
    }

    void abort(Runs.Abort abort) {
        running.stream().filter(call -> call.id == abort.call()).forEach(call -> {
            call.stop(abort.by() + " has aborted it");
            if (abort.force()) {
                call.giveUp();
            }
        });
    }

    boolean areOver() {
        return running.isEmpty();
    }

    /** As a pool of threads does at a shutdown. */
    void interruptAll() {
        running.forEach(Call::interrupt);
    }

    /** After how long a call hangs. A timeout says what is usual until a call has shown it. */
    Duration hungAfter() {
        synchronized (longest) {
            return longest.isEmpty() && timeout.isPresent() ? timeout.get() : HungCalls.limit(longest);
        }
    }

    private void noteSuccess(Duration took) {
        synchronized (longest) {
            var before = succeeded++ % REMEMBERED == 0 ? took : longest.removeLast();
            longest.addLast(before.compareTo(took) > 0 ? before : took);
            if (longest.size() > 2) {
                longest.removeFirst();
            }
        }
    }

    /** The order's source, with a watched call for each lease. A publisher may be subscribed to several times. */
    private final class Source implements LeaseSource {

        private final CallOrder order;
        private final LeaseSource inner;
        private final boolean hearsOfLoss;
        private final Deque<Call> calls = new ConcurrentLinkedDeque<>();

        Source(CallOrder order, boolean hearsOfLoss) {
            this.order = order;
            this.hearsOfLoss = hearsOfLoss;
            inner = order.source();
        }

        @Override
        public Optional<? extends Lease> enter(@Nullable Object[] arguments) {
            var lease = inner.enter(arguments);
            lease.ifPresent(granted -> calls.add(new Call(order, granted).begin()));
            return lease;
        }

        private Call callOf(Lease lease) {
            return calls.stream().filter(call -> call.lease.equals(lease)).findFirst().orElseThrow();
        }

        @Override
        public @Nullable Object proceed(Lease lease, MethodInvocation invocation) throws Throwable {
            return callOf(lease).proceed(invocation);
        }

        @Override
        public void leave(Lease lease, WorkResult result) {
            take(lease).end(result);
        }

        private synchronized Call take(Lease lease) {
            var call = callOf(lease);
            calls.remove(call);
            return call;
        }

        /** A publisher hears of a stop in the same way as of a loss. */
        @Override
        public Runnable onLost(Lease lease, Runnable action) {
            callOf(lease).cancel = action;
            return hearsOfLoss ? inner.onLost(lease, action) : () -> {};
        }

        @Override
        public RuntimeException refusal(@Nullable Object[] arguments) {
            return inner.refusal(arguments);
        }

        @Override
        public boolean waits() {
            return inner.waits();
        }

        @Override
        public Executor threads() {
            return inner.threads();
        }

        @Override
        public boolean recordsSkipped() {
            return inner.recordsSkipped();
        }
    }

    private final class Call {

        private final CallOrder order;
        private final Lease lease;
        private final OptionalLong run;
        private final long id;
        private final long begun = ports.timers().get().nanos();

        /** What ends with the call: its timers and its report. Guarded by this, as are the next two. */
        private final List<Runnable> endings = new ArrayList<>();

        private @Nullable Thread thread;
        private boolean isOver;
        private volatile Runnable cancel = () -> {};

        /** Why the call must end; null while it may go on. */
        private volatile @Nullable String stopped;

        Call(CallOrder order, Lease lease) {
            this.order = order;
            this.lease = lease;
            run = order.source() instanceof CallOrder.OfRun ofRun ? ofRun.runToken(lease) : OptionalLong.empty();
            id = run.orElseGet(IDS::incrementAndGet);
        }

        Call begin() {
            order.hold();
            running.add(this);
            timeout.ifPresent(limit ->
                    after(limit, () -> stop("its timeout of " + DurationText.format(limit) + " is over")));
            after(hungAfter(), () -> {
                order.overOrHung().complete(true);
                if (run.isEmpty() && timeout.filter(limit -> limit.compareTo(age()) <= 0).isEmpty()) {
                    report(false); // the cluster judges a run itself, by the job's history
                }
            });
            return this;
        }

        private synchronized void after(Duration delay, Runnable task) {
            if (!isOver) {
                endings.add(ports.timers().get().after(Timers.finite(delay), task)::cancel);
            }
        }

        private Duration age() {
            return Duration.ofNanos(ports.timers().get().nanos() - begun);
        }

        private synchronized void report(boolean isInterrupted) {
            if (!isOver) {
                var age = age().truncatedTo(ChronoUnit.MILLIS);
                var where = new Throwable("its thread is here");
                where.setStackTrace(thread == null ? new StackTraceElement[0] : thread.getStackTrace());
                LOG.warn("{} of {} hangs: it has been running for {}. To end it: synod jobs abort {}{}",
                        order.what(), name, DurationText.format(age), name, isInterrupted ? " --force" : "", where);
                var call = new Runs.HungCall(name, id, order.what(), age, isInterrupted);
                endings.add(ports.runs().get().reportHung(call));
            }
        }

        @Nullable Object proceed(MethodInvocation invocation) throws Throwable {
            runIn(Thread.currentThread());
            Object result;
            try {
                result = CommitGuard.during(this::requireNotStopped, invocation::proceed);
            } catch (Throwable failure) {
                throw stopped == null ? failure : stopping(failure);
            } finally {
                runIn(null);
            }
            // Such a call may have left its loop early. A transactional one has committed before it was stopped.
            if (!isTransactional) {
                requireNotStopped();
            }
            return result;
        }

        /** The interrupt is meant for the call alone, so it is cleared afterwards. */
        private synchronized void runIn(@Nullable Thread now) {
            thread = now;
            if (now == null && stopped != null) {
                Thread.interrupted();
            }
        }

        private void requireNotStopped() {
            if (stopped != null) {
                throw stopping(null);
            }
        }

        private CancellationException stopping(@Nullable Throwable cause) {
            var message = order.what() + " of " + name + " was interrupted: " + stopped;
            if (cause instanceof CancellationException same && message.equals(same.getMessage())) {
                return same;
            }
            var exception = new CancellationException(message);
            exception.initCause(cause);
            return exception;
        }

        void stop(String why) {
            synchronized (this) {
                if (isOver || stopped != null) {
                    return;
                }
                stopped = why;
                interrupt();
            }
            after(TO_END, () -> {
                report(true);
                order.overOrHung().complete(true);
            });
            ports.threads().execute(cancel);
        }

        synchronized void interrupt() {
            if (thread != null) {
                thread.interrupt();
            }
        }

        /** Ends the lease although the thread goes on. */
        void giveUp() {
            ports.threads().execute(() -> {
                try {
                    end(WorkResult.failed(stopping(null)));
                } finally {
                    order.end();
                }
            });
        }

        void end(WorkResult result) {
            synchronized (this) {
                if (isOver) {
                    return;
                }
                isOver = true;
                endings.forEach(Runnable::run);
            }
            if (result.equals(WorkResult.DONE)) {
                noteSuccess(age());
            }
            try {
                var failure = result.failure().filter(any -> stopped != null).map(this::stopping);
                order.source().leave(lease, failure.map(WorkResult::failed).orElse(result));
            } finally {
                running.remove(this);
                order.release();
            }
        }
    }
}
