package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.ChildProcess;
import dev.synod.testreport.Jvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A holder's process, stopped by SIGSTOP in the middle of its transaction, after it has read and before it writes. */
final class StoppedHolder {

    private StoppedHolder() {}

    /** What the process says in the end, if {@code others} write while it is stopped. Its errors go to a file. */
    static String says(Class<?> program, Path directory, Runnable others, String... arguments) throws Exception {
        var holder = Jvm.with("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                .running(program, arguments)
                .redirectError(directory.resolve("errors").toFile())
                .start();
        try (var output = holder.inputReader();
                var input = holder.outputWriter()) {
            assertThat(said(output)).isEqualTo("HOLDER read 0");
            ChildProcess.signal(holder, "STOP");

            others.run();

            // Only now: SIGSTOP is not at once, and a thread that saw the line could still take the guard row.
            input.write("go on\n");
            input.flush();
            ChildProcess.signal(holder, "CONT");
            return said(output);
        } finally {
            if (!holder.waitFor(20, TimeUnit.SECONDS)) {
                holder.destroyForcibly();
            }
        }
    }

    private static String said(BufferedReader output) throws IOException {
        for (var line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith("HOLDER ")) {
                return line;
            }
        }
        throw new AssertionError("the holder's process ended");
    }
}
