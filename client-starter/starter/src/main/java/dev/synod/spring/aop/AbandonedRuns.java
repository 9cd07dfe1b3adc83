package dev.synod.spring.aop;

import dev.synod.api.ProblemType;
import dev.synod.api.Run;
import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.client.SynodException;
import dev.synod.client.Timers;
import dev.synod.client.TopicBounds;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes over runs that other processes of the application have abandoned. The cluster reports each on the topic
 * {@code synod.runs}. One thread reads the topic; all processes try to claim the run, and one gets it. Runs that were
 * due more than an hour ago are ignored if two later firings have been due since. A run of the last day may just have
 * been long, so for it this time counts from its abandonment.
 *
 * <p>A claim can fail, for example because a newer run is in its way. So as long as nobody has claimed the run, it is
 * tried again whenever a run of its job ends, or the job is resumed. It is also tried after a second, and then less and
 * less often: this process may have had no session, and no event tells when it has one again.
 */
public final class AbandonedRuns {

    static final String TOPIC = "synod.runs";
    static final String ABANDONED = "run.abandoned";

    private static final String CLAIMED = "run.claimed";

    /** After these events, a claim that has failed may succeed. */
    private static final Set<String> FREEING = Set.of(ABANDONED, "run.finished", "job.resumed");

    private static final Logger LOG = LoggerFactory.getLogger(AbandonedRuns.class);
    private static final Duration POLL = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration PAUSE_IF_FORBIDDEN = Duration.ofMinutes(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

    /** An older run that is abandoned now probably comes from a restored backup, and was finished long ago. */
    private static final Duration LONGEST_RUN = Duration.ofDays(1);

    /** Each run keeps its thread until it ends, and further runs wait for one. */
    private static final int AT_ONCE = 100;

    /** How many earlier events a process reads at least when it starts. */
    private static final int LOOK_BACK = 10_000;

    private final SynodAdvisors advice;
    private final Supplier<Events> events;
    private final Rhythm rhythm;
    private final Semaphore free = new Semaphore(AT_ONCE);

    private volatile @Nullable Reading reading;

    public AbandonedRuns(SynodAdvisors advice, Supplier<Events> events, Rhythm rhythm) {
        this.advice = advice;
        this.events = events;
        this.rhythm = rhythm;
    }

    /**
     * The clock and the threads that this class uses.
     *
     * @param clock decides which runs are recent
     * @param timers delay the next attempt after a failure
     * @param executor reads the topic and executes the runs
     */
    public record Rhythm(Clock clock, Timers timers, Executor executor) {}

    /** Starts to read the topic, if the application has jobs. */
    public synchronized void start() {
        if (reading == null && !advice.jobs().isEmpty()) {
            var begun = new Reading();
            reading = begun;
            rhythm.executor().execute(begun);
        }
    }

    /** Takes over no more runs. Runs that have begun continue. */
    public synchronized void stop() {
        var last = reading;
        reading = null;
        if (last != null) {
            last.interrupt();
        }
    }

    /** An abandoned run that has attempts left. */
    private record Unclaimed(ScheduledRunGuard guard, Instant firing) {}

    /** When to try all unclaimed runs again. */
    private final class Backoff {

        private Duration pause = PAUSE;
        private long since;

        void restart() {
            pause = PAUSE;
            since = rhythm.timers().nanos();
        }

        /** Whether the pause is over. Then one begins that is twice as long. */
        boolean isDue() {
            long now = rhythm.timers().nanos();
            if (now - since < pause.toNanos()) {
                return false;
            }
            since = now;
            pause = Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
            return true;
        }

        Duration pollTime() {
            return Collections.min(List.of(pause, POLL));
        }
    }

    /** Reads the topic from one start to the next stop. */
    private final class Reading implements Runnable {

        /** With the time from which the age of each counts. */
        private final Map<Unclaimed, Instant> unclaimed = new LinkedHashMap<>();

        private final Backoff backoff = new Backoff();
        private @Nullable Thread thread;
        private long sequence;
        private boolean hasWarned;

        @Override
        public void run() {
            on(Thread.currentThread());
            try {
                var bounds = new TopicBounds(events.get(), TOPIC);
                if (sequence == 0) {
                    begin(bounds);
                }
                while (reading == this) {
                    long before = sequence;
                    sequence = readAfter(sequence, unclaimed, backoff);
                    if (sequence == before && !bounds.hasReached(sequence)) { // restored, or installed again
                        begin(bounds);
                    }
                }
            } catch (RuntimeException | VirtualMachineError unreachable) {
                if (reading == this) {
                    readLater(unreachable);
                }
            } finally {
                on(null);
            }
        }

        private void begin(TopicBounds bounds) {
            unclaimed.clear();
            sequence = beforeRecentRuns(bounds.latest(() -> reading == this));
        }

        private void readLater(Throwable failure) {
            boolean isForbidden =
                    failure instanceof SynodException.Refused refused && refused.type() == ProblemType.FORBIDDEN;
            if (isForbidden && !hasWarned) {
                hasWarned = true;
                LOG.warn("this process may not read the topic {}, so it does not repeat the runs of processes that"
                        + " have died. Give its caller the right topics:read:{}", TOPIC, TOPIC);
            }
            var pause = isForbidden ? PAUSE_IF_FORBIDDEN : PAUSE;
            LOG.debug("cannot read {}, trying again in {}", TOPIC, pause, failure);
            rhythm.timers().after(pause, () -> rhythm.executor().execute(this));
        }

        /**
         * Remembers the thread to interrupt. It belongs to a pool, so no interruption may reach it after the reading.
         */
        private synchronized void on(@Nullable Thread now) {
            if (now == null) {
                Thread.interrupted();
            }
            thread = now;
        }

        synchronized void interrupt() {
            if (thread != null) {
                thread.interrupt();
            }
        }
    }

    /** Where to begin: an archive may have the runs of years. */
    private long beforeRecentRuns(long last) {
        try {
            for (long back = LOOK_BACK; back < last; back *= 2) {
                var event = events.get().firstAfter(TOPIC, last - back);
                if (event.isPresent() && !mayFollowRecentRun(event.get().publishedAt())) {
                    return last - back;
                }
            }
            return 0;
        } catch (SynodException.Refused refused) {
            return TopicBounds.firstKept(refused) - 1;
        }
    }

    private boolean mayFollowRecentRun(Instant time) {
        return advice.jobs().names().stream()
                .flatMap(name -> advice.jobs().job(name).stream())
                .anyMatch(job -> isRecent(job, time));
    }

    private long readAfter(long sequence, Map<Unclaimed, Instant> unclaimed, Backoff backoff) {
        var read = sequence;
        var freed = new HashSet<String>();
        try {
            for (var event : events.get().after(TOPIC, sequence, unclaimed.isEmpty() ? POLL : backoff.pollTime())) {
                int before = unclaimed.size();
                note(event, unclaimed);
                if (unclaimed.size() > before) {
                    backoff.restart();
                }
                event.key().filter(job -> FREEING.contains(event.type())).ifPresent(freed::add);
                read = event.sequence();
            }
        } catch (SynodException.Refused refused) {
            return Math.max(sequence, TopicBounds.firstKept(refused) - 1);
        }
        unclaimed.entrySet().removeIf(run -> !isRecent(run.getKey().guard(), run.getValue()));
        boolean isDue = backoff.isDue();
        for (var run : unclaimed.keySet()) {
            if (isDue || freed.contains(run.guard().job().name())) {
                free.acquireUninterruptibly();
                rhythm.executor().execute(() -> takeOver(run.guard(), run.firing()));
            }
        }
        return read;
    }

    private void note(Event event, Map<Unclaimed, Instant> unclaimed) {
        var guard = event.key().flatMap(advice.jobs()::job);
        var attempt = Attempt.of(event.data());
        if (guard.isEmpty() || attempt.isEmpty()) {
            return;
        }
        var run = new Unclaimed(guard.get(), attempt.get().firing());
        if (event.type().equals(CLAIMED)) {
            unclaimed.remove(run);
        } else if (event.type().equals(ABANDONED) && attempt.get().left() > 0) {
            var worked = Duration.between(run.firing(), event.publishedAt());
            boolean mayBeLong = !worked.isNegative() && worked.compareTo(LONGEST_RUN) <= 0;
            unclaimed.put(run, mayBeLong ? event.publishedAt() : run.firing());
        }
    }

    private void takeOver(ScheduledRunGuard guard, Instant firing) {
        try {
            guard.takeOver(firing);
        } catch (RuntimeException e) {
            LOG.warn("could not take over the run of {} for {}", guard.job().name(), firing, e);
        } finally {
            free.release();
        }
    }

    private boolean isRecent(ScheduledRunGuard guard, Instant time) {
        return guard.job().firings().isRecent(time, rhythm.clock().instant());
    }

    /**
     * The attempt of a run that an event tells of.
     *
     * @param left how many more attempts the run may have; 1 if the event does not say
     */
    private record Attempt(Instant firing, int left) {

        /** The event's data is a {@link Run} from an embedded cluster, and a map of JSON from a remote one. */
        static Optional<Attempt> of(@Nullable Object data) {
            if (data instanceof Run run) {
                return Optional.of(new Attempt(run.firing(), run.maxAttempts() - run.attempt()));
            }
            if (data instanceof Map<?, ?> json && json.get("firing") instanceof String firing) {
                int left = json.get("attempt") instanceof Number made && json.get("maxAttempts") instanceof Number most
                        ? most.intValue() - made.intValue()
                        : 1;
                try {
                    return Optional.of(new Attempt(Instant.parse(firing), left));
                } catch (DateTimeParseException e) {
                    return Optional.empty(); // a newer coordinator may use another format
                }
            }
            return Optional.empty();
        }
    }
}
