package dev.synod.spring.job;

import dev.synod.api.DueRun;
import dev.synod.api.ProblemType;
import dev.synod.api.Run;
import dev.synod.client.Backoff;
import dev.synod.client.Runs.Basis;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the firings that wait for a process: requested, to be retried, missed, or abandoned by another. For each job,
 * one thread waits at Synod for them; all processes try to claim them, and one gets each.
 *
 * <p>An abandoned run is ignored if it began more than an hour ago and two later firings have been due since, unless
 * {@code catchUp} reaches back to it. A run of the last day may just have been long, so for it this time counts from
 * its abandonment.
 *
 * <p>A claim can fail, for example because a newer run is in its way. So as long as nobody has claimed the run, it is
 * tried again whenever a run of its job begins or ends. It is also tried after a second, and then less and less often:
 * this process may have had no session.
 */
public final class DueRunWatcher {

    private static final Logger LOG = LoggerFactory.getLogger(DueRunWatcher.class);
    private static final Duration POLL = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Backoff PAUSES = new Backoff(PAUSE, POLL);
    private static final Duration PAUSE_IF_FORBIDDEN = Duration.ofMinutes(1);
    private static final BinaryOperator<Duration> SHORTER = BinaryOperator.minBy(Duration::compareTo);

    /** An older run that is abandoned now probably comes from a restored backup, and was finished long ago. */
    private static final Duration LONGEST_RUN = Duration.ofDays(1);

    /** Each run keeps its thread until it ends, and further runs wait for one. */
    private static final int AT_ONCE = 100;

    private final OncePerClusterGuardFactory jobs;
    private final ScheduledRunGuard.Context context;
    private final Executor executor;
    private final Semaphore free = new Semaphore(AT_ONCE);
    private final Map<String, Watch> watches = new HashMap<>();
    private boolean isStarted;

    /** @param executor waits for the runs and executes them */
    public DueRunWatcher(OncePerClusterGuardFactory jobs, Executor executor) {
        this.executor = executor;
        this.jobs = jobs;
        context = jobs.context();
    }

    /** Starts to wait for the runs of the application's jobs, also of those whose beans are created later. */
    public synchronized void start() {
        isStarted = true;
        jobs.onJob(this::watch);
    }

    private synchronized void watch(RunnableJob job) {
        var known = watches.get(job.name());
        if (known != null) {
            known.runnable = job; // of a newer instance of the bean
        } else if (isStarted) {
            var watch = new Watch(job);
            watches.put(job.name(), watch);
            executor.execute(watch);
        }
    }

    /** Takes over no more runs. Runs that have begun continue. */
    public synchronized void stop() {
        isStarted = false;
        watches.values().forEach(Watch::stop);
        watches.clear();
    }

    /** Waits for the runs of one job from one start to the next stop. */
    private final class Watch implements Runnable {

        private final String job;
        private volatile RunnableJob runnable;
        private volatile boolean isStopped;
        private @Nullable Thread thread;

        Watch(RunnableJob runnable) {
            this.runnable = runnable;
            job = runnable.name();
        }

        @Override
        public void run() {
            on(Thread.currentThread());
            try {
                follow();
            } catch (RuntimeException | VirtualMachineError unreachable) {
                if (!isStopped) {
                    followLater(unreachable);
                }
            } finally {
                on(null);
            }
        }

        private void follow() {
            long tried = 0;
            int attempts = 0;
            var wait = POLL;
            while (!isStopped) {
                var found = context.runs().get().due(runnable.options(), tried, wait);
                var ready = found.runs().stream().filter(due -> due.delay().isZero() && isWanted(due)).toList();
                attempts = ready.isEmpty() ? 0 : found.position() == tried ? attempts + 1 : 1;
                wait = found.runs().stream()
                        .map(DueRun::delay)
                        .filter(delay -> !delay.isZero())
                        .reduce(attempts == 0 ? POLL : PAUSES.after(attempts), SHORTER);
                tried = found.position();
                for (var due : ready) {
                    if (!isStopped && runnable.mayRun()) {
                        takeOver(due.firing(), due.request().<Basis>map(Basis.Requested::new).orElse(new Basis.Due()));
                    }
                }
            }
        }

        private boolean isWanted(DueRun due) {
            return due.kind() != DueRun.Kind.abandoned
                    || runnable.catchUp().keepsInOrder(due.firing(), context.clock().instant())
                    || due.run().filter(this::isRecent).isPresent();
        }

        /** Not by its firing: a run that is repeated may be for one of long ago. */
        private boolean isRecent(Run run) {
            var abandoned = run.finishedAt().orElse(run.claimedAt());
            var worked = Duration.between(run.claimedAt(), abandoned);
            boolean mayBeLong = !worked.isNegative() && worked.compareTo(LONGEST_RUN) <= 0;
            return runnable.firings().isRecent(mayBeLong ? abandoned : run.claimedAt(), context.clock().instant());
        }

        private void takeOver(Instant firing, Basis basis) {
            free.acquireUninterruptibly();
            executor.execute(() -> {
                try {
                    runnable.takeOver(firing, basis);
                } catch (RuntimeException e) {
                    LOG.warn("could not take over the run of {} for {}", job, firing, e);
                } finally {
                    free.release();
                }
            });
        }

        private void followLater(Throwable failure) {
            boolean isForbidden =
                    failure instanceof SynodException.Refused refused && refused.type() == ProblemType.FORBIDDEN;
            var pause = isForbidden ? PAUSE_IF_FORBIDDEN : PAUSE;
            LOG.debug("cannot read the runs of {}, trying again in {}", job, pause, failure);
            context.timers().get().after(pause, () -> executor.execute(this));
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
