package dev.synod.client;

import dev.synod.api.ProblemType;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes sessions that are over in this process, which spares others the rest of the TTL. It first reports the outcomes
 * of their runs: another process would repeat a run whose outcome Synod does not know.
 */
final class SessionCloser {

    private static final Logger LOG = LoggerFactory.getLogger(SessionKeeper.class);

    private final SynodClient client;
    private final Executor executor;

    SessionCloser(SynodClient client, Executor executor) {
        this.client = client;
        this.executor = executor;
    }

    /**
     * Tries now, and once more when the next session has been opened. After an outage the cluster still has the lost
     * one, since a new president counts its TTL again.
     */
    void closeLost(ActiveSession lost, CompletableFuture<ActiveSession> next) {
        if (!report(lost) || !close(lost)) {
            Consumer<ActiveSession> again = begun -> {
                if (!begun.session().equals(lost.session())) { // a cluster that was installed again can repeat the id
                    reportAndClose(lost);
                }
            };
            var unused = next.thenAcceptAsync(again, executor);
        }
    }

    /** Closes the session even if a report fails. */
    void reportAndClose(ActiveSession over) {
        if (!report(over)) {
            warnOfRepeat(over);
        }
        close(over);
    }

    /** Returns whether Synod has answered all reports. */
    private static boolean report(ActiveSession over) {
        for (var report : over.outcomes().values()) {
            try {
                report.run();
            } catch (RuntimeException e) {
                LOG.debug("the report of a run failed: {}", SessionKeeper.describe(e));
                if (e instanceof SynodException.Refused refused
                        && refused.isOver()
                        && refused.type() != ProblemType.ALREADY_CLAIMED) {
                    warnOfRepeat(over);
                }
            }
        }
        return over.outcomes().isEmpty();
    }

    private static void warnOfRepeat(ActiveSession over) {
        LOG.warn("Synod has not recorded how a run of the session {} ended, so it may run again", over.session());
    }

    /** Only an expiry begins a lock delay, so a session that had one is left to expire. */
    private boolean close(ActiveSession over) {
        return over.hadLockDelay() || close(over.session());
    }

    /** Returns whether the session is known to have ended. */
    boolean close(String session) {
        try {
            client.close(session);
            return true;
        } catch (RuntimeException e) {
            LOG.debug("closing the session failed; it ends with its TTL: {}", SessionKeeper.describe(e));
            return SessionKeeper.hasEnded(e);
        }
    }
}
