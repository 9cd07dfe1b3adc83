package dev.synod.spring.internal.schedule;

import dev.synod.client.internal.Timers;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tells work when one of its triggers is due, by a timer and without a thread. As with Spring's scheduler, the next
 * time is computed when the work is done: a cron expression leaves out what has passed meanwhile, and a rate catches
 * up.
 */
final class Ticker {

    /** A rate that is further behind continues with its newest time. */
    private static final Duration MOST_BEHIND = Duration.ofMinutes(1);

    private final Trigger trigger;
    private final ScheduledWork work;
    private final Runner.Ports ports;

    /** From a start to the next stop; null in between. Guarded by this. */
    private @Nullable Round round;

    private boolean hasTicked;

    Ticker(Trigger trigger, ScheduledWork work, Runner.Ports ports) {
        this.trigger = trigger;
        this.work = work;
        this.ports = ports;
    }

    Trigger trigger() {
        return trigger;
    }

    synchronized void start() {
        if (round == null && !(hasTicked && trigger instanceof Trigger.Once)) {
            round = new Round();
            round.begin();
        }
    }

    synchronized void stop() {
        if (round != null) {
            round.timer.cancel();
        }
        round = null;
    }

    synchronized boolean isInInitialDelay() {
        return !hasTicked && !trigger.initialDelay().isZero();
    }

    /** How long it is until the next call; zero while one is at work. */
    synchronized Duration left() {
        return round == null ? Duration.ZERO : Duration.ofNanos(Math.max(0, round.dueNanos - nanos()));
    }

    private long nanos() {
        return ports.timers().get().nanos();
    }

    private final class Round {

        private Timers.Timer timer = () -> {};
        private long dueNanos;

        void begin() {
            var firings = work.firings(trigger);
            if (trigger instanceof Trigger.Cron) {
                firings.ifPresent(schedule -> awaitFiring(schedule, ports.clock().instant()));
            } else if (firings.isPresent()) {
                after(trigger.initialDelay(), () -> fire(firings.get(), firings.get().newest(ports.clock().instant())));
            } else {
                after(trigger.initialDelay(), () -> poll(nanos()));
            }
        }

        private void after(Duration delay, Runnable task) {
            var finite = Timers.finite(delay);
            synchronized (Ticker.this) {
                if (equals(round)) {
                    dueNanos = nanos() + finite.toNanos();
                    timer = ports.timers().get().after(finite, () -> {
                        if (isCurrent()) {
                            task.run();
                        }
                    });
                }
            }
        }

        private boolean isCurrent() {
            synchronized (Ticker.this) {
                hasTicked |= equals(round);
                return equals(round);
            }
        }

        /** @param since when this call was due, on the monotonic clock */
        private void poll(long since) {
            var unused = work.due(Optional.empty()).thenRun(() -> {
                if (trigger instanceof Trigger.FixedDelay fixed) {
                    after(fixed.delay(), () -> poll(nanos()));
                } else if (trigger instanceof Trigger.FixedRate fixed) {
                    long next = Math.max(since + fixed.rate().toNanos(), nanos() - MOST_BEHIND.toNanos());
                    after(Duration.ofNanos(Math.max(0, next - nanos())), () -> poll(next));
                }
            });
        }

        private void fire(Schedule schedule, Instant firing) {
            var unused = work.due(Optional.of(firing)).thenAccept(hasWorked -> {
                var now = ports.clock().instant();
                boolean leavesOut = hasWorked && trigger instanceof Trigger.Cron && now.isAfter(firing);
                awaitFiring(schedule, leavesOut ? now : firing);
            });
        }

        /**
         * The timer follows the monotonic clock. So the wall clock is read again when it is due: it may have been set.
         */
        private void awaitFiring(Schedule schedule, Instant last) {
            var next = schedule.times().next(last);
            var now = ports.clock().instant();
            after(next.isAfter(now) ? Duration.between(now, next) : Duration.ZERO, () -> {
                var then = ports.clock().instant();
                if (next.isAfter(then)) {
                    awaitFiring(schedule, last.isAfter(then.plus(MOST_BEHIND)) ? then : last);
                } else {
                    boolean catchesUp = trigger instanceof Trigger.FixedRate && next.isAfter(then.minus(MOST_BEHIND));
                    fire(schedule, catchesUp ? next : schedule.newest(then));
                }
            });
        }
    }
}
