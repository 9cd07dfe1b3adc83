package dev.synod.spring.observability;

import dev.synod.spring.internal.wiring.ConditionalOnMovedType;
import dev.synod.spring.internal.wiring.MovedInterface;
import dev.synod.spring.internal.wiring.MovedType;
import dev.synod.spring.outbox.Outboxes;
import dev.synod.spring.outbox.SynodOutboxAutoConfiguration;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.LinkedHashMap;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;

/** Configures meters and health for what waits in the outbox. Neither makes a query. */
@AutoConfiguration(after = SynodOutboxAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnBean(type = "dev.synod.spring.outbox.Outboxes")
public final class SynodOutboxObservationAutoConfiguration {

    /** If Micrometer's meters are available. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class OfOutboxMeters {

        /** Looks the outboxes up late: a {@code DataSource} may need the registry. */
        @Bean
        MeterBinder synodOutboxMeters(ObjectProvider<Outboxes> outboxes) {
            return registry -> {
                Gauge.builder("synod.outbox.events", () -> report(outboxes).events())
                        .description("Events that wait in the outbox")
                        .register(registry);
                TimeGauge.builder("synod.outbox.age", () -> report(outboxes).age().toMillis(), TimeUnit.MILLISECONDS)
                        .description("How long the oldest event has waited in the outbox")
                        .register(registry);
            };
        }
    }

    private static OutboxReport report(ObjectProvider<Outboxes> outboxes) {
        return new OutboxReport(outboxes.getObject().backlog());
    }

    /** If health is available. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMovedType(MovedType.HEALTH_INDICATOR)
    @Conditional(HealthReport.IsWanted.class)
    static class OfOutboxHealth {

        /** Never DOWN: all instances share the outbox, and it is there so that they can go on working. */
        @Bean
        static MovedInterface<?> synodOutboxHealthIndicator(ObjectProvider<Outboxes> outboxes) {
            return HealthReport.indicator(() -> {
                var report = report(outboxes);
                var details = new LinkedHashMap<String, Object>();
                details.put("events", report.events());
                details.put("age", report.age());
                details.put("failures", report.failures());
                return new HealthReport(report.isLate() ? "DELAYED" : HealthReport.UP, details);
            });
        }
    }
}
