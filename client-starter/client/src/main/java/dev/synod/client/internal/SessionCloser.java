package dev.synod.client.internal;

import dev.synod.api.ProblemType;
import dev.synod.api.Session;
import dev.synod.client.Lease;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a session that this process has lost or is leaving, which spares others the rest of the TTL. The cluster may
 * still have a lost one, since a new president counts its TTL again.
 *
 * <p>While work runs under a lease of the session, it keeps the session alive, and frees all else in it. These
 * keep-alives make no lost lease valid again. It reports the outcomes of runs before it closes: another process would
 * repeat a run whose outcome Synod does not know.
 */
final class SessionCloser {

    private static final Logger LOG = LoggerFactory.getLogger(SessionKeeper.class);

    /** How often it looks whether work has ended. */
    private static final Duration LOOK_AGAIN = Duration.ofMillis(250);

    private final ActiveSession session;
    private final SynodClient client;
    private final Executor executor;
    private final Duration rhythm;
    private final CompletableFuture<Boolean> done = new CompletableFuture<>();
    private final AtomicBoolean isTold = new AtomicBoolean();

    /** Whether the first attempt to close is the last, even if it fails. */
    private volatile boolean isImpatient;

    /** @param rhythm the time between two requests if nothing changes */
    SessionCloser(ActiveSession session, SynodClient client, Executor executor, Duration rhythm) {
        this.session = session;
        this.client = client;
        this.executor = executor;
        this.rhythm = rhythm;
    }

    ActiveSession session() {
        return session;
    }

    /** Completes when no more requests follow. */
    CompletableFuture<Boolean> done() {
        return done;
    }

    /** Asks whenever work has ended, and in its rhythm. A request that gets no answer does not hold up the next. */
    void watch() {
        watch(session.work(), session.timers().nanos());
    }

    private void watch(List<SessionLease> before, long asked) {
        session.timers().after(LOOK_AGAIN, () -> {
            if (done.isDone()) {
                return;
            }
            var work = session.work();
            long now = session.timers().nanos();
            boolean isDue = !work.equals(before) || now - asked >= rhythm.toNanos();
            if (isDue) {
                executor.execute(() -> ask(isImpatient));
            }
            watch(work, isDue ? now : asked);
        });
    }

    /** Called when the process closes its keeper: it then waits for work, but not for Synod. */
    void hurry() {
        isImpatient = true;
    }

    /**
     * Keeps the session or closes it, in this thread.
     *
     * @param isLast whether an attempt to close is the last, and goes on even if a report fails
     */
    void ask(boolean isLast) {
        if (done.isDone()) {
            return;
        }
        var work = session.work();
        if (session.isRestored()) { // holders may still count on the rest of the TTL
            done.complete(true);
        } else if (work.isEmpty()) {
            close(isLast);
        } else {
            keep(work);
        }
    }

    private void keep(List<SessionLease> work) {
        Session answer;
        try {
            answer = client.keepAlive(session.session());
        } catch (RuntimeException e) {
            LOG.debug("a keep-alive for running work failed: {}", SessionKeeper.describe(e));
            if (SessionKeeper.hasEnded(e)) {
                session.markExpired();
            }
            return;
        }
        if (session.isRestored()) {
            return;
        }
        if (!session.isAlive() && !isTold.getAndSet(true)) {
            LOG.warn(
                    "the session {} is over in this process, but is kept in the cluster until the work under {} has"
                            + " ended. Code that has a lost lock must still close it",
                    session.session(),
                    work.stream().map(Lease::name).distinct().limit(10).toList());
        }
        report();
        session.surplus(answer, client).forEach(SessionKeeper::removeQuietly);
    }

    private void close(boolean isLast) {
        session.end();
        // The end of the session would free their locks too, but without what their releasers knew.
        SessionKeeper.removeQuietly(() -> PendingReleases.await(session.releases().all()));
        boolean isReported = report();
        if (!isReported && isLast) {
            warnOfRepeat();
        }
        // Only an expiry begins a lock delay, so a session that has lost such a lock is left to expire.
        boolean isClosed = (isReported || isLast) && (session.hadLockDelay() || close(client, session.session()));
        if (isClosed || isLast) {
            done.complete(true);
        }
    }

    /** Returns whether Synod has answered all reports. */
    private boolean report() {
        for (var report : session.outcomes().values()) {
            try {
                report.run();
            } catch (RuntimeException e) {
                LOG.debug("the report of a run failed: {}", SessionKeeper.describe(e));
                if (e instanceof SynodException.Refused refused
                        && Refusals.isOver(refused)
                        && refused.type() != ProblemType.ALREADY_CLAIMED) {
                    warnOfRepeat();
                }
            }
        }
        return session.outcomes().isEmpty();
    }

    private void warnOfRepeat() {
        LOG.warn("Synod has not recorded how a run of the session {} ended, so it may run again", session.session());
    }

    /** Returns whether the session is known to have ended. */
    static boolean close(SynodClient client, String session) {
        try {
            client.close(session);
            return true;
        } catch (RuntimeException e) {
            LOG.debug("closing the session failed; it ends with its TTL: {}", SessionKeeper.describe(e));
            return SessionKeeper.hasEnded(e);
        }
    }
}
