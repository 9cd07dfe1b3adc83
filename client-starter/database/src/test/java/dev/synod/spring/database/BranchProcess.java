package dev.synod.spring.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.synod.client.HeldLock;
import dev.synod.spring.database.Branch.Audit;
import dev.synod.spring.database.Branch.Reports;
import dev.synod.spring.database.Branch.Teller;
import dev.synod.spring.database.DatabaseLimitsTest.OftenTruncated;
import dev.synod.testreport.Await;
import dev.synod.testreport.ChildProcess;
import dev.synod.testreport.Jvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** A {@link Branch} as a process. It answers each line of its input with one that begins with {@code BRANCH}. */
final class BranchProcess implements AutoCloseable {

    static final Duration TTL = Duration.ofSeconds(2);

    private static final String ANSWER = "BRANCH ";

    private final Process process;
    private final Path log;
    private int asked;

    /** @param work {@code busy} for credits, a job and a listener; otherwise it does only what it is told */
    BranchProcess(String url, String work, Path log) throws IOException {
        this.log = log;
        process = Jvm.with("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m", "-Dh2.bindAddress=127.0.0.1")
                .running(BranchProcess.class, url, work)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.to(log.toFile()))
                .start();
    }

    /** Sends {@code ready}, or {@code lock NAME}, or {@code valid} for whether its last lock is. */
    void tell(String command) throws IOException {
        asked++;
        process.outputWriter().append(command).append('\n').flush();
    }

    /** Waits for the answers to all that it was told, and returns them. */
    List<String> answers() throws IOException {
        Await.eventually("an answer in " + log, () -> said().size() == asked);
        return said();
    }

    String ask(String command) throws IOException {
        tell(command);
        return answers().getLast();
    }

    private List<String> said() throws IOException {
        return Files.readString(log).lines()
                .filter(line -> line.startsWith(ANSWER))
                .map(line -> line.substring(ANSWER.length()))
                .toList();
    }

    void signal(String name) {
        ChildProcess.signal(process, name);
    }

    /** SIGKILL. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    public static void main(String[] arguments) throws IOException {
        boolean isBusy = arguments[1].equals("busy");
        List<Class<?>> parts = new ArrayList<>(List.of(OftenTruncated.class));
        if (isBusy) {
            parts.addAll(List.of(Teller.class, Reports.class, Audit.class));
        }
        var branch = Branch.start(
                arguments[0],
                parts,
                "synod.client.ttl=" + TTL,
                "synod.client.listener.cursor=database",
                "synod.client.outbox.relay-interval=500ms",
                "spring.datasource.hikari.minimum-idle=1");
        for (int i = 0; isBusy && i < 2; i++) {
            Thread.ofPlatform().daemon().start(() -> credit(branch.bean(Teller.class)));
        }
        var held = new ArrayList<HeldLock>();
        var commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (var line = commands.readLine(); line != null; line = commands.readLine()) {
            System.out.println(ANSWER + answer(line, branch, held));
        }
        Runtime.getRuntime().halt(0); // the test has gone
    }

    private static String answer(String command, Branch branch, List<HeldLock> held) {
        if (!command.startsWith("lock ")) {
            return command.equals("valid") ? String.valueOf(held.getLast().isValid()) : command;
        }
        try {
            var lock = branch.locks().tryAcquire(command.substring("lock ".length()), Duration.ZERO);
            lock.ifPresent(held::add);
            return lock.map(granted -> "token " + granted.fencingToken()).orElse("taken");
        } catch (RuntimeException failed) {
            return "failed: " + failed;
        }
    }

    static void credit(Teller teller) {
        while (true) {
            try {
                teller.credit();
            } catch (RuntimeException failed) {
                System.out.println("no credit: " + failed);
            }
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
    }
}
