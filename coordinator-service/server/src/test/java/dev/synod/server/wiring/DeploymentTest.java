package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementServerProperties;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.security.oauth2.server.resource.autoconfigure.OAuth2ResourceServerProperties;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ClassPathResource;
import org.yaml.snakeyaml.Yaml;

/** Do the chart, docker-compose.yml and the Dockerfile speak of settings and ports that the server has? */
class DeploymentTest {

    private static final Path ROOT = Path.of("..", "..");

    /** Groups of settings that an instance reads, and the classes that read them. */
    private static final Map<String, Class<?>> GROUPS = Map.of(
            "synod", SynodServerProperties.class,
            "server", ServerProperties.class,
            "management.server", ManagementServerProperties.class,
            "spring.security.oauth2.resourceserver", OAuth2ResourceServerProperties.class,
            "spring.ssl", SslProperties.class);

    /** What the image's command and the chart read themselves. */
    private static final List<String> OTHERS = List.of("JAVA_OPTS", "POD_NAME", "SYNOD_FOOTPRINT");

    private static final Pattern ENV = Pattern.compile("(?m)^ENV (\\w+)=(\\S+)");
    private static final Pattern EXPOSE = Pattern.compile("(?m)^EXPOSE (.*)$");

    @Test
    void everyVariableOfTheChartIsASetting() throws IOException {
        assertThat(servers()).hasSizeGreaterThan(3).allSatisfy(server -> areSettings(variables(server)));
    }

    @Test
    void everyVariableOfComposeIsASetting() throws IOException {
        var file = ROOT.resolve("docker-compose.yml");
        if (!Files.exists(file)) {
            return;
        }
        Map<String, Map<String, Map<String, ?>>> compose = new Yaml().load(Files.readString(file));
        for (var service : compose.getOrDefault("services", Map.of()).values()) {
            if (("" + service.get("image")).startsWith("synod/coordinator")) {
                var variables = new HashMap<String, String>();
                if (service.get("environment") instanceof Map<?, ?> environment) {
                    environment.forEach((name, value) -> variables.put("" + name, "" + value));
                }
                assertThat(variables).isNotEmpty();
                areSettings(variables);
            }
        }
    }

    @Test
    void everyVariableAndPortOfTheImageIsTheServers() throws IOException {
        var file = ROOT.resolve("Dockerfile");
        if (!Files.exists(file)) {
            return;
        }
        var text = Files.readString(file);
        var variables = new HashMap<String, String>();
        ENV.matcher(text).results().forEach(match -> variables.put(match.group(1), match.group(2)));
        areSettings(variables);
        assertThat(EXPOSE.matcher(text).results().map(match -> match.group(1))).containsExactly("7171 7172 7173");
    }

    /** Started with the chart's own variables, a server opens the ports that the chart, and so the image, names. */
    @Test
    void thePortsAreThoseThatTheServerOpens() throws IOException {
        var server = servers().getLast();
        var variables = new HashMap<String, Object>(variables(server));
        variables.put("SYNOD_NODE_ID", "1");
        variables.put("SYNOD_PEER_ADVERTISED", "synod-0.synod-peers.shop.svc:7172");
        try (var context = new GenericApplicationContext()) {
            var sources = context.getEnvironment().getPropertySources();
            sources.forEach(source -> sources.remove(source.getName()));
            sources.addFirst(new SystemEnvironmentPropertySource("systemEnvironment", variables));
            new YamlPropertySourceLoader()
                    .load("application", new ClassPathResource("application.yaml"))
                    .forEach(sources::addLast);
            new SettingsReader().initialize(context);
            var environment = context.getEnvironment();
            var plan = (NodeConfiguration) context.getBeanFactory().getSingleton("plan");
            var opened = List.of(
                    environment.getRequiredProperty("server.port", Integer.class),
                    Objects.requireNonNull(plan).peers().orElseThrow().port(),
                    environment.getRequiredProperty("management.server.port", Integer.class));

            assertThat(opened).containsExactly(7171, 7172, 7173);
            assertThat("" + server.get("ports"))
                    .contains("containerPort=7171", "containerPort=7172", "containerPort=7173");
        }
    }

    @Test
    void aNameThatNobodyReadsIsFound() {
        var names = List.of("SYNOD_NODE_DATADIRECTORY", "SERVER_ADRESS", "SPRING_SSL_BUNDLE_PEM_API_KEYSTORE_KEY");
        for (var wrong : names) {
            assertThatThrownBy(() -> areSettings(Map.of(wrong, "x"))).as(wrong).isInstanceOf(RuntimeException.class);
        }
        assertThatThrownBy(() -> areSettings(Map.of("SINOD_NODE_ID", "1"))).isInstanceOf(AssertionError.class);
    }

    /** Each is bound, and nothing is left over. */
    private static void areSettings(Map<String, String> variables) {
        var written = new HashMap<String, String>();
        variables.forEach((name, value) -> written.put(name.toLowerCase(Locale.ROOT).replace('_', '.'), value));
        OTHERS.forEach(name -> written.remove(name.toLowerCase(Locale.ROOT).replace('_', '.')));
        assertThat(written.keySet()).allMatch(name ->
                GROUPS.keySet().stream().anyMatch(group -> name.startsWith(group + ".")));
        var binder = new Binder(new MapConfigurationPropertySource(written));
        var strict = new NoUnboundElementsBindHandler(BindHandler.DEFAULT);
        GROUPS.forEach((group, type) -> binder.bind(group, Bindable.of(type), strict));
    }

    /** The chart's containers that run a server, in all scenarios. */
    private static List<Map<?, ?>> servers() throws IOException {
        var containers = new ArrayList<Map<?, ?>>();
        try (var golden = Files.list(ROOT.resolve("helm/src/test/golden"))) {
            for (var file : golden.sorted().toList()) {
                new Yaml().loadAll(Files.readString(file)).forEach(manifest -> collect(manifest, containers));
            }
        }
        return containers.stream()
                .filter(container -> List.of("server").equals(container.get("args")))
                .toList();
    }

    /** Those at any depth: of stateful sets, jobs and pods. */
    private static void collect(Object node, List<Map<?, ?>> found) {
        if (node instanceof Map<?, ?> map) {
            if (map.get("containers") instanceof List<?> containers) {
                containers.forEach(container -> found.add((Map<?, ?>) container));
            }
            map.values().forEach(value -> collect(value, found));
        }
    }

    private static Map<String, String> variables(Map<?, ?> container) {
        var variables = new HashMap<String, String>();
        if (container.get("env") instanceof List<?> written) {
            for (var variable : written) {
                var entry = (Map<?, ?>) variable;
                variables.put("" + entry.get("name"), entry.containsKey("value") ? "" + entry.get("value") : "secret");
            }
        }
        return variables;
    }
}
