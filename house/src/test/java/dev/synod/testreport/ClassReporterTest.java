package dev.synod.testreport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class ClassReporterTest {

    /** Run by the test below only: by its name, Surefire does not take it for a test. */
    @Slow("an example")
    static class Example {

        @Test
        void passes() {}

        @Test
        void fails() {
            throw new IllegalStateException("the reason\nand more of it");
        }

        @Nested
        class Inner {

            @Test
            void passes() {}
        }
    }

    static class PartlySkipped {

        @Test
        void passes() {}

        @Test
        void lacksAProgram() {
            Assumptions.abort("no helm on the PATH");
        }
    }

    static class WhollySkipped extends PartlySkipped {

        @BeforeAll
        static void lacksAnEngine() {
            Assumptions.abort("no engine");
        }
    }

    @Test
    void aSkippedTestDoesNotCountAsPassed(@TempDir Path times) throws IOException {
        var lines = run(PartlySkipped.class, times);

        assertThat(lines.get(0)).startsWith("ok         1 tests");
        assertThat(lines.get(1)).isEqualTo("  skipped: no helm on the PATH");
        assertThat(BuildReport.skipped(ClassTimes.read(times.resolve("units.tsv")))).endsWith("$PartlySkipped");
    }

    @Test
    void aSkippedClassIsNotOk(@TempDir Path times) {
        var lines = run(WhollySkipped.class, times);

        assertThat(lines.get(0)).startsWith("skipped    0 tests");
        assertThat(lines.get(1)).isEqualTo("  skipped: no engine");
    }

    private static List<String> run(Class<?> tests, Path times) {
        var printed = new ByteArrayOutputStream();
        var console = new PrintStream(printed, true, StandardCharsets.UTF_8);
        var withoutOthers =
                LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build();

        LauncherFactory.create(withoutOthers)
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(tests))
                                .build(),
                        new ClassReporter(console, times));
        return printed.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void tellsOfAClassInOneLineAndHowToRepeatWhatFailed(@TempDir Path times) throws IOException {
        var lines = run(Example.class, times);

        assertThat(lines).hasSize(3);
        assertThat(lines.get(0))
                .startsWith("FAILED     3 tests")
                .endsWith("dev.synod.testreport.ClassReporterTest$Example");
        assertThat(lines.get(1)).endsWith("Example#fails (fails()): the reason");
        assertThat(lines.get(2))
                .isEqualTo("  repeat it: mvn test -pl house -am"
                        + " -Dtest='ClassReporterTest$Example#fails' -Dsurefire.failIfNoSpecifiedTests=false");
        assertThat(ClassTimes.read(times.resolve("units.tsv"))).singleElement().satisfies(one -> {
            assertThat(one.tests()).isEqualTo(3);
            assertThat(one.failed()).isEqualTo(1);
            assertThat(one.reason()).isEqualTo("an example");
        });
    }
}
