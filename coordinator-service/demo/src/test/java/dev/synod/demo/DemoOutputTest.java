package dev.synod.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.cli.output.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Does the demo show that it still works while a process starts slowly? */
class DemoOutputTest {

    private final StringWriter printed = new StringWriter();
    private long nanos;
    private final DemoOutput say =
            new DemoOutput(new PrintWriter(printed), Terminal.NONE, DemoOutput.Detail.STORY, () -> nanos);

    @Test
    void aQuickStartPrintsNothing() {
        waitFor("shop-1", 14);
        say.tell("Ready.");
        waitFor("shop-2", 14);

        assertThat(printed.toString().lines()).containsExactly("    → Ready.");
    }

    @Test
    void theDemoIsNeverSilentForMoreThan15Seconds() {
        waitFor("shop-1", 20);
        waitFor("shop-2", 14);

        assertThat(printed.toString().lines())
                .containsExactly("    Still waiting for shop-1 to start.", "    Still waiting for shop-2 to start.");
    }

    private void waitFor(String process, int seconds) {
        for (int second = 0; second < seconds; second++) {
            nanos += Duration.ofSeconds(1).toNanos();
            say.waitingFor(process);
        }
    }
}
