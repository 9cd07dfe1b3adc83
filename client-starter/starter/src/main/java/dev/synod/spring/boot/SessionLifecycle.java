package dev.synod.spring.boot;

import dev.synod.spring.aop.SynodAdvisors;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Opens the session before the application is ready, and closes it after the last request and the last task. Closing it
 * releases what is left.
 *
 * <p>A shutdown waits for calls under locks and for runs. If they do not end in time, it closes the session at once.
 * Otherwise tasks may still be between two such calls, so it waits again when Spring has destroyed its executors.
 */
final class SessionLifecycle extends PhasedLifecycle implements DisposableBean {

    /**
     * After the web server's graceful shutdown, 1024 below the default phase, and before the server stops, 2048 below.
     */
    static final int PHASE = DEFAULT_PHASE - 1536;

    static final String NAME = "synodSessionLifecycle";

    private static final Logger LOG = LoggerFactory.getLogger(SessionLifecycle.class);

    private final SynodAdvisors advice;
    private final Duration patience;
    private final Opening opening;
    private final ConfigurableApplicationContext context;
    private List<SessionWork> otherWork = List.of();
    private boolean closesLater;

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

        void close();
    }

    @Override
    protected void begin() {
        opening.open();
    }

    @Override
    protected void end() {
        otherWork = context.getBeanProvider(SessionWork.class).stream().toList();
        closesLater = drain() && context.isClosed(); // a context that only stops destroys no beans
        if (closesLater) {
            for (var executor : context.getBeanNamesForType(Executor.class, false, false)) {
                context.getBeanFactory().registerDependentBean(NAME, executor);
            }
        } else {
            opening.close();
        }
    }

    @Override
    public void destroy() {
        if (closesLater) {
            drain();
            opening.close();
        }
    }

    /** Returns whether all work has ended in time. */
    private boolean drain() {
        boolean hasEnded = true;
        for (var work : otherWork) {
            hasEnded &= work.awaitEnd(patience);
        }
        if (!advice.awaitCalls(patience)) {
            LOG.warn("closing the session although calls were still running after {}", patience);
            return false;
        }
        return hasEnded;
    }
}
