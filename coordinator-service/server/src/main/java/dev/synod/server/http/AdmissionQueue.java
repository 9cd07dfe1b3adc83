package dev.synod.server.http;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Lets small requests wait for a slot. A refusal takes the kernel as long as an answer, so clients that are refused at
 * once and ask again would take much of the time. Only the port's event loop uses it.
 */
final class AdmissionQueue {

    /** How long a request waits before it is refused. That happens only if the node hardly answers. */
    private static final long QUEUED_NANOS = Duration.ofMillis(500).toNanos();

    /** How often the queues are looked at, because a request that begins to wait for a change frees its slot too. */
    private static final Duration LOOK_EVERY = Duration.ofMillis(25);

    /** @param decided gets whether the request has its slot */
    private record Queued(RequestSlot slot, long since, Consumer<Boolean> decided) {}

    private final EventLoop loop;
    private final Admission admission;

    /** The most important first, and of these the oldest. */
    private final Map<RequestPriority, Queue<Queued>> queues = new TreeMap<>(Comparator.reverseOrder());

    private boolean isTimed;

    AdmissionQueue(EventLoop loop, Admission admission) {
        this.loop = loop;
        this.admission = admission;
    }

    /** Tells at once, or soon, whether the request has got its slot. */
    void enter(RequestSlot slot, RequestPriority priority, Consumer<Boolean> decided) {
        serve();
        if (!queues.containsKey(priority) && admission.enter(slot, priority)) {
            decided.accept(true);
            return;
        }
        var queue = queues.computeIfAbsent(priority, _ -> new ArrayDeque<>());
        if (queue.size() < admission.longestQueue(priority)) {
            queue.add(new Queued(slot, System.nanoTime(), decided));
            serveLater();
        } else {
            decided.accept(false);
        }
    }

    /** Gives free slots to the oldest requests, and refuses those that have waited too long. */
    void serve() {
        if (!queues.isEmpty()) {
            queues.forEach(this::serve);
            queues.values().removeIf(Queue::isEmpty);
            serveLater();
        }
    }

    private void serve(RequestPriority priority, Queue<Queued> queue) {
        for (var next = queue.peek(); next != null; next = queue.peek()) {
            boolean hasSlot = admission.enter(next.slot(), priority);
            if (!hasSlot && System.nanoTime() - next.since() < QUEUED_NANOS) {
                return;
            }
            queue.remove().decided().accept(hasSlot);
        }
    }

    private void serveLater() {
        if (!isTimed && !queues.isEmpty()) {
            isTimed = true;
            Runnable look = () -> {
                isTimed = false;
                serve();
            };
            var _ = loop.schedule(look, LOOK_EVERY.toNanos(), TimeUnit.NANOSECONDS);
        }
    }
}
