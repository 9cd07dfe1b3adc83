package dev.synod.helm;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Do the notes after an install say what an application must set? */
class NotesTest {

    /** The list that a reader copies into a container. */
    private static final Pattern COPIED = Pattern.compile("(?m)^env:\n(?: +.*\n)+");

    private static final Pattern SETTING = Pattern.compile("(?m)^\\| `(synod\\.client\\.[^`]+)`");

    private static List<EnvVar> variables(String scenario) {
        var notes = COPIED.matcher(Chart.notes(scenario));
        assertThat(notes.find()).isTrue();
        return new YAMLMapper().readValue(notes.group(), Container.class).getEnv();
    }

    @ParameterizedTest
    @CsvSource({
        "three-voters, SYNOD_CLIENT_ENDPOINTS SYNOD_CLIENT_PROCESS",
        "laptop, SYNOD_CLIENT_ENDPOINTS SYNOD_CLIENT_PROCESS",
        "five-voters-secured, SYNOD_CLIENT_ENDPOINTS SYNOD_CLIENT_PROCESS SYNOD_CLIENT_TOKEN SYNOD_CLIENT_SSLBUNDLE"
                + " SPRING_SSL_BUNDLE_PEM_SYNOD_TRUSTSTORE_CERTIFICATE"
    })
    void nameWhatAnApplicationMustSet(String scenario, String names) {
        assertThat(variables(scenario).stream().map(EnvVar::getName)).containsExactly(names.split(" "));
    }

    @Test
    void nameOnlySettingsThatTheStarterHas() {
        var settings = SETTING.matcher(Chart.text(Path.of("..", "docs", "reference.md")))
                .results()
                .map(found -> found.group(1).replace('.', '_').replace("-", "").toUpperCase(Locale.ROOT))
                .collect(Collectors.toSet());

        assertThat(variables("five-voters-secured").stream()
                        .map(EnvVar::getName)
                        .filter(name -> name.startsWith("SYNOD_")))
                .isNotEmpty()
                .isSubsetOf(settings);
    }

    @Test
    void theManualsSecureInstallRendersAndAgreesWithThem(@TempDir Path directory) {
        var page = Chart.text(Path.of("..", "docs", "kubernetes.md"));
        var values = page.substring(page.indexOf("# values.yaml\n")).split("```", 2)[0];
        Chart.write(directory.resolve("manual.yaml"), values);
        var scenario = directory.resolve("manual").toString();

        assertThat(Chart.rendered(scenario)).contains("synod-peer-0", "kind: NetworkPolicy", "synod-callers");
        assertThat(variables(scenario)).allSatisfy(variable -> assertThat(page).contains(variable.getName()));
    }

    @Test
    void showAFirstLockThatWorksThere() {
        assertThat(Chart.notes("three-voters")).contains("exec synod-0 -- synod lock first -- echo");
        assertThat(Chart.notes("five-voters-secured")).contains("helm -n shop test synod").doesNotContain("exec");
    }
}
