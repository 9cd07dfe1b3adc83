package dev.synod.server.cli;

import static dev.synod.server.cli.FakeLeases.ELECTION;
import static dev.synod.server.cli.FakeLeases.HELD;
import static dev.synod.server.cli.FakeLeases.KEEP_ALIVE;
import static dev.synod.server.cli.FakeLeases.LOCK;
import static dev.synod.server.cli.FakeLeases.STAND;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code synod lock} and {@code synod lead} bear an instance that fails at a bad moment. */
@Timeout(60)
@Isolated("it measures times, and the garbage of other tests would stop its JVM")
class LeaseTest {

    private static final String FORBIDDEN = "403 {\"type\":\"urn:synod:error:forbidden\"}";
    private static final String NO_QUORUM = "503 {\"type\":\"urn:synod:error:no-quorum\"}";
    private static final String OVERLOADED = "503 {\"type\":\"urn:synod:error:overloaded\"}";
    private static final String EXPIRED = "410 {\"type\":\"urn:synod:error:session-expired\"}";

    private final FakeInstance instance = new FakeInstance();
    private final FakeLeases leases = FakeLeases.at(instance);
    private final CompletableFuture<String> over = new CompletableFuture<>();

    @TempDir
    private Path directory;

    @AfterEach
    void end() {
        over.complete(NO_QUORUM);
        instance.close();
    }

    /** Answers a request of this number in another way; the first has the number 1. */
    private static Supplier<String> once(int number, Supplier<String> other, Supplier<String> usual) {
        var count = new AtomicInteger();
        return () -> (count.incrementAndGet() == number ? other : usual).get();
    }

    /** As an instance answers a request that waits, and that nothing ends. */
    private static String later(String answer) {
        return new CompletableFuture<String>().completeOnTimeout(answer, 100, MILLISECONDS).join();
    }

    private long count(String beginning) {
        return instance.requests().stream().filter(request -> request.startsWith(beginning)).count();
    }

    /** As in {@code curl -d @body.json}. */
    @Test
    void aProgramGetsAnArgumentWithAnAtSignUnchanged() throws IOException {
        var body = "@" + Files.writeString(directory.resolve("body.json"), "two words");
        var seen = directory.resolve("seen");

        instance.run("lock", "ledger", "--", "sh", "-c", "echo \"$@\" >\"$0\"", seen.toString(), body, "@@all");

        assertThat(seen).hasContent(body + " @@all");
    }

    @Test
    void aProgramIsStoppedBeforeItsLockEndsIfRenewalsHang() throws IOException {
        var stopped = directory.resolve("stopped");
        var openedAt = new AtomicLong();
        instance.answers(KEEP_ALIVE, over::join).answers("POST /v1/sessions", () -> {
            openedAt.compareAndSet(0, System.currentTimeMillis());
            return leases.session();
        });
        var program = "trap 'date +%s%3N > " + stopped + "; exit 0' TERM; while :; do sleep 0.05; done";

        var run = instance.run("lock", "ledger", "--ttl", "4s", "--", "sh", "-c", program);

        assertThat(run.exitCode()).as(run.said()).isEqualTo(74);
        assertThat(Long.parseLong(Files.readString(stopped).strip()) - openedAt.get()).isLessThan(4_000);
    }

    /** A load balancer has given that request to a frozen node. The program ends at the third of its kind. */
    @Test
    void oneRenewalThatHangsDoesNotEndALease() {
        instance.answers(KEEP_ALIVE, once(1, over::join, once(2, this::endProgram, leases::session)));

        var run = instance.run("lock", "e", "--ttl", "9s", "--", "sh", "-c", untilEnded());

        assertThat(run.exitCode()).as(run.said()).isZero();
    }

    private String untilEnded() {
        return "until [ -e " + directory.resolve("done") + " ]; do sleep 0.05; done";
    }

    private String endProgram() {
        assertThat(directory.resolve("done").toFile().mkdir()).isTrue();
        return leases.session();
    }

    /** The first instance grants the lease and then hangs. The program ends after the TTL of that grant. */
    @ParameterizedTest
    @ValueSource(strings = {"lock", "lead"})
    void aLeaseIsRenewedAtTheNextInstance(String verb) {
        instance.answers(KEEP_ALIVE, over::join).answers(ELECTION, once(1, () -> leases.leading(1), over::join));
        try (var next = new FakeInstance()) {
            next.answers(KEEP_ALIVE, once(3, this::endProgram, leases::session))
                    .answers(ELECTION, () -> later(leases.leading(1)))
                    .answers("DELETE /", "{}");

            var run = next.run(verb, "e", "--ttl=4s", "--url=" + instance.url(), "--", "sh", "-c", untilEnded());

            assertThat(run.exitCode()).as(run.said()).isZero();
            assertThat(run.said()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "lead"})
    void aStoppedInstanceIsPassedAndIsNamedIfThereIsNoOther(String verb) {
        var stopped = "--url=http://127.0.0.1:" + Ports.free();
        assertThat(instance.run(verb, "e", stopped, "--", "true").exitCode()).isZero();

        instance.close();
        var run = instance.run(verb, "e", "--", "true");

        assertThat(run.exitCode()).isEqualTo(69);
        assertThat(run.said()).contains("no answer from " + instance.url() + ": nothing listens there");
    }

    @Test
    void oneErrorOfTheInstanceEndsNeitherTheWaitForALeadNorThatForALock() {
        var internal = "500 {\"type\":\"urn:synod:error:internal\"}";
        instance.answers(ELECTION, once(1, () -> internal, () -> later(leases.leading(1))))
                .answers(LOCK, once(1, () -> OVERLOADED, () -> HELD));

        assertThat(instance.run("lead", "e", "--", "true").exitCode()).isZero();
        assertThat(instance.run("lock", "ledger", "--wait=9s", "--", "true").exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"lock, a/../b", "lead, a/../b"})
    void aNameThatCouldChangeThePathIsRefusedInOneLine(String verb, String name) {
        var refused = instance.run(verb, name, "--", "true");

        assertThat(refused.exitCode()).as(refused.said()).isNotZero();
        assertThat(refused.said()).contains("a name must begin with a letter or digit").doesNotContain("Exception");
        assertThat(instance.requests()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"lock, 0s", "lead, 999ms", "lock, 999999999h"})
    void aTtlOutOfRangeIsRefusedInOneLine(String verb, String ttl) {
        instance.answers("POST /v1/sessions", "400 {\"type\":\"urn:synod:error:invalid-request\"}");

        var refused = instance.run(verb, "e", "--ttl", ttl, "--", "true");

        assertThat(refused.exitCode()).as(refused.said()).isEqualTo(77);
        assertThat(refused.said()).contains("400 invalid-request").hasLineCount(1);
    }

    /** An instance ends all waits of a caller whose token or right was replaced. */
    @Test
    void aWaitThatIsRefusedOnceGoesOn() {
        instance.answers(STAND, () -> leases.candidate(1).replace("\"leader\"", "\"candidate\""))
                .answers(ELECTION, once(1, this::withoutLeader, once(1, () -> FORBIDDEN, () -> leases.leading(1))))
                .answers(LOCK, once(1, () -> FORBIDDEN, () -> HELD));

        assertThat(instance.run("lead", "e", "--", "true").exitCode()).isZero();
        assertThat(instance.run("lock", "e", "--wait", "9s", "--", "true").exitCode()).isZero();
    }

    private String withoutLeader() {
        return "{\"position\":1,\"candidates\":[" + leases.candidate(1) + "]}";
    }

    @ParameterizedTest
    @CsvSource({
        "lock, POST /v1/sessions", "lead, POST /v1/sessions", "lock, " + LOCK, "lead, " + STAND, "lead, " + ELECTION
    })
    void aWaitEndsIfItsRightIsGone(String verb, String request) {
        instance.answers(request, FORBIDDEN);

        assertThat(instance.run(verb, "e", "--wait", "1h", "--", "true").exitCode()).isEqualTo(77);
    }

    @ParameterizedTest
    @CsvSource({FORBIDDEN + ", its renewal was refused: 403 forbidden", NO_QUORUM + ", answered 503 no-quorum"})
    void aLossSaysWhyItsRenewalsFailed(String failure, String said) {
        instance.answers(KEEP_ALIVE, failure);

        assertThat(instance.run("lock", "e", "--ttl", "3s", "--", "sleep", "20").said()).contains(said);
    }

    @Test
    void aRefusalIsNamedAlsoAfterAnotherFailure() {
        instance.answers(KEEP_ALIVE, once(1, () -> NO_QUORUM, () -> FORBIDDEN));

        assertThat(instance.run("lock", "e", "--ttl", "4s", "--", "sleep", "20").said()).contains("403 forbidden");
    }

    /** Its program has the old token, which others refuse. */
    @Test
    void aLeadThatWasLostAndRegainedIsLost() {
        var ready = directory.resolve("ready");
        instance.answers(ELECTION, () -> later(leases.leading(Files.exists(ready) ? 2 : 1)));

        var run = instance.run("lead", "e", "--", "sh", "-c", "touch " + ready + "; exec sleep 20");

        assertThat(run.exitCode()).as(run.said()).isEqualTo(74);
        assertThat(run.said()).contains("SIGTERM", "another candidate has led meanwhile");
    }

    @Test
    void aLockThatWasLostSinceTheLastRenewalIsNoSuccess() {
        assertIsLoss(EXPIRED, "410 session-expired");
        assertIsLoss(FakeLeases.session(""), "the hold with fencing token 5 has ended");
    }

    private void assertIsLoss(String renewal, String message) {
        instance.answers(KEEP_ALIVE, renewal);

        var run = instance.run("lock", "ledger", "--ttl", "1h", "--", "true");

        assertThat(run.exitCode()).as(run.said()).isEqualTo(74);
        assertThat(run.said()).contains("the command ended with 0, but", message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "lead"})
    void aProgramDoesNotStartIfItsGrantComesAfterTheEndOfItsSession(String verb) {
        var started = directory.resolve("started");
        instance.answers(KEEP_ALIVE, NO_QUORUM)
                .answers("POST /v1/sessions", once(1, leases::session, () -> NO_QUORUM))
                .answers(LOCK, () -> afterTheTtl(HELD))
                .answers(STAND, () -> afterTheTtl(leases.candidate(1)));

        var run = instance.run(verb, "e", "--ttl", "1s", "--wait", "0s", "--", "touch", started.toString());

        assertThat(run.exitCode()).as(run.said()).isEqualTo(75);
        assertThat(run.said()).contains("not acquired: no renewal was answered in time");
        assertThat(started).doesNotExist();
    }

    private static String afterTheTtl(String answer) {
        return new CompletableFuture<String>().completeOnTimeout(answer, 1, SECONDS).join();
    }

    @Test
    void aProgramThatEndsWithinItsTtlNeedsNoAnswerForItsSuccess() {
        instance.answers(KEEP_ALIVE, NO_QUORUM);

        assertThat(instance.run("lock", "ledger", "--ttl", "1h", "--", "true").exitCode()).isZero();
    }

    /** A node that has no room for one more wait answers at once, and each request is a decree. */
    @Test
    void aWaitThatIsAnsweredEarlyIsNoBusyLoop() {
        var refused = new CompletableFuture<String>();
        instance.answers(LOCK, () -> refused.completeOnTimeout(FORBIDDEN, 1, SECONDS).getNow(FakeLeases.WAITING));

        instance.run("lock", "ledger", "--wait", "1h", "--", "true");

        assertThat(count(LOCK)).isBetween(1L, 7L);
    }

    @Test
    void aCandidateWithALongTtlWaitsNoLongerInOneRequestThanProxiesAllow() {
        instance.answers(ELECTION, once(3, () -> leases.leading(2), () -> later(leases.leading(1))));

        instance.run("lead", "e", "--ttl", "1h", "--", "sleep", "20"); // until that change of the term

        assertThat(instance.requests())
                .filteredOn(request -> request.startsWith(ELECTION))
                .hasSizeGreaterThan(2)
                .allMatch(request -> request.matches(".*wait=(30s|0m?s)"));
    }

    @Test
    void aCandidateStaysAndLeadsAtANodeThatHasNoRoomForWaits() {
        Supplier<String> waiting = () -> leases.candidate(1).replace("\"leader\"", "\"candidate\"");
        instance.answers(STAND, waiting)
                .answers(ELECTION, OVERLOADED)
                .answers(ELECTION + "e?afterPosition=0&", once(1, this::withoutLeader, () -> leases.leading(1)))
                .answers(ELECTION + "e?afterPosition=1&wait=0", () -> leases.leading(1));

        var run = instance.run("lead", "e", "--ttl", "4s", "--wait", "10s", "--", "true");

        assertThat(run.exitCode()).as(run.said()).isZero();
    }

    @Test
    void aCandidateTriesToEnterUntilItsWaitIsOver() {
        instance.answers(STAND, () -> count(STAND) < 8 ? NO_QUORUM : leases.candidate(1));

        assertThat(instance.run("lead", "e", "--wait", "30s", "--", "true").exitCode()).isZero();
    }

    /** In containers, they often have the same host name and process id. With one name, both would lead. */
    @Test
    void twoProcessesAreNeverTheSameCandidate() {
        instance.run("lead", "e", "--", "true");
        instance.run("lead", "e", "--", "true");

        assertThat(instance.requests()).filteredOn(it -> it.startsWith("PUT ")).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void aBlankInANameDoesNotBecomeAPlus() {
        instance.run("lock", "a b", "--", "true");

        assertThat(instance.requests()).anyMatch(request -> request.startsWith(LOCK + "a%20b/"));
    }

    /** A proxy may let one request through and not the other. */
    @ParameterizedTest
    @CsvSource({"lock, " + OVERLOADED, "lock, " + EXPIRED, "lead, " + EXPIRED})
    void aSessionThatIsOpenedButNeverRenewedIsAskedForWithPausesUntilTheWaitIsOver(String verb, String renewal) {
        instance.answers(KEEP_ALIVE, renewal)
                .answers(LOCK, () -> afterTheTtl("409 {\"type\":\"urn:synod:error:lock-unavailable\"}"))
                .answers(STAND, () -> leases.candidate(1).replace("\"leader\"", "\"candidate\""))
                .answers(ELECTION, () -> later(withoutLeader()));

        var run = instance.run(verb, "ledger", "--ttl", "1s", "--wait", "1s", "--", "true");

        assertThat(run.exitCode()).as(run.said()).isEqualTo(75);
        assertThat(instance.requests()).filteredOn("POST /v1/sessions"::equals).hasSizeBetween(1, 9);
    }

    @Test
    void aCandidateIsWithdrawnAlsoIfItsEntryHadAnUnknownOutcome() {
        instance.answers(STAND, "504 {\"type\":\"urn:synod:error:unknown-outcome\"}");

        assertThat(instance.run("lead", "e", "--", "true").exitCode()).isEqualTo(69);
        assertThat(count("DELETE /v1/elections/e/candidates/")).isPositive();
    }
}
