package dev.synod.spring.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.Events;
import dev.synod.client.Locks;
import dev.synod.client.Runs;
import dev.synod.client.SynodException;
import dev.synod.client.internal.SessionLocks;
import dev.synod.client.rest.TraceHeader;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.boot.SynodAutoConfiguration;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.test.simple.SimpleTracer;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.simple.SimpleMetricsExportAutoConfiguration;
import org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Is observed what should be, with Boot's own registries, and nothing where there are none? */
class SynodObservationAutoConfigurationTest {

    private final ApplicationContextRunner plain = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    SynodObservationAutoConfiguration.class, SynodAutoConfiguration.class, AopAutoConfiguration.class))
            .withBean(Reports.class)
            .withPropertyValues(
                    "synod.client.start=lazy",
                    "synod.client.endpoints=http://localhost:1",
                    "synod.client.start-timeout=10ms");

    private final ApplicationContextRunner watched = plain.withConfiguration(AutoConfigurations.of(
            ObservationAutoConfiguration.class,
            MetricsAutoConfiguration.class,
            SimpleMetricsExportAutoConfiguration.class));

    @Test
    void withoutARegistryTheClientIsWhatItWas() {
        plain.run(context -> {
            assertThat(context).hasNotFailed().doesNotHaveBean(ObservationRegistry.class);
            assertThat(context.getBean(Locks.class)).extracting("locks").isInstanceOf(SessionLocks.class);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"io.micrometer.observation", "io.micrometer.core", "io.micrometer"})
    void aLibraryMayBeAbsent(String library) {
        plain.withClassLoader(new FilteredClassLoader(library)).run(context -> {
            assertThat(context).hasNotFailed().hasSingleBean(SynodAdvisors.class);
            assertThat(context.getBean(Locks.class)).extracting("locks").isInstanceOf(SessionLocks.class);
            assertThat(context.containsBean("synodElectionMetrics")).isEqualTo(library.endsWith("observation"));
        });
    }

    @Test
    void whatIsSwitchedOffIsNotObserved() {
        watched.withPropertyValues("synod.client.enabled=false")
                .run(context -> assertThat(context)
                        .hasNotFailed()
                        .doesNotHaveBean(ObservedBeans.class)
                        .doesNotHaveBean(ElectionMetrics.class));
    }

    @Test
    void locksRunsAndEventsAreObservedOnceAndStayWhatApplicationsInject() {
        watched.run(context -> {
            assertThat(context)
                    .hasSingleBean(Locks.class)
                    .hasSingleBean(Runs.class)
                    .hasSingleBean(Events.class);
            assertThatThrownBy(() -> context.getBean(Locks.class).tryAcquire("ledger", Duration.ZERO))
                    .isInstanceOf(SynodException.Unavailable.class);

            var timer = context.getBean(MeterRegistry.class).get("synod.lock").timer();

            assertThat(timer.count()).isEqualTo(1);
            assertThat(timer.getId().getTag("outcome")).isEqualTo("failed");
            assertThat(timer.getId().getTag("lock")).isEqualTo("none");
            assertThat(timer.getId().getTag("error")).isEqualTo("Unavailable");
        });
    }

    @Test
    void aRequestTellsTheTraceOfItsThread() {
        var tracer = new SimpleTracer();
        watched.withBean(Tracer.class, () -> tracer).run(context -> {
            var header = context.getBean(TraceHeader.class);
            assertThat(header.current()).isEmpty();
            var span = tracer.nextSpan().start();
            span.context().setTraceId("463ac35c9f6413ad");
            span.context().setSpanId("a2fb4a1d1a96d312");
            span.context().setSampled(true);

            try (var scope = tracer.withSpan(span)) {
                assertThat(scope).isNotNull();
                assertThat(header.current()).contains("00-0000000000000000463ac35c9f6413ad-a2fb4a1d1a96d312-01");
            }
        });
    }

    @Test
    void anElectionIsThereWithAZeroBeforeAnybodyLeads() {
        watched.run(context -> {
            context.getBean(SynodAdvisors.class).elections().begin();
            assertThat(context.getBean(Reports.class).send()).isNull();
            assertThat(context.getBean(Reports.class).send()).isNull();
            var meters = context.getBean(MeterRegistry.class);

            assertThat(meters.get("synod.leader").tag("election", "reports").gauge().value()).isZero();
            assertThat(calls(meters)).isEqualTo(Map.of("ran", 0.0, "refused", 2.0));
            assertThat(meters.get("synod.locks.held").gauge().value()).isZero();
            assertThat(meters.get("synod.session").gauges())
                    .filteredOn(gauge -> gauge.value() == 1)
                    .extracting(gauge -> gauge.getId().getTag("state"))
                    .containsExactly("connecting");
        });
    }

    private static Map<String, Double> calls(MeterRegistry meters) {
        return meters.get("synod.leader.calls").functionCounters().stream()
                .collect(Collectors.toMap(counter -> counter.getId().getTag("outcome"), counter -> counter.count()));
    }

    @Test
    void aRegistryThatIsBoundLateHasAllOfThem() {
        watched.run(context -> {
            context.getBean(SynodAdvisors.class).elections().begin();
            var late = new SimpleMeterRegistry();

            context.getBean(ElectionMetrics.class).bindTo(late);
            context.getBean(BreakerMetrics.class).bindTo(late);

            var withoutEvents = OperatingPageTest.metersOnThePage().stream() // this application has none
                    .filter(row -> !row.startsWith("`synod.listener.") && !row.startsWith("`synod.outbox."))
                    .toList();
            assertThat(OperatingPageTest.metersOf(late)).containsExactlyElementsOf(withoutEvents);
        });
    }

    /** Public: where a library is hidden, its proxy is of another class loader. */
    public static class Reports {

        @LeaderOnly("reports")
        public @Nullable String send() {
            return "sent";
        }
    }
}
