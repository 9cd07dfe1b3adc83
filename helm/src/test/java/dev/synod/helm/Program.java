package dev.synod.helm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** A program that gives a second opinion on the chart, if this machine has it. */
record Program(String name) {

    /** Runs it to a success, and returns what it said. Without the program, the test is skipped. */
    String run(String... arguments) throws IOException, InterruptedException {
        return endingWith(0, arguments);
    }

    /** The same for a run that must fail. */
    String refusal(String... arguments) throws IOException, InterruptedException {
        return endingWith(1, arguments);
    }

    private String endingWith(int exitCode, String... arguments) throws InterruptedException {
        var command = new ArrayList<>(List.of(name));
        command.addAll(List.of(arguments));
        try {
            var process = new ProcessBuilder(command).redirectErrorStream(true).start();
            var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(said).isEqualTo(exitCode);
            return said;
        } catch (IOException absent) {
            return Assumptions.abort("no " + name + " on the PATH");
        }
    }
}
