package dev.synod.spring.internal.schedule;

import dev.synod.api.ProblemType;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one request waiting for all work of this instance. It tells which firings wait for an instance, and which calls
 * an operator has aborted.
 */
final class DueWatcher {

    private static final Logger LOG = LoggerFactory.getLogger(DueWatcher.class);
    private static final Duration POLL = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration PAUSE_IF_FORBIDDEN = Duration.ofMinutes(1);

    private final Runner.Ports ports;
    private final Supplier<Map<String, ScheduledWork>> work;

    /** Null while it is stopped. */
    private @Nullable Poll poll;

    DueWatcher(Runner.Ports ports, Supplier<Map<String, ScheduledWork>> work) {
        this.ports = ports;
        this.work = work;
    }

    synchronized void start() {
        if (poll == null) {
            poll = new Poll();
            ports.threads().execute(poll);
        }
    }

    synchronized void stop() {
        if (poll != null) {
            poll.stop();
        }
        poll = null;
    }

    /** Asks again, because work has come or changed. */
    synchronized void restart() {
        if (poll != null) {
            stop();
            start();
        }
    }

    private final class Poll implements Runnable {

        private final Map<String, Long> positions = new HashMap<>();
        private volatile boolean isStopped;
        private @Nullable Thread thread;

        /** The last refusal in the log. */
        private String refusal = "";

        @Override
        public void run() {
            on(Thread.currentThread());
            try {
                for (var all = work.get(); !isStopped && !all.isEmpty(); all = work.get()) {
                    ask(all);
                }
            } catch (RuntimeException | VirtualMachineError unanswered) {
                if (!isStopped) {
                    askLater(unanswered);
                }
            } finally {
                on(null);
            }
        }

        private void ask(Map<String, ScheduledWork> all) {
            var watches = all.values().stream().map(one -> one.watch(positions.getOrDefault(one.name(), 0L))).toList();
            for (var news : ports.runs().get().due(watches, POLL)) {
                positions.put(news.job(), news.position());
                Optional.ofNullable(all.get(news.job())).filter(any -> !isStopped).ifPresent(one -> one.hear(news));
            }
        }

        private void askLater(Throwable failure) {
            boolean isForbidden =
                    failure instanceof SynodException.Refused refused && refused.type() == ProblemType.FORBIDDEN;
            var pause = isForbidden ? PAUSE_IF_FORBIDDEN : PAUSE;
            if (failure instanceof SynodException.Refused && !failure.toString().equals(refusal)) {
                refusal = failure.toString();
                LOG.warn("no run is made up, retried or requested here, and none aborted: {}", failure.getMessage());
            }
            LOG.debug("cannot ask which runs are due, trying again in {}", pause, failure);
            positions.clear(); // firings may have been missed meanwhile, and no change tells of them
            ports.timers().get().after(pause, () -> ports.threads().execute(this));
        }

        /** Remembers the thread to interrupt. It belongs to a pool, so no interruption may reach it after the wait. */
        private synchronized void on(@Nullable Thread now) {
            if (now == null) {
                Thread.interrupted();
            }
            thread = now;
        }

        synchronized void stop() {
            isStopped = true;
            if (thread != null) {
                thread.interrupt();
            }
        }
    }
}
