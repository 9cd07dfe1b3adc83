package dev.synod.server.ops;

import dev.synod.coordination.CursorLags;
import dev.synod.coordination.state.StateSizes;
import dev.synod.node.port.Answer;
import dev.synod.node.port.Coordinator;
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
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Shows how many entries of each kind the replicated state has, as this node has applied it, and the {@link
 * CursorMetrics}. Each scrape counts them once.
 */
public final class SizeMetrics implements MeterBinder {

    /** A scrape without these numbers is better than none. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final Coordinator node;

    public SizeMetrics(Coordinator node) {
        this.node = node;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        if (registry instanceof PrometheusMeterRegistry prometheus) {
            prometheus.getPrometheusRegistry().register((MultiCollector) this::collect);
        }
    }

    private record Counted(StateSizes sizes, CursorLags lags) {}

    MetricSnapshots collect() {
        var all = MetricSnapshots.builder();
        var counted = node.readLocally(state -> new Counted(state.sizes(), state.lags(CursorMetrics.MOST)));
        try {
            if (counted.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS) instanceof Answer.Done<Counted> done) {
                all.metricSnapshot(entries(done.value().sizes()));
                new CursorMetrics(done.value().lags(), Instant.now()).gauges().forEach(all::metricSnapshot);
            }
        } catch (TimeoutException | ExecutionException busyOrEnded) {
            counted.cancel(false);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return all.build();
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
