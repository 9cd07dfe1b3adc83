package dev.synod.server.ops;

import dev.synod.api.LongestWaits;
import dev.synod.coordination.CursorLags;
import dev.synod.coordination.state.StateSizes;
import dev.synod.node.port.Answer;
import dev.synod.node.port.Coordinator;
import dev.synod.service.explanation.JobClock;
import dev.synod.service.explanation.JobProblems;
import dev.synod.service.explanation.Viewer;
import dev.synod.service.explanation.WaitFacts;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Shows how many entries of each kind the replicated state has, as this node has applied it, the longest wait
 * for a lock, the {@link CursorMetrics} and the {@link JobMetrics}. Each scrape counts them once.
 */
public final class SizeMetrics implements MeterBinder {

    /** A scrape without these numbers is better than none. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final Coordinator node;
    private final JobClock clock;

    public SizeMetrics(Coordinator node, JobClock clock) {
        this.node = node;
        this.clock = clock;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        if (registry instanceof PrometheusMeterRegistry prometheus) {
            prometheus.getPrometheusRegistry().register((MultiCollector) this::collect);
        }
    }

    private record Counted(StateSizes sizes, CursorLags lags, JobProblems.Facts jobs, WaitFacts waits) {}

    MetricSnapshots collect() {
        var all = MetricSnapshots.builder();
        var counted = node.readLocally(state -> new Counted(
                state.sizes(),
                state.lags(CursorMetrics.MOST),
                JobProblems.Facts.of(state),
                WaitFacts.of(state, Optional.empty())));
        try {
            if (counted.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS) instanceof Answer.Done<Counted> done) {
                all.metricSnapshot(entries(done.value().sizes()));
                new CursorMetrics(done.value().lags(), Instant.now()).gauges().forEach(all::metricSnapshot);
                JobMetrics.of(done.value().jobs(), clock).gauges().forEach(all::metricSnapshot);
                all.metricSnapshot(longestWait(done.value().waits()));
            }
        } catch (TimeoutException | ExecutionException busyOrEnded) {
            counted.cancel(false);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return all.build();
    }

    private MetricSnapshot longestWait(WaitFacts waits) {
        var now = clock.instant();
        var longest = waits.longest(1, new Viewer(now, Viewer.ReadAccess.ALL)).waits().stream().findFirst();
        double seconds = JobMetrics.seconds(longest.map(LongestWaits.TimedWait::since).orElse(now), now);
        return GaugeSnapshot.builder()
                .name("synod_locks_longest_wait_seconds")
                .help("how long the oldest request in the queue of any lock has waited so far")
                .dataPoint(GaugeDataPointSnapshot.builder().value(seconds).build())
                .build();
    }

    private static MetricSnapshot entries(StateSizes sizes) {
        return GaugeSnapshot.builder()
                .name("synod_state_entries")
                .help("entries of the replicated state, by kind")
                .dataPoint(of("session", sizes.sessions()))
                .dataPoint(of("lock", sizes.locks()))
                .dataPoint(of("hold", sizes.holds()))
                .dataPoint(of("waiting", sizes.waiting()))
                .dataPoint(of("election", sizes.elections()))
                .dataPoint(of("candidate", sizes.candidates()))
                .dataPoint(of("job", sizes.jobs()))
                .dataPoint(of("topic", sizes.topics()))
                .dataPoint(of("event", sizes.events()))
                .dataPoint(of("cursor", sizes.cursors()))
                .build();
    }

    private static GaugeDataPointSnapshot of(String kind, long number) {
        return GaugeDataPointSnapshot.builder().labels(Labels.of("kind", kind)).value((double) number).build();
    }
}
