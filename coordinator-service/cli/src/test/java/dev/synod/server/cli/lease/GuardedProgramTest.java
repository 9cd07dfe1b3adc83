package dev.synod.server.cli.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.cli.process.ExitCode;
import dev.synod.testreport.Await;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Does a program end with its lease, whatever else happens? */
@Timeout(60)
class GuardedProgramTest {

    private static final String WORKER =
            "sh -c 'trap \"touch stopped; exit\" TERM; touch ready; for i in $(seq 400); do sleep 0.05; done'";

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
            Await.until("its start", () -> exists("ready"));
            worker.interrupt();
            Await.until("its SIGTERM", () -> exists("stopped"));
            lostAt.set(System.nanoTime());
            return "it has expired";
        });

        assertThat(Duration.ofNanos(System.nanoTime() - lostAt.get())).isLessThan(Duration.ofSeconds(4));
        assertThat(code).isEqualTo(ExitCode.LOCK_LOST);
        assertThat(said.toString()).contains("it has expired");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "setsid"})
    @EnabledOnOs(OS.LINUX)
    void aLossAlsoEndsAProcessWhoseParentHasEnded(String starter) throws IOException {
        Files.writeString(directory.resolve("script"), "(" + WORKER + " &); touch left; exec sleep 20");

        int code = run("exec " + starter + " sh script", () -> {
            Await.until("its start", () -> exists("ready") && exists("left"));
            return "it has expired";
        });

        assertThat(code).isEqualTo(ExitCode.LOCK_LOST);
        assertThat(directory.resolve("stopped")).exists();
    }

    /** Ctrl-C and {@code timeout} signal the whole group, so the shell may end before this process has noticed. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aStopEndsTheWorkOfAShellThatHasEndedFirst() {
        var worker = Thread.currentThread();

        int code = run("echo $$ > shell; " + WORKER + " & wait", () -> {
            Await.until("its start", () -> exists("ready"));
            endShell();
            worker.interrupt();
            return never();
        });

        assertThat(code).isEqualTo(143);
        assertThat(directory.resolve("stopped")).exists();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aCleanUpThatTheGroupsSignalHasBegunGetsNoSecondOne() {
        var worker = Thread.currentThread();
        var cleansUp = WORKER.replace("touch stopped", "trap - TERM; touch begun; sleep 0.5; touch stopped");

        run("trap 'exit 0' TERM; echo $$ > shell; " + cleansUp + " & echo $! > worker; wait", () -> {
            Await.until("its start", () -> exists("ready") && directory.resolve("worker").toFile().length() > 0);
            ProcessHandle.of(pid("worker")).orElseThrow().destroy();
            Await.until("its clean-up", () -> exists("begun"));
            endShell();
            worker.interrupt();
            return never();
        });

        assertThat(directory.resolve("stopped")).exists();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aCleanUpInTheBackgroundGetsItsTime() {
        var worker = Thread.currentThread();

        run("trap '(sleep 0.5; touch stopped) & exit' TERM; touch ready; while :; do sleep 0.05; done", () -> {
            Await.until("its start", () -> exists("ready"));
            worker.interrupt();
            return never();
        });

        assertThat(directory.resolve("stopped")).exists();
    }

    /** Others may use it too, as with tmux or a Gradle daemon. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aDaemonWithASessionOfItsOwnIsLeftAlone() throws IOException {
        run("(setsid sh -c 'echo $$ > daemon; touch ready; exec sleep 20' > /dev/null 2>&1 &); touch left; sleep 20",
                () -> {
                    Await.until("its start", () -> exists("ready") && exists("left"));
                    return "it has expired";
                });

        assertRunsOn("daemon");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void whatAProgramStartsWithItsLastStepIsKilled() throws IOException {
        run("trap 'sleep 20 & echo $! > late; exit' TERM; touch ready; while :; do sleep 0.05; done", () -> {
            Await.until("its start", () -> exists("ready"));
            return "it has expired";
        });

        // A process that has ended has no command, even if nobody has collected its exit code.
        assertThat(ProcessHandle.of(pid("late")).flatMap(late -> late.info().command())).isEmpty();
    }

    /** A deployment may start a service while it holds a lock. */
    @Test
    void aProgramThatEndsByItselfMayLeaveAProcessBehind() throws IOException {
        int code = run("sleep 20 > /dev/null 2>&1 & echo $! > service", GuardedProgramTest::never);

        assertRunsOn("service");
        assertThat(code).isZero();
    }

    private void assertRunsOn(String file) throws IOException {
        var process = ProcessHandle.of(pid(file));
        assertThat(process.flatMap(found -> found.info().command())).isPresent();
        process.orElseThrow().destroy();
    }

    private void endShell() throws IOException {
        var shell = ProcessHandle.of(pid("shell")).orElseThrow();
        shell.destroy();
        shell.onExit().join();
    }

    private static String never() throws InterruptedException {
        return new SynchronousQueue<String>().take();
    }

    private boolean exists(String file) {
        return Files.exists(directory.resolve(file));
    }

    private long pid(String file) throws IOException {
        return Long.parseLong(Files.readString(directory.resolve(file)).strip());
    }

    private int run(String script, Loss loss) {
        var command = List.of("sh", "-c", "cd \"$0\"; " + script, directory.toString());
        return new GuardedProgram("lock ledger", command, new PrintWriter(said))
                .run(new ScriptedLease(loss), Optional.empty(), Map.entry("SYNOD_LOCK", "ledger"));
    }

    /** Returns the reason when the lease is lost. */
    private interface Loss {
        String await() throws IOException, InterruptedException;
    }

    /** Is granted at once, and lost when the test says so. */
    private record ScriptedLease(Loss script) implements ProgramLease {

        @Override
        public Duration ttl() {
            return Duration.ofSeconds(6);
        }

        @Override
        public Optional<Long> acquire(Optional<Duration> wait) {
            return Optional.of(5L);
        }

        @Override
        public String obstacle() {
            throw new UnsupportedOperationException();
        }

        @Override
        public String awaitLoss() throws InterruptedException {
            try {
                return script.await();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }

        @Override
        public Optional<String> loss() {
            return Optional.empty();
        }

        @Override
        public boolean leave() {
            return true;
        }
    }
}
