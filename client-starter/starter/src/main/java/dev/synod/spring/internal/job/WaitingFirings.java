package dev.synod.spring.internal.job;

import dev.synod.api.DueRun;
import dev.synod.api.Run;
import dev.synod.client.Runs.Basis;
import dev.synod.client.SynodException;
import dev.synod.client.internal.Backoff;
import dev.synod.client.internal.Timers;
import dev.synod.spring.internal.schedule.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Offers the firings of one job that wait for an instance. The cluster names most of them. This instance also keeps the
 * newest firing that nobody could claim at its time.
 *
 * <p>A claim can fail, for example because another run is in its way. So a firing is offered again whenever its job
 * changes, and also after half a second, and then less and less often.
 *
 * <p>An abandoned run is ignored if it began more than an hour ago and two later firings have been due since, unless
 * {@code catchUp} reaches back to it. A run of the last day may just have been long, so for it this time counts from
 * its abandonment.
 */
final class WaitingFirings {

    private static final Logger LOG = LoggerFactory.getLogger(WaitingFirings.class);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Backoff PAUSES = new Backoff(PAUSE, Duration.ofSeconds(8));

    /** An older run that is abandoned now probably comes from a restored backup, and was finished long ago. */
    private static final Duration LONGEST_RUN = Duration.ofDays(1);

    private final ScheduledJob job;
    private final JobContext context;

    /** The firings whose calls are not over, each with the request that it is for. */
    private final Set<Map.Entry<Instant, Basis>> offered = ConcurrentHashMap.newKeySet();

    /** Guarded by this, as are the fields below. */
    private Timers.Timer next = () -> {};

    private List<DueRun> due = List.of();
    private Optional<Instant> unanswered = Optional.empty();
    private int attempts;

    WaitingFirings(ScheduledJob job, JobContext context) {
        this.job = job;
        this.context = context;
    }

    synchronized void hear(List<DueRun> runs) {
        var wanted = runs.stream().filter(this::isWanted).toList();
        if (!firings(wanted).equals(firings(due))) {
            attempts = 0;
        }
        due = wanted;
        if (job.mayRun()) {
            due.stream().filter(run -> run.delay().isZero()).forEach(run -> {
                var basis = run.request().<Basis>map(Basis.Requested::new).orElse(new Basis.Due());
                offer(run.firing(), basis, ScheduledJob.Cause.WAITING);
            });
        }
        askLater();
    }

    private static List<Instant> firings(List<DueRun> runs) {
        return runs.stream().map(DueRun::firing).toList();
    }

    private boolean isWanted(DueRun run) {
        return switch (run.kind()) {
            case requested, retry -> true;
            case missed -> !job.awaitsFirstCall();
            case abandoned ->
                job.catchUp().keepsInOrder(run.firing(), context.now()) || run.run().filter(this::isRecent).isPresent();
        };
    }

    /** Not by its firing: a run that is repeated may be for one of long ago. */
    private boolean isRecent(Run run) {
        var abandoned = run.finishedAt().orElse(run.claimedAt());
        var worked = Duration.between(run.claimedAt(), abandoned);
        boolean mayBeLong = !worked.isNegative() && worked.compareTo(LONGEST_RUN) <= 0;
        return isRecent(mayBeLong ? abandoned : run.claimedAt());
    }

    private boolean isRecent(Instant time) {
        return Schedule.isRecent(job.definition().schedule(), time, context.now());
    }

    private void offer(Instant firing, Basis basis, ScheduledJob.Cause cause) {
        var key = Map.entry(firing, basis);
        if (offered.add(key)) {
            var unused = job.offer(firing, basis, cause).hasRun().thenRun(() -> offered.remove(key));
        }
    }

    /** Keeps this firing, unless a newer one is kept. */
    synchronized void noteUnanswered(Instant firing) {
        unanswered = unanswered.filter(firing::isBefore).or(() -> Optional.of(firing));
        askLater();
    }

    synchronized void forgetUnansweredBefore(Instant firing) {
        unanswered = unanswered.filter(known -> !known.isBefore(firing));
    }

    private void askLater() {
        next.cancel();
        var pause = PAUSES.after(attempts + 1);
        Stream.concat(due.stream().map(DueRun::delay), unanswered.stream().map(any -> Duration.ZERO))
                .map(delay -> delay.isZero() ? pause : delay)
                .min(Comparator.naturalOrder())
                .ifPresentOrElse(delay -> next = context.timers().after(delay, this::askAgain), () -> attempts = 0);
    }

    /** Offers what still waits. Does not block. */
    void askAgain() {
        if (context.runner().isRunning()) {
            context.runner().ports().threads().execute(this::ask);
        }
    }

    private void ask() {
        synchronized (this) {
            unanswered = unanswered.filter(firing -> isRecent(firing) && !job.isLedElsewhere());
            // A claim would wait for the session, and a newer firing may be missed in that time.
            boolean hasSession = context.session().get().session().isPresent();
            if (!hasSession && unanswered.isPresent()) {
                attempts = 0;
                askLater();
                return;
            }
            attempts++;
            unanswered.filter(firing -> job.mayRun() && !offered.contains(Map.entry(firing, new Basis.Due())))
                    .ifPresent(firing -> {
                        unanswered = Optional.empty();
                        offer(firing, new Basis.Due(), ScheduledJob.Cause.UNANSWERED);
                    });
        }
        try {
            if (job.ask().isEmpty()) {
                hear(List.of());
            }
        } catch (SynodException away) {
            LOG.debug("cannot ask which runs of {} are due: {}", job.name(), away.getMessage());
            synchronized (this) {
                due = List.of(); // the waiting request tells them when Synod answers again
                askLater();
            }
        }
    }
}
