package dev.synod.spring.observability;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.synod.spring.LeaderOnly;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.observability.ElectionReport.Role;
import dev.synod.spring.observability.SynodActuatorAutoConfiguration.SessionContributor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.autoconfigure.info.InfoContributorAutoConfiguration;
import org.springframework.boot.actuate.info.Info;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.health.autoconfigure.contributor.HealthContributorAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.health.registry.HealthContributorRegistry;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Does the actuator show what this process knows while no coordinator answers, and nothing where it is absent? */
class SynodActuatorAutoConfigurationTest {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    SynodActuatorAutoConfiguration.class, SynodAutoConfiguration.class, AopAutoConfiguration.class))
            .withBean(Reports.class)
            .withPropertyValues(
                    "synod.client.start=lazy",
                    "synod.client.endpoints=http://localhost:1",
                    "management.endpoints.web.exposure.include=synod");

    @ParameterizedTest
    @ValueSource(strings = {"org.springframework.boot.health", "org.springframework.boot.actuate"})
    void aLibraryMayBeAbsent(String library) {
        runner.withClassLoader(new FilteredClassLoader(library)).run(context -> {
            assertThat(context).hasNotFailed().hasSingleBean(SynodAdvisors.class);
            assertThat(context.containsBean("synodHealthIndicator")).isEqualTo(!library.endsWith("health"));
            assertThat(context.containsBean("synodEndpoint")).isEqualTo(!library.endsWith("actuate"));
        });
    }

    @Test
    void theEndpointSaysWhyThisProcessDoesNotLead() {
        runner.run(context -> {
            var endpoint = context.getBean(SynodEndpoint.class);
            assertThat(endpoint.synod().elections())
                    .extracting(ElectionReport.Entry::election, ElectionReport.Entry::place)
                    .containsExactly(tuple("reports", Role.NOT_YET));

            context.getBean(SynodAdvisors.class).elections().begin();

            assertThat(endpoint.synod().elections())
                    .extracting(ElectionReport.Entry::place)
                    .containsExactly(Role.NO_SESSION);
            assertThat(endpoint.synod().session().lastFailure()).isPresent();
            assertThat(endpoint.synod().locks()).isEmpty();
        });
    }

    @Test
    void theEndpointIsReadWhereItIsExposedAndNotOtherwise() {
        runner.withPropertyValues("management.endpoint.synod.access=NONE")
                .run(context -> assertThat(context).doesNotHaveBean(SynodEndpoint.class));
        runner.withPropertyValues("management.endpoints.web.exposure.include=health")
                .run(context -> assertThat(context).doesNotHaveBean(SynodEndpoint.class));
    }

    @Test
    void healthIsOneOfTheApplicationsAndSaysWhatIsWrong() {
        var exposed = runner.withPropertyValues("management.endpoints.web.exposure.include=health");
        var healthy = exposed.withConfiguration(AutoConfigurations.of(
                HealthContributorAutoConfiguration.class, HealthContributorRegistryAutoConfiguration.class));
        healthy.run(context -> {
            assertThat(context.getBean(HealthContributorRegistry.class).getContributor("synod")).isNotNull();
            var health = requireNonNull(context.getBean("synodHealthIndicator", HealthIndicator.class).health());
            assertThat(health.getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
            assertThat(health.getDetails()).containsKeys("state", "lastFailure");
        });
        healthy.withPropertyValues("management.health.synod.enabled=false")
                .run(context -> assertThat(context).doesNotHaveBean("synodHealthIndicator"));
        healthy.withPropertyValues("management.health.defaults.enabled=false")
                .run(context -> assertThat(context).doesNotHaveBean("synodHealthIndicator"));
    }

    @Test
    void infoTellsTheSessionUnlessItIsSwitchedOff() {
        var informed = runner.withConfiguration(AutoConfigurations.of(InfoContributorAutoConfiguration.class));
        informed.run(context -> {
            var info = new Info.Builder();
            context.getBean(SessionContributor.class).contribute(info);
            assertThat(info.build().getDetails()).extractingByKey("synod").hasToString("{leads=[], session=none}");
        });
        informed.withPropertyValues("management.info.synod.enabled=false")
                .run(context -> assertThat(context).doesNotHaveBean(SessionContributor.class));
    }

    /** Public: where a library is hidden, its proxy is of another class loader. */
    public static class Reports {

        @LeaderOnly("reports")
        public @Nullable String send() {
            return "sent";
        }
    }
}
