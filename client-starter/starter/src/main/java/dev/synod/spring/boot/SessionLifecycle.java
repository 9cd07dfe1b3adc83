package dev.synod.spring.boot;

import dev.synod.spring.aop.SynodAdvisors;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the session before the application is ready, and closes it after the last request is answered. The
 * shutdown first waits for calls under locks and for runs. Closing the session releases what is left.
 */
final class SessionLifecycle extends PhasedLifecycle {

    /**
     * After the web server's graceful shutdown, 1024 below the default phase, and before the server stops, 2048 below.
     */
    static final int PHASE = DEFAULT_PHASE - 1536;

    private static final Logger LOG = LoggerFactory.getLogger(SessionLifecycle.class);

    private final SynodAdvisors advice;
    private final Duration patience;
    private final Opening opening;

    SessionLifecycle(SynodAdvisors advice, Duration patience, Opening opening) {
        super(PHASE);
        this.advice = advice;
        this.patience = patience;
        this.opening = opening;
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
        if (!advice.awaitCalls(patience)) {
            LOG.warn("closing the session although calls were still running after {}", patience);
        }
        opening.close();
    }
}
