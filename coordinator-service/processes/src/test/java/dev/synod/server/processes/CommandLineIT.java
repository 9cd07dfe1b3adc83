package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import dev.synod.testreport.Ports;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verbs of the command line, against a cluster of one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
@Tag("long")
class CommandLineIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    private final ClusterOfProcesses cluster = new ClusterOfProcesses("command-line", 1);
    private final InstanceProcess node = cluster.node(1);

    @BeforeAll
    void begin() {
        cluster.start();
    }

    @AfterAll
    void end() {
        cluster.close();
    }

    @Test
    void statusShowsTheClusterAsATable() {
        var status = Verb.run("status", "--url", node.url());

        assertThat(status.exitCode()).as(status.said()).isZero();
        assertThat(status.said().lines())
                .anyMatch(line -> line.matches("cluster \\S+, node 1: ready"))
                .anyMatch(line -> line.matches("president 1, ballot \\d+\\.1, chosen through \\d+, applied .*"))
                .anyMatch(line -> line.matches("1 +\\S+:\\d+ +voter +presiding +\\d+ +\\d+ +answers"));
    }

    @Test
    void statusSaysWhereNobodyAnswers() {
        var status = Verb.run("status", "--url", "http://127.0.0.1:" + Ports.free());

        assertThat(status.exitCode()).isEqualTo(69);
        assertThat(status.said()).contains("no answer from http://127.0.0.1:", "nothing listens there");
    }

    @Test
    void aCommandRunsUnderTheLockWithItsTokenAndGivesItsExitCode() {
        var lock = lock("run", "--", "sh", "-c", "echo $SYNOD_LOCK has $SYNOD_FENCING_TOKEN; exit 7");

        assertThat(lock.exitCode()).as(lock.said()).isEqualTo(7);
        assertThat(lock.said().strip()).matches("run has [1-9][0-9]*");
        assertThat(holders("run")).isZero();
    }

    @Test
    void aLockThatOthersHoldIsNotHadWithoutWaiting() {
        node.put("/v1/locks/taken/holds/other", "{\"ttl\":\"10m\"}");

        var lock = lock("taken", "--", "echo", "never");

        assertThat(lock.exitCode()).isEqualTo(75);
        assertThat(lock.said())
                .containsPattern("not acquired: anonymous@\\d+ has held it for \\d+s")
                .doesNotContain("never");
    }

    @Test
    void waitingKeepsThePlaceInTheQueueLongerThanTheTtlAndGetsTheLock() {
        node.put("/v1/locks/awaited/holds/other", "{\"ttl\":\"10m\"}");
        long start = System.nanoTime();
        try (var lock = startLock("awaited", "--ttl", "1s", "--wait", "60s", "--", "echo", "mine")) {
            Await.until("three TTLs in the queue", SOON, () -> waiting("awaited") == 1
                    && System.nanoTime() - start > Duration.ofSeconds(4).toNanos());
            var placed = node.get("/v1/locks/awaited").json().path("waiting").path(0);
            node.delete("/v1/locks/awaited/holds/other");

            assertThat(lock.exitCode()).as(lock.said()).isZero();
            assertThat(lock.said().strip()).isEqualTo("mine");
            assertThat(placed.path("session").asString()).startsWith("lock.");
        }
    }

    @Test
    void aLockIsKeptLongerThanItsTtl() {
        try (var lock = startLock("kept", "--ttl", "1s", "--", "sh", "-c", "sleep 4; echo done")) {
            Await.until("held", SOON, () -> holders("kept") == 1);
            var token = node.get("/v1/locks/kept").number("fencingToken");
            Await.until("done", SOON, () -> lock.said().contains("done") || tokenOf("kept") != token);

            assertThat(lock.exitCode()).as(lock.said()).isZero();
        }
    }

    @Test
    void aLockThatIsLostEndsTheCommandAndAllThatItStarted() {
        try (var lock = startLock("lost", "--ttl", "1s", "--", "sh", "-c", "sleep 300 & wait; echo never")) {
            Await.until("the command and its child", SOON, () -> lock.children().size() == 2);
            var children = lock.children();
            node.delete("/v1/locks/lost?reason=test");

            assertThat(lock.exitCode()).isEqualTo(74);
            assertThat(lock.said()).contains("lost, so the command gets SIGTERM").doesNotContain("never");
            assertThat(children).noneMatch(CommandLineIT::runs);
        }
    }

    @Test
    void aCommandThatIgnoresSigtermEndsBeforeTheClusterCanGiveItsLockAway() {
        var ttl = Duration.ofSeconds(12);
        var command = "trap '' TERM; sleep 2; echo ready; sleep 300";
        try (var lock = startLock("cut-off", "--ttl", ttl.toSeconds() + "s", "--", "sh", "-c", command)) {
            Await.until("ready", SOON, () -> lock.said().contains("ready"));
            var children = lock.children();
            node.pause();
            try {
                Await.until("the command has ended", ttl, () -> !children.getFirst().isAlive());
            } finally {
                node.resume();
            }

            assertThat(lock.exitCode()).isEqualTo(74);
        }
    }

    @Test
    void whatACommandStartsAfterSigtermIsKilledToo() {
        var command = "trap 'sleep 300 & echo started $!; wait' TERM; echo ready; while :; do sleep 0.1; done";
        try (var lock = startLock("cleans-up", "--", "sh", "-c", command)) {
            Await.until("ready", SOON, () -> lock.said().contains("ready"));
            lock.terminate();
            Await.until("started", SOON, () -> lock.said().contains("started"));
            long pid = Long.parseLong(lock.said().replaceAll("(?s).*started (\\d+).*", "$1"));
            var late = ProcessHandle.of(pid).orElseThrow();
            try {
                lock.exitCode();
                assertThat(runs(late)).isFalse();
            } finally {
                late.destroyForcibly();
            }
        }
    }

    /** For Java, a process that has ended is alive until init collects its exit code. But it has no program. */
    private static boolean runs(ProcessHandle process) {
        return process.info().command().isPresent();
    }

    @Test
    void sigtermWhileWaitingLeavesTheQueue() {
        node.put("/v1/locks/left/holds/other", "{\"ttl\":\"10m\"}");
        try (var lock = startLock("left", "--wait", "60s", "--", "echo", "never")) {
            Await.until("in the queue", SOON, () -> waiting("left") == 1);
            lock.terminate();

            assertThat(lock.exitCode()).isEqualTo(143);
            assertThat(lock.said()).doesNotContain("never");
            assertThat(waiting("left")).isZero();
        }
    }

    @Test
    void sigtermWhileRunningEndsTheCommandThenReleasesTheLock() {
        var command = "trap 'echo leaving; exit 9' TERM; echo ready; while :; do sleep 0.1; done";
        try (var lock = startLock("stopped", "--", "sh", "-c", command)) {
            Await.until("ready", SOON, () -> lock.said().contains("ready"));
            lock.terminate();

            assertThat(lock.exitCode()).as(lock.said()).isEqualTo(9);
            assertThat(lock.said()).contains("leaving");
            assertThat(holders("stopped")).isZero();
        }
    }

    @Test
    void aCommandThatCannotBeStartedReleasesTheLock() {
        assertThat(lock("unstarted", "--", "no-such-command").exitCode()).isEqualTo(127);
        assertThat(holders("unstarted")).isZero();
    }

    @Test
    void aNameThatTheClusterRefusesIsToldAsItSaysIt() {
        var lock = lock("synod.mine", "--", "echo", "never");

        assertThat(lock.exitCode()).isEqualTo(77);
        assertThat(lock.said()).contains("400 invalid-request").doesNotContain("never");
    }

    @Test
    void anEventPublishedFromAScriptIsShownAndFollowed() {
        var first = run("publish", "orders", "order.placed", "{\"order\":7}", "--key", "order-7");
        assertThat(first.exitCode()).as(first.said()).isZero();
        assertThat(first.said().strip()).matches("cli@\\d+:1  1");
        try (var following = start("events", "orders", "--follow")) {
            Await.until("the first event", SOON, () -> following.said().contains("order.placed"));
            var cause = first.said().substring(0, first.said().indexOf(" "));
            run("publish", "orders", "order.paid", "--cause", cause, "--process", "till");
            Await.until("the second event", SOON, () -> following.said().contains("order.paid"));
        }

        assertThat(run("events", "orders", "--type", "order.placed").said().strip())
                .matches("1  \\S+  order.placed  order-7  cli@\\d+:1  lamport=\\d+  \\{\"order\":7}");
        assertThat(run("events", "orders", "--after", "1", "--output=json").said())
                .startsWith("{\"id\":\"till@").hasLineCount(1);
    }

    @Test
    void whatMayNotBePublishedIsToldAsTheClusterSaysIt() {
        var reserved = run("publish", "synod.locks", "lock.granted");
        assertThat(reserved.exitCode()).isEqualTo(77);
        assertThat(reserved.said()).contains("403");
        var notJson = run("publish", "orders", "order.placed", "{order");
        assertThat(notJson.exitCode()).isEqualTo(2);
        assertThat(notJson.said()).contains("DATA is not JSON");
    }

    @Test
    void aCommandRunsWhileItLeadsAndEndsWhenAnotherIsMadeTheLeader() {
        var command = "echo $SYNOD_ELECTION has $SYNOD_FENCING_TOKEN; sleep 300 & wait; echo never";
        try (var first = start("lead", "reports", "--", "sh", "-c", command)) {
            Await.until("the lead", SOON, () -> first.said().contains("reports has "));
            try (var second = start("lead", "reports", "--", "echo", "my turn")) {
                Await.until("a second candidate", SOON, () -> candidates("reports").size() == 2);
                assertThat(run("elections").said()).containsPattern("reports +lead\\.\\S+ +lead\\.\\S+ +\\d+ +2 ");
                run("elections", "transfer", "reports", candidates("reports").get(1), "--reason", "test");

                assertThat(first.exitCode()).as(first.said()).isEqualTo(74);
                assertThat(first.said()).contains("lost, so the command gets SIGTERM: lead.").doesNotContain("never");
                assertThat(second.exitCode()).as(second.said()).isZero();
                assertThat(second.said().strip()).isEqualTo("my turn");
            }
        }
        Await.until("no candidate is left", SOON, () -> candidates("reports").isEmpty());
    }

    @Test
    void aCandidateThatDoesNotLeadInTimeIsToldWhoLeads() {
        node.put("/v1/elections/taken/candidates/one", "{\"ttl\":\"10m\",\"process\":\"one\"}");

        var lead = run("lead", "taken", "--wait", "100ms", "--", "echo", "never");

        assertThat(lead.exitCode()).isEqualTo(75);
        assertThat(lead.said()).containsPattern("not acquired: one@\\d+ leads").doesNotContain("never");
    }

    @Test
    void whatIsThereIsListedAndAnOperatorCanEndIt() {
        var session = sessionOf("listed");
        hold("listed", session, "0s");
        run("publish", "listed", "it.happened");

        assertThat(run("locks", "--prefix", "listed").said()).containsPattern("listed +exclusive +" + session);
        assertThat(run("locks", "listed").said()).containsPattern(session + " +held ");
        assertThat(run("topics", "listed").said()).containsPattern("1 +\\d+s +it.happened ");
        assertThat(run("sessions", session).said()).containsPattern("lock +listed +of-listed-");
        assertThat(run("locks", "break", "listed", "--reason", "test").exitCode()).isZero();
        assertThat(run("locks", "listed").said()).startsWith("Nobody holds the lock listed");
        assertThat(run("locks", "break", "listed", "--reason", "test").said()).startsWith("Nobody held the lock");
        assertThat(run("sessions", "end", session, "--reason", "test").exitCode()).isZero();
        assertThat(run("sessions", session).said()).contains("410 session-expired");
    }

    @Test
    void aDeadlockIsExplainedAndTheDoctorFindsIt() {
        var sessions = List.of(sessionOf("left"), sessionOf("right"));
        for (int i = 0; i < 2; i++) {
            hold("deadly-" + i, sessions.get(i), "0s");
        }
        for (int i = 0; i < 2; i++) {
            hold("deadly-" + i, sessions.get(1 - i), "100ms");
        }

        var why = run("why", "lock", "deadly-0");
        assertThat(why.exitCode()).as(why.said()).isZero();
        assertThat(why.said()).contains("None of them can go on", "deadly-1", "  → ");
        var doctor = run("doctor");
        assertThat(doctor.exitCode()).as(doctor.said()).isOne();
        assertThat(doctor.said())
                .contains("Sessions wait for each other")
                .containsPattern("ok +The disk of node 1 has [0-9.]+ GB free");
        sessions.forEach(session -> node.delete("/v1/sessions/" + session));
    }

    @Test
    void aJobIsPausedForAReasonAndResumed() {
        var paused = run("pause", "billing.invoices", "--reason", "the printer is on fire");
        assertThat(paused.exitCode()).as(paused.said()).isZero();
        assertThat(paused.said()).contains("This job has no runs");

        assertThat(run("jobs", "--prefix", "billing.").said())
                .containsPattern("billing.invoices( +-){5} +\\S+ +the printer is on fire");
        assertThat(run("resume", "billing.invoices").exitCode()).isZero();
        assertThat(run("jobs", "--prefix", "billing.").said()).doesNotContain("billing.invoices");
        var reserved = run("pause", "synod.jobs", "--reason", "x");
        assertThat(reserved.exitCode()).isEqualTo(77);
        assertThat(reserved.said()).contains("reserved");
    }

    @Test
    void benchShowsHowLongCommandsTakeInsideTheNode() {
        var bench = run("bench", "locks", "--for", "1s", "--warm-up", "1s");

        assertThat(bench.exitCode()).as(bench.said()).isZero();
        assertThat(bench.said().lines())
                .allMatch(line -> line.length() <= 80 || line.startsWith("synod: "))
                .anyMatch(line -> line.matches("locks( +[0-9.]+){7} +0 +0"));
        assertThat(bench.said()).containsPattern("[0-9.]+  until it was chosen\n");
    }

    private String sessionOf(String process) {
        var opened = node.post("/v1/sessions", "{\"process\":\"" + process + "\",\"ttl\":\"10m\"}");
        return opened.json().path("id").asString();
    }

    private void hold(String lock, String session, String wait) {
        node.put("/v1/locks/" + lock + "/holds/of-" + session.replace('@', '-'),
                "{\"session\":\"" + session + "\",\"wait\":\"" + wait + "\",\"queue\":true}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            frob                        | The commands are server, status, doctor, why, locks
            lock --tll 3s x -- ls       | Unknown option: '--tll'
            lock x                      | COMMAND
            lock --ttl 3 x -- ls        | Write 250ms, 30s, 5m or PT30S
            status --url ftp://x        | is not the URL of an instance
            status --url a_b:7171       | Give the service an alias without one
            server name=value           | write settings as --property=value
            server --synod.node.id 1    | write settings as --property=value
            """)
    void aWrongLineIsToldInASentenceWithAHint(String line, String hint) {
        var wrong = Verb.run(line.split(" "));

        assertThat(wrong.exitCode()).isEqualTo(2);
        assertThat(wrong.said()).contains(hint, "--help for details").hasLineCount(3);
    }

    private Verb startLock(String... arguments) {
        return start("lock", arguments);
    }

    private Verb run(String verb, String... arguments) {
        var run = start(verb, arguments);
        run.exitCode();
        return run;
    }

    private Verb start(String verb, String... arguments) {
        var line = new String[arguments.length + 3];
        System.arraycopy(arguments, 0, line, 3, arguments.length);
        line[0] = verb;
        line[1] = "--url";
        line[2] = node.url();
        return Verb.start(line);
    }

    private Verb lock(String... arguments) {
        var lock = startLock(arguments);
        lock.exitCode();
        return lock;
    }

    private List<String> candidates(String election) {
        return node.get("/v1/elections/" + election).json().path("candidates").valueStream()
                .map(candidate -> candidate.path("candidate").asString())
                .toList();
    }

    private int holders(String lock) {
        return node.get("/v1/locks/" + lock).json().path("holders").size();
    }

    private int waiting(String lock) {
        return node.get("/v1/locks/" + lock).json().path("waiting").size();
    }

    private long tokenOf(String lock) {
        return node.get("/v1/locks/" + lock).json().path("fencingToken").asLong(0);
    }
}
