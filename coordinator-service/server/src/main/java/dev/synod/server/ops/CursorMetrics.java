package dev.synod.server.ops;

import dev.synod.coordination.CursorLags;
import dev.synod.coordination.CursorView;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Shows the memory of unread events, and the cursors that are most behind. One that has read all has no series. */
record CursorMetrics(CursorLags lags, Instant now) {

    /** How many cursors have series of their own. */
    static final int MOST = 100;

    List<MetricSnapshot> gauges() {
        return List.of(
                one("synod_unread_bytes", "memory of the unread events that counts against their share", lags.bytes()),
                one("synod_unread_limit_bytes", "the share of all topics' unread events", lags.share()),
                each("synod_cursor_lag_events", "events after the cursor", cursor -> (double) cursor.unread().events()),
                each(
                        "synod_cursor_used_ratio",
                        "use of the topic's memory for unread events; from 1 on, the topic refuses new ones",
                        cursor -> cursor.unread().usedRatio()),
                each("synod_cursor_unread_age_seconds", "age of the oldest unread event", this::age),
                each(
                        "synod_cursor_failing",
                        "1 if the listener has reported an error",
                        cursor -> cursor.failing().isPresent() ? 1 : 0));
    }

    private double age(CursorView cursor) {
        return (double) Math.max(0, Duration.between(cursor.unread().since().orElse(now), now).toSeconds());
    }

    private static MetricSnapshot one(String name, String help, long value) {
        var point = GaugeDataPointSnapshot.builder().value((double) value).build();
        return GaugeSnapshot.builder().name(name).help(help).dataPoint(point).build();
    }

    private MetricSnapshot each(String name, String help, ToDoubleFunction<CursorView> value) {
        var gauge = GaugeSnapshot.builder().name(name).help(help);
        lags.cursors().forEach(cursor -> gauge.dataPoint(GaugeDataPointSnapshot.builder()
                .labels(Labels.of("topic", cursor.topic().text(), "consumer", cursor.consumer().text()))
                .value(value.applyAsDouble(cursor))
                .build()));
        return gauge.build();
    }
}
