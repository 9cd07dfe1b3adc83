package dev.synod.server.cli;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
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

    private static final String HELD = "{\"state\":\"held\",\"fencingToken\":5}";
    private static final String FORBIDDEN = "403 {\"type\":\"urn:synod:error:forbidden\"}";
    private static final String NO_QUORUM = "503 {\"type\":\"urn:synod:error:no-quorum\"}";

    private final FakeInstance instance = new FakeInstance();
    private final CountDownLatch over = new CountDownLatch(1);

    @TempDir
    private Path directory;

    @AfterEach
    void end() {
        over.countDown();
        instance.close();
    }

    /** Answers with one text after the other, and then always with the last one. */
    private static String next(Collection<String> answers) {
        var left = (ArrayDeque<String>) answers;
        return left.size() > 1 ? left.remove() : left.element();
    }

    private static Collection<String> first(String one, String then) {
        return new ArrayDeque<>(List.of(one, then));
    }

    /** As in {@code curl -d @body.json}. */
    @Test
    void aProgramGetsAnArgumentWithAnAtSignUnchanged() throws IOException {
        var body = "@" + Files.writeString(directory.resolve("body.json"), "two words");
        var seen = directory.resolve("seen");
        instance.answers("PUT /v1/locks/", HELD).answers("POST /v1/locks/", HELD);

        instance.run("lock", "ledger", "--", "sh", "-c", "echo \"$@\" >\"$0\"", seen.toString(), body, "@@all");

        assertThat(seen).hasContent(body + " @@all");
    }

    @Test
    void aProgramIsStoppedBeforeItsLockEndsIfRenewalsHang() throws IOException {
        var stopped = directory.resolve("stopped");
        var renewals = new AtomicInteger();
        var renewedAt = new AtomicLong();
        instance.answers("PUT /v1/locks/ledger/holds/", HELD).answers("POST /v1/locks/ledger/holds/", () -> {
            if (renewals.incrementAndGet() > 1) {
                awaitEnd();
            }
            renewedAt.compareAndSet(0, System.currentTimeMillis());
            return HELD;
        });
        var program = "trap 'date +%s%3N > " + stopped + "; exit 0' TERM; while :; do sleep 0.05; done";

        var run = instance.run("lock", "ledger", "--ttl", "4s", "--", "sh", "-c", program);

        assertThat(run.exitCode()).as(run.said()).isEqualTo(74);
        assertThat(Long.parseLong(Files.readString(stopped).strip()) - renewedAt.get()).isLessThan(4_000);
    }

    /** A load balancer has given that request to a frozen node. The program ends at the fourth of its kind. */
    @ParameterizedTest
    @CsvSource({"lock, POST /v1/locks/", "lead, POST /v1/sessions/"})
    void oneRenewalThatHangsDoesNotEndALease(String verb, String request) {
        var done = directory.resolve("done");
        var count = new AtomicInteger();
        leads(() -> 1);
        instance.answers("PUT /v1/locks/", HELD).answers(request, () -> {
            int number = count.incrementAndGet();
            if (number == 2) {
                awaitEnd();
            } else if (number == 4) {
                assertThat(done.toFile().mkdir()).isTrue();
            }
            return HELD;
        });
        var program = "until [ -e " + done + " ]; do sleep 0.05; done";

        var run = instance.run(verb, "e", "--ttl", "9s", "--", "sh", "-c", program);

        assertThat(run.exitCode()).as(run.said()).isZero();
    }

    /** Its session would expire meanwhile. */
    @Test
    void aCandidateDoesNotWaitForARequestThatHangs() {
        var looks = new AtomicInteger();
        leads(() -> {
            if (looks.incrementAndGet() == 1) {
                awaitEnd();
            }
            return 1;
        });

        assertThat(instance.run("lead", "e", "--wait", "0s", "--", "true").exitCode()).isZero();
    }

    private void awaitEnd() {
        try {
            over.await();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void oneErrorOfTheInstanceEndsNeitherTheWaitForALeadNorAGrantedLock() {
        var looks = new AtomicInteger();
        var renewals = first("503 {\"type\":\"urn:synod:error:overloaded\"}", HELD);
        leads(() -> 1);
        instance.answers("GET /v1/elections/e", () -> looks.getAndIncrement() == 0
                        ? "500 {\"type\":\"urn:synod:error:internal\"}"
                        : leading(1))
                .answers("PUT /v1/locks/ledger/holds/", HELD)
                .answers("POST /v1/locks/ledger/holds/", () -> next(renewals));

        assertThat(instance.run("lead", "e", "--", "true").exitCode()).isZero();
        assertThat(instance.run("lock", "ledger", "--", "true").exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"lock, a/../b", "lead, a/../b"})
    void aNameThatCouldChangeThePathIsRefusedInOneLine(String verb, String name) {
        var refused = instance.run(verb, name, "--", "true");

        assertThat(refused.exitCode()).as(refused.said()).isNotZero();
        assertThat(refused.said()).contains("a name must begin with a letter or digit").doesNotContain("Exception");
        assertThat(instance.requests()).isEmpty();
    }

    /** Lets the candidate lead, in the term that the supplier says at that moment. */
    private void leads(IntSupplier term) {
        instance.answers("PUT /v1/elections/e/candidates/", "{\"session\":\"s@1\"}")
                .answers("POST /v1/sessions/", "{}")
                .answers("GET /v1/elections/e", () -> leading(term.getAsInt()));
    }

    private String leading(int term) {
        var put = instance.requests().getFirst();
        return "{\"position\":1,\"term\":%d,\"leader\":{\"session\":\"s@1\",\"candidate\":\"%s\"}}"
                .formatted(term, put.substring(put.lastIndexOf('/') + 1));
    }

    /** An instance ends all waits of a caller whose token or right was replaced. */
    @Test
    void aWaitThatIsRefusedOnceGoesOn() {
        var holds = first(FORBIDDEN, HELD);
        var looks = new AtomicInteger();
        leads(() -> 1);
        instance.answers("GET /v1/elections/e", () -> looks.incrementAndGet() == 1 ? FORBIDDEN : leading(1))
                .answers("PUT /v1/locks/", () -> next(holds))
                .answers("POST /v1/locks/", HELD);

        assertThat(instance.run("lead", "e", "--", "true").exitCode()).isZero();
        assertThat(instance.run("lock", "e", "--wait", "9s", "--", "true").exitCode()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "lead"})
    void aWaitEndsIfItsRightIsGone(String verb) {
        leads(() -> 1);
        instance.answers("GET /v1/elections/e", FORBIDDEN).answers("PUT /v1/locks/", FORBIDDEN);

        assertThat(instance.run(verb, "e", "--wait", "9s", "--", "true").exitCode()).isEqualTo(77);
    }

    @ParameterizedTest
    @CsvSource({FORBIDDEN + ", its renewal was refused: 403 forbidden", NO_QUORUM + ", answered 503 no-quorum"})
    void aLossSaysWhyItsRenewalsFailed(String failure, String said) {
        var renewals = first(HELD, failure);
        instance.answers("PUT /v1/locks/", HELD).answers("POST /v1/locks/", () -> next(renewals));

        var run = instance.run("lock", "e", "--ttl", "3s", "--", "sleep", "20");

        assertThat(run.said()).contains(said);
    }

    @Test
    void aRefusalIsNamedAlsoAfterAnotherFailure() {
        var renewals = new ArrayDeque<>(List.of(HELD, NO_QUORUM, FORBIDDEN));
        instance.answers("PUT /v1/locks/", HELD).answers("POST /v1/locks/", () -> next(renewals));

        assertThat(instance.run("lock", "e", "--ttl", "4s", "--", "sleep", "20").said()).contains("403 forbidden");
    }

    /** Its program has the old token, which others refuse. */
    @Test
    void aLeadThatWasLostAndRegainedIsLost() {
        leads(new AtomicInteger()::incrementAndGet);

        var run = instance.run("lead", "e", "--", "sleep", "20");

        assertThat(run.exitCode()).as(run.said()).isEqualTo(74);
        assertThat(run.said()).contains("SIGTERM", "another candidate has led meanwhile");
    }

    @Test
    void aLockThatWasLostSinceTheLastRenewalIsNoSuccess() {
        assertIsLoss("410 {\"type\":\"urn:synod:error:hold-released\"}", "the command ended with 0, but");
    }

    /** The lock was broken, and a delayed copy of the first request has created a hold with the same name. */
    @ParameterizedTest
    @ValueSource(strings = {"{\"state\":\"waiting\"}", "{\"state\":\"held\",\"fencingToken\":9}"})
    void theRenewalOfAnotherHoldIsALoss(String another) {
        assertIsLoss(another, "fencing token 5");
    }

    private void assertIsLoss(String secondRenewal, String message) {
        var renewals = first(HELD, secondRenewal);
        instance.answers("PUT /v1/locks/", HELD).answers("POST /v1/locks/", () -> next(renewals));

        var run = instance.run("lock", "ledger", "--ttl", "1h", "--", "true");

        assertThat(run.exitCode()).as(run.said()).isEqualTo(74);
        assertThat(run.said()).contains(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "lead"})
    void aProgramDoesNotStartIfTheFirstRenewalTakesLongerThanItLasts(String verb) {
        leads(() -> 1);
        Supplier<String> late = () -> new CompletableFuture<String>().completeOnTimeout(HELD, 1, SECONDS).join();
        instance.answers("PUT /v1/locks/", HELD).answers("POST /v1/locks/", late).answers("POST /v1/sessions/", late);

        var run = instance.run(verb, "e", "--ttl", "1s", "--wait", "0s", "--", "true");

        assertThat(run.exitCode()).as(run.said()).isEqualTo(75);
        assertThat(run.said()).contains("not acquired: no renewal was answered in time");
    }

    @Test
    void aProgramThatEndsWithinItsTtlNeedsNoAnswerForItsSuccess() {
        var renewals = first(HELD, "503 {\"type\":\"urn:synod:error:no-quorum\"}");
        instance.answers("PUT /v1/locks/", HELD).answers("POST /v1/locks/", () -> next(renewals));

        assertThat(instance.run("lock", "ledger", "--ttl", "1h", "--", "true").exitCode()).isZero();
    }

    /** A node that has no room for one more wait answers at once, and each request is a decree. */
    @Test
    void aWaitThatIsAnsweredEarlyIsNoBusyLoop() {
        instance.answers("PUT /v1/locks/ledger/holds/", "{\"state\":\"waiting\"}");

        instance.run("lock", "ledger", "--wait", "1s", "--", "true");

        assertThat(instance.requests()).filteredOn(request -> request.startsWith("PUT")).hasSizeBetween(1, 7);
    }

    @Test
    void aCandidateWithALongTtlWaitsNoLongerInOneRequestThanProxiesAllow() {
        leads(() -> 1);

        assertThat(instance.run("lead", "e", "--ttl", "1h", "--", "true").exitCode()).isZero();
        assertThat(instance.requests())
                .filteredOn(request -> request.startsWith("GET "))
                .isNotEmpty()
                .allMatch(request -> request.matches(".*wait=(30000|0)ms"));
    }

    @Test
    void aCandidateStaysAndLeadsAtANodeThatHasNoRoomForWaits() {
        instance.answers("PUT /v1/elections/e/candidates/", "{\"session\":\"s@1\"}")
                .answers("POST /v1/sessions/", "{}")
                .answers("GET /v1/elections/e", "503 {\"type\":\"urn:synod:error:overloaded\"}")
                .answers("GET /v1/elections/e?afterPosition=0&wait=0ms", "{\"position\":1}")
                .answers("GET /v1/elections/e?afterPosition=1&wait=0ms", () -> leading(1));

        var run = instance.run("lead", "e", "--ttl", "4s", "--wait", "10s", "--", "true");

        assertThat(run.exitCode()).as(run.said()).isZero();
    }

    @Test
    void aCandidateTriesToEnterUntilItsWaitIsOver() {
        leads(() -> 1);
        var entries = first("503 {\"type\":\"urn:synod:error:no-quorum\"}", "{\"session\":\"s@1\"}");
        instance.answers("PUT /v1/elections/e/candidates/", () -> next(entries));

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

        assertThat(instance.requests().getFirst()).startsWith("PUT /v1/locks/a%20b/");
    }

    /** A proxy may let one request through and not the other. */
    @ParameterizedTest
    @CsvSource({"lock, 503 overloaded, 69", "lock, 410 hold-released, 75", "lead, 410 session-expired, 75"})
    void aLeaseThatIsGrantedButNeverRenewedIsAskedForWithPausesUntilTheWaitIsOver(
            String verb, String renewal, int exitCode) {
        var refusal = renewal.replace(" ", " {\"type\":\"urn:synod:error:") + "\"}";
        instance.answers("PUT /v1/locks/ledger/holds/", () -> granted(HELD))
                .answers("PUT /v1/elections/ledger/candidates/", () -> granted("{\"session\":\"s@1\"}"))
                .answers("GET /v1/elections/ledger", "{\"position\":1}")
                .answers("POST /v1/", refusal);

        var run = instance.run(verb, "ledger", "--wait", "300ms", "--", "true");

        assertThat(run.exitCode()).as(run.said()).isEqualTo(exitCode);
        assertThat(grants()).isBetween(1L, 5L);
    }

    /** Ends a verb that asks without pauses, so that the test ends too. */
    private String granted(String answer) {
        return grants() <= 50 ? answer : "403 {\"type\":\"urn:synod:error:forbidden\"}";
    }

    private long grants() {
        return instance.requests().stream().filter(request -> request.startsWith("PUT ")).count();
    }

    @Test
    void aCandidateIsWithdrawnAlsoIfItsEntryHadAnUnknownOutcome() {
        instance.answers("PUT /v1/elections/e/candidates/", "504 {\"type\":\"urn:synod:error:unknown-outcome\"}");

        assertThat(instance.run("lead", "e", "--", "true").exitCode()).isEqualTo(69);
        assertThat(instance.requests().getLast()).startsWith("DELETE /v1/elections/e/candidates/");
    }
}
