package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The sources from which the manual of an earlier release takes its examples compile with this release's libraries.
 * Run by {@code scripts/upgrade COMMIT}.
 */
class OldExamplesEndurance {

    private static final List<String> EXAMPLES = List.of(
            "starter-test/src/test/java/dev/synod/test/manual",
            "starter-test/src/test/java/dev/synod/test/housekeeping",
            "starter-test/src/test/java/dev/synod/test/OwnLockProviderTest.java",
            "processes/src/test/java/dev/synod/spring/boot/PlainProgram.java");

    @Test
    void theyCompile(@TempDir Path classes) throws IOException {
        var arguments = new ArrayList<>(
                List.of("-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes.toString()));
        for (var examples : EXAMPLES) {
            try (var files = Files.walk(Path.of(System.getProperty("upgrade.checkout"), "client-starter", examples))) {
                files.filter(Files::isRegularFile).map(Path::toString).forEach(arguments::add);
            }
        }

        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .as("the exit code of the compiler")
                .isZero();
    }
}
