package dev.synod.server.ops;

import dev.synod.coordination.RunView;
import dev.synod.service.explanation.HungWork;
import dev.synod.service.explanation.JobCalendar;
import dev.synod.service.explanation.JobClock;
import dev.synod.service.explanation.JobProblems;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Shows the jobs that an instance has declared, of which the state has at most 1,000. The label is {@code name}, since
 * {@code job} belongs to Prometheus.
 */
record JobMetrics(List<JobCalendar> jobs, List<HungWork> hung, Instant now) {

    static JobMetrics of(JobProblems.Facts all, JobClock clock) {
        var declared = all.jobs().stream().filter(job -> job.schedule().isPresent()).map(clock::calendar).toList();
        return new JobMetrics(declared, all.hung(clock.instant()), clock.instant());
    }

    List<MetricSnapshot> gauges() {
        return List.of(
                each("synod_job_last_success_timestamp_seconds", "when the newest successful run ended", job ->
                        job.history().lastSuccess().flatMap(RunView::endedAt).map(end -> end.toEpochMilli() / 1e3)),
                each("synod_job_duration_seconds", "how long the newest run took that has ended", job ->
                        job.lastEnded().map(run -> seconds(run.claimedAt(), run.endedAt().orElseThrow()))),
                each("synod_job_lateness_seconds", "how long after its firing the newest run began", job ->
                        job.history().job().newest().map(run -> seconds(run.firing(), firstBegin(run, job)))),
                each("synod_job_overdue_seconds", "age of the oldest missed firing after the newest run", job ->
                        Optional.of(seconds(job.overdueSince().orElse(now), now))),
                each("synod_job_missed_firings", "missed ones of the newest 100 firings of the last day", job ->
                        Optional.of((double) job.recentlyMissed().size())),
                each("synod_job_failed", "1 if a recent run has failed for good or has no result", job ->
                        Optional.of(job.failure().isPresent() ? 1.0 : 0.0)),
                hungCalls());
    }

    /** A poller declares no job, so it has a value only while it hangs. */
    private MetricSnapshot hungCalls() {
        var byName = new TreeMap<String, Integer>();
        jobs.forEach(job -> byName.put(job.history().name().text(), 0));
        hung.forEach(work -> byName.merge(work.job().text(), 1, Integer::sum));
        var gauge = GaugeSnapshot.builder().name("synod_job_hung_calls").help("runs and calls that take far too long");
        byName.forEach((name, count) -> gauge.dataPoint(point(name, count)));
        return gauge.build();
    }

    private static GaugeDataPointSnapshot point(String name, double value) {
        return GaugeDataPointSnapshot.builder().labels(Labels.of("name", name)).value(value).build();
    }

    private static Instant firstBegin(RunView run, JobCalendar job) {
        var first = job.history().attempts(run.firing()).flatMap(attempts -> attempts.earlier().stream().findFirst());
        return first.orElse(run).claimedAt();
    }

    /** The two times may be those of different clocks. */
    static double seconds(Instant from, Instant until) {
        var time = Duration.between(from, until);
        return Math.max(0, time.toSeconds() + time.toMillisPart() / 1e3);
    }

    private MetricSnapshot each(String name, String help, Function<JobCalendar, Optional<Double>> value) {
        var gauge = GaugeSnapshot.builder().name(name).help(help);
        jobs.forEach(job ->
                value.apply(job).ifPresent(number -> gauge.dataPoint(point(job.history().name().text(), number))));
        return gauge.build();
    }
}
