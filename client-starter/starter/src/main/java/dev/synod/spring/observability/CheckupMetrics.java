package dev.synod.spring.observability;

import dev.synod.api.operator.Checkup;
import dev.synod.spring.internal.operator.ProblemMonitor;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The metrics of this application's jobs and listeners in all its instances, with the names that a server has. */
record CheckupMetrics(ProblemMonitor monitor) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("synod.problems", monitor, now -> now.last().problems().size())
                .description("Problems that concern this application")
                .register(registry);
        var byName = new HashMap<String, Shown>();
        monitor.follow(checkup -> {
            var series = new HashMap<String, List<Checkup.Series>>();
            for (var gauge : checkup.gauges()) {
                byName.computeIfAbsent(gauge.name(), name -> new Shown(gauge, registry));
                series.put(gauge.name(), gauge.series());
            }
            byName.forEach((name, shown) -> shown.update(series.getOrDefault(name, List.of())));
        });
    }

    /** One gauge, whose series come and go. */
    private static final class Shown {

        private final MultiGauge gauge;
        private volatile Map<Tags, Double> values = Map.of();

        Shown(Checkup.Gauge named, MeterRegistry registry) {
            gauge = MultiGauge.builder(named.name().replace('_', '.')).description(named.help()).register(registry);
        }

        void update(List<Checkup.Series> series) {
            values = series.stream().collect(Collectors.toMap(Shown::tags, Checkup.Series::value));
            gauge.register(values.keySet().stream()
                    .<MultiGauge.Row<?>>map(tags -> MultiGauge.Row.of(tags, () -> values.getOrDefault(tags, 0.0)))
                    .toList());
        }

        private static Tags tags(Checkup.Series series) {
            return Tags.of(series.labels().entrySet().stream()
                    .map(label -> Tag.of(label.getKey(), label.getValue()))
                    .toList());
        }
    }
}
