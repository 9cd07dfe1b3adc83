package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.integration.channel.DirectChannel;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.endpoint.EventDrivenConsumer;
import org.springframework.integration.leader.event.AbstractLeaderEvent;

/** A setting is all that Spring Integration's leader events need. */
@SynodTest
@SpringBootTest(classes = LeaderRolesTest.Poller.class, properties = LeaderRolesTest.ROLES)
class LeaderRolesTest {

    static final String ROLES = "synod.client.bridge.leader-roles=pollers, cleaners";

    @Test
    void theEndpointsOfARoleRunWhileThisInstanceLeads(
            SynodControl synod, @Autowired Poller poller, @Autowired EventDrivenConsumer endpoint) {
        synod.advance(Duration.ofSeconds(1));
        assertThat(poller.heard).containsExactlyInAnyOrder("OnGrantedEvent pollers", "OnGrantedEvent cleaners");
        assertThat(endpoint.isRunning()).isTrue();

        synod.otherLeads("pollers");
        synod.advance(Duration.ofSeconds(1));

        assertThat(poller.heard).filteredOn(event -> event.endsWith("pollers")).endsWith("OnRevokedEvent pollers");
        assertThat(endpoint.isRunning()).isFalse();
    }

    @Test
    void theSettingIsRefusedWithoutSpringIntegration() {
        new ApplicationContextRunner()
                .withUserConfiguration(SynodTestConfiguration.class, WithoutIntegration.class)
                .withClassLoader(new FilteredClassLoader("org.springframework.integration"))
                .withPropertyValues(ROLES)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("has no Spring Integration"));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WithoutIntegration {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableIntegration
    static class Poller {

        final List<String> heard = new CopyOnWriteArrayList<>();

        @Bean
        EventDrivenConsumer endpoint() {
            var endpoint = new EventDrivenConsumer(new DirectChannel(), message -> {});
            endpoint.setRole("pollers");
            endpoint.setAutoStartup(false);
            return endpoint;
        }

        @EventListener
        void on(AbstractLeaderEvent event) {
            heard.add(event.getClass().getSimpleName() + " " + event.getRole());
        }
    }
}
