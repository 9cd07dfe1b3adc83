package dev.synod.spring.listener;

import dev.synod.api.event.Event;
import dev.synod.client.SynodException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once if a listener whose cursor holds no events is far behind, before its next event is deleted. */
final class LagWarning {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerLoop.class);

    /** Half of what a topic keeps by default, which is limited by both number and size. */
    private static final int FAR_EVENTS = 5_000;

    private static final int FAR_BYTES = 8 << 20;

    /** A shorter page has all events that the listener lacks. */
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

    /** Called with each page. Looks at most once a second, and asks the cluster only after a long page. */
    void check(long passed, List<Event> page) {
        long now = dependencies.timers().nanos();
        if (listener.holds() || page.isEmpty() || now - nextCheck < 0) {
            return;
        }
        nextCheck = now + INTERVAL.toNanos();
        var sample = page.subList(0, Math.min(page.size(), FULL_PAGE));
        long far = Math.min(FAR_EVENTS, FAR_BYTES / averageBytes(sample));
        if (page.size() < Math.min(FULL_PAGE, far)) {
            hasWarned = false;
        } else if (!hasWarned) {
            hasWarned = hasEventAfter(passed + far);
            if (hasWarned) {
                LOG.warn(
                        "listener {} is more than {} events behind in {}, which by default keeps at most {} such"
                                + " events. If it does not catch up, make {} faster, or set synod.archive.url on the"
                                + " nodes",
                        listener.name(), far, listener.topic(), 2 * far, listener.method());
            }
        }
    }

    /** At least 1. It is an estimate: the text of a map or list is about as long as its JSON. */
    private static long averageBytes(List<Event> events) {
        long bytes = events.stream()
                .mapToLong(event -> String.valueOf(event.data()).getBytes(StandardCharsets.UTF_8).length)
                .sum();
        return bytes / events.size() + 1;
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
