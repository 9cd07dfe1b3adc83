package dev.synod.spring.listener;

import dev.synod.client.SynodException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once if a listener is far behind, before its next event is deleted. */
final class LagWarning {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerLoop.class);

    /** Half of the events that a topic keeps. */
    private static final int FAR = 5_000;

    /** A listener whose page is shorter has caught up. */
    private static final int FULL_PAGE = 100;

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Listener listener;
    private final ListenerDependencies dependencies;
    private long nextCheck;
    private boolean hasWarned;

    LagWarning(Listener listener, ListenerDependencies dependencies) {
        this.listener = listener;
        this.dependencies = dependencies;
        nextCheck = dependencies.timers().nanos();
    }

    /** Called with the size of each page. Asks the cluster at most once a second, and only after a full page. */
    void check(long passed, int page) {
        long now = dependencies.timers().nanos();
        if (page < FULL_PAGE) {
            hasWarned = false;
        } else if (!hasWarned && now - nextCheck >= 0) {
            nextCheck = now + INTERVAL.toNanos();
            hasWarned = hasEventAfter(passed + FAR);
            if (hasWarned) {
                LOG.warn(
                        "listener {} is more than {} events behind in {}, which keeps at most {}. If it does not catch"
                                + " up, make {} faster, or set synod.archive.url on the nodes",
                        listener.name(), FAR, listener.topic(), 2 * FAR, listener.method());
            }
        }
    }

    private boolean hasEventAfter(long sequence) {
        try {
            return dependencies.events().firstAfter(listener.topic(), sequence).isPresent();
        } catch (SynodException failed) { // the page is to be delivered anyway
            LOG.debug("listener {} cannot find out how far it is behind", listener.name(), failed);
            return false;
        }
    }
}
