package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.cli.process.ExitCode;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Do the verbs show what an instance answers, for people and for programs? */
@Timeout(60)
class PrintedAnswersTest {

    private final String ledger = """
            {"lock":"ledger","mode":"exclusive","fencingToken":1077,"holders":[{"lock":"ledger","hold":"a1",\
            "session":"billing-0@1042","mode":"exclusive","state":"held","fencingToken":1077,"grantedAt":"%s",\
            "grantedPosition":1077}],\
            "waiting":[{"hold":"b1","session":"web-1@988","mode":"exclusive","queuePosition":1}]}"""
            .formatted(Instant.now().minus(185, ChronoUnit.MINUTES));

    private static final String AT_A_SIDECAR = """
            {"clusterId":"a","self":9,"president":2,"ballot":{"round":3,"node":2},"members":[
            {"id":1,"role":"voter","state":"following"},{"id":2,"role":"voter","state":"presiding"},
            {"id":3,"role":"voter","state":"following"},{"id":9,"role":"observer","state":"following"}]}""";

    /** What each event has, to put before other fields. */
    private static final String STAMPED = """
            "stamp":{"process":"p","lamport":1,"vector":{"p":1}},"publishedAt":"2026-12-24T03:00:00Z",""";

    private final FakeInstance instance = new FakeInstance();

    @AfterEach
    void end() {
        instance.close();
    }

    @Test
    void locksShowsWhoHoldsWhatAndReadsAllPages() {
        instance.answers("GET /v1/locks?", "{\"locks\":[" + ledger + "],\"next\":\"ledger\"}")
                .answers("GET /v1/locks?limit=1000&prefix=&after=ledger", "{\"locks\":[{\"lock\":\"orders\"}]}");

        var locks = instance.run("locks");

        assertThat(locks.exitCode()).as(locks.said()).isZero();
        assertThat(locks.said().lines()).satisfiesExactly(
                heads -> assertThat(heads).startsWith("LOCK "),
                ledger -> assertThat(ledger).matches("ledger +exclusive +billing-0@1042 +3h 5m +1 +1077"),
                orders -> assertThat(orders).startsWith("orders "));
    }

    @Test
    void aHoldWithAnEndTimeIsShownWithWhatIsLeftOfIt() {
        var end = "\"keptUntil\":\"%s\",\"released\":true,".formatted(Instant.now().plusSeconds(49 * 3_600 + 600));
        var kept = ledger.replace("\"state\"", end + "\"state\"");
        instance.answers("GET /v1/locks?", "{\"locks\":[" + kept + "]}").answers("GET /v1/locks/ledger", kept);

        assertThat(instance.run("locks").said()).contains("billing-0@1042 (released, 2d 1h left)");
        assertThat(instance.run("locks", "ledger").said()).contains("held (released, 2d 1h left)");
    }

    @Test
    void whatANewerReleaseAddsIsPassedOnAsJsonAndBreaksNoTable() {
        var newer = "{\"candidates\":[{\"candidate\":\"a\",\"state\":\"deputy\",\"weight\":1.50}]}";
        instance.answers("GET /v1/elections/e", newer);

        assertThat(instance.run("elections", "e").said()).containsPattern("\na +- ");
        assertThat(instance.run("elections", "e", "--output=json").said().strip()).isEqualTo(newer);
    }

    @Test
    void aLockIsShownWithItsQueue() {
        instance.answers("GET /v1/locks/ledger", ledger);

        assertThat(instance.run("locks", "ledger").said())
                .containsPattern("billing-0@1042 +held +exclusive +3h 5m +1077 +a1\n")
                .containsPattern("web-1@988 +waiting +exclusive +- +- +b1\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"locks", "sessions", "elections", "jobs", "topics"})
    void anEmptyListingIsASentenceForPeopleAndAnEmptyListForPrograms(String verb) {
        instance.answers("GET /v1/" + verb, "{\"" + verb + "\":[]}");

        assertThat(instance.run(verb).said().strip()).startsWith("No ").endsWith(".");
        assertThat(instance.run(verb, "--output", "json").said().strip()).isEqualTo("{\"" + verb + "\":[]}");
        assertThat(instance.run(verb, "--output", "xml").exitCode()).isEqualTo(2);
    }

    @Test
    void anUnknownFormatIsRefusedBeforeAnythingIsAsked() {
        var refused = instance.run("upgrade", "--finish", "--output", "xml");

        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(instance.requests()).isEmpty();
    }

    @Test
    void aLockWithoutAHolderIsShownWithItsLockDelay() {
        var delay = "Nobody gets it for another 20 seconds: its lock delay is running.";
        instance.answers("GET /v1/locks/", "{\"holders\":[],\"waiting\":[]}")
                .answers("GET /v1/locks/awaited", "{\"holders\":[],\"waiting\":[{\"session\":\"web-1@988\"}]}")
                .answers("GET /v1/locks/free/explanation", "{\"answer\":\"Free.\",\"reasons\":[{\"code\":\"free\"}]}");
        List.of("ledger", "awaited").forEach(lock -> instance.answers(
                "GET /v1/locks/" + lock + "/explanation",
                "{\"answer\":\"" + delay + "\",\"reasons\":[{\"code\":\"lock-delay\"}]}"));

        assertThat(instance.run("locks", "ledger").said()).contains(delay, "synod why lock ledger");
        assertThat(instance.run("locks", "awaited").said()).contains("web-1@988", delay);
        assertThat(instance.run("locks", "free").said())
                .isEqualTo("Nobody holds the lock free, and nobody waits for it.\n");
    }

    @Test
    void anOperatorsActionNeedsAReasonAndSendsIt() {
        instance.answers("DELETE /v1/locks/ledger", "{}");

        assertThat(instance.run("locks", "break", "ledger").exitCode()).isEqualTo(2);
        assertThat(instance.requests()).isEmpty();
        assertThat(instance.run("locks", "break", "ledger", "--reason=it hangs").exitCode()).isZero();
        assertThat(instance.requests())
                .containsExactly("GET /v1/locks/ledger", "DELETE /v1/locks/ledger?reason=it%20hangs");
    }

    /** A proxy that normalizes paths would send the request to another lock. */
    @ParameterizedTest
    @ValueSource(strings = {"tenant-1/../ledger", "tenant-1\\..\\ledger", ".."})
    void aNameThatCouldChangeThePathIsNotSent(String name) {
        var refused = instance.run("locks", "break", name, "--reason=see a/b");

        assertThat(refused.exitCode()).isEqualTo(ExitCode.REFUSED);
        assertThat(refused.said()).contains("a name must begin with a letter or digit");
        assertThat(instance.requests()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"locks break ledger", "sessions end web@7", "elections transfer reports b", "pause mail"})
    void aBlankReasonIsRefusedBeforeAnyRequest(String command) {
        for (var blank : List.of("", " \t")) {
            var refused = instance.run((command.replace(' ', ',') + ",--reason," + blank).split(",", -1));

            assertThat(refused.exitCode()).as(refused.said()).isEqualTo(2);
            assertThat(refused.said()).contains("'--reason': it is blank. Say why");
        }
        assertThat(instance.requests()).isEmpty();
    }

    @Test
    void aBreakSaysIfNoHolderHasItsToken() {
        instance.answers("DELETE /v1/locks/ledger", "412 {\"type\":\"urn:synod:error:stale-fencing-token\"}");

        var late = instance.run("locks", "break", "ledger", "--reason=x", "--fencing-token=7");

        assertThat(instance.requests()).containsExactly("DELETE /v1/locks/ledger?reason=x&fencingToken=7");
        assertThat(late.said()).startsWith("Nothing was broken: no holder of ledger has the fencing token 7.");
        assertThat(late.exitCode()).isEqualTo(1);
    }

    @Test
    void aMistypedNameDoesNotLookLikeABrokenLock() {
        instance.answers("DELETE /v1/locks/", "{}")
                .answers("GET /v1/locks/ledger", ledger)
                .answers("GET /v1/locks/legder", "{\"holders\":[]}")
                .answers("GET /v1/locks/secret", "403 {\"type\":\"urn:synod:error:forbidden\"}");

        assertThat(instance.run("locks", "break", "ledger", "--reason=x").said()).startsWith("Broke the lock ledger.");
        assertThat(instance.run("locks", "break", "legder", "--reason=x").said()).contains("Is its name right?");
        assertThat(instance.run("locks", "break", "secret", "--reason=x").said()).startsWith("Broke the lock secret.");
    }

    /** The API answers 410 without a position for any id that is older than the ends it remembers. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"id":"web@7"}                                                   | 0 | ended: web@7
            404 {"type":"urn:synod:error:no-such-session"}                   | 1 | Is its id right?
            410 {"type":"urn:synod:error:session-expired"}                   | 1 | Is its id right?
            410 {"type":"urn:synod:error:session-expired","endedPosition":9} | 0 | already ended: web@7
            403 {"type":"urn:synod:error:forbidden"}                         | 0 | did not say whether it was open
            """)
    void aSessionIsCalledEndedOnlyIfItExisted(String read, int exitCode, String said) {
        instance.answers("GET /v1/sessions/", read).answers("DELETE /v1/sessions/", "{}");

        var end = instance.run("sessions", "end", "web@7", "--reason=x");

        assertThat(end.said()).contains(said);
        assertThat(end.exitCode()).isEqualTo(exitCode);
        assertThat(instance.requests()).endsWith("DELETE /v1/sessions/web%407?reason=x");
    }

    @Test
    void pauseAndResumeSayIfTheJobHasNeverRun() {
        instance.answers("PUT /v1/jobs/", "{}")
                .answers("GET /v1/jobs/invoices/runs", "{\"runs\":[{}]}")
                .answers("GET /v1/jobs/invoice/runs", "{\"runs\":[]}");

        assertThat(instance.run("pause", "invoices", "--reason=x").said().strip()).isEqualTo("paused invoices");
        assertThat(instance.run("pause", "invoice", "--reason=x").said()).contains("Is its name right?");
        instance.answers("DELETE /v1/jobs/", "{}");
        assertThat(instance.run("resume", "invoices").said().strip()).isEqualTo("resumed invoices");
        assertThat(instance.run("resume", "invoice").said()).contains("Is its name right?");
    }

    @Test
    void aFailedReadForAHintDoesNotStopTheAction() {
        instance.answers("GET /v1/", "502 Bad Gateway")
                .answers("DELETE /v1/locks/", "{}")
                .answers("PUT /v1/jobs/", "{}");

        assertThat(instance.run("locks", "break", "ledger", "--reason=x").said()).startsWith("Broke the lock ledger.");
        assertThat(instance.run("pause", "invoices", "--reason=x").said().strip()).isEqualTo("paused invoices");
    }

    /** A script would publish the event again. */
    @Test
    void anEventIsPublishedAlthoughItsSessionCannotBeClosed() {
        instance.answers("POST /v1/sessions", "{\"id\":\"cli@7\"}")
                .answers("POST /v1/topics/", "{\"id\":\"cli@7:1\",\"sequence\":1}")
                .answers("DELETE /v1/sessions/", "502 Bad Gateway");

        assertThat(instance.run("publish", "orders", "placed").exitCode()).isZero();
    }

    /** Only a refusal means that nothing has changed. */
    @ParameterizedTest
    @CsvSource({"403, 77", "409, 77", "503, 69", "504, 69"})
    void theExitCodeTellsARefusalFromAnUnknownOutcome(int status, int exitCode) {
        instance.answers("DELETE /v1/locks/ledger", status + " {\"type\":\"urn:synod:error:some\"}");

        assertThat(instance.run("locks", "break", "ledger", "--reason=it hangs").exitCode()).isEqualTo(exitCode);
    }

    @Test
    void anAddressWithAPathOfTheApiIsRefused() {
        assertThat(instance.run("status", "--url=https://ops/v1/locks").exitCode()).isEqualTo(2);
        assertThat(instance.requests()).isEmpty();
    }

    /** Without its path, the address may be that of another cluster. */
    @Test
    void anyOtherPathIsKept() {
        instance.run("status", "--url=" + instance.url() + "/synod-a/");

        assertThat(instance.requests()).first().asString().startsWith("GET /synod-a/v1/cluster");
    }

    @Test
    void whoMayNotReadAnElectionCannotLeadItAndLeavesNoCandidate() {
        FakeLeases.at(instance);
        instance.answers("GET /v1/elections/reports", "403 {\"type\":\"urn:synod:error:forbidden\"}");

        assertThat(instance.run("lead", "reports", "--", "true").exitCode()).isEqualTo(77);
        assertThat(instance.requests()).anyMatch(sent -> sent.startsWith("DELETE /v1/elections/reports/candidates/"));
    }

    /** Else an operator could break a lock of another cluster. */
    @Test
    void theInstanceMayBeNamedBeforeTheLastVerb() {
        instance.answers("DELETE /v1/locks/ledger", "{}");

        var broken = instance.runWithUrlAt(1, "locks", "break", "ledger", "--reason=test");

        assertThat(broken.exitCode()).as(broken.said()).isZero();
        assertThat(instance.requests()).containsExactly("GET /v1/locks/ledger", "DELETE /v1/locks/ledger?reason=test");
    }

    /** Else a copied command would break the lock of another cluster. */
    @Test
    void whySaysThatItsCommandsNeedTheSameUrl() {
        instance.answers("GET /v1/locks/ledger/explanation", """
                {"answer":"It is held.","reasons":[{"text":"It is held.","remedy":"synod locks break ledger"}]}""");

        assertThat(instance.run("why", "lock", "ledger").said())
                .containsPattern("Add --url http://127.0.0.1:\\d+ to the commands above");
    }

    @Test
    void whyShowsTheAnswerEachReasonAndWhatToDo() {
        instance.answers("GET /v1/locks/ledger/explanation", """
                {"kind":"lock","name":"ledger","answer":"billing-0@1042 has held it for 3 minutes.","reasons":[
                {"code":"held","text":"billing-0@1042 holds it.","remedy":"Wait, or break the lock."},
                {"code":"holder-waits","text":"Its holder waits for orders."}]}""");

        var why = instance.run("why", "lock", "ledger");

        assertThat(why.exitCode()).isZero();
        assertThat(why.said()).isEqualTo("""
                billing-0@1042 has held it for 3 minutes.

                billing-0@1042 holds it.
                  → Wait, or break the lock.

                Its holder waits for orders.
                """);
        assertThat(instance.run("why", "session", "x").exitCode()).isEqualTo(2);
    }

    @Test
    void withoutAQuorumWhyExplainsWhatTheInstanceKnows() {
        instance.answers("GET /v1/jobs/report/explanation", "503 {\"type\":\"urn:synod:error:no-quorum\"}")
                .answers(
                        "GET /v1/jobs/report/explanation?consistency=local&firing=2026-12-24T03%3A00%3A00Z",
                        "{\"answer\":\"It is paused.\",\"reasons\":[]}");

        var why = instance.run("why", "job", "report", "--firing", "2026-12-24T03:00:00Z");

        assertThat(why.exitCode()).as(why.said()).isZero();
        assertThat(why.said()).contains("may be out of date: 503 no-quorum", "It is paused.");
    }

    /** A follower hears only the president, so what it says about other followers is a guess. */
    @Test
    void statusDoesNotCallANodeSilentThatItsInstanceNeverHears() {
        instance.answers("GET /v1/cluster", """
                {"clusterId":"a","self":1,"president":2,"ballot":{"round":3,"node":2},"members":[
                {"id":1,"role":"voter","state":"following","chosenThrough":9,"appliedThrough":9,"lastHeardMillis":0},
                {"id":2,"role":"voter","state":"presiding","chosenThrough":9,"lastHeardMillis":20},
                {"id":3,"role":"voter","state":"following","chosenThrough":0,"lastHeardMillis":34661}]}""")
                .answers("GET /actuator/health/readiness", "{}");

        var status = instance.run("status");

        assertThat(status.exitCode()).isZero();
        assertThat(status.said().lines())
                .anyMatch(line -> line.matches("2 .* presiding +9 +- +20 ms ago"))
                .anyMatch(line -> line.matches("3 .* following +- +- +-"));
    }

    @Test
    void onlyAVoterSaysThatItNeverHeardThePresident() {
        instance.answers("GET /v1/cluster", AT_A_SIDECAR).answers("GET /actuator/health/readiness", "{}");

        assertThat(instance.run("status").said()).containsPattern("presiding +0 +- +-\n").doesNotContain("never");
        instance.answers("GET /v1/cluster", AT_A_SIDECAR.replace("\"self\":9", "\"self\":1"));
        assertThat(instance.run("status").said()).containsPattern("presiding +0 +- +never\n");
    }

    @Test
    void aSidecarSaysThatItDoesNotSeeTheOtherVoters() {
        instance.answers("GET /v1/cluster", AT_A_SIDECAR)
                .answers("GET /actuator/health/readiness", "{}")
                .answers("GET /v1/problems", "{\"problems\":[]}");

        assertThat(instance.run("status").said()).contains("does not see whether the other voters run");
        assertThat(instance.run("doctor").said()).contains("Not checked: whether the other voters run");
    }

    @Test
    void membersSaysOnlyAtASidecarThatItDoesNotSeeTheOtherVoters() {
        var members = "{\"members\":[{\"id\":1,\"role\":\"voter\",\"state\":\"following\"}],\"changes\":[]}";
        instance.answers("GET /v1/cluster/members", members).answers("GET /v1/cluster", AT_A_SIDECAR);

        assertThat(instance.run("members").said()).contains("following", "does not see whether the other voters run");
        assertThat(instance.run("members", "--output=json").said().strip()).isEqualTo(members);
        instance.answers("GET /v1/cluster", AT_A_SIDECAR.replace("\"self\":9", "\"self\":1"));
        assertThat(instance.run("members").said()).contains("following").doesNotContain("does not see");
    }

    @ParameterizedTest
    @ValueSource(strings = {"members add 4 d:7172", "members remove 2"})
    void aChangeOfMembersSaysOnlyAtASidecarThatItDoesNotSeeTheOtherVoters(String command) {
        var members = "{\"members\":[{\"id\":1,\"role\":\"voter\",\"state\":\"following\"}],\"changes\":[]}";
        List.of("GET", "POST", "DELETE").forEach(method -> instance.answers(method + " /v1/cluster/members", members));

        instance.answers("GET /v1/cluster", AT_A_SIDECAR);
        assertThat(instance.run(command.split(" ")).said()).contains("following", "does not see whether the other");
        instance.answers("GET /v1/cluster", AT_A_SIDECAR.replace("\"self\":9", "\"self\":1"));
        assertThat(instance.run(command.split(" ")).said()).contains("following").doesNotContain("does not see");
    }

    @Test
    void aRemovalSucceedsAlthoughTheOtherMembersCannotBeShown() {
        instance.answers("DELETE /", "{}").answers("GET /", "503 {\"type\":\"urn:synod:error:no-quorum\"}");

        var run = instance.run("members", "remove", "2");

        assertThat(run.said()).startsWith("Node 2 is removed.");
        assertThat(run.exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"403, forbidden, 77", "503, no-quorum, 69"})
    void snapshotTellsARefusalFromAFailure(int status, String problem, int exitCode, @TempDir Path backups) {
        instance.answers("GET /", status + " {\"type\":\"urn:synod:error:" + problem + "\"}");

        assertThat(instance.run("snapshot", backups.resolve("backup").toString()).exitCode()).isEqualTo(exitCode);
    }

    @Test
    void aSnapshotToADirectoryIsRefusedBeforeAnyRequest(@TempDir Path backups) {
        var snapshot = instance.run("snapshot", backups.toString());

        assertThat(snapshot.exitCode()).as(snapshot.said()).isEqualTo(1);
        assertThat(snapshot.said()).contains("is a directory. Name a file, such as " + backups.resolve("synod"));
        assertThat(instance.requests()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "locks", "members remove 2"})
    void aVerbThatIsNotAuthenticatedSaysHowToSendAToken(String command) {
        var refused = "401 {\"type\":\"urn:synod:error:unauthenticated\",\"detail\":\"It needs a token.\"}";
        instance.answers("GET /", refused).answers("DELETE /", refused);

        var run = instance.run(command.split(" "));

        assertThat(run.exitCode()).isEqualTo(77);
        assertThat(run.said())
                .contains("It needs a token. Set a valid token in SYNOD_TOKEN, or name its file with --token-file.");
    }

    @Test
    void aTransferWithoutANameTriesTheNextVoterIfOneIsRefused() {
        var answers = new ArrayDeque<>(List.of(
                "409 {\"type\":\"urn:synod:error:member-change-refused\",\"detail\":\"Node 1 is not reachable.\"}",
                "{\"president\":3}"));
        instance.answers("GET /v1/cluster", AT_A_SIDECAR).answers("POST /v1/cluster/transfer", answers::remove);

        var transfer = instance.run("transfer");

        assertThat(transfer.exitCode()).isZero();
        assertThat(transfer.said()).contains("Node 1 is not reachable.", "president 3");
    }

    @Test
    void aLockThatIsNotFreeNamesItsHolder() {
        var holder = FakeLeases.HELD
                .replace("s@1", "cron@9")
                .replace("2026-12-24T03:00:00Z", Instant.now().minusSeconds(190).toString());
        FakeLeases.at(instance);
        instance.answers("PUT /v1/locks/ledger", "409 {\"type\":\"urn:synod:error:lock-unavailable\",\"holders\":["
                + holder + "],\"queueLength\":2}");

        var lock = instance.run("lock", "ledger", "--", "true");

        assertThat(lock.exitCode()).isEqualTo(ExitCode.NOT_ACQUIRED);
        assertThat(lock.said()).contains("cron@9 has held it for 3m; 2 wait already");
    }

    @ParameterizedTest
    @CsvSource({"403, forbidden, 77", "500, internal, 69", "503, no-quorum, 69"})
    void statusTellsARefusalFromAFailure(int status, String problem, int exitCode) {
        instance.answers("GET /", status + " {\"type\":\"urn:synod:error:" + problem + "\"}");

        var run = instance.run("status");

        assertThat(run.exitCode()).isEqualTo(exitCode);
        assertThat(run.said()).contains(status + " " + problem);
    }

    /** Without a locale, as under cron, Java turns each byte beyond ASCII into U+FFFD. */
    @ParameterizedTest
    @ValueSource(strings = {"publish orders placed \"caf\uFFFD\"", "lock ledger -- echo caf\uFFFD"})
    void anArgumentThatJavaCouldNotReadIsRefusedBeforeAnyRequest(String line) {
        var run = instance.run(line.split(" "));

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.said()).contains("LC_ALL=C.UTF-8");
        assertThat(instance.requests()).isEmpty();
    }

    /** Publishers choose these texts. A terminal obeys ESC and CSI, and a line break could forge an event. */
    @Test
    void anEventHasNoControlCharacters() {
        instance.answers("GET /v1/topics/t/events?limit=1000", """
                        {"events":[{%s"key":"a\\u001b[2J\\nb","data":"c\\u009b2J"}],"next":1}""".formatted(STAMPED))
                .answers("GET /v1/topics/t/events?limit=1000&after=1", "{\"events\":[],\"next\":1}");

        assertThat(instance.run("events", "t").said().strip()).contains("a [2J b", "c 2J");
    }

    /** With the server's filter, it would stay at the last match, until a busy topic has trimmed the next event. */
    @Test
    void followingARareKeyMovesPastTheOtherEvents() {
        instance.answers("GET /v1/topics/t/events?limit=1000", """
                        {"events":[{"type":"a","key":"k"},{"type":"b","key":"k"},{"type":"a"}],"next":3}""")
                .answers("GET /v1/topics/t/events?limit=1000&after=3&wait=30s", "{}"); // ends the verb

        var run = instance.run("events", "t", "--type=a", "--key=k", "--follow", "--output=json");

        assertThat(run.said().lines().filter(line -> line.startsWith("{")))
                .containsExactly("{\"type\":\"a\",\"key\":\"k\"}");
        assertThat(run.said()).contains("after 3");
    }

    /** A terminal may show all after U+202E backwards. In JSON, an escape stands for the same data. */
    @ParameterizedTest
    @ValueSource(strings = {"\\u007F", "\\u009B", "\\u2028", "\\u202E", "\\u2067"})
    void whatATerminalWouldObeyIsASpaceInTextAndAnEscapeInJson(String escape) {
        var json = "{" + STAMPED + "\"data\":\"a" + escape + "b\"}";
        instance.answers("GET /v1/topics/t/events?limit=1000", "{\"events\":[" + json + "],\"next\":1}")
                .answers("GET /v1/topics/t/events?limit=1000&after=1", "{\"events\":[],\"next\":1}")
                .answers("GET /v1/elections/e", json);

        assertThat(instance.run("events", "t").said()).contains("\"a b\"");
        assertThat(instance.run("events", "t", "--output", "json").said().strip()).isEqualTo(json);
        assertThat(instance.run("elections", "e", "--output", "json").said().strip()).isEqualTo(json);
    }

    @Test
    void anEventIsShownAndPublishedAlthoughItsNamesCollideInJacksonsTable() {
        var data = IntStream.range(1024, 2048)
                .mapToObj(bits -> Integer.toBinaryString(bits).replace("0", "Ab").replace("1", "BA"))
                .collect(Collectors.joining("\":1,\"", "{\"", "\":1}"));
        instance.answers("GET /v1/topics/t/events?limit=1000", "{\"events\":[{\"data\":" + data + "}],\"next\":1}")
                .answers("GET /v1/topics/t/events?limit=1000&after=1", "{\"events\":[],\"next\":1}");

        assertThat(instance.run("events", "t", "--output=json").said()).contains(data);
        instance.answers("POST /v1/topics/t/events", "{\"id\":\"p@1:7\",\"sequence\":2}");
        assertThat(instance.run("publish", "t", "placed", data, "--session=p@1").said()).contains("p@1:7");
    }
}
