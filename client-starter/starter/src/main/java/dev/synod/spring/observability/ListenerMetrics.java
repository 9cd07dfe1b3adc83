package dev.synod.spring.observability;

import dev.synod.spring.listener.Listeners;
import dev.synod.spring.listener.Listeners.Progress;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;

/** Metrics of this process's listeners, read on demand. The gauges are 0 while another process reads. */
final class ListenerMetrics implements MeterBinder, ApplicationListener<ContextRefreshedEvent> {

    private final ObjectProvider<Listeners> listeners;

    /** Spring Boot binds its registries before the listeners are known. */
    private final List<MeterRegistry> waiting = new ArrayList<>();

    private boolean isStarted;

    ListenerMetrics(ObjectProvider<Listeners> listeners) {
        this.listeners = listeners;
    }

    @Override
    public synchronized void bindTo(MeterRegistry registry) {
        if (isStarted) {
            all().forEach(listener -> bind(listener, registry));
        } else {
            waiting.add(registry);
        }
    }

    @Override
    public synchronized void onApplicationEvent(ContextRefreshedEvent started) {
        isStarted = true;
        waiting.forEach(this::bindTo);
        waiting.clear();
    }

    private Stream<Progress> all() {
        return listeners.stream().flatMap(each -> each.progress().stream());
    }

    private void bind(Progress listener, MeterRegistry registry) {
        var tags = Tags.of("listener", listener.listener(), "topic", listener.topic());
        Gauge.builder("synod.listener.lag", this, value(listener, now -> now.lag().orElse(0L)))
                .description("Events that the listener has not processed yet")
                .baseUnit("events")
                .tags(tags)
                .register(registry);
        Gauge.builder("synod.listener.failures", this, value(listener, ListenerMetrics::failures))
                .description("Failures in a row of the listener; 0 if it gets on")
                .tags(tags)
                .register(registry);
        FunctionCounter.builder("synod.listener.dead.letters", this, value(listener, Progress::deadLetters))
                .description("Events that the listener has moved aside or skipped after failures")
                .tags(tags)
                .register(registry);
    }

    private static double failures(Progress listener) {
        return listener.failure().map(Listeners.Failure::attempts).orElse(0);
    }

    private static ToDoubleFunction<ListenerMetrics> value(Progress listener, ToDoubleFunction<Progress> of) {
        return metrics -> metrics.all().filter(now -> now.listener().equals(listener.listener())).mapToDouble(of).sum();
    }
}
