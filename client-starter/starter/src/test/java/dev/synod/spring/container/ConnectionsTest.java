package dev.synod.spring.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.boot.SynodConnectionDetails;
import java.lang.reflect.Constructor;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.docker.compose.core.RunningService;
import org.springframework.boot.docker.compose.lifecycle.DockerComposeServicesReadyEvent;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.boot.testcontainers.service.connection.ServiceConnectionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.GenericApplicationContext;

/** Does an application find the coordinator that a container is, without a setting? No engine is needed to know. */
class ConnectionsTest {

    private static final String[] SETTINGS = {
        "--synod.client.start=lazy", "--synod.client.endpoints=http://localhost:1"
    };

    @Test
    void aContainerOfATestSaysWhereItIs() {
        try (var context = application(Containers.class).run(SETTINGS)) {
            assertThat(endpoints(context)).containsExactly(URI.create("http://192.0.2.5:49170"));
        }
    }

    @Test
    void aContainerIsAClusterThatAnswersFromOutside() {
        var container = new SynodContainer("synod/coordinator:0.3.0");

        assertThat(container.getCommandParts()).containsExactly("server");
        assertThat(container.getExposedPorts()).containsExactly(7171, 7173);
        assertThat(container.getEnvMap())
                .containsEntry("SERVER_ADDRESS", "0.0.0.0")
                .containsEntry("SYNOD_SECURITY_OPEN", "true");
        assertThatThrownBy(() -> new SynodContainer("postgres:18")).hasMessageContaining("asCompatibleSubstituteFor");
    }

    @ParameterizedTest
    @CsvSource({
        "synod/coordinator:0.3.0, none",
        "registry.example/synod/coordinator, none",
        "example/ours:7, synod/coordinator"
    })
    void aServiceOfDockerComposeIsKnownByItsImageOrItsLabel(String image, String label) {
        var service = new StartedElsewhere(image, Map.of("org.springframework.boot.service-connection", label));
        var unlabelled = new StartedElsewhere(image, Map.of());

        assertThat(endpointsBeside(label.equals("none") ? unlabelled : service))
                .containsExactly(URI.create("http://192.0.2.7:" + StartedElsewhere.MAPPED));
    }

    @Test
    void anotherServiceIsNone() {
        assertThat(endpointsBeside(new StartedElsewhere("example/ours:7", Map.of())))
                .containsExactly(URI.create("http://localhost:1"));
    }

    /** They may be different clusters, each of which would elect a leader. */
    @Test
    void severalServicesAreRefusedWithTheRemedy() {
        var application = application(Application.class);
        application.addInitializers((GenericApplicationContext context) -> List.of("one", "two").forEach(name ->
                context.registerBean(name, SynodConnectionDetails.class, () -> List::of)));

        assertThatThrownBy(() -> application.run(SETTINGS))
                .rootCause()
                .hasMessageContaining("several coordinators: [one, two]");
    }

    private static List<URI> endpointsBeside(RunningService service) {
        var application = application(Application.class);
        application.addInitializers(context -> tell(application, context, service));
        try (var context = application.run(SETTINGS)) {
            return endpoints(context);
        }
    }

    /** As Boot's module does it when the services of the compose file are up. */
    private static void tell(SpringApplication application, ApplicationContext context, RunningService service) {
        var listeners = new SimpleApplicationEventMulticaster();
        application.getListeners().forEach(listeners::addApplicationListener);
        try {
            Constructor<DockerComposeServicesReadyEvent> ready =
                    DockerComposeServicesReadyEvent.class.getDeclaredConstructor(ApplicationContext.class, List.class);
            ready.setAccessible(true);
            listeners.multicastEvent(ready.newInstance(context, List.of(service)));
        } catch (ReflectiveOperationException otherVersion) {
            throw new LinkageError("Boot tells of its services in another way", otherVersion);
        }
    }

    private static SpringApplication application(Class<?> configuration) {
        var application = new SpringApplication(configuration);
        application.setWebApplicationType(WebApplicationType.NONE);
        return application;
    }

    private static List<URI> endpoints(ConfigurableApplicationContext context) {
        return context.getBean(SynodConnectionDetails.class).endpoints();
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(SynodAutoConfiguration.class)
    static class Application {}

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({ServiceConnectionAutoConfiguration.class, SynodAutoConfiguration.class})
    static class Containers {

        @Bean
        @ServiceConnection
        SynodContainer coordinator() {
            return new Running();
        }
    }

    /** As one that an engine runs. */
    private static final class Running extends SynodContainer {

        Running() {
            super("synod/coordinator:0.3.0");
        }

        @Override
        public void start() {}

        @Override
        public void stop() {}

        @Override
        public boolean isRunning() {
            return true;
        }

        @Override
        public String getHost() {
            return "192.0.2.5";
        }

        @Override
        public Integer getMappedPort(int port) {
            return port == 7171 ? 49_170 : port;
        }
    }
}
