package dev.synod.testreport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.BuildReport.LongTests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BuildReportTest {

    @Test
    void aClassIsTooSlowIfBothItsTimesAreAndItDoesNotSayWhy() {
        var quick = new ClassTimes("Quick", 1, 0, 0, 60_000, 60_000, "");
        var waits = new ClassTimes("OnABusyMachine", 1, 0, 0, 90_000, 8_000, "");
        var slow = new ClassTimes("Slow", 1, 0, 0, 61_000, 60_001, "");
        var allowed = new ClassTimes("Allowed", 1, 0, 0, 61_000, 61_000, "only it holds the promise");

        assertThat(BuildReport.tooSlow(List.of(quick, waits, slow, allowed))).containsExactly(slow);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aSlowerMachineFindsTheSameClassTooSlow(int slowdown) {
        var slow = new ClassTimes("Slow", 1, 0, 0, 70_000L * slowdown, 70_000L * slowdown, "");
        var usual = new ClassTimes("Usual", 1, 0, 0, 30_000L * slowdown, 30_000L * slowdown, "");
        var all = new ArrayList<>(Collections.nCopies(35, usual));
        all.add(slow);

        assertThat(BuildReport.tooSlow(all)).containsExactly(slow);
    }

    @Test
    void aModuleIsTooLargeIfItTakesMostOfAWholeBuild() {
        var large = List.of(new ClassTimes("Large", 1, 0, 0, 0, 500_000, ""));
        var usual = List.of(new ClassTimes("Usual", 1, 0, 0, 0, 200_000, ""));

        assertThat(BuildReport.tooLarge(Map.of("a", large, "b", usual, "c", usual))).containsExactly("a");
        assertThat(BuildReport.tooLarge(Map.of("a", large, "b", large, "c", large))).isEmpty();
        assertThat(BuildReport.tooLarge(Map.of("b", usual))).isEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void findsAProcessOfTheBuildWhoseParentHasEnded(@TempDir Path build) throws IOException {
        var parent = new ProcessBuilder("sh", "-c", "tail -f /dev/null >/dev/null 2>&1 &");
        parent.environment().put(LeftProcesses.VARIABLE, build.toString());
        parent.start().onExit().join();

        Await.until("the child", () -> LeftProcesses.of(build.toString()).stream()
                .anyMatch(child -> child.info().command().orElse("").endsWith("tail")));
        assertThat(LeftProcesses.of(build + "-other")).isEmpty();

        LeftProcesses.of(build.toString()).forEach(ProcessHandle::destroyForcibly);
        Await.until("its end", () -> LeftProcesses.of(build.toString()).isEmpty());
    }

    @Test
    void countsTheTestsThatAreLeftToLong(@TempDir Path project) throws IOException {
        write(project, "WholeIT", """
                /** All of it. */
                @Tag("long")
                class WholeIT {

                    @Test
                    void one() {}

                    @ParameterizedTest
                    @ValueSource(ints = 1)
                    void two(int value) {}

                    private void helper() {}
                }
                """);
        write(project, "PartTest", """
                class PartTest {

                    @Test
                    void one() {}

                    @Test
                    @Tag("long")
                    void two() {}
                }
                """);
        write(project, "NoneTest", """
                class NoneTest {

                    @Test
                    void one() {}
                }
                """);

        assertThat(LongTests.in(project)).isEqualTo(new LongTests(List.of("PartTest", "WholeIT"), 3));
    }

    private static void write(Path project, String name, String source) throws IOException {
        var folder = Files.createDirectories(project.resolve("module/src/test/java"));
        Files.writeString(folder.resolve(name + ".java"), source);
    }
}
