package dev.synod.spring.internal.schedule;

import dev.synod.client.Runs;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.CallEnd;
import dev.synod.spring.internal.call.LeaseInvocation;
import dev.synod.spring.internal.call.ReturnKind;
import dev.synod.spring.internal.transaction.CommitGuard;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/**
 * A method of one bean that the runner calls. A subclass says what is due: a run of a job, a call at the leader, or a
 * call for each key. It makes an {@link CallOrder} of each, and all orders take the same way: {@link #submit} calls the
 * bean's proxy in a thread of its own, and {@link #guard} gets the order's lease and watches the call.
 */
public abstract class ScheduledWork {

    private static final Logger LOG = LoggerFactory.getLogger(ScheduledWork.class);
    private static final String ORDER = CallOrder.class.getName();
    private static final Set<String> WITHOUT_TRANSACTION = Set.of("SUPPORTS", "NOT_SUPPORTED", "NEVER");

    /** The annotations of transactions, each with its attribute for the propagation. */
    private static final Map<String, String> PROPAGATIONS = Map.of(
            "org.springframework.transaction.annotation.Transactional", "propagation",
            "jakarta.transaction.Transactional", "value");

    private final Declaration declared;
    private final Runner runner;
    private final SupervisedCalls calls;
    private final List<Ticker> tickers = new CopyOnWriteArrayList<>();

    /** The orders for which the proxy is called now, and which the guard has not seen yet. */
    private final Queue<Handed> handed = new ConcurrentLinkedQueue<>();

    /** Whether this thread is calling the proxy for an order. */
    private final ThreadLocal<Boolean> isCalling = ThreadLocal.withInitial(() -> false);

    private volatile @Nullable BeanCall call;
    private volatile @Nullable SpringTask spring;

    /**
     * What the annotations say.
     *
     * @param name under which an operator sees and aborts its calls
     * @param cron the firings of its cron expressions
     */
    public record Declaration(
            String name, Method method, Class<?> type, Optional<Schedule> cron, Optional<Duration> timeout) {}

    /** @param thread in which the guard will look for it; empty with {@code @Async} */
    private record Handed(CallOrder order, Optional<Thread> thread) {}

    protected ScheduledWork(Declaration declared, Runner runner) {
        this.declared = declared;
        this.runner = runner;
        var returned = CallEnd.of(declared.method(), declared.type()).returned();
        if (declared.timeout().isPresent()
                && (returned == ReturnKind.STAGE || returned == ReturnKind.FUTURE)
                && !BeanCall.isAsync(declared.method(), declared.type())) {
            throw new MisusedAnnotationException(
                    declared.method(),
                    "has a timeout, but returns a future, whose work goes on in threads that Synod cannot interrupt",
                    "Wait for the work in the method, or return a Mono.");
        }
        calls = new SupervisedCalls(declared.name(), declared.timeout(), isTransactional(declared), runner.ports());
    }

    /** Whether the method's own annotation, or else that of its class, gives it a transaction. */
    private static boolean isTransactional(Declaration declared) {
        return Stream.of(declared.method(), declared.type())
                .map(element -> MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY))
                .flatMap(present -> PROPAGATIONS.entrySet().stream()
                        .flatMap(kind -> Stream.of(present.get(kind.getKey()))
                                .filter(MergedAnnotation::isPresent)
                                .flatMap(annotation -> annotation.getValue(kind.getValue()).stream())))
                .findFirst()
                .filter(propagation -> !WITHOUT_TRANSACTION.contains(propagation.toString()))
                .isPresent();
    }

    /**
     * Called when a trigger is due. Must not block. The trigger's next time is computed when the result is complete.
     *
     * @param firing empty if the trigger has no {@link #firings}
     * @return whether the method was at work meanwhile
     */
    protected abstract CompletableFuture<Boolean> due(Optional<Instant> firing);

    /** The times of a trigger, if all instances have the same ones. */
    protected Optional<Schedule> firings(Trigger trigger) {
        return trigger instanceof Trigger.Cron ? declared.cron() : Optional.empty();
    }

    /** What this instance asks the cluster about the work. */
    protected Runs.Watch watch(long position) {
        return new Runs.Watch(
                new Runs.JobOptions(name(), Optional.empty(), Optional.empty()), Runs.Role.CALLS_ONLY, position);
    }

    /** Called with the firings that wait for an instance. Must not block. */
    protected void hear(Runs.News news) {
        news.aborts().forEach(calls::abort);
    }

    /** The order of a plain call in this thread, if its caller must be sure that it runs. */
    protected Optional<CallOrder> orderForCaller() {
        return Optional.empty();
    }

    /** Called when the runner starts, and when a trigger comes or goes. */
    protected void scheduleChanged() {}

    public final String name() {
        return declared.name();
    }

    public final Method method() {
        return declared.method();
    }

    protected final Runner runner() {
        return runner;
    }

    /** Whether this instance calls the method by a schedule. */
    public final boolean isScheduled() {
        return !tickers.isEmpty();
    }

    protected final boolean isInInitialDelay() {
        return isScheduled() && tickers.stream().allMatch(Ticker::isInInitialDelay);
    }

    final SupervisedCalls calls() {
        return calls;
    }

    // ---- triggers

    final void calledOn(Object bean) {
        var known = new BeanCall(method(), bean);
        call = known;
        if (known.isAsync() && bean instanceof Advised advised && !advised.isFrozen()) {
            advised.addAdvisor(0, new DefaultPointcutAdvisor((MethodInterceptor) this::beforeAsync));
        }
    }

    /** With {@code @Async}, the guard runs in another thread. So the caller of a plain call is looked at before. */
    private @Nullable Object beforeAsync(MethodInvocation invocation) throws Throwable {
        boolean isPlain = AopUtils.getMostSpecificMethod(invocation.getMethod(), declared.type()).equals(method())
                && !isCalling.get();
        var order = isPlain ? orderForCaller() : Optional.<CallOrder>empty();
        return order.isPresent() ? hand(order.get(), invocation::proceed) : invocation.proceed();
    }

    final boolean hasBean() {
        return call != null;
    }

    final void schedule(SpringTask task) {
        spring = task;
        var ticker = schedule(task.trigger());
        task.tickedBy(ticker);
        var unused = task.whenComplete((never, cancelled) -> cancel(ticker));
    }

    /** All cron expressions of the method have one ticker. */
    final Ticker schedule(Trigger trigger) {
        var known = tickers.stream().filter(one -> trigger instanceof Trigger.Cron && one.trigger().equals(trigger));
        var ticker = known.findFirst().orElseGet(() -> {
            var created = new Ticker(trigger, this, runner.ports());
            tickers.add(created);
            return created;
        });
        runner.changed(this);
        return ticker;
    }

    final void cancel(Ticker ticker) {
        tickers.remove(ticker);
        ticker.stop();
        runner.changed(this);
    }

    final List<Ticker> tickers() {
        return tickers;
    }

    // ---- calls

    /** Calls the method in another thread. What it throws goes to the scheduler's error handler. */
    protected final void submit(CallOrder order) {
        var task = spring;
        var threads = task == null ? runner.threads() : task.threads().orElseGet(runner::threads);
        var ofSpring = Optional.ofNullable(task).flatMap(SpringTask::runnable);
        Runnable invocation = ofSpring.orElse(() -> requireBean().observe(runner.observations()));
        Runnable handOver = () -> threads.executor().execute(() -> callUnlessStopped(order, invocation));
        orEnd(order, () -> runner.ports().newThreads().execute(() -> orEnd(order, handOver)));
    }

    /** Without its end, the order would keep all later calls waiting. */
    private void orEnd(CallOrder order, Runnable step) {
        try {
            if (runner.isRunning()) {
                step.run();
            } else {
                order.end();
            }
        } catch (RuntimeException | OutOfMemoryError failure) { // the JVM's error if it can start no thread
            if (!order.over().isDone()) {
                order.end();
                LOG.atLevel(runner.isRunning() ? Level.ERROR : Level.DEBUG)
                        .setCause(failure)
                        .log("{} of {} could not be made", order.what(), name());
            }
        }
    }

    /** Whether the method names a scheduler, which then decides how many calls run at once. */
    protected final boolean namesScheduler() {
        var task = spring;
        return task != null && task.threads().isPresent();
    }

    private void callUnlessStopped(CallOrder order, Runnable invocation) {
        if (runner.isRunning()) {
            call(order, invocation);
        } else {
            order.end();
        }
    }

    /** Calls the method in this thread, and passes its exception on. Returns whether the call is over. */
    protected final boolean callHere(CallOrder order) {
        var bean = requireBean();
        call(order, bean::run);
        return !bean.isAsync();
    }

    private BeanCall requireBean() {
        var known = call;
        if (known == null) {
            throw new IllegalStateException("the bean of the job " + name() + " is not ready yet");
        }
        return known;
    }

    private void call(CallOrder order, Runnable invocation) {
        hand(order, () -> {
            invocation.run();
            return order;
        });
    }

    private <T extends @Nullable Object, E extends Throwable> T hand(CallOrder order, CommitGuard.Work<T, E> invocation)
            throws E {
        boolean isAsync = requireBean().isAsync();
        var waiting = new Handed(order, isAsync ? Optional.empty() : Optional.of(Thread.currentThread()));
        Runnable withdraw = () -> {
            if (handed.remove(waiting)) {
                order.release();
            }
        };
        order.hold();
        handed.add(waiting);
        boolean isQueued = false;
        try {
            isCalling.set(true);
            T result = invocation.run();
            isQueued = isAsync;
            return result;
        } finally {
            isCalling.remove();
            if (isQueued) { // an executor may discard the call without a word
                var timer = runner.ports().timers().get().after(calls.hungAfter(), withdraw);
                var unused = order.over().thenRun(timer::cancel);
            } else {
                withdraw.run(); // another advice may have skipped the call
            }
            order.release();
        }
    }

    /** The part of a guard that knows the call's order; empty if the application calls the method itself. */
    public interface Guard {

        @Nullable Object call(Optional<CallOrder> order) throws Throwable;
    }

    /** Finds the order of a call. The first of the method's guards takes it, and passes it on to the others. */
    public final @Nullable Object guard(MethodInvocation invocation, Guard guard) throws Throwable {
        var proxied = (ProxyMethodInvocation) invocation;
        if (proxied.getUserAttribute(ORDER) instanceof Optional<?> taken) {
            return guard.call(taken.map(CallOrder.class::cast));
        }
        var order = take();
        proxied.setUserAttribute(ORDER, order);
        try {
            return guard.call(order);
        } finally {
            order.ifPresent(CallOrder::release);
        }
    }

    private Optional<CallOrder> take() {
        // Another thread may take an order first. Then this one takes the next.
        return List.copyOf(handed).stream()
                .filter(waiting -> waiting.thread().map(Thread.currentThread()::equals).orElse(true))
                .filter(handed::remove)
                .map(Handed::order)
                .findFirst();
    }

    /** Runs the method under the order's lease, and ends it if it hangs. */
    public final @Nullable Object proceed(CallOrder order, LeaseInvocation rules, MethodInvocation invocation)
            throws Throwable {
        return calls.watching(order, rules).call(invocation);
    }
}
