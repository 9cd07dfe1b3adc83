package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.server.archive.ArchiveSettings;
import dev.synod.server.wiring.AotContext.Shape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** A setting is either used or refused, whether it is an argument, a file of a config tree or a variable. */
class SettingSourcesTest {

    @TempDir
    private Path tree;

    @ParameterizedTest
    @CsvSource({
        "synod_security_callers, synod.security.callers",
        "SYNOD_SECURITY_CALLERS, synod.security.callers",
        "SYNOD_SECURTY_CALLERS, synod.security.callers",
        "synod_security.callers, synod.security.callers",
        "synod-security-callers, synod.security.callers",
        "synod/security/callers, synod.security.callers",
        "synodSecurityCallers, synod.security.callers",
        "sinod.security.callers, synod.security.callers",
        "snyod.node.data-dir, synod.node.data-dir",
        "synod-events-bytesPerTopic, synod.events.bytes-per-topic"
    })
    void anArgumentThatSpringWouldNotBindIsRefusedWithTheRightSpelling(String written, String right) {
        assertThatThrownBy(() -> read(arguments("--" + written + "=x")))
                .isInstanceOf(InvalidServerSettingException.class)
                .hasMessageStartingWith(written + " is not a setting of this version. Did you mean " + right + "?");
    }

    @Test
    void anUnknownNameInAKnownGroupIsRefusedWithAllSettings() {
        assertThatThrownBy(() -> read(arguments("--SYNOD_SECURITY_FILE_OF_RIGHTS=x")))
                .isInstanceOf(InvalidServerSettingException.class)
                .hasMessageContaining("synod.security.callers");
    }

    @Test
    void aFileThatIsNamedLikeAVariableIsRefused() throws IOException {
        write("SYNOD_SECURITY_CALLERS", "callers.yaml\n");

        assertThatThrownBy(() -> read(configTree()))
                .isInstanceOf(InvalidServerSettingException.class)
                .hasMessage("SYNOD_SECURITY_CALLERS is not a setting of this version. Did you mean"
                        + " synod.security.callers? Only environment variables are written with underscores");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SYNOD_JAVA", "SYNOD_TOKEN", "synod-database-password", "pod.node.id", "sync.id"})
    void otherFilesOfAConfigTreeAreLeftAlone(String name) throws IOException {
        write(name, "x");

        assertThatCode(() -> read(configTree())).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SYNOD_SECURITY_CALLERS", "SYNOD_PORT", "SYNOD_SERVICE_HOST", "SYNOD_PORT_7171_TCP", "SYNOD_PEERS_PORT"
            })
    void variablesAreNotCheckedLikeArguments(String name) {
        var environment = new StandardEnvironment();
        var source = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment
                .getPropertySources()
                .replace(source, new SystemEnvironmentPropertySource(source, Map.of(name, "x")));

        assertThatCode(() -> read(environment)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\r\n"})
    void aConfigTreeMayHaveSettingsOfEveryType(String end) throws IOException {
        write("synod/security/callers", "callers.yaml" + end);
        write("synod/node/data-dir", tree.resolve("data") + end);
        write("synod/node/role", "voter" + end);
        write("synod/consensus/heartbeat", "40ms" + end);
        write("synod/peer/port", "7009" + end);
        write("synod/audit/size", "10MB" + end);
        write("synod/audit/reads", "false" + end);
        write("synod/tracing/probability", "0.5" + end);
        write("synod.cluster.id", "billing" + end);
        write("server/address", "0.0.0.0" + end); // refused unless the callers are bound

        var plan = read(configTree());

        assertThat(plan.directory()).isEqualTo(tree.resolve("data"));
        assertThat(plan.role()).isEqualTo(NodeConfiguration.Role.VOTER);
        assertThat(plan.settings().heartbeat()).isEqualTo(Duration.ofMillis(40));
        assertThat(plan.peers().orElseThrow().port()).isEqualTo(7009);
        assertThat(plan.clusterId()).isEqualTo("billing");
    }

    @Test
    void aPasswordInAConfigTreeHasNoPlaceholders() throws IOException {
        write("synod/archive/url", "jdbc:postgresql://db/synod\n");
        write("synod/archive/password", "a${b:c}\n");

        assertThat(read(configTree()).archive())
                .contains(ArchiveSettings.shared(
                        "synod", "jdbc:postgresql://db/synod", Optional.empty(), Optional.of("a${b:c}")));
    }

    @Test
    void aConfigTreeSelectsThePreparedContextAsArgumentsDo() throws IOException {
        assertThat(AotContext.shape(configTree())).contains(Shape.PLAIN);

        write("synod/security/callers", "callers.yaml\n");
        assertThat(AotContext.shape(configTree())).isEmpty();

        write("management/server/port", "7173\n");
        assertThat(AotContext.shape(configTree())).contains(Shape.SECURED);

        write("synod/archive/url", "h2\n");
        assertThat(AotContext.shape(configTree())).isEmpty();
    }

    private void write(String name, String content) throws IOException {
        var file = tree.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    private StandardEnvironment configTree() {
        var environment = arguments("--spring.config.import=configtree:" + tree + "/");
        ConfigDataEnvironmentPostProcessor.applyTo(environment);
        return environment;
    }

    private static StandardEnvironment arguments(String... arguments) {
        var environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new SimpleCommandLinePropertySource(arguments));
        return environment;
    }

    private static NodeConfiguration read(StandardEnvironment environment) {
        return SettingsReader.read(environment, "pod");
    }
}
