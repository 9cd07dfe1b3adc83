package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.cli.FakeTools;
import dev.synod.testreport.Await;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;

/** Do the verbs understand a real server? Their problems and sessions would change what other tests see. */
@RestDoorTest
@DirtiesContext
@Timeout(120)
class OperatorVerbsTest {

    @Autowired
    private Http http;

    @TempDir
    private Path directory;

    /** Returns the exit code, and then what the verb has said. */
    private String run(String line, String... program) {
        var words = new ArrayList<>(List.of((line + " --url=http://localhost:" + http.port()).split(" ")));
        words.addAll(List.of(program));
        var said = new StringWriter();
        var verbs = FakeTools.line(words.getFirst()).setOut(new PrintWriter(said)).setErr(new PrintWriter(said));
        return verbs.execute(words.toArray(String[]::new)) + " " + said;
    }

    /** Returns when the program runs. It runs until it is stopped. */
    private CompletableFuture<String> work(String line) {
        var ready = directory.resolve("ready");
        var verb = CompletableFuture.supplyAsync(
                () -> run(line, "--", "sh", "-c", "touch \"$0\"; exec sleep 100", ready.toString()),
                Thread.ofPlatform()::start);
        Await.until("its program", () -> Files.exists(ready) || verb.isDone());
        return verb;
    }

    @Test
    void aStuckListenerIsFoundSkippedMovedAndDeleted() {
        var cursor = "/v1/topics/orders/consumers/billing";
        run("publish orders placed");
        run("publish orders paid");
        var created = http.put(cursor, "{\"sequence\":0,\"store\":\"cluster\",\"revision\":0}").is(200).json();
        http.put(cursor, """
                {"sequence":0,"revision":%s,"error":{"sequence":1,"attempts":9,"message":"no such account"}}"""
                .formatted(created.path("revision"))).is(200);

        assertThat(run("listeners")).containsPattern("orders +billing +failing +0 +2 .* event 1: no such account");
        assertThat(run("listeners orders")).contains("billing has failed 9 times with event 1");
        var doctor = run("doctor --metrics-port=" + http.port());
        assertThat(doctor).startsWith("1 ").contains("billing", "synod listeners").doesNotContain("All is well");

        assertThat(run("listeners skip orders billing --event 1")).startsWith("0 Skipped event 1");
        assertThat(run("listeners skip orders billing --event 1")).contains("nothing was changed");
        assertThat(run("listeners")).containsPattern("orders +billing +moved +1 +1 ");
        assertThat(run("listeners move orders billing 0")).contains("from 1 to 0");
        assertThat(run("listeners delete orders billing")).startsWith("0 Deleted");
        assertThat(run("listeners orders")).startsWith("0 No listener");
    }

    @Test
    void aHungRunIsFoundAndAborted() {
        var session = http.session();
        var claim = http.put("/v1/jobs/settle/runs/2026-01-01T12:00:00Z", "{\"session\":\"" + session + "\"}");
        http.put("/v1/sessions/" + session + "/hung-calls", """
                {"calls":[{"job":"settle","id":%d,"what":"the run","runningMillis":7200000}]}"""
                .formatted(claim.is(200).number("fencingToken"))).is(204);

        assertThat(run("doctor --metrics-port=" + http.port())).contains("Job settle hangs", "synod jobs abort settle");
        assertThat(run("why job settle")).contains("It hangs in a call that began 2 hours ago.");
        assertThat(run("jobs abort settle")).startsWith("0 Told " + session + " to interrupt the run for 2026");
        assertThat(run("jobs abort settle --force")).contains("The job is free");
        assertThat(run("jobs settle")).containsPattern("failed .* aborted with force by anonymous");
        http.delete("/v1/sessions/" + session).is(204);
        assertThat(run("jobs abort settle")).startsWith("0 No run of settle");

        assertThat(run("jobs run settle --firing 2026-01-01T13:00+01:00")).contains("for 2026-01-01T12:00:00Z");
        assertThat(run("jobs cancel settle --firing 2026-01-01T13:00[Europe/Berlin]")).startsWith("0 ");
        assertThat(http.get("/v1/jobs/settle").number("waiting")).isZero();
        assertThat(run("jobs run settle --firing 2026-01-01T13:00")).startsWith("77 ").contains("has no offset");
        run("jobs forget settle");
    }

    @Test
    void aProgramHasItsLockUntilItIsBroken() {
        var worker = work("lock ledger --ttl 6s");

        assertThat(run("lock ledger", "--", "true")).matches("(?s)75 .*lock\\.\\S+ has held it for \\d+s.*");
        assertThat(run("locks break ledger --reason test")).startsWith("0 Broke");
        assertThat(worker.join()).startsWith("74 ").contains("gets SIGTERM: the hold with").hasLineCount(1);
        assertThat(run("lock ledger", "--", "sh", "-c", "exit 7")).isEqualTo("7 ");
        assertThat(run("lock synod.mine", "--", "true")).startsWith("77 ").contains("400 invalid-request");
        assertThat(run("sessions --prefix lock.")).startsWith("0 No session");
    }

    @Test
    void aProgramLeadsUntilAnotherIsMadeTheLeader() {
        var worker = work("lead reports");
        http.put("/v1/elections/reports/candidates/two", "{\"ttl\":\"10m\",\"process\":\"two\"}").is(200);

        assertThat(run("elections")).containsPattern("reports +lead\\.\\S+ +lead\\.\\S+ +\\d+ +2 ");
        assertThat(run("elections transfer reports two --reason test")).startsWith("0 ");
        assertThat(worker.join()).startsWith("74 ").contains("gets SIGTERM: two@").hasLineCount(1);
        assertThat(run("lead reports --wait 100ms", "--", "true")).matches("(?s)75 .*not acquired: two@\\d+ leads.*");
        assertThat(run("lead other", "--", "true")).isEqualTo("0 ");
        assertThat(run("sessions --prefix lead.")).startsWith("0 No session");
    }
}
