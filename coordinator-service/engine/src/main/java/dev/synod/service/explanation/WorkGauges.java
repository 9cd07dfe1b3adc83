package dev.synod.service.explanation;

import dev.synod.api.operator.Checkup.Gauge;
import dev.synod.api.operator.Checkup.Series;
import dev.synod.coordination.CursorView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.JobName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** The metrics of jobs and listeners, for a server and for applications. */
public final class WorkGauges {

    /** How many cursors have series of their own. */
    public static final int MOST_CURSORS = 100;

    private static final long ONE = 1_000;

    private final List<JobCalendar> jobs;
    private final Instant now;

    private WorkGauges(List<JobCalendar> jobs, Instant now) {
        this.jobs = jobs;
        this.now = now;
    }

    /**
     * Shows the jobs that an instance has declared, of which the state has at most 1,000. The label is {@code name},
     * since {@code job} belongs to Prometheus.
     */
    public static List<Gauge> ofJobs(JobProblems.Facts all, JobClock clock, Predicate<JobName> isShown) {
        var declared = all.jobs().stream()
                .filter(job -> job.schedule().isPresent() && isShown.test(job.name()))
                .map(clock::calendar)
                .toList();
        var hung = all.hung(clock.instant()).stream().map(HungWork::job).filter(isShown).toList();
        return new WorkGauges(declared, clock.instant()).ofJobs(hung);
    }

    private List<Gauge> ofJobs(List<JobName> hung) {
        return List.of(
                ofJob("synod_job_last_success_timestamp_seconds", "when the newest successful run ended", job ->
                        job.history().lastSuccess().flatMap(RunView::endedAt).map(Instant::toEpochMilli)),
                ofJob("synod_job_duration_seconds", "how long the newest run took that has ended", job ->
                        job.lastEnded().map(run -> millis(run.claimedAt(), run.endedAt().orElseThrow()))),
                ofJob("synod_job_lateness_seconds", "how long after its firing the newest run began", job ->
                        job.history().job().newest().map(run -> millis(run.firing(), firstBegin(run, job)))),
                ofJob("synod_job_overdue_seconds", "age of the oldest missed firing after the newest run", job ->
                        Optional.of(millis(job.overdueSince().orElse(now), now))),
                ofJob("synod_job_missed_firings", "missed ones of the newest 100 firings of the last day", job ->
                        Optional.of(ONE * job.recentlyMissed().size())),
                ofJob("synod_job_failed", "1 if a recent run has failed for good or has no result", job ->
                        Optional.of(job.failure().isPresent() ? ONE : 0)),
                hungCalls(hung));
    }

    /** A poller declares no job, so it has a value only while it hangs. */
    private Gauge hungCalls(List<JobName> hung) {
        var byName = new TreeMap<String, Long>();
        jobs.forEach(job -> byName.put(job.history().name().text(), 0L));
        hung.forEach(job -> byName.merge(job.text(), ONE, Long::sum));
        return new Gauge("synod_job_hung_calls", "runs and calls that take far too long", byName.entrySet().stream()
                .map(job -> new Series(Map.of("name", job.getKey()), job.getValue()))
                .toList());
    }

    private Gauge ofJob(String name, String help, Function<JobCalendar, Optional<Long>> thousandths) {
        return new Gauge(name, help, jobs.stream()
                .flatMap(job -> thousandths.apply(job).stream()
                        .map(value -> new Series(Map.of("name", job.history().name().text()), value)))
                .toList());
    }

    private static Instant firstBegin(RunView run, JobCalendar job) {
        var first = job.history().attempts(run.firing()).flatMap(attempts -> attempts.earlier().stream().findFirst());
        return first.orElse(run).claimedAt();
    }

    /** The two times may be those of different clocks, and any client may name a firing that is very far away. */
    public static long millis(Instant from, Instant until) {
        return Math.max(0, TimeUnit.MILLISECONDS.convert(Duration.between(from, until)));
    }

    /** Shows cursors that are behind. One that has read all has no series. */
    public static List<Gauge> ofCursors(List<CursorView> cursors, Instant now) {
        return List.of(
                ofCursor("synod_cursor_lag_events", "events after the cursor", cursors, cursor ->
                        ONE * cursor.unread().events()),
                ofCursor(
                        "synod_cursor_used_ratio",
                        "use of the topic's memory for unread events; from 1 on, the topic refuses new ones",
                        cursors,
                        cursor -> (long) (ONE * cursor.unread().usedRatio())),
                ofCursor("synod_cursor_unread_age_seconds", "age of the oldest unread event", cursors, cursor ->
                        millis(cursor.unread().since().orElse(now), now) / ONE * ONE),
                ofCursor("synod_cursor_failing", "1 if the listener has reported an error", cursors, cursor ->
                        cursor.failing().isPresent() ? ONE : 0));
    }

    private static Gauge ofCursor(
            String name, String help, List<CursorView> cursors, ToLongFunction<CursorView> thousandths) {
        return new Gauge(name, help, cursors.stream()
                .map(cursor -> new Series(
                        Map.of("topic", cursor.topic().text(), "consumer", cursor.consumer().text()),
                        thousandths.applyAsLong(cursor)))
                .toList());
    }
}
