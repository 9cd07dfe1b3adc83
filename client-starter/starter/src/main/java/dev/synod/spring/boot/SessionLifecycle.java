package dev.synod.spring.boot;

import dev.synod.api.DurationText;
import dev.synod.client.internal.DaemonExecutor;
import dev.synod.client.internal.SessionKeeper;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.internal.call.PhasedLifecycle;
import dev.synod.spring.internal.call.Polling;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Opens the session before the application is ready, and closes it after the last request and the last task. Closing it
 * releases what is left.
 *
 * <p>A shutdown waits for calls under locks and for runs. If they end in time, tasks may still be between two such
 * calls, so the session stays open for as long again, or until they end. After that, no new work begins, and the
 * shutdown goes on. Work that still runs keeps its leases until the keeper is destroyed, after Spring's executors.
 */
final class SessionLifecycle extends PhasedLifecycle implements DisposableBean {

    /**
     * After the web server's graceful shutdown, 1024 below the default phase, and before the server stops, 2048 below.
     */
    static final int PHASE = DEFAULT_PHASE - 1536;

    private static final Logger LOG = LoggerFactory.getLogger(SessionLifecycle.class);

    private final SynodAdvisors advice;
    private final Duration patience;
    private final Opening opening;
    private final ConfigurableApplicationContext context;
    private List<SessionWork> otherWork = List.of();
    private List<ExecutorConfigurationSupport> pools = List.of();
    private long drainedAt;
    private CompletableFuture<Void> lateClose = CompletableFuture.completedFuture(null);

    SessionLifecycle(SynodAdvisors advice, Duration patience, ConfigurableApplicationContext context, Opening opening) {
        super(PHASE);
        this.advice = advice;
        this.patience = patience;
        this.opening = opening;
        this.context = context;
    }

    /** Opens and closes the session. */
    interface Opening {

        void open();

        /** Lets no new work begin, and closes the session when the running work has ended. */
        void closeAfterWork();

        /** Ends the leases in this process. The cluster keeps those under which work still runs. */
        void close();
    }

    @Override
    protected void begin() {
        opening.open();
    }

    @Override
    protected void end() {
        otherWork = context.getBeanProvider(SessionWork.class).stream().toList();
        boolean hasEnded = drain(() -> patience);
        if (!context.isClosed()) { // a context that only stops destroys no beans
            advice.interruptCalls();
            opening.close();
            return;
        }
        destroyExecutorsFirst();
        if (hasEnded) {
            pools = List.copyOf(context.getBeansOfType(ExecutorConfigurationSupport.class, false, false).values());
            drainedAt = System.nanoTime();
            var later = CompletableFuture.delayedExecutor(
                    patience.toMillis(), TimeUnit.MILLISECONDS, DaemonExecutor.onDemand("synod-close"));
            lateClose = CompletableFuture.runAsync(this::closeAfterWork, later);
        } else {
            closeAfterWork();
        }
    }

    /** Some executors wait for their tasks only when they are destroyed. The tasks need valid leases until then. */
    private void destroyExecutorsFirst() {
        var beans = context.getBeanFactory();
        for (var keeper : beans.getBeanNamesForType(SessionKeeper.class, false, false)) {
            for (var executor : beans.getBeanNamesForType(Executor.class, false, false)) {
                beans.registerDependentBean(keeper, executor);
            }
        }
    }

    /** Spring has stopped its executors by now. But some wait for their tasks only when they are destroyed. */
    @Override
    public void destroy() {
        Polling.until(() -> lateClose.isDone() || pools.stream().noneMatch(SessionLifecycle::isBusy), patience);
        if (!lateClose.isDone()) {
            drain(() -> patience.minusNanos(System.nanoTime() - drainedAt));
            lateClose.cancel(false);
            closeAfterWork();
        }
    }

    private static boolean isBusy(ExecutorConfigurationSupport pool) {
        return (pool instanceof ThreadPoolTaskExecutor tasks && tasks.getActiveCount() + tasks.getQueueSize() > 0)
                || (pool instanceof ThreadPoolTaskScheduler scheduled && scheduled.getActiveCount() > 0);
    }

    private void closeAfterWork() {
        opening.closeAfterWork();
        advice.interruptCalls();
    }

    /** Returns whether all work has ended in time. */
    private boolean drain(Supplier<Duration> limit) {
        boolean hasEnded = true;
        for (var work : otherWork) {
            hasEnded &= work.awaitEnd(limit.get());
        }
        if (!advice.awaitCalls(limit.get())) {
            LOG.warn("calls are still running after {}; they keep their locks and runs until they end or the JVM does",
                    DurationText.format(patience));
            return false;
        }
        return hasEnded;
    }
}
