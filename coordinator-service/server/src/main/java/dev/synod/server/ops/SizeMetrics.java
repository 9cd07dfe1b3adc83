package dev.synod.server.ops;

import dev.synod.api.LongestWaits;
import dev.synod.api.operator.Checkup;
import dev.synod.coordination.CursorLags;
import dev.synod.coordination.state.StateSizes;
import dev.synod.node.port.Answer;
import dev.synod.node.port.Coordinator;
import dev.synod.service.explanation.JobClock;
import dev.synod.service.explanation.JobProblems;
import dev.synod.service.explanation.Viewer;
import dev.synod.service.explanation.WaitFacts;
import dev.synod.service.explanation.WorkGauges;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Shows how many entries of each kind the replicated state has, as this node has applied it, the longest wait
 * for a lock, the memory of unread events, and the {@link WorkGauges}. Each scrape counts them once.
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
                state.lags(WorkGauges.MOST_CURSORS),
                JobProblems.Facts.of(state),
                WaitFacts.of(state, Optional.empty())));
        try {
            if (counted.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS) instanceof Answer.Done<Counted> done) {
                all.metricSnapshot(entries(done.value().sizes()));
                gauges(done.value()).map(SizeMetrics::snapshot).forEach(all::metricSnapshot);
                all.metricSnapshot(longestWait(done.value().waits()));
            }
        } catch (TimeoutException | ExecutionException busyOrEnded) {
            counted.cancel(false);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return all.build();
    }

    private Stream<Checkup.Gauge> gauges(Counted counted) {
        var lags = counted.lags();
        var unread = List.of(
                one("synod_unread_bytes", "memory of the unread events that counts against their share", lags.bytes()),
                one("synod_unread_limit_bytes", "the share of all topics' unread events", lags.share()));
        return Stream.of(
                        unread,
                        WorkGauges.ofCursors(lags.cursors(), clock.instant()),
                        WorkGauges.ofJobs(counted.jobs(), clock, _ -> true))
                .flatMap(List::stream);
    }

    private static Checkup.Gauge one(String name, String help, long value) {
        return new Checkup.Gauge(name, help, List.of(new Checkup.Series(Map.of(), 1_000 * value)));
    }

    private static MetricSnapshot snapshot(Checkup.Gauge gauge) {
        var snapshot = GaugeSnapshot.builder().name(gauge.name()).help(gauge.help());
        for (var series : gauge.series()) {
            var labels = Labels.builder();
            series.labels().forEach(labels::label);
            snapshot.dataPoint(GaugeDataPointSnapshot.builder().labels(labels.build()).value(series.value()).build());
        }
        return snapshot.build();
    }

    private MetricSnapshot longestWait(WaitFacts waits) {
        var now = clock.instant();
        var longest = waits.longest(1, new Viewer(now, Viewer.ReadAccess.ALL)).waits().stream().findFirst();
        double seconds = WorkGauges.millis(longest.map(LongestWaits.TimedWait::since).orElse(now), now) / 1e3;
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
