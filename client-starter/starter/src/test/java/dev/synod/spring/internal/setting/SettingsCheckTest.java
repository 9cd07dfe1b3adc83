package dev.synod.spring.internal.setting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spring.boot.InvalidSettingException;
import dev.synod.spring.boot.SynodProperties;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;
import tools.jackson.databind.json.JsonMapper;

/** A setting of the starter works as it was meant, or the start stops and names it. */
class SettingsCheckTest {

    @Test
    void everyApplicationIsChecked() {
        var application = new SpringApplication(Object.class);
        application.setWebApplicationType(WebApplicationType.NONE);

        assertThatThrownBy(() -> application.run("--synod.client.drain-timeout=60", "--spring.main.banner-mode=off"))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessage("synod.client.drain-timeout is 60, without a unit");
    }

    @Test
    void theCheckKnowsEveryDocumentedSetting() {
        var metadata = JsonMapper.shared()
                .readTree(Path.of("target/classes/META-INF/spring-configuration-metadata.json"));

        assertThat(SettingsCheck.types().keySet())
                .containsExactlyInAnyOrderElementsOf(metadata.get("properties").valueStream()
                        .map(setting -> setting.get("name").asString())
                        .filter(name -> name.startsWith("synod."))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SYNOD_ENDPOINTS", "SYNOD_ENDPOINT", "SYNOD_CLIENT_ENDPOINT", "SYNOD_CLIENT_URL", "SYNOD_TTL",
                "SYNOD_CLINET_ENDPOINTS", "SYNOD_CLIENT_LISTENER_SKIP"
            })
    void aVariableThatMissesASettingIsRefused(String variable) {
        assertThatThrownBy(() -> read("", Map.of(variable, "x")))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessage(variable + " is not a setting of this version");
    }

    @Test
    void variablesOfKubernetesNodesAndTheCommandLineAreLeftAlone() throws IOException {
        var variables = Map.of(
                "SYNOD_PORT", "tcp://10.0.0.1:7171",
                "SYNOD_SERVICE_HOST", "10.0.0.1",
                "SYNOD_CLIENT_SERVICE_PORT_API", "7171",
                "SYNOD_CLUSTER_ID", "synod",
                "SYNOD_NODE_ID", "1",
                "SYNOD_TOKEN", "x",
                "SYNOD_URL", "x",
                "SYNOD_CLIENT_DRAIN_TIMEOUT", "3s",
                "SYNOD_CLIENT_ENDPOINTS_0", "a:1");

        var settings = read("", variables);

        assertThat(settings.drainTimeout()).hasSeconds(3);
        assertThat(settings.addresses()).containsExactly(URI.create("http://a:1"));
    }

    @Test
    void aVariableThatAPlaceholderNamesIsUsed() throws IOException {
        var settings = read("synod.client.ttl: ${SYNOD_TTL:10s}", Map.of("SYNOD_TTL", "20s\r"));

        assertThat(settings.ttl()).hasSeconds(20);
    }

    @ParameterizedTest
    @CsvSource({
        "'synod:|client:|  ttl: 20s', client.ttl",
        "'synod:|  client:|  ttl: 20s', synod.ttl",
        "'synod:|  client:|ttl: 20s', ttl",
        "'synod:|  client.mode: embedded|client:|  ttl: 20s', client.ttl",
        "'spring:|  synod:|    client:|      ttl: 20s', spring.synod.client.ttl",
        "'synod:|  ttl: ${SYNOD_TTL:20s}', synod.ttl",
        "'synod.client.tll: 20s', synod.client.tll"
    })
    void aMisplacedLineIsRefused(String lines, String name) {
        assertThatThrownBy(() -> read(lines.replace('|', '\n'), Map.of()))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessage(name + " is not a setting of this version");
    }

    @Test
    void theApplicationsOwnSettingsAreLeftAlone() throws IOException {
        var yaml = "client.ttl: 1s\nsynod.team: a\nsynod.client.ttl: 20s\nmode: batch\nsync.mode: x";

        assertThat(read(yaml, Map.of()).ttl()).hasSeconds(20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'a:7171, http://b:7171, '", "[a:7171, 'http://b:7171 ']", "'a:7171,,b:7171'"})
    void endpointsAreAListInAnySpelling(String endpoints) throws IOException {
        assertThat(read("synod.client.endpoints: " + endpoints, Map.of()).addresses())
                .containsExactly(URI.create("http://a:7171"), URI.create("http://b:7171"));
    }

    @Test
    void withCertificatesAnEndpointWithoutASchemeUsesTls() throws IOException {
        assertThat(read("synod.client: {endpoints: 'a:7171', ssl-bundle: synod}", Map.of()).addresses())
                .containsExactly(URI.create("https://a:7171"));
    }

    @Test
    void zeroNeedsNoUnit() throws IOException {
        assertThat(read("synod.client.drain-timeout: 0", Map.of()).drainTimeout()).isZero();
    }

    /** Spring's conditions compare the text with "true", although its binder takes more. */
    @ParameterizedTest
    @CsvSource({"1, true", "yes, true", "'ON ', true", "0, false"})
    void aSwitchIsReadAsTheBinderReadsIt(String written, String meant) throws IOException {
        var settings = checked("", Map.of("SYNOD_CLIENT_FENCE_FILTER", written, "SYNOD_CLIENT_CONTEXT_KAFKA", written));

        assertThat(settings.getProperty("synod.client.fence.filter")).isEqualTo(meant);
        assertThat(settings.getProperty("synod.client.context.kafka")).isEqualTo(meant);
    }

    @Test
    void aSwitchThatIsNeitherOnNorOffIsRefused() {
        assertThatThrownBy(() -> read("synod.client.context.enabled: ture", Map.of()))
                .hasMessageContaining("synod.client.context.enabled");
    }

    @Test
    void aTokenFileMayBeLeftToTheDeployment() throws IOException {
        assertThat(read("synod.client.token-file: ${TOKEN_FILE:}", Map.of()).tokenFile()).isNull();
        assertThatNoException()
                .isThrownBy(() -> checked("synod.client: {enabled: false, token-file: '${TOKEN_FILE}'}", Map.of()));
    }

    private static SynodProperties read(String yaml, Map<String, String> variables) throws IOException {
        return Binder.get(checked(yaml, variables)).bindOrCreate("synod.client", SynodProperties.class);
    }

    private static Environment checked(String yaml, Map<String, String> variables) throws IOException {
        try (var context = new GenericApplicationContext()) {
            var sources = context.getEnvironment().getPropertySources();
            var name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
            sources.replace(name, new SystemEnvironmentPropertySource(name, Map.copyOf(variables)));
            new YamlPropertySourceLoader().load("yaml", new ByteArrayResource(yaml.getBytes(UTF_8)))
                    .forEach(sources::addLast);
            new SettingsCheck().initialize(context);
            return context.getEnvironment();
        }
    }
}
