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
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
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
        assertThatCode(() -> read(variables(name, "x"))).doesNotThrowAnyException();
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

    @ParameterizedTest
    @CsvSource({
        "SYNOD_MEMBERS, synod.cluster.members",
        "SYNOD_MEMBER, synod.cluster.members",
        "SYNOD_DATA_DIR, synod.node.data-dir",
        "SYNOD_CALLERS, synod.security.callers",
        "SYNOD_SECURTY_CALLERS, synod.security.callers",
        "SYNOD__NODE__ID, synod.node.id",
        "SINOD_NODE_ID, synod.node.id",
        "SYNOD_ID, synod.cluster.id or synod.node.id"
    })
    void aVariableThatMissesASettingIsRefused(String variable, String meant) {
        assertThatThrownBy(() -> read(variables(variable, "1")))
                .hasMessage(variable + " is not a setting of this version. Did you mean " + meant + "?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"SYNOD_URL", "SYNOD_TOKEN", "SYNOD_JAVA", "SYNOD_JDKS", "SYNOD_FOOTPRINT", "SYNOD_CLIENT_TTL"})
    void variablesOfOtherProgramsAreLeftAlone(String variable) {
        assertThatCode(() -> read(variables(variable, "1"))).doesNotThrowAnyException();
    }

    @Test
    void aVariableThatAPlaceholderNamesIsUsed() {
        var environment = variables("SYNOD_DATA_DIR", "/data");
        environment.getPropertySources()
                .addFirst(new SimpleCommandLinePropertySource("--synod.node.data-dir=${SYNOD_DATA_DIR}"));

        assertThat(read(environment).directory()).isEqualTo(Path.of("/data"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "synod:\nsecurity:\n  callers: c.yaml",
                "synod:\n  security:\n  callers: c.yaml",
                "synod:\n  cluster.id: a\nlogging.level.root: info\nsecurity:\n  callers: c.yaml",
                "spring:\n  synod:\n    security:\n      callers: c.yaml",
                "callers: c.yaml"
            })
    void aLineWithTheWrongIndentationIsRefused(String yaml) throws IOException {
        var environment = yaml(yaml);

        assertThatThrownBy(() -> read(environment)).hasMessageContaining("Did you mean synod.security.callers?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "synod.security.callers=c.yaml",
                "# the first node\nsynod.node.id = 1\nserver.port=7000\n",
                "server.port=7000",
                "synod.security.callers:c.yaml",
                "- synod.security.callers: c.yaml",
                "synod.node.id: 1\n---\nsynod.security.callers=c.yaml"
            })
    void aFileThatYamlReadsAsOneTextOrAListIsRefused(String yaml) throws IOException {
        var environment = yaml(yaml);

        assertThatThrownBy(() -> read(environment))
                .isInstanceOf(InvalidServerSettingException.class)
                .hasMessageContainingAll("settings.yaml", "'name: value'", ".properties");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\n  - 1=a:7172\n  - 2=b:7172\n  - 3=c_1:7172",
                " '1=a:7172, 2=b:7172, 3=c_1:7172, '",
                " >\n  1=a:7172,\n  2=b:7172,\n  3=c_1:7172\n"
            })
    void membersAreAListInAnySpelling(String members) throws IOException {
        var plan = read(yaml("synod.security.open: true\nsynod.node.id: 1\nsynod.cluster.members:" + members));

        assertThat(plan.members().texts().values()).containsExactly("a:7172", "b:7172", "c_1:7172");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "SYNOD_EVENTS_BYTES_PER_TOPIC|64|synod.events.bytes-per-topic is 64, without a unit. Write 64B, 64KB",
                "SYNOD_AUDIT_AGE|90|synod.audit.age is 90, without a unit",
                "SYNOD_NODE_DATADIR|''|synod.node.data-dir is empty",
                "SYNOD_NODE_DATADIR|state |synod.node.data-dir has a blank",
                "SYNOD_NODE_DATADIR|\"state\"|synod.node.data-dir has quotes",
                "SYNOD_NODE_DATADIR|~/state|synod.node.data-dir has a ~",
                "SYNOD_NODE_DATADIR|${STATE}/1|synod.node.data-dir has a placeholder",
                "SYNOD_AUDIT_FILE|a.jsonl # here|synod.audit.file has a comment",
                "SYNOD_SECURITY_CALLERS|''|synod.security.callers is empty",
                "SYNOD_SECURITY_HOSTS|https://synod.example|synod.security.hosts contains 'https://synod.example'",
                "SYNOD_CLUSTER_MEMBERS|''|synod.cluster.members: the member ''"
            })
    void aValueThatWouldBeMisreadIsRefused(String variable, String value, String sentence) {
        assertThatThrownBy(() -> read(variables(variable, value)))
                .isInstanceOf(InvalidServerSettingException.class)
                .hasMessageStartingWith(sentence);
    }

    @Test
    void blanksAroundAValueAreDropped() {
        assertThat(read(variables("SYNOD_CLUSTER_ID", " billing\r")).clusterId()).isEqualTo("billing");
        assertThat(read(variables("SYNOD_CONSENSUS_PATIENCE", "2s ")).settings().patience()).hasSeconds(2);
    }

    private StandardEnvironment yaml(String text) throws IOException {
        write("settings.yaml", text);
        var environment = arguments("--spring.config.import=file:" + tree.resolve("settings.yaml"));
        ConfigDataEnvironmentPostProcessor.applyTo(environment);
        return environment;
    }

    private static StandardEnvironment variables(String name, String value) {
        var environment = new StandardEnvironment();
        var source = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment
                .getPropertySources()
                .replace(source, new SystemEnvironmentPropertySource(source, Map.of(name, value)));
        ConfigurationPropertySources.attach(environment);
        return environment;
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
