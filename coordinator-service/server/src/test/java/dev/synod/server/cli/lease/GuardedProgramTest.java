package dev.synod.server.cli.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.process.ExitCode;
import dev.synod.server.rest.Eventually;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Does a program end with its lease, whatever else happens? */
@Timeout(60)
class GuardedProgramTest {

    private final StringWriter said = new StringWriter();

    @TempDir
    private Path directory;

    /** Each renewal needs a thread, and the program may have used up the system's limit. */
    @Test
    void anErrorOfTheRenewalsIsALoss() {
        int code = run("exec sleep 20", () -> {
            throw new InternalError("no thread");
        });

        assertThat(code).isEqualTo(ExitCode.LOCK_LOST);
        assertThat(said.toString()).contains("gets SIGTERM", "no thread");
    }

    @Test
    void aLossShortensTheTimeThatAStoppedProgramHas() {
        var worker = Thread.currentThread();
        var lostAt = new AtomicLong();

        int code = run("trap 'touch stopped' TERM; touch ready; while :; do sleep 0.05; done", () -> {
            Eventually.await("its start", () -> Files.exists(directory.resolve("ready")));
            worker.interrupt();
            Eventually.await("its SIGTERM", () -> Files.exists(directory.resolve("stopped")));
            lostAt.set(System.nanoTime());
            return "it has expired";
        });

        assertThat(Duration.ofNanos(System.nanoTime() - lostAt.get())).isLessThan(Duration.ofSeconds(4));
        assertThat(code).isEqualTo(ExitCode.LOCK_LOST);
        assertThat(said.toString()).contains("it has expired");
    }

    private int run(String script, Supplier<String> loss) {
        var command = List.of("sh", "-c", "cd \"$0\"; " + script, directory.toString());
        return new GuardedProgram("lock ledger", command, new PrintWriter(said))
                .run(new ScriptedLease(loss), Optional.empty(), Map.entry("SYNOD_LOCK", "ledger"));
    }

    /** Is granted at once, and lost in its first renewal. */
    private static final class ScriptedLease extends RenewedLease {

        private final Supplier<String> loss;

        ScriptedLease(Supplier<String> loss) {
            super(new InstanceClient(URI.create("http://localhost")), Duration.ofSeconds(6));
            this.loss = loss;
        }

        @Override
        Optional<Long> acquire(Optional<Duration> wait) {
            return Optional.of(5L);
        }

        @Override
        String obstacle() {
            throw new UnsupportedOperationException();
        }

        @Override
        HttpReply sendRenewal(Duration within) {
            throw new UnsupportedOperationException();
        }

        @Override
        Optional<String> renewWhenDue() {
            return Optional.of(loss.get());
        }

        @Override
        Optional<String> confirm(Duration within) {
            return Optional.empty();
        }

        @Override
        boolean leave() {
            return true;
        }
    }
}
