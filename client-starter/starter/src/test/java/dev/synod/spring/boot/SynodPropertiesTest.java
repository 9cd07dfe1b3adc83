package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.StartPolicy;
import dev.synod.spring.boot.SynodClientConfiguration.HostProcessName;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.mock.env.MockEnvironment;

/** Are the settings read as they were meant? */
class SynodPropertiesTest {

    private static SynodProperties at(String... endpoints) {
        return named(null, endpoints);
    }

    private static SynodProperties named(@Nullable String process, String... endpoints) {
        var second = Duration.ofSeconds(1);
        return new SynodProperties(
                SynodProperties.Mode.SIDECAR, List.of(endpoints), process, second, StartPolicy.LAZY, second, null, null,
                null, second, second, second, null, List.of(),
                SynodProperties.Instances.SEVERAL);
    }

    @Test
    void endpointsAreAddresses() {
        assertThat(at("http://a.b-c:7171", " https://[::1]:7171/synod ", "http://localhost").addresses())
                .containsExactly(
                        URI.create("http://a.b-c:7171"),
                        URI.create("https://[::1]:7171/synod"),
                        URI.create("http://localhost"));
    }

    /** As Docker Compose and Swarm name services. */
    @ParameterizedTest
    @ValueSource(
            strings = {"http://stack_synod:7171", "stack_synod:7171", "https://stack_synod", "http://stack_synod/v"})
    void aHostNameWithAnUnderscoreIsRefusedWithARemedy(String endpoint) {
        assertThatThrownBy(() -> at(endpoint))
                .isInstanceOfSatisfying(InvalidSettingException.class, refused -> assertThat(refused.remedy())
                        .contains("alias", "stack-synod"))
                .hasMessageContaining("stack_synod")
                .hasMessageContaining("underscore");
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "ftp://localhost:7171", "http://", "http:localhost", ""})
    void aTextThatIsNoAddressIsRefused(String endpoint) {
        assertThatThrownBy(() -> at(endpoint))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("not the address of a coordinator");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://localhost:71717", "http://localhost:0"})
    void aPortThatCannotExistIsRefused(String endpoint) {
        assertThatThrownBy(() -> at(endpoint))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("a port that is not between 1 and 65535");
    }

    @Test
    void anEndlessWaitFitsTheClock() {
        var endless = Duration.ofDays(999_999);
        var settings = new SynodProperties(
                SynodProperties.Mode.SIDECAR, List.of("http://localhost"), null, Duration.ofSeconds(1),
                StartPolicy.WAIT, endless, null, null, null, endless, endless, endless, null, List.of(),
                SynodProperties.Instances.SEVERAL);

        assertThat(List.of(
                        settings.startTimeout(), settings.leaderWait(), settings.drainTimeout(), settings.onceWait()))
                .allSatisfy(wait -> assertThat(wait.toNanos()).isGreaterThan(Duration.ofDays(3650).toNanos()));
    }

    private static SynodProperties in(String namespace) {
        var source = new MapConfigurationPropertySource(Map.of("synod.client.namespace", namespace));
        return new Binder(source).bindOrCreate("synod.client", SynodProperties.class);
    }

    @ParameterizedTest
    @CsvSource({"'', cleanup", "' shop ', shop.cleanup", "shop., shop.cleanup", "shop-, shop-cleanup"})
    void aNamespaceComesBeforeAName(String namespace, String job) {
        assertThat(in(namespace).naming(new MockEnvironment()).job("cleanup")).isEqualTo(job);
    }

    @ParameterizedTest
    @ValueSource(strings = {"my shop", "synod", "synod.shop", "-shop", "${unset}"})
    void aNamespaceThatCannotBeginANameIsRefused(String namespace) {
        assertThatThrownBy(() -> in(namespace)).rootCause().hasMessageContaining("synod.client.namespace is");
    }

    /** Otherwise the coordinator refuses each session, and the application waits for ever. */
    @ParameterizedTest
    @ValueSource(strings = {"my app", "", "-shop", "shop/1", "synod.shop", "\u00e4shop"})
    void aNameThatNoProcessCanHaveIsRefused(String process) {
        assertThatThrownBy(() -> named(process, "http://localhost"))
                .isInstanceOfSatisfying(InvalidSettingException.class, refused -> assertThat(refused.remedy())
                        .contains("letters, digits and . _ : -"))
                .hasMessageContaining("synod.client.process is '" + process + "'");
        assertThat(named("shop-1.a_b:c", "http://localhost").process()).isEqualTo("shop-1.a_b:c");
    }

    @Test
    void processesOfOneHostHaveDifferentNames() {
        assertThat(HostProcessName.of("shop-host", 17)).isEqualTo("shop-host-17");
        assertThat(HostProcessName.of("shop-host", 18)).isEqualTo("shop-host-18");
        assertThat(HostProcessName.of("shop-pod-0", 1)).as("in a container").isEqualTo("shop-pod-0");
        assertThat(HostProcessName.of("\u00e4-shop of " + "x".repeat(300), 18)).startsWith("shop-of-").endsWith("x-18")
                .hasSize(200);
    }

    /** The cluster would refuse each session. */
    @Test
    void theDefaultNameOfAProcessIsNeverReservedForTheCluster() {
        assertThat(HostProcessName.of("synod.demo-host", 17)).isEqualTo("synod-demo-host-17");
    }
}
