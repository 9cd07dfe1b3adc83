package dev.synod.spring.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.database.guest.Clinic;
import dev.synod.spring.database.guest.Store;
import dev.synod.spring.database.guest.Suite;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Do an application's own tests stay green? Each run has its own JVM: Spring's cache of contexts is static. */
@Timeout(300)
@Tag("long")
@Tag("headline")
class ApplicationTestsTest {

    private static final List<String> CLASS_PATH =
            List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));

    @Test
    void withoutAnnotationsTheyAreTheSameWithAndWithoutTheDependency(@TempDir Path directory) throws Exception {
        var others = new ArrayList<String>();
        for (var entry : CLASS_PATH) {
            if (!has(entry, "dev/synod/") || has(entry, "dev/synod/spring/database/guest/")) {
                others.add(entry);
            }
        }

        var without = green(directory.resolve("without"), others, Clinic.TESTS);
        var with = green(directory.resolve("with"), CLASS_PATH, Clinic.TESTS);

        assertThat(others).hasSizeLessThan(CLASS_PATH.size());
        assertThat(with).hasSize(2 * Clinic.TESTS.size()).isEqualTo(without);
    }

    /** Spring Boot 3.5 never pauses a cached context. */
    @ParameterizedTest
    @ValueSource(strings = {"never", "on_context_switch"})
    void onlyTheContextUnderTestWorksInASharedDatabase(String pause, @TempDir Path directory) throws Exception {
        var option = "-Dspring.test.context.cache.pause=" + pause;

        var results = green(directory.resolve("log"), CLASS_PATH, Store.TESTS, option);

        assertThat(results).hasSize(2 * Store.TESTS.size());
    }

    private static boolean has(String entry, String folder) throws IOException {
        try (var loader = new URLClassLoader(new URL[] {Path.of(entry).toUri().toURL()}, null)) {
            return loader.findResource(folder) != null;
        }
    }

    private static List<String> green(Path log, List<String> classPath, List<Class<?>> tests, String... options)
            throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC"));
        command.addAll(List.of(options));
        command.add(Suite.class.getName());
        tests.forEach(test -> command.add(test.getName()));
        var jvm = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        jvm.environment().put("CLASSPATH", String.join(File.pathSeparator, classPath));
        var process = jvm.start();
        try {
            process.waitFor();
        } finally {
            process.destroyForcibly();
        }
        var output = Files.readString(log);
        System.out.println(output);
        var results = output.lines().filter(line -> line.startsWith(Suite.RESULT)).toList();
        assertThat(results).isNotEmpty().allMatch(line -> line.endsWith(" SUCCESSFUL"));
        return results;
    }
}
