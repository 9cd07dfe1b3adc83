package dev.synod.server.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Jvm;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** With which exit code does a verb end that is stopped? */
@Timeout(60)
class StopSignalTest {

    /** Its work ends with an exception, as that of a verb whose last request failed. */
    static final class Stopped {

        private Stopped() {}

        public static void main(String[] arguments) throws Exception {
            StopSignal.interrupts(() -> {
                Thread.ofPlatform().start(() -> System.exit(0)); // the JVM does the same after SIGTERM
                new CountDownLatch(1).await();
                return 0;
            });
        }
    }

    @Test
    void itsWorkMayFailMeanwhile() throws IOException, InterruptedException {
        var verb = Jvm.with().running(Stopped.class)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();

        assertThat(verb.waitFor()).isEqualTo(ExitCode.STOPPED);
    }
}
